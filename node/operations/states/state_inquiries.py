"""What members exchange to migrate, read, replace and repair states.

All of it has the topic "states". `state_desk.py` sends the keys of an `Envelope` and those of one
action's request as one object, and the method of `Keeper` with the action's name replies. A member
that lacks the type's class replies with its `Knowledge` instead.

Times are Unix times in microseconds. In a repair, states, calls and shapes are sent as base64.
"""

from collections.abc import Awaitable, Callable, Mapping
from typing import Literal, NotRequired, TypedDict, cast, final

from node.operations.inspection.topics import Handler, Topic


class Envelope(TypedDict):
    """The keys that the requests of all actions share."""

    action: str
    type_name: str
    is_private: NotRequired[bool]


STATES = Topic[Envelope, Mapping[str, object]]("states")


class Difference(TypedDict):
    """A part of a value that has changed. It lacks `old` if it was added, and `new` if removed."""

    path: str
    old: NotRequired[object]
    new: NotRequired[object]


class Remarks(TypedDict, total=False):
    """What the operator may be told about a change, whether or not it was made."""

    note: str
    # A dry run that takes back a period shows what it would change.
    diff: list[Difference]
    # These methods of that period have a commit, even if it is already repaired.
    met: list[str]


@final
class Refusal(Remarks):
    """Any action may reply with this. No other reply of an action has a `status`."""

    # This is an HTTP status code. After 504, the outcome is unknown.
    status: int
    explain: str


class Action[Request: Mapping[str, object], Reply: Mapping[str, object]]:
    """Like a `Topic`, for one of the inquiries that share `STATES`."""

    def __init__(self, name: str) -> None:
        self.name = name

    def enveloped(self, type_name: str, request: Request) -> Envelope:
        """Return the object that is sent for a request."""
        return cast(Envelope, {"action": self.name, "type_name": type_name, **request})

    def accepted(self, reply: Mapping[str, object]) -> Reply:
        """Give its type to a reply that is neither a `Refusal` nor `Knowledge`."""
        return cast(Reply, reply)

    def served_by(
        self, handler: Callable[[Request], Awaitable[Reply | Refusal]]
    ) -> tuple[str, Handler]:
        """Return an entry for the receiver's table of handlers."""
        return self.name, handler


# Choosing a member


class EntityRequest(TypedDict):
    """Names an entity. The id is empty for a singleton, and for the type as a whole."""

    entity_id: str


class Abilities(TypedDict):
    """What a member could do for an entity."""

    # Its class writes states of this version.
    version: int
    may_write: bool
    # Whether it has yet to reach the journal.
    awaits_journal: bool
    is_home: bool


DESCRIBE = Action[EntityRequest, Abilities]("describe")


# `tenure migrate`


class SurveyRequest(TypedDict):
    """Asks about a page of entities. With `tries`, each is also migrated in memory."""

    after: str | None
    tries: bool


class SurveyReply(TypedDict):
    """The stored versions of a page of entities."""

    # The number of states of each version.
    versions: dict[str, int]
    outdated: list[str]
    # The problem of each unreadable entity, by its id.
    failed: dict[str, str]
    # This is the `after` of the next page, or None at the end.
    next: str | None


class RewriteRequest(TypedDict):
    """Asks to store new states. A member whose class has another `version` handles no id."""

    ids: list[str]
    version: int
    # Whether to leave out the ids whose shards the member does not host.
    only_home: bool


class Outcomes[Outcome](TypedDict):
    """Has an outcome for each id that the member has handled."""

    outcomes: dict[str, Outcome]


SURVEY = Action[SurveyRequest, SurveyReply]("survey")
# The outcome of a migration says why it has failed, or is empty.
MIGRATE = Action[RewriteRequest, Outcomes[str]]("migrate")


# `tenure state get`, `set` and `history`


class GetRequest(EntityRequest):
    """Asks for the current state, or for that of an earlier time."""

    at_us: NotRequired[int]


class Export(TypedDict):
    """A state as JSON. With a `problem`, it is the nearest that could be read, if any."""

    # This is the number of the current state, even if an earlier one is exported.
    seq: int
    version: int
    state: NotRequired[object]
    problem: NotRequired[str]
    note: NotRequired[str]


class SetRequest(EntityRequest):
    """Asks to replace the state that has the number `seq` by an edited export."""

    seq: int
    version: int
    state: object
    # The operator's address is logged, and kept in the history.
    by: str


@final
class Replaced(Remarks):
    """The new state is stored, and has the number `seq`."""

    seq: int


class HistoryRequest(EntityRequest):
    """Asks for the latest changes before a time."""

    before_us: int | None
    limit: int


class Change(TypedDict, total=False):
    """A commit in the history, as docs/http-api.md describes it. A gap has only the first keys."""

    at: str
    gap: bool
    seq: int
    cause: str
    detail: str
    call: str
    arguments: object
    diff: list[Difference]
    more_entries: int


class HistoryPage(TypedDict):
    """Some changes, newest first."""

    changes: list[Change]
    # The next page begins before this time. The last page has None.
    next: str | None
    # Only the last page has the time at which the history begins.
    since: str | None


class HistoryReply(HistoryPage):
    """A page, and how long the class keeps its history."""

    # A class without a history has None.
    kept_s: float | None


GET = Action[GetRequest, Export]("get")
SET = Action[SetRequest, Replaced]("set")
HISTORY = Action[HistoryRequest, HistoryReply]("history")


# `tenure state repair`. The key `repair` always has the repair's label.

PeriodFields = tuple[int, int, list[str]]
"""The fields of a `Period` in order."""


class IdsRequest(TypedDict):
    """Asks for a page of ids. A time leaves out the entities that have not changed since."""

    after: str | None
    since_us: NotRequired[int | None]


class IdsReply(TypedDict):
    """A page of the ids that have a state."""

    ids: list[str]
    # This many entities were left out because of `since_us`.
    unchanged: NotRequired[int]
    # This is the `after` of the next page, or None at the end.
    next: str | None


class BeganRequest(TypedDict):
    """Asks where in the journal a repair first ran. If it is new, `position` is stored for it."""

    repair: str
    position: int | None


class BeganReply(TypedDict):
    """Has the position that was stored before this request, if any."""

    position: int | None
    # This is a position near the journal's end, or 0 if none is known.
    recent: int


class ChangedRequest(TypedDict):
    """Asks which states have changed after a position in the journal."""

    position: int


class ChangedReply(TypedDict):
    """A page of ids, and the position at which the next page begins."""

    ids: list[str]
    position: int
    is_last: bool


class PeriodRequest(TypedDict):
    """Asks to translate the operator's names of methods to those in the history."""

    since_us: int
    until_us: int
    methods: list[str]


class PeriodReply(TypedDict):
    """Has the `period` for the other actions, and the names in it that the class lacks."""

    period: PeriodFields
    version: int
    unknown: list[str]


class ReadRequest(TypedDict):
    """Asks for the states that a repair's function needs."""

    ids: list[str]
    repair: str
    # With a time, each entity's state of that time is read too.
    at_us: int | None
    # With a period, the states around its bad commits are read too.
    period: NotRequired[PeriodFields]
    # This has the `seq` that an earlier attempt has read, by its `basis`.
    known: NotRequired[dict[str, int]]
    # Whether each bad commit is a series of its own, and comes with its call.
    by_call: NotRequired[bool]


class Examined(TypedDict, total=False):
    """What may be known of any entity that a repair has read."""

    # These methods of the period have a commit, even if it is already repaired.
    met: list[str]
    # The desk adds this if it had to ask the entity's host, whose shape may differ from the page's.
    shape: str


class Verdict(Examined):
    """Says that an entity cannot or need not be repaired."""

    outcome: Literal["unchanged", "already", "skipped", "failed"]
    why: NotRequired[str]
    # The state changes so often that only the entity's host can read it.
    needs_host: NotRequired[bool]


class ReadState(Examined, total=False):
    """The input of a repair's function. It has at least the current `seq` and `state`."""

    seq: int
    state: str
    # This is the state at the request's `at_us`.
    earlier: str
    note: str
    # While this digest stays the same, so do the series, and they are not sent again.
    basis: str
    # These are the states before and after each series of bad commits, latest first.
    series: list[tuple[str | None, str]]
    # Each kind of call has a wire name and a shape.
    call_kinds: list[tuple[str, str]]
    # The call of each series has an index into `call_kinds`, and its arguments.
    calls: list[tuple[int, str]]
    # This describes a later change that may already have corrected the state.
    corrected_by: str


class ReadReply(TypedDict):
    """The states of the first ids, as far as they fit a reply, in the member's version."""

    states: list[ReadState | Verdict]
    version: int
    shape: str


class NewState(TypedDict):
    """A repaired state, which replaces the one with the number `seq`."""

    seq: int
    state: str


class RepairOrder(TypedDict):
    """What all entities of one repair share."""

    repair: str
    by: str
    is_dry: bool


class RepairRequest(RewriteRequest, RepairOrder):
    """Asks to store `changes` of a `shape`. Without any, it takes back a `period`'s commits."""

    changes: dict[str, NewState]
    shape: NotRequired[str]
    period: NotRequired[PeriodFields]


RepairOutcome = Replaced | Refusal | Verdict | Remarks
"""A dry run that passes has only `Remarks`."""

IDS = Action[IdsRequest, IdsReply]("ids")
BEGAN = Action[BeganRequest, BeganReply]("began")
CHANGED_IDS = Action[ChangedRequest, ChangedReply]("changed")
PERIOD = Action[PeriodRequest, PeriodReply]("period")
READ = Action[ReadRequest, ReadReply]("read")
REPAIR = Action[RepairRequest, Outcomes[RepairOutcome]]("repair")
