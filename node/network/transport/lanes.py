"""The two lanes, which the handshake, the keys and every transport distinguish."""

import enum


class Lane(enum.Enum):
    """A member's two sets of connections. Bulk data never delays a control message."""

    CONTROL = "control"
    DATA = "data"
