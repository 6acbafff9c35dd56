"""Join, rebalance, leave and crash with many entities and shards."""
