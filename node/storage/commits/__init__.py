"""Transactions, and the group commit that makes them durable.

Start at `transaction.py`, then `writer.py` (one stream) and `queue.py` (all streams). A commit with
an unknown outcome is repeated unchanged, until a new claim shows that it was not stored.
"""
