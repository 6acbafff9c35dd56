"""What singletons and shards share: messages wait for a host, and keep their order when it changes.

Start at `table.py`. Everything is kept per *key*: a region has one per shard, and a singleton has
only key 0. A successor handles its predecessor's backlog before newer messages.
"""
