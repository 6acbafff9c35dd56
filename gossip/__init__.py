"""Cluster membership and failure detection: SWIM as a pure state machine.

Start at `machine.py`, whose parts share `state.py`. Silence makes a member unreachable and never
removes it, and no update overrides the tombstone of a removed one.

The machine is imported on first use, because a client needs only the records of members.
"""

from __future__ import annotations

import importlib
import sys
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import TYPE_CHECKING

from gossip.membership import Cause, Member, MembershipView, NodeId, Status, Tombstone
from gossip.settings import GossipSettings

if TYPE_CHECKING:
    from gossip.machine import GossipMachine

__all__ = [
    "Cause", "GossipMachine", "GossipSettings", "Member", "MembershipView", "NodeId", "Status",
    "Tombstone",
]  # fmt: skip

_MOVED = {
    "gossip.authority": "gossip.validation",
    "gossip.ground": "gossip.state",
    "gossip.hearsay": "gossip.corroboration",
    "gossip.leading": "gossip.leader_steps",
    "gossip.seeking": "gossip.joining",
}


class _OldPaths:
    """Keeps the module paths of release 0.1 working."""

    def find_spec(self, name: str, path: object, target: object = None) -> ModuleSpec | None:
        return ModuleSpec(name, self) if name in _MOVED else None  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, placeholder: ModuleType) -> None:
        sys.modules[placeholder.__name__] = importlib.import_module(_MOVED[placeholder.__name__])


sys.meta_path.append(_OldPaths())


def __getattr__(name: str) -> object:
    if name == "GossipMachine":
        return importlib.import_module("gossip.machine").GossipMachine
    try:
        return importlib.import_module(f"gossip.{name}")  # `import gossip` gives every module
    except ModuleNotFoundError:
        raise AttributeError(f"module 'gossip' has no attribute {name!r}") from None
