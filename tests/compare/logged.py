"""Collect the warnings and errors that the members and the client log."""

import contextlib
import logging
import re

_LOST_MESSAGES = ("dead letter: it could not be sent", "dead letter: its ask timed out")
INCIDENTAL = {
    "crash": (*_LOST_MESSAGES, "a member is silent"),
    "deploy": _LOST_MESSAGES,
    "outage": ("a lease store is unavailable", "the discovery store is unavailable"),
}
"""By event, how the lines begin that depend on which request or frame was under way."""


class _Collector(logging.Handler):
    def __init__(self, ignored):
        super().__init__(logging.WARNING)
        self._ignored = ignored
        self.texts = set()

    def emit(self, record):
        # Addresses, durations and counts vary from run to run.
        text = re.sub(r"\d+([.:]\d+)*", "N", record.getMessage())
        if not text.startswith(self._ignored):
            self.texts.add(text)


@contextlib.contextmanager
def warnings_during(event):
    """Yield the set of texts. Their counts would only reflect the log's rate limit."""
    collector = _Collector(INCIDENTAL.get(event, ()))
    logging.getLogger().addHandler(collector)
    try:
        yield collector.texts
    finally:
        logging.getLogger().removeHandler(collector)
