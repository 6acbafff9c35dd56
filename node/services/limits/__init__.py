"""Limits on the concurrency and rate of steps, for the whole cluster.

Start at `declaration.py` (the API). `queue.py` decides, the entity in `ledger.py` stores that, and
`requests.py` asks it for a step, which first waits in the member's `line.py`. A permit that may be
in use is freed only by a reply from its job.
"""
