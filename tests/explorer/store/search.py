"""Visit every state of a cluster, breadth first."""

from collections import deque
from typing import NamedTuple

from tests.explorer.store.cluster import StoreModel, violation

STATES_MAX = 3_000_000


class Result(NamedTuple):
    """`schedule` leads to the `violation`. `reached` names kinds of progress, and `writes_max`."""

    states: int
    reached: set
    violation: str | None = None
    schedule: tuple = ()

    def describe(self):
        return "\n".join(name for _, name in self.schedule if name)


def search(bounds):
    """Return the first violation, or the result of visiting all states."""
    cluster = StoreModel(bounds)
    parents = {cluster.first: None}
    queue = deque(parents)
    outcomes = set()
    reached = set()
    while queue:
        state = queue.popleft()
        if broken := violation(state):
            return Result(len(parents), set(), broken, _schedule(cluster, parents, state))
        assert len(parents) < STATES_MAX, "the bounds are too wide"
        if state.record.revision > cluster.first.record.revision + bounds.writes_max:
            reached.add("writes_max")
            continue
        if not state.turn:
            outcomes.add((state.record, tuple([p.uid for p in state.processes if p.acts])))
        for _, after in cluster.moves(state):
            count = len(parents)
            parents.setdefault(after, state)
            if len(parents) > count:
                queue.append(after)
    reached.update(kind for each in outcomes for kind in _progress(cluster, *each))
    return Result(len(parents), reached)


def _progress(cluster, record, acting):
    original = set(cluster.first.record.members)
    roles = {cluster.roles[uid].lower() for uid in acting}
    if acting and original.intersection(record.evicted):
        yield "eviction"
    if original.difference(record.members, record.evicted):
        yield "leave"
    if "j" in roles:
        yield "join"
    if "f" in roles:
        yield "takeover"
    if any(cluster.roles[uid] in "fF" for uid in record.evicted):
        yield "refusal"


def _schedule(cluster, parents, state):
    """Return the moves to a state, each as its position among the choices and its description."""
    moves = []
    while parent := parents[state]:
        names, states = zip(*cluster.moves(parent), strict=True)
        choice = states.index(state)
        moves.append((choice, names[choice]))
        state = parent
    return tuple(reversed(moves))
