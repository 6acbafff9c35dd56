"""Flow control: the windows and credits of `send`, deadlock detection, and the expiry of asks.

Start at `windows.py` for senders, and `limits.py` for mailboxes. A credit returns to its sender,
whatever happens to the message.
"""
