"""Feeds and topics: numbered items that singletons and entities push to their subscribers.

Start at `feed.py`, then `protocol.py`. `host/` and `subscriber/` never import each other. A
subscription yields consecutive items of one history, or an error.
"""
