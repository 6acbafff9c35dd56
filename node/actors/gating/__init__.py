"""Suspend and cancel the coroutines of an actor that has no authority to run.

The *gate* (`authority.py`) is open while an actor may run. asyncio resumes a task
without asking anyone, so each coroutine is wrapped in a *guard* that checks the gate first
(`guard.py`). Without authority, a coroutine resumes only to be cancelled and to clean up. The
guards of one actor form its *scope*, which ends them before another instance can start
(`scope.py`). Start with these.

An actor's code also starts tasks that must outlive it, such as a shared client's reader. So every
new task gets a guard (`hook.py`), but only some guards check the gate:

    root        a handler, hook or pipe                              gated from its start
    claimed     a task that gated code, its *parent*, awaits         gated like the parent
    borrowed    a task whose creating call has not returned          gated until authority returns
    background  the actor's own task or method, awaited by no root   gated until the instance ends
    unclaimed   any other task                                       not gated

A guard that meets a closed gate is *parked*: its task waits, and its timeouts stand still. If
authority does not return in time, the guard is *doomed*: the task's next cancellation passes the
gate, and so does the cleanup that follows. A coroutine that outlasts its cleanup time is *closed*.

`methods.py` gates calls from other tasks, and `held_tasks.py` finds tasks in attributes. Whatever
asyncio does not record, such as who starts a task, comes from `node.base.interpreter`.
`wrappers.py` warns if an unknown wrapper of asyncio hides it.
"""
