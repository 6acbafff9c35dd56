"""Message registration, field checks and the msgpack representation.

Start at `messages.py`, then `schema.py`; `shapes.py` reads other versions of a class. Every field
arrives with the value that was sent. Journals store this format too.
"""
