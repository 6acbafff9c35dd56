"""Find mistakes in a job's code that would give a wrong result in a later attempt.

Start at `step_warnings.py`. `state_watch.py` finds a job that changes `self.state`.
"""
