"""The states and transitions of a singleton manager, and the context that its parts share."""

import enum
import random
from collections import Counter
from dataclasses import dataclass, field

from gossip.effects import Publish
from gossip.membership import NodeId
from singleton.settings import SingletonSettings


@dataclass
class Context:
    """The manager's identity, its settings, and the effects of the current call, in order."""

    type_name: str
    self_id: NodeId
    settings: SingletonSettings  # replaced by each `StartRequested`
    rng: random.Random
    out: list[object] = field(default_factory=list)
    ignored: Counter[str] = field(default_factory=Counter)

    def publish(self, event: object) -> None:
        """Add a `Publish` effect."""
        self.out.append(Publish(event))


class State(enum.StrEnum):
    """The state of a manager."""

    STANDBY = "standby"  # another member hosts, or no member is eligible
    ASKING = "asking"  # elected; asking whether an instance runs elsewhere
    ACQUIRING = "acquiring"  # all peers have replied; waiting for the lease
    STARTING = "starting"  # hosting; the instance is starting or waiting to restart
    RUNNING = "running"
    STOPPING = "stopping"  # waiting for the instance to terminate
    RELEASING = "releasing"  # waiting for the release of the lease
    LATCHED = "latched"  # withdrawn from the election


class Trigger(enum.Enum):
    """The cause of a transition, derived from events, views and time."""

    ELECTED = enum.auto()
    NOT_ELECTED = enum.auto()
    ROUND_VOID = enum.auto()  # the replies collected so far are no longer valid
    COVERED = enum.auto()  # every peer has replied `NONE` or timed out
    COVERED_WITHOUT_LEASE = enum.auto()  # the same, but the lease is still needed
    GRANTED = enum.auto()  # the lease is held, and the replies still cover every peer
    LEASE_LOST = enum.auto()
    UNFIT = enum.auto()  # other members reach the lease store, but this one does not
    RELEASE_DUE = enum.auto()  # the instance has terminated, and the lease is still held
    STARTED = enum.auto()
    ENDED = enum.auto()  # the instance terminated by itself
    ENDED_FOR_GOOD = enum.auto()  # the same, with restart_on_termination=False
    RESTART_DUE = enum.auto()
    WITHDRAWN = enum.auto()  # the node is leaving, or the user stopped the type here
    READMITTED = enum.auto()  # the user started the type again, or the store is back
    STOPPED = enum.auto()
    STOPPED_FOR_GOOD = enum.auto()  # stopped and withdrawn


S, T = State, Trigger
TRANSITIONS: dict[tuple[State, Trigger], tuple[State, str]] = {
    (S.STANDBY, T.ELECTED): (S.ASKING, "_begin_asking"),
    (S.STANDBY, T.WITHDRAWN): (S.LATCHED, "_withdraw"),
    (S.ASKING, T.NOT_ELECTED): (S.STANDBY, "_drop_round"),
    (S.ASKING, T.ROUND_VOID): (S.ASKING, "_begin_round"),
    (S.ASKING, T.COVERED): (S.STARTING, "_begin_hosting"),
    (S.ASKING, T.COVERED_WITHOUT_LEASE): (S.ACQUIRING, "_want_lease"),
    (S.ASKING, T.WITHDRAWN): (S.LATCHED, "_withdraw"),
    (S.ASKING, T.UNFIT): (S.LATCHED, "_become_unfit"),
    (S.ACQUIRING, T.NOT_ELECTED): (S.STANDBY, "_drop_candidacy"),
    (S.ACQUIRING, T.ROUND_VOID): (S.ASKING, "_ask_again"),
    (S.ACQUIRING, T.GRANTED): (S.STARTING, "_begin_hosting"),
    (S.ACQUIRING, T.LEASE_LOST): (S.ASKING, "_ask_again"),
    (S.ACQUIRING, T.WITHDRAWN): (S.RELEASING, "_withdraw_and_drop"),
    (S.ACQUIRING, T.UNFIT): (S.LATCHED, "_become_unfit_and_drop"),
    (S.STARTING, T.STARTED): (S.RUNNING, "_note_start"),
    (S.STARTING, T.ENDED): (S.STARTING, "_restart_later"),
    (S.STARTING, T.RESTART_DUE): (S.STARTING, "_start_instance"),
    (S.STARTING, T.ENDED_FOR_GOOD): (S.STOPPING, "_give_up"),
    (S.STARTING, T.LEASE_LOST): (S.STOPPING, "_lose_lease"),
    (S.STARTING, T.NOT_ELECTED): (S.STOPPING, "_stand_down"),
    (S.STARTING, T.WITHDRAWN): (S.STOPPING, "_withdraw_and_stop"),
    (S.RUNNING, T.ENDED): (S.STARTING, "_restart_later"),
    (S.RUNNING, T.ENDED_FOR_GOOD): (S.STOPPING, "_give_up"),
    (S.RUNNING, T.LEASE_LOST): (S.STOPPING, "_lose_lease"),
    (S.RUNNING, T.NOT_ELECTED): (S.STOPPING, "_stand_down"),
    (S.RUNNING, T.WITHDRAWN): (S.STOPPING, "_withdraw_and_stop"),
    (S.STOPPING, T.WITHDRAWN): (S.STOPPING, "_withdraw"),
    (S.STOPPING, T.READMITTED): (S.STOPPING, "_readmit"),
    (S.STOPPING, T.STOPPED): (S.STANDBY, "_release"),
    (S.STOPPING, T.STOPPED_FOR_GOOD): (S.LATCHED, "_release"),
    (S.STOPPING, T.RELEASE_DUE): (S.RELEASING, "_drop_lease"),
    (S.RELEASING, T.WITHDRAWN): (S.RELEASING, "_withdraw"),
    (S.RELEASING, T.READMITTED): (S.RELEASING, "_readmit"),
    (S.RELEASING, T.STOPPED): (S.STANDBY, "_release"),
    (S.RELEASING, T.STOPPED_FOR_GOOD): (S.LATCHED, "_release"),
    (S.LATCHED, T.READMITTED): (S.STANDBY, "_readmit"),
}
"""(state, trigger): (next state, method of the machine). Other pairs are counted and ignored."""

HOLDING = frozenset({State.STARTING, State.RUNNING})
CANDIDATE = frozenset({State.ASKING, State.ACQUIRING})
ENDING = frozenset({State.STOPPING, State.RELEASING})
