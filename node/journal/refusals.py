"""Tell a writer that another one has fenced from a writer whose commits the journal has lost.

A stream's row alone cannot show a loss once a new writer has claimed it and caught up. The stores
therefore log each claim for a while, with the epoch and the version that it ended.
"""

from node.journal.store import Commit, Outcome

CLAIM_LOG_US = 3600 * 10**6
"""How long the stores keep a claim in their log."""


def refusal(commit: Commit, epoch: int, version: int, now_us: int) -> Outcome:
    """Return the outcome of a commit that does not match its stream.

    `epoch` and `version` are those that the first logged claim after the commit's epoch ended.
    Without such a claim they are the stream's own, or 0 if there is no stream.
    """
    if commit.confirmed is None:
        return Outcome.FENCED
    if version < commit.confirmed:
        return Outcome.WENT_BACK
    # An empty stream may have been discarded, which the log forgets.
    is_explained = not epoch and commit.epoch <= now_us - CLAIM_LOG_US
    return Outcome.WENT_BACK if epoch < commit.epoch and not is_explained else Outcome.FENCED
