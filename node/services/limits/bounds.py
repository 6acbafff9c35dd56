"""The valid arguments of limits, and the bounds that this process has declared."""

from dataclasses import dataclass
from typing import Any

from node.journal.streams import LIMITS_TYPE
from node.settings.model import is_unicode

TYPE_NAME = LIMITS_TYPE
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
                check_integer(name, value, 1)
            elif type(value) not in (int, float) or not 1 / NUMBER_MAX <= value <= NUMBER_MAX:
                raise ValueError(
                    f"invalid {name}={value!r:.80}: expected a number from 1e-9 to 1e9"
                )

    def given(self) -> dict[str, Any]:
        """Return the bounds that are set, by name."""
        return {name: value for name, value in vars(self).items() if value is not None}


DECLARED: dict[str, Bounds] = {}


def check_text(name: str, text: str) -> None:
    """Raise `ValueError` for an invalid tenant or key."""
    if not isinstance(text, str) or len(text) > TEXT_MAX or not is_unicode(text):
        raise ValueError(
            f"invalid {name}={text!r:.80}: expected a string of at most {TEXT_MAX} characters"
        )


def check_integer(name: str, value: object, least: int) -> None:
    """Raise `ValueError` for an invalid count or priority."""
    if not isinstance(value, int) or isinstance(value, bool) or not least <= value <= NUMBER_MAX:
        raise ValueError(
            f"invalid {name}={value!r:.80}: expected an integer from {least} to {NUMBER_MAX}"
        )
