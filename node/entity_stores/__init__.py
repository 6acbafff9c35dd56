"""Stores for the ids of remembered entities.

Start at `store.py`, the contract. `urls.py` lists the stores. The ids of a shard survive its move
and the crash of its host.
"""
