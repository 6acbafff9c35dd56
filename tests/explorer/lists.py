"""Member lists that are cheap to hash and merge, and their translation for the real code."""

import itertools
from functools import cache
from types import SimpleNamespace
from typing import NamedTuple

from downing.strategies import WitnessMajority
from gossip.membership import Cause, Member, NodeId, Status
from gossip.settings import GossipSettings

GOSSIP = GossipSettings(downing=True)
_MARKS = {Status.UP: "", Status.LEAVING: "-", Status.EXITING: "=", Status.DOWN: "x"}
_digests = itertools.count(1)


class Entry(NamedTuple):
    """A member's record. A list is a sorted tuple of them, and names sort like addresses."""

    name: str
    status: Status = Status.JOINING
    up_number: int = 0
    cause: Cause = Cause.NONE

    @property
    def counts(self):
        return Status.UP <= self.status < Status.DOWN


@cache
def node(name):
    return NodeId(name, 1, 1)


@cache
def names_with(entries, *statuses):
    return frozenset(entry.name for entry in entries if entry.status in statuses)


def up(entries):
    return names_with(entries, Status.UP)


def joiners(entries):
    return names_with(entries, Status.JOINING, Status.WEAKLY_UP)


def counted(entries):
    return names_with(entries, Status.UP, Status.LEAVING, Status.EXITING)


def departed(entries):
    return names_with(entries, Status.DOWN, Status.REMOVED)


@cache
def alive(entries):
    return joiners(entries) | counted(entries)


@cache
def merged(entries, news):
    """The join of two lists, as gossip computes it."""
    table = {entry.name: entry for entry in entries}
    for entry in news:
        ours = table.get(entry.name, entry)
        numbers = {ours.up_number, entry.up_number} - {0}
        table[entry.name] = Entry(*map(max, ours, entry, strict=False))._replace(
            up_number=min(numbers or [0])
        )
    return tuple(sorted(table.values()))


def downed(entries, names, cause):
    chosen = alive(entries).intersection(names)
    return merged(entries, tuple(Entry(n, Status.DOWN, cause=cause) for n in sorted(chosen)))


def after_steps(entries, steps):
    news = (Entry(s.member.id.host, s.status, s.up_number, cause=s.cause) for s in steps)
    return merged(entries, tuple(news))


@cache
def leader_of(entries, lost=frozenset()):
    leading = names_with(entries, Status.UP, Status.LEAVING) - lost
    return min(leading or alive(entries) - lost, default=None)


@cache
def digest_of(entries):
    return next(_digests)


@cache
def members_of(entries):
    """The real records."""
    return tuple(
        Member(
            node(entry.name),
            status=entry.status,
            up_number=entry.up_number,
            cause=entry.cause,
            types=(WitnessMajority.label,),
        )
        for entry in entries
        if entry.status is not Status.REMOVED
    )


@cache
def gossip_state(entries, name, lost=frozenset(), known_up=frozenset()):
    """The part of `GossipState` that `gossip.leader_steps` reads."""
    members = {member.id: member for member in members_of(entries)}
    return SimpleNamespace(
        table=SimpleNamespace(members=members, nodes=list(members)),
        self_id=node(name),
        unreachable=frozenset(map(node, lost)),
        known_up=frozenset(map(node, known_up)),
        settings=GOSSIP,
    )


@cache
def picture(entries):
    """? joining, - leaving, = exiting, x down."""
    return " ".join(
        entry.name + _MARKS.get(entry.status, "?")
        for entry in entries
        if entry.status is not Status.REMOVED
    )
