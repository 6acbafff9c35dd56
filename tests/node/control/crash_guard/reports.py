"""Build the report that a member leaves when it exits."""

from gossip.membership import NodeId
from node.control.crash_guard.exit_report import ExitReport


def report(name, view, cluster_id=1):
    known = None if view is None else tuple(map(ord, view))
    return ExitReport(NodeId("127.0.0.1", ord(name), ord(name)), 0, cluster_id, (), known)
