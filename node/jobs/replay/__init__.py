"""Keep a later attempt to the way that the earlier ones have taken.

Start at `stored_path.py`, which has the rule. `optional_steps.py`, `waivers.py`, `undos.py` and
`sleeps.py` complete it.

- Races: `order.py`.
- Timeouts: `timers.py`, then `expiries.py`, `step_timeouts.py` and `overdue.py`.
- `excuses.py` keeps a faulty release from failing a job that only waits.
"""
