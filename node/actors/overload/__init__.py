"""Admission control: a host admits the calls that it can finish soon, and callers keep the rest.

Start at `admission.py` for hosts, and `waiting.py` for callers. `limit.py` decides. A call that
raises `OverloadedError` has not taken effect, and never does.
"""
