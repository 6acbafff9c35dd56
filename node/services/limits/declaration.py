"""`Limit`, which an application declares and passes to `run.limited`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from node.jobs.api import refuse_block
from node.services.limits.bounds import DECLARED, NUMBER_MAX, Bounds, check_integer, check_text

if TYPE_CHECKING:
    from node.actors.cell import Cell
    from node.jobs.waiting.permits import Issuer


class Limit:
    """Bounds the steps of `run.limited(limit)` in the whole cluster. Declare it in a module.

    A step waits for a permit before it calls its function::

        PRINTERS = Limit("printers", running=4, per_second=10)

        class Label(Entity[None], name="label"):
            @command
            def order(self, text: str) -> None:
                self.render.start("render", text)

            @job
            async def render(self, run: Run, text: str) -> str:
                return await run.limited(PRINTERS).step("print", str.upper, text)

        label = client.entities(Label)["1"]
        await label.order("fragile")
        assert await label.render.result("render") == "FRAGILE"

    Args:
        name: Identifies it across members and deploys.
        running: How many steps may run at once.
        running_per_tenant: How many steps of one tenant may run at once.
        per_second: How many steps may start per second, evenly spaced and including retries.

    Raises:
        ValueError: An argument is invalid, or this process has declared the name with other bounds.
    """

    def __init__(
        self,
        name: str,
        *,
        running: int | None = None,
        running_per_tenant: int | None = None,
        per_second: float | None = None,
    ) -> None:
        if not isinstance(name, str) or not re.fullmatch(r"[A-Za-z0-9_.-]{1,64}", name):
            raise ValueError(f"invalid name={name!r:.80}: expected 1 to 64 letters, digits and _.-")
        self._name = name
        self._bounds = Bounds(running, running_per_tenant, per_second)
        if not self._bounds.given():
            raise ValueError(
                f"the limit {name!r} has no bound: pass running, running_per_tenant or per_second"
            )
        if (earlier := DECLARED.setdefault(name, self._bounds)) != self._bounds:
            raise ValueError(
                f"the limit {name!r} is already declared with {earlier.given()}, and cannot also "
                f"have {self._bounds.given()}: declare it once and import it, or use another name"
            )

    if not TYPE_CHECKING:  # a type checker must go on refusing these uses
        __enter__ = __exit__ = __aenter__ = __aexit__ = refuse_block

    def _issuer(self, cell: Cell, tenant: str, priority: int, key: str) -> Issuer:
        from node.services.limits.requests import (
            Request,  # a client that declares jobs must not load it
        )

        check_text("tenant", tenant)
        check_text("key", key)
        check_integer("priority", priority, -NUMBER_MAX)
        limit_id = f"{self._name}/{key}" if key else self._name
        return Request(cell, limit_id, self._bounds, tenant, priority)
