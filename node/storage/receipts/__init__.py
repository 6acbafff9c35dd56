"""Idempotency keys and the stored outcomes of keyed messages.

Start at `keys.py`; `early_expiry.py` shortens how long they are kept. A key takes effect once,
because its receipt is in the commit of its effect.
"""
