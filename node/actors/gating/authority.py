"""Authority: the permission of a singleton or entity to run, and the gate that represents it.

The gate is checked against the clock before each call of a handler or hook, and each resumption of
a coroutine. So it closes without any event, even while the process is paused. Quorum contact and
leases extend it. `node.actors.cell` and `node.actors.gating` enforce it.
"""

from __future__ import annotations

import asyncio
import math
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from lease import delays
from node.errors import AuthorityLost, AuthorityTooShortError

if TYPE_CHECKING:
    from lease import Lease

GRACE_S = 2.0  # the default for a gate that no settings configure
CONTACT_LEFT_PART = 0.75  # a member whose pings are answered has more of `longest_s` left


class AuthorityCancelled(AuthorityLost, asyncio.CancelledError):
    """The cancellation of a coroutine whose actor has lost its authority.

    Libraries see a `CancelledError`, and application code can catch it as `AuthorityLost`.
    """


class InstanceEndedError(asyncio.CancelledError, Exception):
    """Other code awaits an async method of a singleton or entity whose instance has ended.

    As a cancellation it ends a task quietly, and a dispatcher that catches `Exception` survives it.

    The method may have taken effect in part.
    """


class Gate:
    """A deadline, `until`, before which gated actors may run. It starts at `math.inf`.

    `ready` schedules a function in the runtime's pump, and `count` increments a counter.
    `longest_s` is how long one renewal keeps the gate open. `grace_s` is the time from its closing
    until another instance can start.

    `renewal_s` is the longest normal time between two renewals, where these come from a store.
    """

    __slots__ = (
        "_count",
        "_held",
        "_ready",
        "_renewed_at",
        "_stalled_s",
        "_waiting",
        "clock",
        "grace_s",
        "longest_s",
        "renewal_s",
        "until",
        "watchers",
    )

    def __init__(
        self,
        clock: Callable[[], float],
        ready: Callable[[Callable[[], None]], None],
        count: Callable[[str], None],
    ) -> None:
        self.clock = clock
        self.until = math.inf
        self.longest_s = math.inf
        self.grace_s = GRACE_S
        self.renewal_s = math.inf
        self._renewed_at = math.inf
        self._stalled_s = 0.0
        self.watchers: dict[Callable[[], None], None] = {}  # called after each `extend`
        self._waiting: dict[asyncio.Future[None], float] = {}  # the deadline that each needs
        self._ready = ready
        self._count = count
        self._held: dict[Callable[[], None], None] = {}

    def extend(self, until: float) -> None:
        """Move the deadline; a past time closes the gate. Opening it resumes held work in order."""
        self.until = until
        if self.renewal_s < math.inf:
            self._stalled_s = self.stalled_s()
            self._renewed_at = self.clock()
        for watcher in list(self.watchers):
            watcher()
        for waiting, needed in self._waiting.items():
            if self.until >= needed and not waiting.done():
                waiting.set_result(None)
        if self._held and self.is_open(self.clock()):
            held, self._held = self._held, {}
            for resume in held:
                self._ready(resume)

    def stalled_s(self) -> float:
        """Return the total time for which renewals have been overdue."""
        return self._stalled_s + max(0.0, self.clock() - self._renewed_at - self.renewal_s)

    async def reaches(self, until: float) -> None:
        """Wait until the deadline is at least `until`, which may never happen."""
        if self.until >= until:
            return
        waiting: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._waiting[waiting] = until
        try:
            await waiting
        finally:
            del self._waiting[waiting]

    def is_open(self, now: float) -> bool:
        """Return whether user code may run at `now`."""
        return now < self.until

    @property
    def is_open_now(self) -> bool:
        """True if the gate is open. Skips the clock read if there is no deadline."""
        until = self.until
        return until == math.inf or self.clock() < until

    def hold(self, resume: Callable[[], None]) -> None:
        """Schedule `resume` once when the gate opens. It must check the gate again when it runs."""
        self._held[resume] = None
        self._count("authority: holds")

    def forget(self, resume: Callable[[], None]) -> None:
        """Undo `hold`, if `resume` is held."""
        self._held.pop(resume, None)


class Authority:
    """An actor's permission to run, available as `self.context.authority`.

    Singletons, entities and their children hold it while their node can rule out another instance.
    It ends for good when the singleton or entity stops. Other actors always have authority.
    """

    __slots__ = ("_gate", "watchdog")

    def __init__(self, gate: Gate | None = None) -> None:
        self._gate = gate
        self.watchdog: Any = None  # belongs to the `TaskScope`s that use this authority

    @property
    def token(self) -> int | None:
        """The lease's fencing token, which grows with each holder. None without a lease."""
        return None

    @property
    def valid_until(self) -> float:
        """The `Context.now` time at which authority expires unless renewed, or `math.inf`."""
        return math.inf if self._gate is None else self._gate.until

    @property
    def held(self) -> bool:
        """True while the actor has authority. It can become False while its code runs."""
        gate = self._gate
        return gate is None or gate.is_open_now

    @property
    def open_until(self) -> float:
        """The time until which the runtime runs user code: `valid_until`, unless unguarded."""
        return math.inf if self._gate is None else self._gate.until

    @property
    def is_open(self) -> bool:
        """True while the runtime runs user code: `held`, unless unguarded."""
        gate = self._gate  # `held`, inlined: this is read several times per message
        return gate is None or gate.until == math.inf or gate.clock() < gate.until

    def remaining_s(self) -> float:
        """Return the seconds until authority expires unless renewed, or 0.0 if it is not held."""
        gate = self._gate
        return math.inf if gate is None else max(0.0, self.valid_until - gate.clock())

    def check(self) -> None:
        """Raise `AuthorityLost` unless authority is held. Call it before each effect."""
        if not self.held:
            raise lost("")

    async def prove(self) -> None:
        """Confirm authority with a new round trip. Call it before an irreversible effect.

        Waits while the node has no quorum contact. Raises `AuthorityTooShortError` if the lease
        store is unavailable, and `AuthorityLost` if the lease is lost.
        """
        if self._gate is not None:
            await self._gate.reaches(self._gate.clock() + self._gate.longest_s)

    def at_least(self, seconds: delays.Delay) -> AtLeast:
        """Return an async context manager that requires `seconds` of remaining authority.

        On entry it renews authority if less is left. If that is not enough, it raises
        `AuthorityTooShortError` without running the block. A block that overruns is not stopped.
        """
        return AtLeast(self, delays.seconds(seconds))

    @property
    def longest_s(self) -> float:
        """Seconds for which one renewal grants authority, or `math.inf`."""
        return math.inf if self._gate is None else self._gate.longest_s

    @property
    def grace_s(self) -> float:
        """Seconds from a loss of authority until cancelled handlers must have cleaned up."""
        return math.inf if self._gate is None else self._gate.grace_s

    @property
    def _is_lease_lost(self) -> bool:
        return False

    def _is_outlasted_by(self, blocked_s: float) -> bool:
        """Return whether authority has ended, and a loop blocked for this long explains that."""
        gate = self._gate
        if gate is None or self.is_open:
            return False
        return blocked_s >= CONTACT_LEFT_PART * gate.longest_s

    def watch(self, callback: Callable[[], None]) -> None:
        """Call `callback` whenever the gate is extended or closed. Used by the runtime."""
        if self._gate is not None:
            self._gate.watchers[callback] = None

    def unwatch(self, callback: Callable[[], None]) -> None:
        """Undo `watch`."""
        if self._gate is not None:
            self._gate.watchers.pop(callback, None)

    def hold(self, resume: Callable[[], None]) -> None:
        """Call `Gate.hold`. Used by the runtime."""
        if self._gate is not None:
            self._gate.hold(resume)

    def forget(self, resume: Callable[[], None]) -> None:
        """Call `Gate.forget`. Used by the runtime."""
        if self._gate is not None:
            self._gate.forget(resume)


class AtLeast:
    """The context manager that `Authority.at_least` returns."""

    __slots__ = ("_authority", "_seconds")

    def __init__(self, authority: Authority, seconds: float) -> None:
        self._authority = authority
        self._seconds = seconds

    async def __aenter__(self) -> Authority:
        authority, seconds = self._authority, self._seconds
        if seconds > authority.longest_s:
            raise AuthorityTooShortError(
                f"{seconds:g} s of authority were requested, but a renewal grants "
                f"{authority.longest_s:g} s at most; split the work, or raise contact_s or the "
                "lease's ttl"
            )
        if authority.remaining_s() < seconds:
            await authority.prove()
        left_s = authority.remaining_s()
        if left_s < seconds:
            raise AuthorityTooShortError(
                f"{seconds:g} s of authority were requested, but {left_s:.2f} s are left because "
                "the renewal took too long; try again"
            )
        return authority

    async def __aexit__(self, *_: object) -> None:
        pass


class LeasedAuthority(Authority):
    """Authority that needs both quorum `contact` and `lease`. `gate` combines the two."""

    __slots__ = ("_contact", "_is_unguarded", "_lease")

    def __init__(self, gate: Gate, lease: Lease, contact: Gate) -> None:
        super().__init__(gate)
        self._lease = lease
        self._contact = contact
        self._is_unguarded = False

    def unguard(self) -> None:
        """Let user code run without the lease, as long as the node has contact.

        This lets an instance drain (`on_lease_lost="drain"`) while another one may be running.
        """
        self._is_unguarded = True

    @property
    def open_until(self) -> float:
        """The deadline of contact alone, once unguarded."""
        return self._contact.until if self._is_unguarded else self.valid_until

    @property
    def is_open(self) -> bool:
        """True until `open_until`."""
        return self._contact.is_open_now if self._is_unguarded else self.held

    @property
    def token(self) -> int | None:
        """The lease's fencing token, or None while the lease is not held."""
        return self._lease.token

    @property
    def valid_until(self) -> float:
        """Already past if this machine may have been frozen; see `Lease.check_alive`."""
        assert self._gate is not None
        return self._gate.until if self._lease.check_alive() else -math.inf

    @property
    def held(self) -> bool:
        """True while the node has contact and holds the lease."""
        assert self._gate is not None
        return self._gate.is_open_now and self._lease.check_alive()

    @property
    def longest_s(self) -> float:
        """The shorter of the contact period and the lease's validity."""
        return min(super().longest_s, self._lease.settings.valid_s)

    @property
    def _is_lease_lost(self) -> bool:
        return not self._lease.check_alive()

    def _is_outlasted_by(self, blocked_s: float) -> bool:
        if self.is_open or not self._is_lease_lost:
            return super()._is_outlasted_by(blocked_s)
        settings = self._lease.settings
        return blocked_s >= settings.valid_s - settings.renewal_s

    async def prove(self) -> None:
        """Renew the lease in its store, then wait for new contact."""
        from lease import LeaseUnavailableError  # already imported wherever a lease exists

        # A failed attempt to acquire a lost lease would withdraw the member's own request for it.
        self._require_lease()
        try:
            proven = await self._lease.acquire()
        except LeaseUnavailableError as error:
            self._require_lease()
            raise AuthorityTooShortError(f"the lease cannot be renewed now: {error}") from error
        if not proven:
            raise lost("")
        assert self._gate is not None
        contact_s = super().longest_s
        if contact_s < math.inf:
            until = min(self._gate.clock() + contact_s, self._lease.valid_until)
            await self._gate.reaches(until)

    def _require_lease(self) -> None:
        """Raise if the lease has ended. `check_alive` is also false while a renewal can help.

        A draining instance may acquire the lease again, or it would lose its remaining messages.
        """
        if self._lease.valid_until == -math.inf and not self._is_unguarded:
            raise lost("")


ALWAYS = Authority()  # for actors that are not gated


def lost(path: str) -> AuthorityLost:
    """Return the exception for user code that has lost its authority."""
    return AuthorityLost(lost_text(path))


def lost_text(path: str) -> str:
    """Return the message of an `AuthorityLost` for the actor at `path`."""
    return (
        f"{path or 'this actor'} has lost its authority, and another instance may take its place: "
        "release resources and let this exception propagate"
    )


def is_loss(error: BaseException) -> bool:
    """Return whether `error` is an `AuthorityLost`, or an exception group of nothing else."""
    if isinstance(error, BaseExceptionGroup):
        return error.split(AuthorityLost)[1] is None
    return isinstance(error, AuthorityLost)
