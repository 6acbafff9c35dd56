"""Timings and limits of a singleton, and the configuration that its hosts must share."""

import zlib
from dataclasses import dataclass

_COUNTS = frozenset({"former_max", "early_asks_max", "buffer_size"})
_NON_NUMERIC = frozenset(
    {"role", "restart_on_termination", "downing", "leased", "terms", "on_lease_lost"}
)
ON_LEASE_LOST = ("stop", "drain")


@dataclass(frozen=True, slots=True, kw_only=True)
class SingletonSettings:
    """How one type is hosted. An invalid value raises ValueError, which names the field."""

    role: str | None = None  # only members with this role host; None allows all
    downing: bool = False  # wait for a downing decision about unreachable members
    leased: bool = False  # an instance starts only while the type's lease is held
    terms: str = ""  # see `terms_of`
    on_lease_lost: str = "stop"  # "drain" handles the mailbox after a loss
    lease_ttl_s: float = 15.0  # a member is unfit after this long without the store
    acquire_retry_interval_s: float = 5.0  # the wait before a lost lease is requested again
    release_wait_s: float = 2.0  # the longest wait for a release to be confirmed
    hand_over_timeout_s: float = 10.0  # the wait for a silent peer; a strategy only warns then
    ask_resend_s: float = 0.5  # the interval between repeated requests
    restart_on_termination: bool = True  # if False, the member withdraws instead
    restart_backoff_s: float = 1.0  # the first restart delay, which then doubles
    restart_backoff_max_s: float = 30.0  # the limit; running for this long resets the delay
    announce_interval_s: float = 1.0  # the interval between repeated host notices
    claim_timeout_s: float = 3.5  # a notice that is not repeated expires
    withdrawn_kept_s: float = 15.0  # after this, the member record decides eligibility
    former_kept_s: float = 30.0  # members removed without proof of exit are still asked
    former_max: int = 1024
    early_asks_max: int = 64  # deferred requests of members that are not up here yet
    buffer_size: int = 1000  # messages that a proxy buffers while there is no host

    def __post_init__(self) -> None:
        if self.role is not None and not (isinstance(self.role, str) and self.role):
            raise ValueError(f"role={self.role!r} must be a non-empty string or None")
        if self.on_lease_lost not in ON_LEASE_LOST:
            known = " or ".join(map(repr, ON_LEASE_LOST))
            raise ValueError(f"on_lease_lost={self.on_lease_lost!r} must be {known}")
        for name in ("restart_on_termination", "downing", "leased"):
            value = getattr(self, name)
            if not isinstance(value, bool):
                raise ValueError(f"{name}={value!r} must be True or False")
        for name in self.__slots__:
            if name in _NON_NUMERIC:
                continue
            value = getattr(self, name)
            whole = name in _COUNTS
            if isinstance(value, bool) or not isinstance(value, int if whole else int | float):
                what = "a whole number" if whole else "a number of seconds"
                raise ValueError(f"{name}={value!r} must be {what}")
            if not 0 < value < 1e9:
                raise ValueError(f"{name}={value} must be greater than 0 and less than 1e9")
        if self.ask_resend_s >= self.hand_over_timeout_s:
            raise ValueError(
                f"ask_resend_s={self.ask_resend_s} must be less than hand_over_timeout_s="
                f"{self.hand_over_timeout_s}: otherwise one lost request causes a timeout; "
                "raise hand_over_timeout_s"
            )
        if self.restart_backoff_s < 1.0:
            raise ValueError(
                f"restart_backoff_s={self.restart_backoff_s} must be at least 1: a restart gives "
                "the actor a new supervision budget, so a shorter wait causes a busy loop"
            )
        if self.restart_backoff_s > self.restart_backoff_max_s:
            raise ValueError(
                f"restart_backoff_s={self.restart_backoff_s} must not exceed "
                f"restart_backoff_max_s={self.restart_backoff_max_s}"
            )
        if self.announce_interval_s * 2 >= self.claim_timeout_s:
            raise ValueError(
                f"claim_timeout_s={self.claim_timeout_s} must be more than twice "
                f"announce_interval_s={self.announce_interval_s}: one lost notice must not move "
                "the host"
            )


def terms_of(
    role: str | None, *, store: str = "", lease: str = "", ttl_s: float | None = None
) -> str:
    """Encode the configuration that all hosts of a type must share, for the member record.

    `store` is a `LeaseStore.identity` and `lease` the lease's name. No ttl means no lease.
    """
    if ttl_s is None:
        return role or ""
    return ";".join((role or "", _short(store), _short(lease), f"{ttl_s:g}"))


def without_ttl(terms: str) -> str:
    """Hosts that agree in this part exclude each other, because a lease's record has its ttl."""
    return terms.rsplit(";", 1)[0]


def differing(ours: str, theirs: str) -> str:
    """Describe the differences between two results of `terms_of`, if there are any."""
    if ours == theirs:
        return ""
    parts = ours.rsplit(";", 3), theirs.rsplit(";", 3)
    if len(parts[0]) != len(parts[1]):
        return "under a lease here, not there" if ";" in ours else "under a lease there, not here"
    names = ("role", "lease store", "lease name", "lease ttl")
    found = []
    for name, mine, other in zip(names, *parts, strict=False):
        if mine == other:
            continue
        is_readable = name in ("role", "lease ttl")
        found.append(
            f"{name} ({mine or 'none'} here, {other or 'none'} there)" if is_readable else name
        )
    return " and ".join(found)


def _short(text: str) -> str:
    return f"{zlib.crc32(text.encode()):08x}"
