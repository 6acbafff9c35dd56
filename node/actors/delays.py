"""Delays, which users give in seconds or as a `timedelta`."""

from __future__ import annotations

from datetime import timedelta

Delay = float | timedelta


def seconds(delay: Delay) -> float:
    """Convert a `timedelta`. Any other value is returned as it is, for the caller to check."""
    return delay.total_seconds() if isinstance(delay, timedelta) else delay
