"""The stored mark of an erasure or a repair, which `node.services.feeds.host.cuts` explains."""

from node.journal.store import KEPT_PREFIX, Head

CUT_KEY = KEPT_PREFIX + b"C"


def cut_values(head: Head) -> dict[bytes, bytes | None]:
    """Return the values to commit under a claim. The stamp of an item is its writer's epoch."""
    return {CUT_KEY: (head.epoch + 1).to_bytes(8, "big")}
