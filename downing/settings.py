"""Timings and limits of downing and contact."""

from dataclasses import dataclass

PRESETS: dict[str, dict[str, float]] = {
    "local": {},
    "lan": {},
    "wan": {"down_after_s": 10.0, "contact_s": 6.0},
    "fast": {"down_after_s": 1.5, "contact_s": 1.0},
}


@dataclass(frozen=True, slots=True, kw_only=True)
class DowningSettings:
    """The defaults are the preset `lan`. Inconsistent values raise ValueError."""

    down_after_s: float = 5.0  # how long a view must be stable before a decision
    contact_s: float = 2.5  # how long a grant is valid, from the sending of its ping
    down_all_when_unstable_s: float | None = None  # None: an unstable view only causes a warning
    run_without_store_s: float | None = None  # may be infinite; None: no discovery through a store
    ack_timeout_s: float = 0.25  # as in gossip; a request is relayed after this time
    gossip_interval_s: float = 0.2  # as in gossip
    pings_per_contact: int = 5
    pinged_max: int = 30  # with more peers and no hub, only a quorum and `pinged_spare` are pinged
    pinged_spare: int = 3
    helpers: int = 3
    relays_max: int = 64  # relayed pings per round
    clock_margin: float = 0.02  # the largest relative difference between clock rates
    doomed_told_s: float = 1.0  # the interval between reminders of an open promise
    order_kept_s: float = 60.0  # an operator's order expires after this time
    stop_timeout_s: float = 20.0  # the time that a reachable member gets to stop
    arbiter_retry_s: float = 1.0  # the wait after a request for the arbiter lease has failed
    subjects_max: int = 8192

    def __post_init__(self) -> None:
        for name in self.__slots__:
            value = getattr(self, name)
            if name == "run_without_store_s":
                if value is not None and not value >= 2 * self.contact_s:
                    raise ValueError(
                        f"{name}={value:g} must be at least 2 x contact_s ({self.contact_s:g}): a "
                        f"slow request to the store would suspend singletons; raise {name}"
                    )
            elif value is not None and not 0 < value < 1e9:
                raise ValueError(f"{name}={value} must be greater than 0 and less than 1e9")
        if 5 * self.ack_timeout_s > self.contact_s:
            raise ValueError(
                f"contact_s={self.contact_s:g} must be at least 5 x ack_timeout_s "
                f"({self.ack_timeout_s:g}), {5 * self.ack_timeout_s:g}: a few lost pings would "
                f"suspend singletons; raise contact_s or lower ack_timeout_s"
            )
        least_s = self.contact_s + 2 * self.ack_timeout_s + 2 * self.gossip_interval_s
        if least_s > self.down_after_s:
            raise ValueError(
                f"down_after_s={self.down_after_s:g} must be at least {least_s:g}, that is "
                f"contact_s ({self.contact_s:g}) + 2 x ack_timeout_s ({self.ack_timeout_s:g}) + 2 "
                f"gossip intervals ({self.gossip_interval_s:g}): the other side must lose contact "
                "before a takeover; raise down_after_s or lower contact_s"
            )

    @property
    def ping_interval_s(self) -> float:
        """The interval between rounds of contact pings."""
        return self.contact_s / self.pings_per_contact

    @property
    def grace_s(self) -> float:
        """The time from the end of an isolated member's contact until the others can down it.

        It fills the wait for a stable view, less one acknowledgement timeout, so that waiting for
        it (`quiet_needed_s`) does not normally delay a takeover.
        """
        contact_s = self.contact_s * (1.0 + self.clock_margin)
        return max(0.0, self.down_after_s - contact_s - self.ack_timeout_s)

    @property
    def quiet_needed_s(self) -> float:
        """The time after a grant by which, on any clock, its holder has lost contact and its
        cancelled handlers have finished their cleanup."""
        return (self.contact_s + self.grace_s) * (1.0 + self.clock_margin)

    @property
    def store_quiet_s(self) -> float:
        """Like `quiet_needed_s`, from a renewal of the cluster's record. It is 0 without one."""
        if self.run_without_store_s is None:
            return 0.0
        return round((self.run_without_store_s + self.grace_s) * (1.0 + self.clock_margin), 3)
