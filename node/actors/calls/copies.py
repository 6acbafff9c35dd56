"""A copy: one transmission of a call that may be sent several times."""

from __future__ import annotations

from dataclasses import dataclass, field
from math import inf
from typing import TYPE_CHECKING

from gossip.membership import NodeId
from node.actors.calls.ask import WITHDRAWN, LocalAsk, Presence, Tallies, uncount
from node.actors.calls.slow_replies import CHECK_S
from node.errors import ActorFailedError, AuthorityLostError, MessageError, TenureError

if TYPE_CHECKING:
    from node.actors.calls.retrying import Retries
    from node.actors.runtime import Runtime


@dataclass(slots=True, eq=False, repr=False)
class Copy(LocalAsk):
    """One transmission of a call. It reports its outcome before any other callback can run."""

    # Assigned before `send`, because a constructor's keyword arguments are slow.
    runtime: Runtime = field(init=False)
    message: object = field(init=False)
    sent_at: float = 0.0
    retries: Retries | None = None
    link: object = None  # the connection that carried it, once that is known
    is_diverted: bool = False  # the copy went to a stand-in
    is_held_back: bool = False
    is_background: bool = False
    ticket: int = 0
    tallies: Tallies = ()
    series: int = 0  # of the admission ticket; 0 if no host may refuse the copy

    def send(self, now: float, life_s: float) -> None:
        """Route this copy to the recipient or to a stand-in. Raises `MessageError`."""
        runtime, ref = self.runtime, self.asked
        assert ref is not None
        self.sent_at = now
        self.life_s = life_s
        self.ticket = self.series and runtime.waiting.caller | self.series
        self.late_at = now + life_s * runtime.sweeper.late_part
        diversion = runtime.diversion
        if diversion is not None and ref.path.startswith(diversion.prefixes) and not ref.uid:
            self.is_diverted = diversion.cover(self, ref.path, self.message)
        if not self.is_diverted:
            ref.dispatch(self.message, self)
        if self.corr and self.node is not None and runtime.self_id:  # a client has no links
            self.link = runtime.remote.link_to(self.node)

    def answer(self, value: object) -> None:
        if (accept := self.schema.accept_locally) is not None:
            try:
                value = accept(value)
            except MessageError as error:
                self.fail(ActorFailedError("MessageError", str(error)))
                raise
        if not self.future.done() and self.late_at != WITHDRAWN:
            self.late_at = inf
        self.complete(value)

    def complete(self, value: object) -> None:
        if self.tallies:
            uncount(self)
        if self.future.done():
            return
        if self.node is not None:
            backlog, now = self.runtime.backlog, self.runtime.clock()
            if backlog.is_slow or now - self.sent_at >= CHECK_S:
                backlog.replied(self.node, type(self.message), now - self.sent_at, now)
        if self.retries is None:
            self.value = value
            self.future.set_result(None)
        else:
            self.retries.replied(self, value)

    def fail(self, error: TenureError) -> None:
        uncount(self)
        if not self.future.done():
            self.ensure_retries().copy_failed(self, error)

    def ensure_retries(self) -> Retries:
        """Return the `Retries` of the call that this copy belongs to."""
        assert self.retries is not None
        return self.retries

    def release(self) -> None:
        """Stop expecting a reply to this copy, and remove it from the tables that route one."""
        if (diversion := self.runtime.diversion) is not None:
            diversion.covered.pop(self, None)
        if self.corr:
            uncount(self)  # a handler has forwarded it
            self.runtime.remote.forget(self)


def send_again(copy: LocalAsk | None, why: str) -> None:
    """Send the next copy of an ask without waiting for this one, which may still be answered."""
    if not isinstance(copy, Copy):
        if copy is not None:
            copy.fail(AuthorityLostError(why))  # a subscriber repeats its own asks
    elif not copy.future.done() and copy is (retries := copy.ensure_retries()).latest:
        retries.back_off(AuthorityLostError(why))


def silent_members(copy: LocalAsk | None) -> set[NodeId]:
    """Return the members that had a copy of the same ask, and are silent but not yet removed."""
    if not isinstance(copy, Copy) or copy.future.done():
        return set()
    ask, presence = copy.ensure_retries(), copy.runtime.remote.presence
    members = [each.member for each in ask.lost if not each.is_confirmed]
    members += [each.node for each in ask.pending]
    return {each for each in members if each and presence(each) is Presence.SILENT}
