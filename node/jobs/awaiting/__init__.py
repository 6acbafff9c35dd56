"""Await a job's result.

Start at `outcomes.py`. Then read `result_queries.py` for a caller, or `run_result.py` and
`watcher_rows.py` for another job.
"""
