"""Keep the stored member list of a running member up to date.

The list holds every member that has not been removed, whatever its status. A member's list stops
changing when the member itself is removed, so two members never both forget each other.
"""

from gossip.events import Exit, Remember
from gossip.lineage import FORMER_MAX, Lineage, Memory
from gossip.membership import NodeId
from gossip.state import GossipState


class MemberList:
    """Emits `Remember` whenever a member is added or removed."""

    def __init__(self, state: GossipState) -> None:
        self._state = state
        self._former: dict[NodeId, None] = {}
        self._stored = Memory()
        self._roster = -1

    def start(self, lineage: Lineage) -> None:
        """Take over the former identities that have a uid; a bare address may have been reused."""
        self._former = dict.fromkeys(node for node in lineage.former if node.uid)

    def heard(self, sender: NodeId) -> None:
        """Disown a former identity that is still running: the state directory was copied."""
        if sender in self._former:
            del self._former[sender]
            self._roster = -1
            self.update()

    def update(self) -> None:
        """Store the list if it has changed."""
        state, table = self._state, self._state.table
        if self._roster == table.roster or any(type(effect) is Exit for effect in state.out):
            return
        self._roster = table.roster
        nodes = table.nodes[: state.settings.remembered_max]
        lineage = Lineage(
            state.cluster_id,
            table.next_removal() - 1,
            tuple(node.uid for node in nodes),
            (state.self_id, *self._former)[:FORMER_MAX],
        )
        self._store(Memory(tuple(node.address for node in nodes), lineage))

    def add_rival(self, member: NodeId) -> None:
        """Remember a member of the larger cluster for which ours stops, to join it next time."""
        nodes = [member, *self._stored.members()][: self._state.settings.remembered_max]
        uids = tuple(node.uid for node in nodes)
        lineage = Lineage(uids=uids, former=self._stored.lineage.former)
        self._store(Memory(tuple(node.address for node in nodes), lineage))

    def _store(self, memory: Memory) -> None:
        if memory != self._stored:
            self._stored = memory
            self._state.out.append(Remember(*memory))
