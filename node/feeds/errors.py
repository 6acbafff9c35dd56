"""The errors of feeds."""

from node.errors import TenureError


class FeedError(TenureError):
    """A subscription is impossible: an unknown feed, a limit, or a member that has no feeds."""


class FeedGapError(FeedError):
    """The feed cannot continue from the subscriber's offset, or its actor was erased or repaired.

    Subscribe again from another offset. The feed keeps the items from `first` to `last` now;
    `first` is `last + 1` if it keeps none.
    """

    first = last = 0


class FeedTimeoutError(FeedError, TimeoutError):
    """No member has served the feed for the subscription's `timeout_s`."""
