"""One node of a simulated world."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from gossip.membership import MembershipView
from node.control.environment.interface import Environment
from node.errors import TenureError
from node.testkit.host import SimHost, SimStateStore
from node.testkit.loop import SimLoop
from node.testkit.timeline import WorldError
from node.testkit.transport import SimTransport

if TYPE_CHECKING:
    from node.system.actor_system import ActorSystem
    from node.system.shutdown import Terminated
    from node.testkit.blocks import SimBlocks


DOMAIN = "test"


class SimNode:
    """A simulated node: a name, an address, a state directory and its current process.

    `loop`, `environment` and `transport` belong to the latest process. `is_due` is set while a
    start is scheduled, and `error` if one failed. `built` is the process's actor system, if any;
    `opened` is set once it is usable, and `ended` once it has terminated.
    """

    def __init__(self, name: str, index: int, host: SimHost, port: int) -> None:
        self.name = name
        self.index = index
        self.host = host
        self.port = port
        self.state = SimStateStore()
        self.starts = 0
        self.is_due = False
        self.running = False
        self.error: TenureError | None = None
        self.loop: SimLoop
        self.environment: Environment
        self.transport: SimTransport | None = None
        self.read_view: Callable[[], MembershipView | None] = lambda: None
        self.built: ActorSystem | None = None
        self._blocks: SimBlocks | None = None
        self.opened = False
        self.ended: Terminated | None = None

    @property
    def system(self) -> ActorSystem:
        """The node's actor system. Raises `WorldError` if it has not been built."""
        if self.built is None:
            raise WorldError(f"{self.name} has no actor system: advance time until it has started")
        return self.built

    @property
    def view(self) -> MembershipView | None:
        """The latest published view; None without a cluster or before the join."""
        return self.read_view()

    @property
    def address(self) -> str:
        """The node's `host:port`."""
        return f"{self.host.address}:{self.port}"

    @property
    def dns_name(self) -> str:
        """The name that resolves to this node's current address."""
        return f"{self.name}.{DOMAIN}"

    @property
    def paused(self) -> bool:
        """Whether the process is paused."""
        return self.running and self.loop.paused

    def call[T](self, function: Callable[..., T], *args: Any, **kwargs: Any) -> T:
        """Call a function on this node's loop. Raises `RuntimeError` if it is paused or dead."""
        return self.loop.call_now(lambda: function(*args, **kwargs))

    def __repr__(self) -> str:
        state = "paused" if self.paused else "running" if self.running else "not running"
        return f"<SimNode {self.name} {self.address} {state}>"


Where = str | int | SimNode
