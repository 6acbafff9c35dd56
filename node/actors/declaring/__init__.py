"""Check what an actor class and the arguments of its start declare, before any actor runs.

Start at `handlers.py`, then `spawning.py`. `signatures.py` is only for type checkers.
"""
