"""The local actor runtime: references, mailboxes, scheduling and supervision.

Start at `ref.py`, then `cell.py` and `turns.py`. An actor handles one message at a time, on the
thread of its event loop. Higher layers attach only through interfaces, such as `interfaces.py`.

The path of a message
---------------------

1. `ActorRef.tell` sends a bare message. `ActorRef.ask` wraps it in a `Delivery` with an *asker*,
   which takes the reply. A query or a keyed ask is a *call*: `ask_with_retries` (`calls/`) sends
   *copies* of it until one has an outcome.
2. The host of an entity or singleton may refuse a copy, in `AdmissionControl.admits` (`overload/`).
   The call then waits at its caller.
3. `Cell.put` appends the item to the mailbox, and queues a *turn* unless the actor has one coming.
4. In that turn, `Cell.work` calls the handlers of a batch of items. `Cell.open` unwraps each item
   that needs more than a look-up of its handler. A persistent actor's executor runs its own items.
5. A handler that returns a coroutine ends the turn. `HandlerTask._run_handlers` awaits the
   coroutine, and then calls `Cell.work` itself. If the actor needs authority, each resumption
   passes through `Guard.send` (`gating/`).
6. `Cell.answer` gives the handler's result to the asker.

These functions are long, because every message would pay for a call to a helper. Their helpers
hold the cases that most messages do not meet.
"""
