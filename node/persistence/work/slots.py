"""`running_max`: the slots of one `@job` method on one member."""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Callable


class Slots:
    """At most `size` slots are taken. Actors that wait take turns, and each one's jobs are served
    in order, so that an actor with many jobs cannot hold up the others."""

    def __init__(self, size: int) -> None:
        self._free = size
        self._waiting = OrderedDict[object, dict["Slot", None]]()  # by actor; none is empty

    def request(self, actor: object, granted: Callable[[], None]) -> Slot:
        """Return a slot. Unless it `is_granted` already, `granted` is called once it is."""
        slot = Slot(self, actor, granted)
        if self._free:
            self._free -= 1
            slot.is_granted = True
        else:
            self._waiting.setdefault(actor, {})[slot] = None
        return slot

    def release(self, slot: Slot) -> None:
        """Pass a slot on, or withdraw its request."""
        if not slot.is_granted:
            self._withdraw(slot)
        elif not self._waiting:
            self._free += 1
        else:
            actor, slots = next(iter(self._waiting.items()))
            following = next(iter(slots))
            self._waiting.move_to_end(actor)
            self._withdraw(following)
            following.is_granted = True
            following.granted()

    def _withdraw(self, slot: Slot) -> None:
        slots = self._waiting[slot.actor]
        del slots[slot]
        if not slots:
            del self._waiting[slot.actor]


class Slot:
    """The right to run one attempt, or the request for it. Release it exactly once."""

    __slots__ = ("_slots", "actor", "granted", "is_granted")

    def __init__(self, slots: Slots, actor: object, granted: Callable[[], None]) -> None:
        self._slots = slots
        self.actor = actor
        self.granted = granted
        self.is_granted = False

    def release(self) -> None:
        """Give it up."""
        self._slots.release(self)
