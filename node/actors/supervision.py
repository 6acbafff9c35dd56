"""Supervision strategies, which `spawn` takes as `supervision=`, and stop reasons.

This module decides how to respond to a failure; `node.actors.lifecycle` carries that out.
"""

import enum
import math
from collections import deque
from dataclasses import dataclass
from typing import TYPE_CHECKING

from lease import delays
from lease.backoff import doubled_s
from lease.connections.redaction import redact_store_urls
from lease.delays import Delay
from node.errors import ActorFailedError, TenureError
from node.serialization.domain_errors import DomainError, for_asker

SECONDS_MAX = 1e9


class StopCause(enum.IntEnum):
    """The reason why an actor instance ended."""

    STOPPED = 0  # a stop was requested
    FAILED = 1  # supervision stopped it after a failure
    RESTARTED = 2  # a new instance of the same actor replaces it
    SHUTDOWN = 3  # the actor system is shutting down
    LEAVING = 4  # the node is leaving the cluster
    HANDED_OVER = 5  # another node takes over
    DOWNED = 6  # the node was marked down
    GONE = 7  # its node was removed, or the actor did not exist
    LEASE_LOST = 8  # another node may hold its lease


PASSIVATED = "passivated"
"""The `StopReason.detail` of an entity that its next message will start again."""


@dataclass(frozen=True, slots=True)
class StopReason:
    """The cause of a stop, with an optional human-readable detail."""

    cause: StopCause
    detail: str = ""

    def __str__(self) -> str:
        name = self.cause.name.lower().replace("_", " ")
        return f"{name}: {self.detail}" if self.detail else name


PASSIVATION = StopReason(StopCause.STOPPED, PASSIVATED)


class StopMode(enum.IntEnum):
    """How much an actor may still do before it stops. A later request can only raise the mode."""

    DRAIN = 0  # handle the queued messages
    FINISH = 1  # finish the current message, within the stop timeout
    OVERDUE = 2  # descendants also stop draining, once one of their handlers has to be cancelled
    CANCEL = 3  # cancel the handler now, but let `post_stop` take its time
    KILL = 4  # cancel hooks too, shorten the stop timeout, and do not wait for the journal
    ABANDON = 5  # close all coroutines, and end with all descendants within this call


@dataclass(frozen=True, slots=True)
class Restart:
    """Replace the failed instance with a new one. The mailbox and the reference are kept.

    The actor stops if it needs more than `retries` restarts within `within_s`. The n-th restart
    waits `backoff_s * 2**(n-1)` seconds, at most `backoff_max_s`, while messages queue up.

    With `starts_only`, which is the default strategy, that applies only to consecutive failed
    starts. A failing message then never stops the actor, and delays the others by at most
    `backoff_s`: the backoff grows only while the mailbox is empty, and a long mailbox skips it.

    Raises `TypeError` or `ValueError` unless `retries` is an integer >= 0, `within_s` is positive,
    the backoffs are >= 0, and all durations are at most 1e9 seconds.
    """

    retries: int = 10
    within_s: float = 60.0
    backoff_s: float = 0.1
    backoff_max_s: float = 10.0
    starts_only: bool = False

    if TYPE_CHECKING:  # The constructor takes more types than the fields keep.

        def __init__(
            self,
            retries: int = 10,
            within_s: Delay = 60.0,
            backoff_s: Delay = 0.1,
            backoff_max_s: Delay = 10.0,
            starts_only: bool = False,
        ) -> None: ...

    def __post_init__(self) -> None:
        if not isinstance(self.starts_only, bool):
            raise TypeError(f"Restart: starts_only={self.starts_only!r} must be True or False")
        if not isinstance(self.retries, int) or isinstance(self.retries, bool):
            raise TypeError(f"Restart: retries={self.retries!r} must be an integer")
        if self.retries < 0:
            raise ValueError(f"Restart: retries={self.retries} must be 0 or more")
        for key in ("within_s", "backoff_s", "backoff_max_s"):
            seconds = delays.seconds(getattr(self, key))
            object.__setattr__(self, key, seconds)
            if not isinstance(seconds, int | float) or isinstance(seconds, bool):
                raise TypeError(f"Restart: {key}={seconds!r} must be a number of seconds")
            least = math.ulp(0.0) if key == "within_s" else 0.0
            if not least <= seconds <= SECONDS_MAX:
                bound = "greater than 0" if least else "0 or more"
                raise ValueError(
                    f"Restart: {key}={seconds} must be {bound} and at most {SECONDS_MAX:g} seconds"
                )


@dataclass(frozen=True, slots=True)
class Stop:
    """Stop the actor."""


@dataclass(frozen=True, slots=True)
class Resume:
    """Keep the instance and continue with the next message. A failed start stops the actor."""


@dataclass(frozen=True, slots=True)
class Escalate:
    """Stop the actor, and fail its parent, if it has one, with the same error."""


@dataclass(frozen=True, slots=True)
class AllForOne:
    """Restart or stop all children that use this strategy when one of them fails.

    Each sibling finishes its current message, within the stop timeout. Its `pre_restart` then
    receives the error and no message. All restart independently after the same delay, and the
    failure counts against the restart limit of each. Top-level actors cannot use this strategy.

    Raises `TypeError` unless `directive` is a `Restart` or a `Stop`.
    """

    directive: Restart | Stop = Restart()

    def __post_init__(self) -> None:
        if not isinstance(self.directive, Restart | Stop):
            raise TypeError(f"AllForOne: directive={self.directive!r} must be Restart(…) or Stop()")


Supervision = Restart | Stop | Resume | Escalate | AllForOne
DEFAULT_SUPERVISION = Restart(starts_only=True)


class Failures:
    """The failure history of one actor."""

    __slots__ = (
        "_ran_since", "_streak", "_waiting", "at", "count", "credit", "last", "poll_s",
        "restarting_since",
    )  # fmt: skip

    def __init__(self) -> None:
        self.at: deque[float] = deque()  # times that count against the restart limit
        self.count = 0  # since the last successful start
        self.last = ""
        self.poll_s = math.inf  # how often the current backoff checks for waiting messages
        self.restarting_since = math.inf  # until an instance has started again
        self.credit = 0  # messages that arrived during the last backoff, when no instance ran
        self._waiting = 0  # the mailbox's length at the previous failure
        self._streak = 0
        self._ran_since = -math.inf

    def started(self, policy: Supervision, now: float) -> None:
        """Record a successful start."""
        self.count = 0
        self.poll_s = math.inf
        self.restarting_since = math.inf
        self._ran_since = now
        directive = policy.directive if isinstance(policy, AllForOne) else policy
        if isinstance(directive, Restart) and directive.starts_only:
            self.at.clear()

    def unlimited_delay_s(self, policy: Restart, now: float, waiting: int) -> float:
        """Return the longest backoff after a running instance failed under `starts_only`.

        An actor that sends itself the failing message would spin without a backoff. It is skipped
        only if the failure can be put down to other senders: the mailbox has shrunk, or there is
        `credit` left.
        """
        before, self._waiting = self._waiting, waiting
        if waiting < before:
            return 0.0
        if self.credit > 0:
            self.credit -= 1
            return 0.0
        # A task can fail while its instance still starts. The time since then was only backoff.
        ran_s = now - self._ran_since if self.restarting_since == math.inf else 0.0
        self._streak = 1 if ran_s >= policy.backoff_max_s else self._streak + 1
        self.poll_s = policy.backoff_s
        return doubled_s(policy.backoff_s, self._streak - 1, policy.backoff_max_s)


def decide(
    policy: Supervision,
    failures: Failures,
    error: BaseException,
    now: float,
    *,
    started: bool,
    stopping: bool,
    waiting: int = 0,
) -> tuple[str, str, float]:
    """Return the `ActorFailed.outcome`, the stop reason's detail and the restart delay.

    A restart is charged to `failures`. An actor whose start failed cannot resume, and is not
    restarted if it is already stopping. `waiting` is the length of its mailbox.
    """
    directive = policy.directive if isinstance(policy, AllForOne) else policy
    if isinstance(directive, Resume) and started:
        return "resume", "", 0.0
    detail = describe(error)
    if isinstance(directive, Restart) and (started or not stopping):
        failures.count += 1
        failures.last = detail
        if started and directive.starts_only:
            return "restart", detail, failures.unlimited_delay_s(directive, now, waiting)
        failures.poll_s = math.inf
        delay_s = restart_delay_s(directive, failures.at, now)
        if delay_s is not None:
            return "restart", detail, delay_s
        detail = f"exceeded {directive.retries} restarts in {directive.within_s:g} s; {detail}"
    return "escalate" if isinstance(directive, Escalate) else "stop", detail, 0.0


def describe(error: BaseException) -> str:
    """Return the type and text of an error from user code."""
    return f"{type(error).__name__}: {failure_text(error)}"


def times_failed(count: int, last: str) -> str:
    """Summarize repeated failures for an error message."""
    return f"it failed {'once' if count == 1 else f'{count} times'}, last: {last}"


def failure_text(error: BaseException) -> str:
    """Return up to 2,000 characters of an error's redacted text, even if its `__str__` fails."""
    try:
        return redact_store_urls(str(error)[:4_000])[:2_000]
    except KeyboardInterrupt:
        raise
    except BaseException:  # noqa: BLE001 - the original error is the one to report
        return "(str() of the error failed)"


def failure_for_asker(error: BaseException) -> TenureError:
    """Return the error that an ask raises when its handler has raised `error`."""
    if isinstance(error, DomainError):
        return for_asker(error)
    return ActorFailedError(type(error).__name__, failure_text(error))


def restart_delay_s(policy: Restart, failed_at: deque[float], now: float) -> float | None:
    """Return the backoff before the next restart, or None if the restart limit is reached.

    Updates `failed_at`: expired failure times are dropped, and `now` is added for a restart.
    """
    while failed_at and failed_at[0] <= now - policy.within_s:
        failed_at.popleft()
    if len(failed_at) >= policy.retries:
        return None
    failed_at.append(now)
    return doubled_s(policy.backoff_s, len(failed_at) - 1, policy.backoff_max_s)
