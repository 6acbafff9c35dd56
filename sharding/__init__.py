"""Cluster sharding: one actor per entity id, spread over the members.

An id always maps to the same shard (`shard_of`), and a shard lives on one member at a time, its
*home*. Start at `coordinator.py`, which assigns shards, and `region.py`, which hosts and routes
them on each member. Both are pure state machines, owned by `node.control.core`.
"""
