"""Method calls: each declared method becomes a message class, and each call an ask.

Start at `decorators.py`, then `messages.py` and `calls.py`. A handler gets copies of the arguments,
so a local call behaves like a remote one.
"""
