"""Pair the type of a request with that of its reply, so that mypy checks both ends of an inquiry.

Both are sent as JSON objects, so a tuple arrives as a list. Members of the previous release read
them too. A reply may gain a key, but a request with an unknown key fails with a `TypeError`.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple, cast

if TYPE_CHECKING:
    from gossip.membership import NodeId
    from node.operations.reporter import Reporter


Handler = Callable[[Any], Awaitable[Mapping[str, object]]]
"""Takes a request as it has arrived, and returns the reply."""


class NoReply(NamedTuple):
    """The member was silent, or has failed and sent `{"error": why}`."""

    why: str


class Topic[Request: Mapping[str, object], Reply: Mapping[str, object]]:
    """One kind of inquiry. Its `name` is sent as `Inquiry.what`."""

    def __init__(self, name: str) -> None:
        self.name = name

    async def ask(
        self, reporter: Reporter, node: NodeId, request: Request, timeout_s: float
    ) -> Reply | NoReply:
        """Send a request to a member. Its reply is trusted to have the declared type."""
        reply = await reporter.inquire(node, self.name, request, timeout_s)
        if "error" in reply:
            return NoReply(reply["error"])
        return cast(Reply, reply)

    def served_by(self, handler: Callable[[Request], Awaitable[Reply]]) -> tuple[str, Handler]:
        """Return an entry for the receiver's table of handlers."""
        return self.name, handler
