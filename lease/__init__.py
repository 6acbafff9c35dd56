"""Leases with fencing tokens, and the stores that keep them.

Start at `lease.py` (the API), `machine.py` (the decisions) and `store.py` (the contract). A lease
is held only until a local deadline, which counts from when its write was sent.

Names are imported on first use, so a member without a lease loads no store.
"""

from __future__ import annotations

import importlib
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from lease.backend import LeaseBackend as LeaseBackend
    from lease.errors import LeaseError as LeaseError
    from lease.errors import LeaseLostError as LeaseLostError
    from lease.errors import LeaseUnavailableError as LeaseUnavailableError
    from lease.errors import WriteConflict as WriteConflict
    from lease.events import LeaseLost as LeaseLost
    from lease.fence import Fence as Fence
    from lease.fence import StaleTokenError as StaleTokenError
    from lease.keeper import LeaseKeeper as LeaseKeeper
    from lease.lease import Lease as Lease
    from lease.machine import LeaseMachine as LeaseMachine
    from lease.memory import MemoryStore as MemoryStore
    from lease.record import LeaseRecord as LeaseRecord
    from lease.settings import LeaseSettings as LeaseSettings
    from lease.sqlite import SqliteStore as SqliteStore
    from lease.store import LeaseStore as LeaseStore
    from lease.urls import from_url as from_url

_HOME_OF = {
    "Fence": "lease.fence",
    "Lease": "lease.lease",
    "LeaseBackend": "lease.backend",
    "LeaseError": "lease.errors",
    "LeaseKeeper": "lease.keeper",
    "LeaseLost": "lease.events",
    "LeaseLostError": "lease.errors",
    "LeaseMachine": "lease.machine",
    "LeaseRecord": "lease.record",
    "LeaseSettings": "lease.settings",
    "LeaseStore": "lease.store",
    "LeaseUnavailableError": "lease.errors",
    "MemoryStore": "lease.memory",
    "SqliteStore": "lease.sqlite",
    "StaleTokenError": "lease.fence",
    "WriteConflict": "lease.errors",
    "from_url": "lease.urls",
}


def _load(name: str) -> object:
    if name not in _HOME_OF:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(importlib.import_module(_HOME_OF[name]), name)


def __dir__() -> list[str]:
    return sorted([*globals(), *_HOME_OF])


# A type checker reads the imports above. It would accept every name if it saw `__getattr__`.
if not TYPE_CHECKING:
    __all__ = sorted(_HOME_OF)
    __getattr__ = _load
