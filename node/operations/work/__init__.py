"""List, retry and cancel stored work, for `tenure work`.

Start at `work_desk.py`, which sends the inquiries of `work_inquiries.py`. `troubles.py` searches
one member, and `commanding.py` acts on an item.
"""
