"""Asks, their retries, and the keys that make a retry safe.

Start at `ask.py`, then `retrying.py`; the subclasses of `execution.py` derive the keys of code that
runs again. An ask that may have been handled is sent again only if it is a query or has a key.
"""
