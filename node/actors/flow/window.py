"""The state of the `send` calls to one recipient, and to one sharded type."""

import asyncio
import sys
from collections import OrderedDict
from dataclasses import dataclass, field
from typing import Any

from gossip.membership import NodeId
from node.actors.flow.credits import Credit
from node.actors.ref import ActorRef

Key = tuple[NodeId | None, str, int]
Task = asyncio.Task[Any]


@dataclass(slots=True, eq=False, repr=False)
class Group:
    """The windows that share a budget."""

    name: str
    used: int = 0  # bytes, in all its windows
    windows: OrderedDict[Window, None] = field(default_factory=OrderedDict)
    # Those that are empty, and wait for the budget alone.
    starved: OrderedDict[Window, None] = field(default_factory=OrderedDict)


@dataclass(slots=True, eq=False, repr=False)
class Window:
    """The credits that this member has taken for one recipient. It exists while it is in use."""

    key: Key
    ref: ActorRef[Any]
    group: Group | None
    used: int = 0  # bytes
    count: int = 0  # messages
    count_max: int = sys.maxsize  # the recipient's `mailbox_max`, once it is known
    waiters: OrderedDict[asyncio.Future[Credit], tuple[int, Task]] | None = None
    woken: int = 0  # senders that have a credit but have not resumed
    stalls: int = 0  # deadlock checks since a credit last came back

    def blocker(self) -> ActorRef[Any]:
        """Return a recipient whose progress its senders are waiting for."""
        if self.count or self.group is None:
            return self.ref
        return next((each for each in self.group.windows if each.count), self).ref
