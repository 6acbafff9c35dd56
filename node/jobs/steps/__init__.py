"""One step: its way from the job's call to its outcome, its failures, and steps in parallel.

Start at `path.py`, then `log.py` (what is stored) and `step.py` (while its function runs).

- Failures: `failures.py` and `refusals.py`.
- Parallel steps: `joins.py`, then `gathering.py` and `parallel.py`.
- `run.commit`: `progress.py` and `net_changes.py`. `run.transaction`: `transactions.py`.
"""
