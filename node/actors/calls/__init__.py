"""Asks, their retries, and the keys that make a retry safe.

A plain ask (`ask.py`) is sent once, because its handler may have run even if no reply arrives. A
*call* is an ask that is safe to repeat: a query, or a message with an idempotency key. Its caller
keeps a `PendingCall` (`pending_call.py`; start there) and sends *copies* (`copies.py`) until one
has an outcome. `retrying.py` decides when. The recipient gives all copies the outcome of the first,
from its receipt or else from `outcomes.py`.

The calling code may itself run again after a crash, and must then use the same keys. So a handler,
a job or a projection runs in an `Execution` (`execution.py`), which derives them. Any other caller
gets random keys (`dated_keys.py`).
"""
