"""Exponential backoff, and the delays between attempts after a lease store has failed.

These are pure functions. The jitter is derived from a seed, so simulated runs are repeatable.
"""

import hashlib

DELAY_MIN_S = 0.02
FIRST_DELAY_S = 0.5
RETRY_AFTER_MAX_S = 60.0
"""A longer `Retry-After` is cut to this, so one wrong header cannot disable a store for hours."""
LAST_ATTEMPT_S = 0.5
"""Time left for the last renewal when `Retry-After` extends beyond the holder's deadline."""


def jitter(seed: str) -> float:
    """Return a number in [0, 1) that depends only on `seed`."""
    digest = hashlib.blake2b(seed.encode("utf-8", "replace"), digest_size=4).digest()
    return int.from_bytes(digest) / 2**32


def checked_retry_after(value: object) -> float:
    """Return a store's hint in seconds, or 0 if it is missing or not a positive number."""
    if isinstance(value, int | float) and value > 0:
        return float(min(value, RETRY_AFTER_MAX_S))
    return 0.0


def doubled_s(first_s: float, times: int, max_s: float) -> float:
    """Return `first_s` doubled `times` times, at most `max_s`. No count overflows."""
    return min(first_s * 2.0 ** min(times, 64), max_s)


def exponential_s(failures: int, first_s: float, max_s: float, spread: float) -> float:
    """Return `first_s`, doubled per further failure up to `max_s`, less up to half as jitter."""
    return max(doubled_s(first_s, failures - 1, max_s) * (1 - spread / 2), DELAY_MIN_S)


def after_hint_s(retry_after_s: float, spread: float) -> float:
    """Return a delay of at least `retry_after_s` that differs between clients."""
    return retry_after_s * (1 + spread / 2)


def renewal_delay_s(
    failures: int, renewal_s: float, left_s: float, retry_after_s: float, spread: float
) -> float:
    """Return the delay before a holder with `left_s` until its deadline renews again.

    Without a hint, the holder waits at most half of what is left, so it survives every outage that
    ends before the deadline. It obeys a hint unless that would certainly cost the lease. In that
    case it makes one last attempt.
    """
    backoff_s = exponential_s(failures, renewal_s / 8, min(renewal_s, left_s) / 2, spread)
    reserve_s = min(LAST_ATTEMPT_S, renewal_s / 4)
    latest_s = left_s - reserve_s
    if retry_after_s <= latest_s:
        hinted_s = retry_after_s + spread * min(retry_after_s / 2, latest_s - retry_after_s)
        return max(backoff_s, hinted_s)
    if retry_after_s and latest_s > 0:
        return latest_s + spread * reserve_s / 2
    return max(backoff_s, retry_after_s)
