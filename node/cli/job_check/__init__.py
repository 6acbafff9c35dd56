"""The check `jobs`: replay a journal's unfinished jobs with the code that is about to be deployed.

Start at `review.py`, which finds the jobs, and has a confined process replay them (`process.py`).
There, `replayer.py` starts each entity on a simulated member, and `dry_run.py` judges one attempt.

A job passes only if its replay has reached every stored step. It fails only if the replay needed
nothing that the check withholds. Any other job is reported as not checked.
"""
