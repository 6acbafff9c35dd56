"""Predict failover gaps from the settings, with the formulas of docs/protection-levels.md."""

from __future__ import annotations

from dataclasses import dataclass

from bench.failover.rounds import LEVEL_PAUSE_TTL_S, OUTAGE_TTLS, PAUSES
from downing.settings import DowningSettings
from lease.machine import LOOK_TIMEOUT_MAX_S
from singleton.lease_tracker import HEARSAY_S


@dataclass(frozen=True, slots=True)
class Windows:
    """The relevant settings, with the defaults of the `lan` preset.

    `detection_s` is the time until all members mark a silent one unreachable: the takeover time
    of three members on one machine, less `down_after_s`.
    """

    detection_s: tuple[float, float] = (2.0, 3.5)
    down_after_s: float = 5.0
    contact_s: float = 2.5
    hand_over_timeout_s: float = 10.0
    ttl_s: float = 15.0
    acquire_retry_interval_s: float = 5.0
    steps_s: float = 0.15
    """Allowance for the interval between steps and for starting an instance."""


def unavailable_s(level: str, fault: str, w: Windows) -> tuple[float, float] | None:
    """Return the shortest and longest expected gap, or None if there is no formula."""
    leased = level.startswith("lease")
    left_s = (w.ttl_s * 2 / 3, w.ttl_s)
    timings = DowningSettings(down_after_s=w.down_after_s, contact_s=w.contact_s)
    match fault:
        case "leave":
            return 0.0, w.steps_s + 0.1
        case "crash" if level == "lease":
            return left_s[0], left_s[1] + w.steps_s + 0.3
        case "crash":
            return 0.0, w.steps_s + 0.45
        case "crash-unproven":
            # The port refuses connections, which the others may notice at once.
            # They then wait only for its last grant, which may be one ping older than the crash.
            saved_s = w.down_after_s - timings.quiet_needed_s + timings.ping_interval_s
            detection_s = (0.0 if level == "none" else -saved_s, w.detection_s[1])
            return _replaced_s(level, w, detection_s, ttl_counts=level == "lease")
        case "pause" | "pause-mid" | "pause-short":
            pause_s = PAUSES[fault] * (w.ttl_s if leased else LEVEL_PAUSE_TTL_S)
            least_s, most_s = _replaced_s(level, w, w.detection_s, ttl_counts=leased)
            if leased and pause_s > w.ttl_s:
                return left_s[0], most_s  # Self-fencing ends the process, which proves its end.
            if pause_s > most_s:
                return least_s, most_s
            # Resuming races with replacement, and a lost lease must be acquired again.
            retry_s = w.acquire_retry_interval_s if leased else 0.0
            return min(pause_s, least_s), max(most_s, pause_s + retry_s + w.steps_s + 0.5)
        case "partition" | "one-way" if level == "none":
            return 0.0, 2 * w.steps_s  # The old instance keeps running.
        case "partition-store" if leased:
            # The host runs until contact expires, but its TTL counts from the last renewal.
            least_s = timings.grace_s
            most_s = w.detection_s[1] + w.down_after_s + w.steps_s + 0.5
            return (
                max(least_s, left_s[0] - w.contact_s),
                max(most_s, left_s[1] - w.contact_s + w.steps_s + 0.5),
            )
        case "partition" | "one-way":
            # The host stops when contact expires; the successor starts after its grace period, or
            # after the whole wait if the host's machine still takes connections.
            least_s = timings.grace_s
            most_s = w.detection_s[1] + w.down_after_s + w.steps_s + 0.5
            if leased:
                # The host renews while it has contact, so the remaining TTL counts from then.
                return max(least_s, left_s[0]), max(most_s, left_s[1] + w.steps_s + 0.5)
            return least_s, most_s
        case "store-cut-host" if leased:
            # From the holder's deadline until it is unfit, one TTL after its last renewal. With a
            # short TTL, the others also need time to read the store after a failed renewal.
            checked_s = w.acquire_retry_interval_s + LOOK_TIMEOUT_MAX_S + HEARSAY_S - w.ttl_s / 2
            return w.ttl_s / 6, max(w.ttl_s / 6, checked_s) + w.steps_s + 1.5
        case "store-outage" if leased:
            # From the holder's deadline until the store recovers, plus one retry.
            outage_s = OUTAGE_TTLS * w.ttl_s
            return (
                outage_s - w.ttl_s,
                outage_s - w.ttl_s / 2 + w.acquire_retry_interval_s + 0.5,
            )
    return None


def _replaced_s(
    level: str, w: Windows, detection_s: tuple[float, float], *, ttl_counts: bool
) -> tuple[float, float]:
    """Return the range of times from an unproven failure until a successor runs."""
    wait_s = w.hand_over_timeout_s if level == "none" else w.down_after_s
    least_s, most_s = detection_s[0] + wait_s, detection_s[1] + wait_s
    if ttl_counts:
        least_s, most_s = max(least_s, w.ttl_s * 2 / 3), max(most_s, w.ttl_s)
    return least_s, most_s + w.steps_s + 0.5
