"""The two kinds of state: how each is recovered, checked and stored.

Start at `policies.py`, then `recovery.py`. A stored state, or a snapshot that stands for deleted
events, is never ignored.
"""
