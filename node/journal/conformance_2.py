"""The names that `node.journal.conformance_full` had in release 0.3."""

from __future__ import annotations

from node.journal.conformance_full import TYPE, WENT_BACK, compact, release, values
from node.journal.conformance_full import FullJournalContract as JournalContract2

__all__ = ["TYPE", "WENT_BACK", "JournalContract2", "compact", "release", "values"]
