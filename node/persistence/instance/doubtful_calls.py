"""The keys of a handler's inner commands, after one of its runs has ended in doubt.

Other commands can change the state before the retry, and with it the arguments and derived key of
a call. Both calls would then take effect. So a run that ends in doubt stores the keys that it has
used, and a retry's changed call to the same method and recipient takes one of them over. The
recipient lets only one call take effect under a key.

A *call* is named by the key that its arguments give it. This module is pure.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

import msgpack


@dataclass(slots=True, eq=False)
class Slot:
    """One idempotency key. The order of the fields is part of the journal's format."""

    key: str
    method: bytes  # a digest of the recipient and the message's class
    calls: list[str]  # those that may have taken effect under the key
    is_used: bool = False  # one of them is known to have
    repeats: int = 0  # how often the recipient was asked to run again, after its own doubt


class DoubtfulCalls:
    """Gives the calls of one run their keys. `earlier` are those of its round's earlier runs."""

    __slots__ = ("_by_call", "_free", "_slots")

    def __init__(self, earlier: Iterable[Slot] = ()) -> None:
        self._slots = {slot.key: slot for slot in earlier}
        self._by_call = {call: slot for slot in self._slots.values() for call in slot.calls}
        # By method, the earlier slots that no call of this run has taken, oldest first.
        self._free: dict[bytes, dict[Slot, None]] = {}
        for slot in self._slots.values():
            self._free.setdefault(slot.method, {})[slot] = None

    @classmethod
    def read(cls, data: bytes, round_id: bytes) -> DoubtfulCalls:
        """Decode what `stored` has returned. An earlier round's calls may have been undone."""
        its_round, slots = msgpack.unpackb(data)
        return cls(Slot(*each) for each in slots) if its_round == round_id else cls()

    def stored(self, round_id: bytes) -> bytes:
        """Return what the round's next run must know."""
        slots = [
            (each.key, each.method, each.calls, each.is_used, each.repeats)
            for each in self._slots.values()
        ]
        data: bytes = msgpack.packb((round_id, slots))
        return data

    def key_for(self, call: str, method: bytes) -> str | None:
        """Return the key under which to send a call, or None if it must be refused.

        The refusal does not depend on the recipient, whose receipt may have expired.
        """
        slot = self._by_call.get(call)
        if slot is None:
            slot = next(iter(self._free.get(method, ())), None) or self._add_slot(call, method)
            if slot.is_used:
                return None
            slot.calls.append(call)
            self._by_call[call] = slot
        self._free.get(slot.method, {}).pop(slot, None)
        return slot.key

    def _add_slot(self, call: str, method: bytes) -> Slot:
        key = call
        while key in self._slots:  # another call has taken effect under this one's own key
            key += "+"
        slot = self._slots[key] = Slot(key, method, [])
        return slot

    def request_for(self, call: str, key: str) -> str:
        """Return the name of a call's request, under which the recipient stores a failure.

        It is the call's own, or the call would get the stored failure of another under its key.
        """
        repeats = self._slots[key].repeats
        return f"{call}/{repeats}/" if repeats else call

    def repeat(self, key: str) -> None:
        """Make the recipient run the next call under a key, instead of repeating its failure."""
        self._slots[key].repeats += 1

    def answered(self, call: str, key: str) -> None:
        """Note that a call has taken effect, which shows that no other under its key has."""
        slot = self._slots[key]
        for other in slot.calls:
            del self._by_call[other]
        slot.calls = [call]
        slot.is_used = True
        self._by_call[call] = slot

    def is_shared(self, call: str, key: str) -> bool:
        """Return whether another call may have taken effect under the key of this one."""
        return any(other != call for other in self._slots[key].calls)

    def refused(self, call: str, key: str) -> None:
        """Note that the recipient has refused a call, because another has used its key."""
        slot = self._slots[key]
        if call in slot.calls:
            slot.calls.remove(call)
            del self._by_call[call]
        slot.is_used = True
        # A handler may catch the refusal and change the call again, which must not make it new.
        self._free.setdefault(slot.method, {})[slot] = None
