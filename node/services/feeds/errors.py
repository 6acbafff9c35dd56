"""The errors of feeds."""

from node.errors import TenureError


class FeedError(TenureError):
    """A subscription is impossible: an unknown feed, a limit, or a member that has no feeds."""


class FeedGapError(FeedError):
    """The feed cannot continue from the subscriber's offset, or its actor was erased or repaired.

    Subscribe again from another offset. The feed keeps the items from `first` to `last` now;
    `first` is `last + 1` if it keeps none::

        class Ticker(Entity[None], name="ticker"):
            prices = Feed[int](keep=1)

            @command
            def quote(self, cents: int) -> None:
                self.prices.publish(cents)

        ticker = client.entities(Ticker)["tea"]
        await ticker.quote(500)
        await ticker.quote(510)
        try:
            async with ticker.subscribe(Ticker.prices, after=0) as prices:
                await anext(prices)
        except FeedGapError as gap:
            oldest = gap.first
        assert oldest == 2
    """

    first = last = 0


class FeedTimeoutError(FeedError, TimeoutError):
    """No member has served the feed for the subscription's `timeout_s`."""
