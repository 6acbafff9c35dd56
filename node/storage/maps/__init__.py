"""The durable map of a `DurableActor`: entries that are stored one by one beside its state.

Start at `entries.py` (the API), then `contents.py` (changes) and `stored.py` (rows). A map and its
actor's state are committed, undone and recovered together.
"""
