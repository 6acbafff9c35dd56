"""Jobs: stored work that runs beside the mailbox, with its steps, queues and results.

A job is a *row* in its actor's stream. Its method is run until one *attempt* ends the job, and each
attempt starts from the first line. A *step* stores its *outcome* in the job's *log*, and later
attempts *replay* that instead of calling the step's function. An outcome is a result or a
*refusal*, which is a `DomainError`. Any other exception is a *failure*.

Four invariants hold. A job gets no outcome before that is durable. It begins no step, and does not
end, until it has reached every step that it has stored. An attempt that has been superseded commits
nothing. A job ends exactly once per start or resume.

One job, through a crash
------------------------

    @job
    async def ship(self, run: Run) -> None:
        price = await run.step("quote", quote)
        await run.step("charge", charge, price)
        await run.wait("packed", lambda: self.state.is_packed)
        await run.step("mail", mail)

1. A command starts the job. Its commit adds the row (`JobEntry.added`) and a *record*, which names
   the member that works on the job. Once both are durable, `start_attempt` calls the method.
2. `run_step` does not find "quote" in the log. It calls the function, and stores the price.
3. The member crashes during `charge`. No `except` or `finally` runs, and nothing is stored.
4. The row is still due, so the entity's next host starts the entity without a message. The record
   names a lost member, which uses an attempt. The next one begins at once, with `run.attempt == 2`.
5. That attempt loads the log. "quote" returns the stored price. "charge" has no outcome, so its
   function is called a second time, with the same `current_key()`.
6. The condition of "packed" is false, and all the job's tasks wait. So the job *rests*
   (`RestReview`): it gives up its record and its *slot* of `running_max`, and its row is not due
   before the wait's deadline, or for a day. The entity may leave memory.
7. This member crashes too. The job has no record, so it uses no attempt, and nothing starts it.
8. A command arrives that will set `is_packed`. First, `replay_jobs` runs the method a third time,
   up to its wait. A query would not cause that. The command's commit then also stores the wait's
   outcome and makes the row due (`Waits.capture`). That same run gets a record, and calls `mail`.
9. The method returns. In one commit, `conclude` deletes the row and the log, and adds the row that
   delivers `JobEnded`.

What the next attempt repeats
-----------------------------

After a crash or a move:

- Code outside steps runs again, and reads the current `self.state`. That includes an
  `asyncio.sleep`, and a `run.commit` without a key.
- A step with an outcome returns or raises it, whatever its arguments are now. The steps within it
  are not reached.
- A step that was running starts again, and replays the stored steps within it. If it repeats a
  command or a `run.commit`, it gets the first reply, without a second effect (`steps/step.py`).
- A failure that the job had caught is raised again, without a call. A retry loop gets each stored
  failure in turn, and skips its sleeps between two stored tries (`steps/failures.py`).
- Concurrent steps end in their stored order, so a race keeps its winner. A loser that the job
  cancels in reaction does not begin again (`replay/order.py`).
- `run.sleep` and the timeout of `run.wait` count from their first start (`waiting/deadlines.py`).
- An `asyncio.timeout` that had expired around a step or a wait fires again at once. Any other
  starts afresh (`replay/timers.py`).
- A limited step keeps its permit, or its place in the limit's queue (`waiting/permits.py`).

If the method raises a refusal, the job fails without a retry. If it raises anything else, a *retry*
follows after a backoff. No step's function is running then, because the job has joined their tasks
(`steps/joins.py`). A retry differs from the above in that it calls a failed step again. It replays
a failure only if the job has not passed that on, and another step has begun after it. The same
holds for a timeout around a step (`replay/step_timeouts.py`). No retry follows an undo
(`replay/undos.py`).

Two files have the exceptions. `replay/timers.py` also stores a long sleep that ended during a wait,
and stores no expiry in a long polling loop. `conclusion.py` does not retry a misuse of the API,
such as a repeated step name, and parks a job whose result cannot be stored.

Counting attempts
-----------------

`node.storage.work.life_cycle` has these rules. A job has ten attempts by default.

- An exception, an exceeded `timeout_s` and a crash each use one. A move uses none, and neither does
  a crash while the job rests, is idle, backs off or waits for a slot.
- An attempt that stores a new step gives back those before it. If it then fails or crashes, it
  still counts itself. So one crash in a step fails a job with `attempts=1`.
- A rest gives back all attempts, unless the job waits for a permit.
- `run.attempt` is 1 plus the used attempts when the method is called. It is 1 again in item 8.
- From its third crash on, a job with attempts left is postponed, at first by two minutes. A rest
  resets that count, and so does a step that is stored after a minute of work.
- A job without attempts left fails, with `HostLostError` after a crash. It keeps its log for
  `jobs.resume`.

The states of an attempt
------------------------

    An attempt that is   On                                           Becomes
    not yet started      the row is due, and has a slot and a record  working
                         a command reaches a recovered, resting job   resting, and replays
    working              all its tasks wait                           resting
                         the same, but a timer or a lock prevents it  idle: a crash uses no attempt
    resting              a wait ends, and it has a slot and a record  working
    idle                 a step begins                                working
    any of those three   its method returns                           RETURNED
                         its method raises or exceeds `timeout_s`     SUPERSEDED
                         a move, a restart or a loss of authority     SUPERSEDED, and is not counted
                         `jobs.cancel`, or the last attempt's timeout CANCELLED, and may clean up
    RETURNED             another job starts under its key             SUPERSEDED

The capitals are values of `Fate`. A job that this code cannot read, or that has left its stored
steps, is *parked*, and has no attempt.

The files
---------

Read `api.py`, `steps/path.py` (one step) and `steps/log.py` (what is stored). Then follow an
attempt through `entry.py` (the row), `runner.py`, `attempt.py` and `conclusion.py`.

- Starting and ending: `keys.py`, `queues.py`, `declarations.py`, `threads.py` and `ended.py`.
- Moves: `drains.py`, `ending.py` and `surveys.py`.
- What the jobs of one actor share: `actor_work.py`. Of one member: `tables.py`.
- Each folder can be read by itself: `steps/`, `replay/`, `waiting/`, `awaiting/`, `forms/` and
  `mistakes/`.
"""
