"""Who may host a singleton, who does, and who has to be asked first.

One rule for managers and proxies: *the oldest member that holds the office, else the oldest
eligible one*. So a running host is not displaced by an older member that starts the type later,
and of two hosts that learn of each other the younger is the one that its own view no longer
elects. Pure functions over a view; called by `singleton.machine`, whose routes the proxies
read, and by `node.control.core` for whom a view concerns.
"""

from __future__ import annotations

import functools
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from typing import TypeGuard

from gossip.membership import Member, MembershipView, NodeId, Status

ASKABLE = frozenset({Status.UP, Status.LEAVING, Status.EXITING})
"""Members that can be running an instance as far as their status tells."""


_PREFIX = "singleton:"
_SILENT, _UNDER = "!", "@"  # no type name has either in it


@dataclass(frozen=True, slots=True)
class Hosted:
    """What a member's record says of a type that it hosts.

    `terms` is what all that host it must agree about (`SingletonSettings.terms`); of a member
    whose terms are others' nobody can tell whether its instance excludes theirs. With
    `reaches_store` False its lease store does not answer it.
    """

    terms: str = ""
    reaches_store: bool = True


def hosted_type(type_name: str, terms: str = "", *, reaches_store: bool = True) -> str:
    """What a member that hosts `type_name` has among the types of its record."""
    silent = "" if reaches_store else _SILENT
    return f"{_PREFIX}{type_name}{silent}{_UNDER if terms else ''}{terms}"


def hosted(member: Member, type_name: str) -> Hosted | None:
    """What the member's record says of the type; None: it does not host it."""
    return _hosted(member.types).get(type_name)


@functools.lru_cache(maxsize=1024)
def _hosted(types: tuple[str, ...]) -> Mapping[str, Hosted]:
    return dict(_read(label) for label in types if label.startswith(_PREFIX))


@functools.lru_cache(maxsize=4096)  # of a record's hundreds of labels one changes at a time
def _read(label: str) -> tuple[str, Hosted]:
    name, _, terms = label.removeprefix(_PREFIX).partition(_UNDER)
    return name.removesuffix(_SILENT), Hosted(terms, not name.endswith(_SILENT))


def concerned(before: MembershipView, after: MembershipView) -> set[str] | None:
    """The singletons for which `after` is news, where only what members host has changed; None: it
    may be news for all.

    Each start and each word of a lease store changes a record. Were every manager to read each of
    those views, n singletons would cost n² elections, and the event loop seconds.
    """
    labels = {
        label
        for old, new in zip(before.members, after.members, strict=False)
        if old.types != new.types
        for label in set(old.types) ^ set(new.types)
    }
    if not labels or _besides_types(before) != _besides_types(after):
        return None
    return set(_hosted(tuple(sorted(labels))))


def _besides_types(view: MembershipView) -> tuple[object, ...]:
    members = [replace(member, types=(), record_version=0) for member in view.members]
    return view.self_id, view.unreachable, view.suspects, view.gone, members


def has_role(member: Member, role: str | None) -> bool:
    """True when the member may host under `role`; None asks for none."""
    return role is None or role in member.roles


def may_ask(member: Member | None) -> TypeGuard[Member]:
    """True if the member has been up and is not down, so that it could run an instance."""
    return member is not None and member.status in ASKABLE and member.up_number > 0


def in_reach(view: MembershipView, *, undecided: bool = False) -> tuple[Member, ...]:
    """Members that are up, have an age and are reachable (we are, to ourselves), oldest first.

    undecided: the unreachable ones too. Where a strategy decides about them their being
    unreachable alone moves nobody.
    """
    excluded = frozenset() if undecided else view.unreachable - {view.self_id}
    up = (m for m in view.members if m.status is Status.UP and m.up_number > 0)
    return tuple(sorted((m for m in up if m.id not in excluded), key=lambda m: m.age_key))


def eligible(
    members: Iterable[Member],
    type_name: str,
    *,
    holders: Collection[NodeId] = (),
    withdrawn: Collection[NodeId] = (),
    last_terms: str | None = None,
) -> list[Member]:
    """Those of `members` (see `in_reach`) that may be elected, in their order.

    Who shows the type has the role under which it was started there: no other role is asked for,
    or two that name different ones would not see each other. A holder hosts the type whether or not
    its record shows it already. `withdrawn` members said that they will not host again. Whose terms
    are not those of `referee` may not host beside it. `last_terms` are those of the last holder, if
    any is known.
    """
    found = [
        member
        for member in members
        if member.id not in withdrawn
        and (member.id in holders or hosted(member, type_name) is not None)
    ]
    oldest = referee(found, type_name, holders=holders, last_terms=last_terms)
    if oldest is None:
        return found
    terms = (hosted(oldest, type_name) or Hosted()).terms
    return [m for m in found if (record := hosted(m, type_name)) is None or record.terms == terms]


def referee(
    members: Iterable[Member],
    type_name: str,
    *,
    holders: Collection[NodeId] = (),
    last_terms: str | None = None,
) -> Member | None:
    """Whose terms are valid: the oldest holder's that shows some; else those of the last holder,
    as long as anybody has them; else the oldest member's. So whoever was started wrongly does not
    take over from those that were started alike."""
    shown = [(member, found) for member in members if (found := hosted(member, type_name))]
    for member, _ in shown:
        if member.id in holders:
            return member
    for member, found in shown:
        if found.terms == last_terms:
            return member
    return shown[0][0] if shown else None


def elected(candidates: list[Member], holders: Collection[NodeId]) -> Member | None:
    """The host by the one rule above; `candidates` as `eligible` gives them."""
    for member in candidates:
        if member.id in holders:
            return member
    return candidates[0] if candidates else None


def peers_to_ask(
    view: MembershipView, type_name: str, role: str | None, former: Iterable[NodeId]
) -> set[NodeId]:
    """Everybody whose instance may be alive, unreachable ones included: who may host under `role`
    (None: all), and who shows the type, whatever role it was started with there.

    Of those that may host a record need not show the type: two members that start it at the same
    time do not see each other's records yet. `former` are members that went down or away without
    proof of their end.
    """
    peers = {
        member.id
        for member in view.members
        if may_ask(member) and (has_role(member, role) or hosted(member, type_name) is not None)
    }
    peers.update(former)
    peers.discard(view.self_id)
    return peers
