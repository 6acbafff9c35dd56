"""`Limit`, and the limits that this process has declared."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING

from node.settings.model import is_unicode

if TYPE_CHECKING:
    from node.actors.cell import Cell
    from node.persistence.work.job.permits import Issuer

TYPE_NAME = "tenure.limits"
NUMBER_MAX = 10**9
TEXT_MAX = 190  # of a tenant or key; with the name, a key has to fit an entity's id


@dataclass(frozen=True)
class Bounds:
    """The bounds of a `Limit`, where None is no bound. Raises `ValueError` for an invalid one."""

    running: int | None = None
    running_per_tenant: int | None = None
    per_second: float | None = None

    def __post_init__(self) -> None:
        for name, value in self.given().items():
            if name != "per_second":
                _check_integer(name, value, 1)
            elif type(value) not in (int, float) or not 1 / NUMBER_MAX <= value <= NUMBER_MAX:
                raise ValueError(
                    f"invalid {name}={value!r:.80}: expected a number from 1e-9 to 1e9"
                )

    def given(self) -> dict[str, float]:
        """Return the bounds that are set, by name."""
        return {name: value for name, value in vars(self).items() if value is not None}


DECLARED: dict[str, Bounds] = {}


class Limit:
    """Bounds the steps of `run.limited(limit)` in the whole cluster. Declare it in a module.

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

    def _issuer(self, cell: Cell, tenant: str, priority: int, key: str) -> Issuer:
        from node.limits.requests import Request  # a client that declares jobs must not load it

        check_text("tenant", tenant)
        check_text("key", key)
        _check_integer("priority", priority, -NUMBER_MAX)
        limit_id = f"{self._name}/{key}" if key else self._name
        return Request(cell, limit_id, self._bounds, tenant, priority)


def check_text(name: str, text: str) -> None:
    """Raise `ValueError` for an invalid tenant or key."""
    if not isinstance(text, str) or len(text) > TEXT_MAX or not is_unicode(text):
        raise ValueError(
            f"invalid {name}={text!r:.80}: expected a string of at most {TEXT_MAX} characters"
        )


def _check_integer(name: str, value: object, least: int) -> None:
    if not isinstance(value, int) or isinstance(value, bool) or not least <= value <= NUMBER_MAX:
        raise ValueError(
            f"invalid {name}={value!r:.80}: expected an integer from {least} to {NUMBER_MAX}"
        )
