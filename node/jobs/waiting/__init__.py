"""Steps that wait for the state, a time or a permit, and jobs that rest meanwhile.

Start at `waits.py`, then `deadlines.py`. `rest_review.py` decides on a rest with `idle_tasks.py`,
and `resting_row.py` stores it. `permits.py` and `nested_rates.py` serve limits.
"""
