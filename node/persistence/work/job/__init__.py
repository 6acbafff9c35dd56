"""Jobs: stored work that runs beside the mailbox, with its steps, queues and results.

Start at `runs.py` (the API), then `entry.py` (one job) and `executions.py` (one attempt). A job
ends exactly once per start or resume, and a superseded attempt commits nothing.
"""
