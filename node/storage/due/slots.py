"""`running_max`: the slots of one `@job` method on one member.

Only the actors whose turn is near are *kept* in memory. The others may be passivated. Their rows
stay due, and the `Backlog` of their type *calls* them in the journal's order.
"""

from collections import OrderedDict
from collections.abc import Callable

from node.journal.store import Name

KEPT_MIN = 4


class Slots:
    """At most `size` slots are taken. Actors that wait take turns, and each one's jobs are served
    in order, so that an actor with many jobs cannot hold up the others."""

    def __init__(self, size: int, clock: Callable[[], float]) -> None:
        self._short = max(size, KEPT_MIN)  # a queue of this length is not worth a recovery
        self.called_max = 2 * self._short  # so that no slot is idle during a recovery
        self._free = size
        self._clock = clock
        self._waiting = OrderedDict[Name, dict["Slot", None]]()  # none is empty
        self._since: dict[Name, float] = {}  # an actor's due time, or else its last turn
        self._kept = OrderedDict[Name, None]()
        self._called: dict[Name, Callable[[], None]] = {}

    def request(self, actor: Name, due: float, granted: Callable[[], None]) -> Slot:
        """Return a slot. Unless it `is_granted` already, `granted` is called once it is."""
        slot = Slot(self, actor, granted)
        if self._free:
            self._free -= 1
            self._mark_granted(slot)
        elif actor in self._waiting:
            self._waiting[actor][slot] = None
        else:
            self._add_waiting(actor, {slot: None}, due)
        return slot

    def call(self, actor: Name, served: Callable[[], None]) -> None:
        """Keep an actor in memory while it waits, and call `served` when it next gets a slot."""
        self._called[actor] = served
        if actor in self._waiting:
            self._kept[actor] = None

    def cancel_call(self, actor: Name) -> None:
        """Forget the callback of `call`."""
        self._called.pop(actor, None)

    def keeps(self, actor: Name) -> bool:
        """Return whether a waiting actor should stay in memory."""
        return actor in self._kept

    @property
    def has_waiting(self) -> bool:
        """Whether any job waits for a slot."""
        return bool(self._waiting)

    def release(self, slot: Slot) -> None:
        """Pass a slot on, or withdraw its request."""
        if not slot.is_granted:
            del self._waiting[slot.actor][slot]
            if not self._waiting[slot.actor]:
                self._pop_waiting(slot.actor)
        elif not self._waiting:
            self._free += 1
        else:
            # An actor that was called from the journal has joined last, but may be the oldest.
            heads = next(iter(self._waiting)), next(iter(self._kept or self._waiting))
            actor = min(heads, key=self._since.__getitem__)
            slots = self._pop_waiting(actor)
            following = next(iter(slots))
            del slots[following]
            self._mark_granted(following)
            if slots:
                self._add_waiting(actor, slots, self._clock())
            following.granted()

    def _mark_granted(self, slot: Slot) -> None:
        slot.is_granted = True
        if served := self._called.pop(slot.actor, None):
            served()

    def _add_waiting(self, actor: Name, slots: dict[Slot, None], since: float) -> None:
        if actor in self._called or len(self._waiting) < self._short:
            self._kept[actor] = None
        self._waiting[actor] = slots
        self._since[actor] = since

    def _pop_waiting(self, actor: Name) -> dict[Slot, None]:
        self._kept.pop(actor, None)
        del self._since[actor]
        return self._waiting.pop(actor)


class Slot:
    """The right to run one attempt, or the request for it. Release it exactly once."""

    __slots__ = ("_slots", "actor", "granted", "is_granted")

    def __init__(self, slots: Slots, actor: Name, granted: Callable[[], None]) -> None:
        self._slots = slots
        self.actor = actor
        self.granted = granted
        self.is_granted = False

    @property
    def is_near(self) -> bool:
        """Whether the slot is granted, or will be so soon that its actor should stay in memory."""
        return self.is_granted or self._slots.keeps(self.actor)

    @property
    def is_wanted(self) -> bool:
        """Whether a job waits that could use this slot."""
        return self._slots.has_waiting

    def release(self) -> None:
        """Pass the slot to the next waiting job, or withdraw the request for it."""
        self._slots.release(self)
