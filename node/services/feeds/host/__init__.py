"""The side of feeds that runs where the actor does: publishing, storage and presence.

Start at `publisher.py`, then `hosted_feed.py`. No subscriber gets an item before its commit is
durable, and a slow one delays no other.
"""
