"""A member's use of leases: registry, downing arbiter and crash guard.

Start at `registry.py`. The lease of another process is released only at its request
(`relayed_release.py`), or once it has certainly exited (`crash_guard.py`).
"""

from node.aliases import old_names

__getattr__ = old_names(__name__)
