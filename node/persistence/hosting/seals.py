"""Show that every host of a type has done a *duty*, such as recording history, since some moment.

A walk over all entities makes up for hosts that have not, so its result holds only until the next
such host. A *seal* is a random token in the catalog, which a walk stores with its progress:

1. A member shows its duties in its record. A seal is placed only while all hosts show its duty.
2. Before a member hosts a type, it removes the seals of the duties that it lacks.

A seal is stored in the form of a sample whose value has disappeared (`event_samples.py`).
"""

import functools
import hashlib
from collections.abc import Callable, Container
from dataclasses import dataclass, field

from gossip.membership import Member, MembershipView, Status
from node.persistence.hosting.catalog import Catalog, Record
from node.persistence.hosting.event_samples import NOWHERE, SEAL, record_key
from node.storage.commits.client import JournalClient
from sharding.settings import COORDINATOR_PREFIX
from singleton.election import hosted

HISTORY = "history"
"""Each commit adds a record to the history."""
MAP_EVENTS = "maps"
"""Each change of a map has an event."""
MARKS = "marks"
"""A projection keeps its marks and its notes."""
CLASSES = "classes-"
"""With a digest: these classes write each value."""


def shows(member: Member, type_name: str, duty: str) -> bool:
    """Return whether a member's record shows a duty."""
    return _label(type_name, duty) in member.types


def is_host(member: Member, type_name: str) -> bool:
    """Return whether a member hosts a singleton or sharded type of this name."""
    return bool(hosted(member, type_name) or hosted(member, COORDINATOR_PREFIX + type_name))


@dataclass(slots=True, eq=False, repr=False)
class Seals:
    """The duties of one member. `_offered` has the keys of `Persistence.host`."""

    _client: JournalClient
    _catalog: Catalog
    _offered: Container[str]
    _view: Callable[[], MembershipView | None]
    _advertise: Callable[[str, str], None]
    _duties: set[tuple[str, str]] = field(default_factory=set)

    def declare(self, type_name: str, duty: str, *, is_done: bool = True) -> None:
        """Say whether this member does a duty from now on."""
        if is_done != ((type_name, duty) in self._duties):
            self._duties ^= {(type_name, duty)}
            label = _label(type_name, duty)
            self._advertise(label if is_done else "", label)

    def is_done_by_all(self, type_name: str, duty: str) -> bool:
        """Return whether all hosts show a duty. A local system cannot know the other writers."""
        view = self._view()
        return view is not None and all(
            shows(member, type_name, duty)
            for member in view.members
            if member.status < Status.DOWN and is_host(member, type_name)
        )

    async def current(self, type_name: str, duty: str) -> str:
        """Return the seal, after placing a missing one. It is empty if there can be none now.

        Raises what the journal raises.
        """
        new = f"{SEAL}{duty}:{self._client.runtime.rng.getrandbits(64):x}"

        def change(record: Record) -> Record:
            if not self.is_done_by_all(type_name, duty):
                return _without(duty, record)
            return record if duty in map(_duty_of, record) else record | {new: NOWHERE}

        records = [await self._catalog.update(key, change) for key in await self._keys(type_name)]
        return " ".join(key for record in records for key in record if _duty_of(key) == duty)

    async def remove(self, type_name: str, duty: str) -> list[Record]:
        """Remove a seal, and return the new records. Raises what the journal raises."""
        change = functools.partial(_without, duty)
        return [await self._catalog.update(key, change) for key in await self._keys(type_name)]

    async def remove_others(self, type_name: str, *, is_sharded: bool) -> None:
        """Remove the seals of the duties that this member lacks, however long that takes."""

        def change(record: Record) -> Record:
            return {
                key: place
                for key, place in record.items()
                if not _duty_of(key) or (type_name, _duty_of(key)) in self._duties
            }

        key = record_key(type_name, is_sharded=is_sharded)
        await self._client.insist(f"seals of {key}", lambda: self._catalog.update(key, change))

    async def _keys(self, type_name: str) -> list[str]:
        """Return the keys of a type's samples. A type of spawned actors has none."""
        keys = {
            type_name: record_key(type_name, is_sharded=False),
            COORDINATOR_PREFIX + type_name: record_key(type_name, is_sharded=True),
        }
        own = [key for offer, key in keys.items() if offer in self._offered]
        return own or [key for key in keys.values() if await self._catalog.read(key)]


def _label(type_name: str, duty: str) -> str:
    return f"duty:{duty}={hashlib.sha256(type_name.encode()).hexdigest()[:12]}"


def _without(duty: str, record: Record) -> Record:
    return {key: place for key, place in record.items() if not key.startswith(f"{SEAL}{duty}:")}


def _duty_of(key: str) -> str:
    return key.split(":")[1] if key.startswith(SEAL) else ""
