"""Timings with which a healthy member survives a stall of a few seconds on a busy machine.

With the defaults it would lose its contact and its connections, and messages with them. Demos and
quick runs that count losses use these, and print `NOTE`. Full runs measure the defaults.
"""

from __future__ import annotations

from typing import Any

SETTINGS: dict[str, Any] = {"probe_interval_s": 1.5, "contact_s": 8.0, "down_after_s": 10.0}
FLAGS = tuple(f"--{key.replace('_', '-')}={value:g}" for key, value in SETTINGS.items())
NOTE = (
    f"Timings: {' '.join(FLAGS)} instead of the defaults, "
    "with which a stall of a few seconds can lose messages."
)
