"""How the journal's contract and its errors refer to streams."""

from typing import NamedTuple

LIMITS_TYPE = "tenure.limits"
"""Nothing follows the sequence numbers of this type, so its erased streams are removed."""


class Name(NamedTuple):
    """The name of a stream. `cluster` and `type_name` contain no NUL; any part may be empty."""

    cluster: str
    type_name: str
    entity_id: bytes

    def __str__(self) -> str:
        entity_id = self.entity_id.decode("utf-8", "backslashreplace")
        return f"{self.cluster}/{self.type_name}/{entity_id}"


class Erasure(NamedTuple):
    """The events of a stream up to `seq` were erased, at `position` among the type's events."""

    position: int
    entity_id: bytes
    seq: int
