"""Cluster singletons: elect a host and confirm that no other instance runs.

Start at `machine.py`, a pure state machine. Members with the same view elect the same host
(`election.py`), which asks the others before it starts an instance (`hand_over.py`).
"""
