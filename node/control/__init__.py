"""A member's control plane: the combined state machines, their driver, and what that reaches.

Start at `core.py`, which is pure, then `driver.py`. The machines do not know each other, and get
their events only through the core. `discovery/` finds the cluster, `leases/` has the member's
leases, `crash_guard/` acts for a dead member, and `environment/` is what a simulation replaces.
"""
