"""The name, owner and timings of a lease."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from lease.delays import Delay, seconds
from lease.record import MAX_TTL_S


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaseSettings:
    """One contender's settings. Raises ValueError, naming the field, for an invalid value."""

    name: str  # the same for all contenders
    owner: str  # shown as the holder; a per-process nonce is appended
    ttl_s: float  # how long contenders wait after the last renewal
    renewal_s: float = 0.0  # interval between renewals; 0: a third of ttl_s
    margin_s: float = 0.0  # the holder stops this long before the ttl; 0: a sixth of ttl_s
    drain_s: float = 0.0  # the lease is at risk this long before that; 0: margin_s if it fits
    acquire_retry_interval_s: float = 5.0  # poll interval when the store reports no change
    acquire_retries: int = 3  # consecutive lost races before an attempt is denied

    if TYPE_CHECKING:  # The constructor takes more types than the fields keep.

        def __init__(
            self,
            *,
            name: str,
            owner: str,
            ttl_s: Delay,
            renewal_s: Delay = 0.0,
            margin_s: Delay = 0.0,
            drain_s: Delay = 0.0,
            acquire_retry_interval_s: Delay = 5.0,
            acquire_retries: int = 3,
        ) -> None: ...

    def __post_init__(self) -> None:
        for field in ("ttl_s", "renewal_s", "margin_s", "drain_s", "acquire_retry_interval_s"):
            object.__setattr__(self, field, seconds(getattr(self, field)))
        for field in ("name", "owner"):
            _check_text(field, getattr(self, field))
        _check_seconds("ttl_s", self.ttl_s)
        if self.ttl_s < MIN_TTL_S:
            raise ValueError(
                f"ttl_s={self.ttl_s} must be at least {MIN_TTL_S:g}: no store answers in time"
            )
        if self.ttl_s > MAX_TTL_S:
            raise ValueError(
                f"ttl_s={self.ttl_s} must be at most {MAX_TTL_S:.0f}: contenders do not wait "
                "longer than that"
            )
        for field, parts in (("renewal_s", 3), ("margin_s", 6)):
            if getattr(self, field) == 0:
                object.__setattr__(self, field, self.ttl_s / parts)
            _check_seconds(field, getattr(self, field))
        _check_seconds("acquire_retry_interval_s", self.acquire_retry_interval_s)
        if self.margin_s >= self.ttl_s:
            raise ValueError(
                f"margin_s={self.margin_s} must be less than ttl_s={self.ttl_s}: the lease would "
                "never be valid"
            )
        if self.margin_s < self.ttl_s * CLOCK_RATE_ERROR * 2:
            raise ValueError(
                f"margin_s={self.margin_s} must be at least {CLOCK_RATE_ERROR * 2:.0%} of ttl_s="
                f"{self.ttl_s}: two clocks may each be {CLOCK_RATE_ERROR:.0%} off"
            )
        if self.renewal_s * 2 > self.ttl_s - self.margin_s:
            raise ValueError(
                f"renewal_s={self.renewal_s} must be at most half of ttl_s - "
                f"margin_s={self.ttl_s - self.margin_s:g}: one failed renewal must not end the "
                "lease"
            )
        spare_s = self.ttl_s - self.margin_s - self.renewal_s
        if self.drain_s == 0:
            object.__setattr__(self, "drain_s", min(self.margin_s, spare_s / 2))
        _check_seconds("drain_s", self.drain_s)
        if self.drain_s >= spare_s:
            raise ValueError(
                f"drain_s={self.drain_s} must be less than ttl_s - margin_s - renewal_s="
                f"{spare_s:g}: it would be at risk before its renewal is due"
            )
        if isinstance(self.acquire_retries, bool) or not isinstance(self.acquire_retries, int):
            raise ValueError(f"acquire_retries={self.acquire_retries!r} must be a whole number")
        if not 0 <= self.acquire_retries <= 1000:
            raise ValueError(f"acquire_retries={self.acquire_retries} must be from 0 to 1000")

    @property
    def valid_s(self) -> float:
        """How long a holder may act after sending a write."""
        return self.ttl_s - self.margin_s


MIN_TTL_S = 0.1
CLOCK_RATE_ERROR = 0.01
"""The assumed maximum drift of a host's clock."""


def _check_text(field: str, value: object) -> None:
    if not isinstance(value, str) or not value or not value.isprintable():
        raise ValueError(f"{field}={value!r} must be a non-empty printable string")
    if len(value) > 256:
        raise ValueError(f"{field} has {len(value)} characters, at most 256 are allowed")


def _check_seconds(field: str, value: object) -> None:
    if isinstance(value, bool) or not isinstance(value, int | float):
        raise ValueError(f"{field}={value!r} must be a number of seconds")
    if not 0 < value < 1e9:
        raise ValueError(f"{field}={value} must be greater than 0 and less than 1e9")
