"""Parse JSON numbers without losing the digits that a `Decimal` would keep."""

from typing import Any

from node.serialization.fields import DEPTH_MAX, too_deep


class WrittenFloat(float):
    """A float that has kept its text. Pass the class to `json.loads` as `parse_float`."""

    __slots__ = ("text",)

    def __init__(self, text: str) -> None:
        self.text = text


def with_plain_floats(value: Any, where: str, depth: int = 0) -> Any:
    """Return parsed JSON without `WrittenFloat`s, which the application must never see."""
    if isinstance(value, WrittenFloat):
        return float(value)
    if not isinstance(value, list | dict):
        return value
    if depth > DEPTH_MAX:
        too_deep(where)
    if isinstance(value, list):
        return [with_plain_floats(item, where, depth + 1) for item in value]
    return {key: with_plain_floats(item, where, depth + 1) for key, item in value.items()}
