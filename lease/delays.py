"""Durations, which applications pass in seconds or as a `timedelta`.

Each public function converts its own arguments, so the code behind it sees only seconds.
"""

from datetime import timedelta
from typing import overload

Delay = float | timedelta
"""A duration: a number of seconds, or a `timedelta`."""


@overload
def seconds(delay: Delay) -> float: ...
@overload
def seconds(delay: None) -> None: ...
def seconds(delay: Delay | None) -> float | None:
    """Convert a `timedelta`. Any other value is returned as it is, for the caller to check."""
    return delay.total_seconds() if isinstance(delay, timedelta) else delay
