"""Sharded entities: routing, buffering, lifecycle and passivation.

Start at `region.py`, then `lifecycle.py`. The package `sharding` decides where shards run. A shard
has stopped only when all its entities have terminated.
"""
