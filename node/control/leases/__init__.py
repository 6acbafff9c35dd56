"""A member's use of leases: the registry and the downing arbiter.

Start at `registry.py`. The lease of another process is released only at its request
(`relayed_release.py`), or once it has certainly exited (`node.control.crash_guard`).
"""
