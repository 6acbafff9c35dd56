"""Decide whether a cluster has stopped, from the last views of its exited members.

It has once the kernel has proven the exit of some members, and of every member in their last views.
docs/internals/downing.md has the argument.
"""

from collections import deque

from gossip.membership import NodeId
from node.control.crash_guard.exit_report import ExitReport

EXITS_MAX = 256  # forgetting an exit can only cause a wait


class LastViews:
    """The reports of the members whose exit one guard has seen proven."""

    def __init__(self) -> None:
        self._reports = deque[ExitReport](maxlen=EXITS_MAX)

    def add(self, report: ExitReport) -> None:
        """Note the final report of a member that has exited, and was not downed."""
        self._reports.append(report)

    def stopped_with(self, last: ExitReport) -> frozenset[NodeId]:
        """Return the members of `last`'s cluster if it has stopped, and otherwise none."""
        known = {
            report.member: set(report.known)
            for report in self._reports
            if report.cluster_id == last.cluster_id and report.known is not None
        }
        while doubtful := _naming_others(known):
            known = {member: uids for member, uids in known.items() if member not in doubtful}
        return frozenset(known if last.member in known else ())


def _naming_others(known: dict[NodeId, set[int]]) -> set[NodeId]:
    exited = {member.uid for member in known}
    return {member for member, uids in known.items() if not uids <= exited}
