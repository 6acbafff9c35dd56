"""A subscribing process's side of its link to one member: it keeps one poll waiting there."""

from __future__ import annotations

import functools
from typing import TYPE_CHECKING

from node.errors import AuthorityLostError, HostLostError, TenureError
from node.services.feeds.protocol import Drop, Poll, Update, host_path

if TYPE_CHECKING:
    from node.services.feeds.subscriber.service import Subscriber
    from node.services.feeds.subscriber.shared import SharedSubscription

REFUSED_S = 0.05


class HostLink:
    """The link `token` on the member `host`. It ends with its last subscription, or a failure."""

    def __init__(self, owner: Subscriber, host: int, token: int) -> None:
        self.host = host
        self.token = token
        self.ref = owner.requests.runtime.ref_at(None, host_path(host))
        self.subscriptions: dict[SharedSubscription, None] = {}
        self._owner = owner
        self._is_watched = False  # it has had a subscription that can follow a stand-in
        self._dropped: dict[int, int] = {}  # versions by number, until a poll has carried them
        self._turn = self._received = 0
        owner.requests.later(0.0, self._poll)

    def add(self, shared: SharedSubscription) -> None:
        """Add a subscription. Its host's news of it ends a poll that is not watched yet."""
        self.subscriptions[shared] = None
        self._is_watched |= shared.has_stand_ins

    def drop(self, number: int, version: int) -> None:
        """Remove a subscription."""
        self._dropped[number] = version
        self._owner.requests.later(0.0, self.send_drop, number, version)

    def send_drop(self, number: int, version: int) -> None:
        """Tell the member now. If that is lost, the next poll or the link's expiry does it."""
        try:
            self.ref.tell(Drop(self._owner.process, number, version))
        except TenureError:
            return

    def close(self) -> None:
        """Send the drops that no poll has carried."""
        for number, version in self._dropped.items():
            self.send_drop(number, version)

    def _poll(self) -> None:
        owner = self._owner
        if not (self.subscriptions or self._dropped):
            owner.link_ended(self)
            return
        dropped = list(self._dropped.items())
        self._dropped = {}
        self._turn = owner.next_number()
        poll = Poll(owner.process, self.token, self._turn, self._received, dropped)
        failed = functools.partial(self._failed, poll)
        owner.requests.ask(self.ref, poll, self._replied, failed, is_watched=self._is_watched)

    def _replied(self, updates: list[Update] | None) -> None:
        if updates is None:
            self._end("its host has ended the subscription", is_expired=True)
            return
        self._received = self._turn
        for update in updates:
            self._owner.updated(self, update)
        self._owner.requests.later(0.0, self._poll)  # after the readers, which may fall behind

    def _failed(self, poll: Poll, error: TenureError) -> None:
        if isinstance(error, HostLostError) and error.member and error.member.uid != self.host:
            self._received = (
                -1
            )  # only a client's gateway was lost, so ask for all subscriptions again
            self._poll()
        elif self._is_watched and isinstance(error, AuthorityLostError):
            # A client's connection is late. Another member finds out whether the host is silent.
            self._dropped = dict(poll.dropped) | self._dropped
            self._poll()
        elif self._is_watched and isinstance(error, HostLostError) and not error.is_confirmed:
            self._is_watched = False
            for shared in [each for each in self.subscriptions if each.has_stand_ins]:
                shared.detached(str(error))
            self._dropped = dict(poll.dropped) | self._dropped
            self._received = -1  # if the host returns, it mentions those subscriptions again
            self._poll()
        elif self._received:
            self._end(str(error))
        else:  # a host that accepts subscriptions but refuses their polls must not cause a spin
            self._owner.requests.later(REFUSED_S, self._end, str(error))

    def _end(self, why: str, *, is_expired: bool = False) -> None:
        self._owner.link_ended(self)
        for shared in list(self.subscriptions):
            shared.detached(why, is_expired=is_expired)
