"""The example in docs/backpressure.md runs and does what the page says."""

import asyncio

from tests.docs.pages import load


def test_sender_is_never_more_than_the_mailbox_ahead():
    assert 0 < asyncio.run(load("docs/backpressure.md").import_rows()) <= 11
