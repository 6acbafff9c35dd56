"""The simulated supervisor of one process, which reports its exit to the other hosts."""

from gossip.membership import NodeId
from node.control.crash_guard.exit_report import ExitReport, parse_exit_report
from node.testkit.sim_node import SimNode
from node.testkit.stage import Stage

REPORT_TIMEOUT_S = 2.0
RETRY_S = 0.2


class SimSupervisor:
    """Holds the latest `report` of a node's process."""

    def __init__(self, stage: Stage, node: SimNode) -> None:
        self.report: ExitReport | None = None
        self._stage = stage
        self._node = node

    def write(self, line: bytes) -> bool:
        """Receive a line from the process."""
        self.report = parse_exit_report(line) or self.report
        return True

    def send_report(self) -> None:
        """Send the report over the node's paths, retrying for a while if one is cut or lossy."""
        if self.report is not None:
            for peer, _ in self.report.peers:
                self._send(self.report, peer, self._stage.now + REPORT_TIMEOUT_S)

    def _send(self, report: ExitReport, peer: NodeId, until: float) -> None:
        stage = self._stage
        target = next((node for node in stage.running if node.address == peer.address), None)
        if target is None or stage.now > until:
            return
        path = stage.network.path(self._node.name, target.name)
        if path.is_cut or stage.rng.random() < path.loss:
            stage.after(RETRY_S, self._send, report, peer, until)
        else:  # a handshake of two round trips comes first
            stage.after(5 * stage.rng.uniform(*path.delay_s), _deliver, report, peer, target)


def _deliver(report: ExitReport, peer: NodeId, target: SimNode) -> None:
    if target.running and target.view is not None and target.view.self_id == peer:
        target.loop.interrupt(target.system.daemon.control_frame, report.member, report.frame())
