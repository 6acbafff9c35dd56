"""The name service of a simulated world."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from node.testkit.sim_node import SimNode, Where


class SimDns:
    """Resolves `<node>.test` to the node's current address, and the names given to `publish`.

    All lookups fail on the nodes named in `failing`.
    """

    def __init__(self, select: Callable[[Where | Iterable[Where]], list[SimNode]]) -> None:
        self.failing: set[str] = set()
        self._select = select
        self._records: dict[str, list[SimNode]] = {}

    def publish(self, name: str, nodes: Where | Iterable[Where]) -> None:
        """Make `name` resolve to the current addresses of these nodes; `""` removes the name."""
        self._records[name] = self._select(nodes)

    def look_up(self, asker: str, name: str) -> list[str]:
        """Return the addresses that the node `asker` gets for a name."""
        if asker in self.failing:
            return []
        return [node.host.address for node in self._records.get(name, ())]
