"""How a member finds its cluster: seed addresses, the state directory and the lease store.

Start at `seeds.py`, or at `machine.py` for the lease store. There, no process bootstraps while any
member renews the record or replies.
"""
