"""Worker processes, which run blocking functions and can be killed.

    member ── deadlines, lifeline ──► keeper ── signals ──► the worker's process group
       └───── calls and replies ────────────────────────────► worker

Invariant: the process group of a gated task's call gets SIGKILL before its actor's grace period
ends, and when the member's process ends. Neither needs the member's loop or the worker's GIL.

Start at `pool.py`. `process.py` is the member's end of one worker, and `deadlines.py` derives a
call's deadlines from its authority. `keeper.py` and `worker.py` are the two programs, and
`calls.py` pickles what goes between a member and a worker.
"""
