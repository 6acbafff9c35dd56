"""Let the actors that have stand-ins run on while a silent member costs this one its contact.

That happens to the survivor of two members. Such actors tolerate a second instance, because the
journal fences them. Their jobs do not, unless they have opted in. An instance that starts such a
job is *bound* to contact until it ends, which also covers the tasks that the job leaves behind.
"""

import math
from collections.abc import Callable, Collection

from node.actors.gating.authority import Authority, Gate

# As parts of the time that one renewal of contact lasts.
VALID_PART = 0.8  # longer than an inquiry
LEAD_PART = 0.2  # for a bound instance to end while it still may run


class Reprieve:
    """The time during which the types in `kinds` need no `contact`. Inquiries extend it."""

    def __init__(self, contact: Gate, ready: Callable[[Callable[[], None]], None]) -> None:
        self.gate = Gate(lambda: contact.clock(), ready, lambda _: None)
        self.gate.extend(-math.inf)
        self.kinds: Collection[str] = ()
        self.bound: dict[FencedAuthority, Callable[[], None]] = {}  # with what ends its instance
        self.waiting: dict[Callable[[], None], None] = {}  # called once it is no longer needed
        self._contact = contact

    def extend(self) -> None:
        """Half of the members have found another silent, so this one is in no minority."""
        if self._contact.longest_s < math.inf:
            self.gate.extend(self.gate.clock() + VALID_PART * self._contact.longest_s)

    @property
    def is_needed(self) -> bool:
        """Whether it takes the place of contact, or is about to."""
        contact = self._contact
        lead_s = LEAD_PART * contact.longest_s
        return self.gate.is_open_now and not contact.is_open(contact.clock() + lead_s)

    def check(self) -> bool:
        """End the bound instances, or release the waiting jobs. Return whether to check again."""
        if self.is_needed:
            ending = [each for each in self.bound if each.kind in self.kinds]
            callbacks = [self.bound.pop(each) for each in ending]
        else:
            callbacks = list(self.waiting)
            self.waiting.clear()
        for callback in callbacks:
            callback()
        return self.gate.is_open_now


class FencedAuthority(Authority):
    """The authority `strict` of one actor, whose code also runs during a reprieve.

    What the actor's code can read, such as `held`, still says whether it is the only instance.
    """

    __slots__ = ("_held", "_is_bound", "_reprieve", "_strict", "_watcher", "kind")

    def __init__(self, strict: Authority, reprieve: Reprieve, kind: str) -> None:
        super().__init__(strict._gate)
        self.kind = kind
        self._strict = strict
        self._reprieve = reprieve
        self._is_bound = False
        self._held: tuple[Callable[[], None], ...] = ()
        self._watcher: Callable[[], None] | None = None

    def bind(self, end_instance: Callable[[], None]) -> None:
        """Run only with contact from now on."""
        if not self._is_bound:
            self._is_bound = True
            self._reprieve.bound[self] = end_instance
            if self._watcher is not None:
                self._watcher()

    def unbind(self) -> None:
        """The instance and all its tasks have ended."""
        self._is_bound = False
        self._reprieve.bound.pop(self, None)

    @property
    def _is_exempt(self) -> bool:
        return not self._is_bound and self.kind in self._reprieve.kinds

    @property
    def open_until(self) -> float:
        until = self._strict.open_until
        return max(until, self._reprieve.gate.until) if self._is_exempt else until

    @property
    def is_open(self) -> bool:
        return self._strict.is_open or (self._is_exempt and self._reprieve.gate.is_open_now)

    def watch(self, callback: Callable[[], None]) -> None:
        self._watcher = callback
        self._reprieve.gate.watchers[callback] = None
        super().watch(callback)

    def unwatch(self, callback: Callable[[], None]) -> None:
        self._watcher = None
        self._reprieve.gate.watchers.pop(callback, None)
        super().unwatch(callback)

    def hold(self, resume: Callable[[], None]) -> None:
        if resume not in self._held:
            self._held += (resume,)
        super().hold(self._resume)
        if self._is_exempt:
            self._reprieve.gate.hold(self._resume)

    def forget(self, resume: Callable[[], None]) -> None:
        self._held = tuple(each for each in self._held if each != resume)
        if not self._held:
            super().forget(self._resume)
            self._reprieve.gate.forget(self._resume)

    def _resume(self) -> None:
        """One of the two gates has opened, and the other must not keep the callbacks."""
        for resume in self._held:
            self.forget(resume)
            self._reprieve.gate._ready(resume)

    @property
    def token(self) -> int | None:
        return self._strict.token

    @property
    def valid_until(self) -> float:
        return self._strict.valid_until

    @property
    def held(self) -> bool:
        return self._strict.held

    @property
    def longest_s(self) -> float:
        return self._strict.longest_s

    @property
    def _is_lease_lost(self) -> bool:
        return self._strict._is_lease_lost

    def _is_outlasted_by(self, blocked_s: float) -> bool:
        return not self.is_open and self._strict._is_outlasted_by(blocked_s)

    async def prove(self) -> None:
        await self._strict.prove()
