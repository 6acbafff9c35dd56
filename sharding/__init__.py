"""Cluster sharding: one actor per entity id, spread over the members.

An id always maps to the same shard (`shard_of`), and a shard lives on one node at a time, its
*home*. `sharding.coordinator` assigns shards, and `sharding.region` hosts and routes them on each
node. Both are pure state machines, owned by `node.control.core`.
"""
