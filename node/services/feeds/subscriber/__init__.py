"""The side of feeds that runs in a subscribing process, which is a member or a client.

Start at `shared.py`, then `reader.py`. A process has one subscription per feed and one poll per
host, however many readers it has.
"""
