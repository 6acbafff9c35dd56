"""Decide which stored work an instance leaves alone, because its type has stand-ins.

The journal fences every commit, so only these need care:

- A stand-in does no work until it is promoted, which keeps a short false alarm cheap.
- An *exclusive* job, which has not opted in, may have outside effects. It runs only on a host that
  has contact.
- Work may be what has ended a member. If it could end the next one before the cluster has removed
  the first, the two losses would together cost the majority. An outbox message is *cleared* of
  that if its recipient's member has survived. One that its recipient has handled needs no attempt.
"""

from collections.abc import Callable

from gossip.membership import NodeId
from node.actors.gating.fenced import FencedAuthority, Reprieve
from node.actors.interfaces import Absence
from node.actors.runtime import Runtime
from node.storage.commits.writer import StreamWriter
from node.storage.work.attempts import Member
from node.storage.work.life_cycle import Phase, Rules, Status

SLACK_S = 0.05  # a loaded due time is late by the journal's reply


def may_stand_in(absence: Absence, due: float, *, is_exclusive: bool) -> bool:
    """Return whether a stand-in may attempt a row that is due at this loop time."""
    return absence.is_lasting and not is_exclusive and due > absence.ended_at + SLACK_S


def is_withheld(
    writer: StreamWriter, due: float, release: Callable[[], None], *, is_exclusive: bool
) -> bool:
    """Return whether a row must wait. `release` is called when a host may attempt it again."""
    if writer.absence is not None:
        return not may_stand_in(writer.absence, due, is_exclusive=is_exclusive)
    reprieve: Reprieve = writer.cell.runtime.reprieve
    if is_exclusive and reprieve.is_needed:
        reprieve.waiting[release] = None
        return True
    return False


def has_survived(absence: Absence, runtime: Runtime, host: NodeId | None) -> bool:
    """Return whether a recipient's host is known to have outlived the sender's."""
    return host is not None and (host == runtime.here or absence.is_alive(host.uid))


def bind_to_contact(writer: StreamWriter) -> None:
    """Make an instance end when its member loses contact, as an exclusive job requires."""
    if isinstance(authority := writer.cell.authority, FencedAuthority):
        authority.bind(writer.end_soon)


def counts_as_lost(member: Member, writer: StreamWriter, uid: int) -> bool:
    """Return whether the member `uid` is lost. A stand-in cannot await the failure detector."""
    return member.is_lost(uid) if writer.absence is None else not writer.absence.is_alive(uid)


def may_blame(writer: StreamWriter, status: Status, rules: Rules, uid: int) -> bool:
    """Return whether this instance may count the loss of the member `uid` against a row.

    A host that returns acquits itself. So a stand-in draws no conclusion that this could not undo.
    """
    if writer.absence is None:
        return True
    return uid == writer.absence.host.uid and status.was_lost(rules, uid, 0.0).phase is Phase.DUE
