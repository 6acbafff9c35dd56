"""What members exchange to list and change stored work. `work_desk.py` sends these inquiries."""

from collections.abc import Mapping
from typing import Literal, NotRequired, TypedDict

from node.operations.inspection.actor_inquiries import CurrentStep
from node.operations.inspection.topics import Topic

Scope = tuple[list[int], int] | None
"""Some shards of a type with their total, or None for a singleton."""
Scopes = Mapping[str, Scope]

QueryFields = (
    tuple[str, str, str, str, float, int, str, str] | tuple[str, str, str, str, float, int, str]
)
"""The fields of a `Query` in order. The last one may be omitted if it is empty."""

WorkStatus = Literal[
    "failing",
    "parked",
    "postponed",
    "running",
    "overdue",
    "failed",
    "waiting",
    "orphaned",
    "scheduled",
]


class WorkRequest(TypedDict):
    """Asks a member to search its own actors and shards."""

    query: QueryFields
    is_private: bool
    # With this key, it instead searches the journal for what no member has answered for.
    rest: NotRequired[Scopes]
    # This has the name of a list, and the place after which the wanted page begins.
    cursor: NotRequired[tuple[str, str]]


class Trouble(TypedDict):
    """An item that a search has found. docs/http-api.md describes the keys that users see."""

    name: str
    path: str
    kind: str
    key: str
    message: str
    is_outcome: bool
    for_s: float
    next_in_s: float | None
    failures: int
    error: str
    pending: int
    awaits: list[str]
    # Whether its actor runs on the member that replies.
    is_running: bool
    step: CurrentStep | None
    item: str
    status: WorkStatus
    # Whether its error names the stop of a handler. Release 0.14 omits it.
    is_stopped: NotRequired[bool]
    # The rows of a page are sorted by this text.
    place: NotRequired[str]


class SearchResult(TypedDict):
    """The oldest items that a search has found, or one page of all."""

    rows: list[Trouble]
    # Each of these says why something was not searched.
    gaps: list[str]
    # Without a cursor, this counts all items that were found.
    count: NotRequired[int]
    # This splits `count` by status. Release 0.14 omits it.
    counts: NotRequired[dict[str, int]]
    # Without a cursor, this tells whether a limit has ended the search.
    is_cut: NotRequired[bool]
    # With a cursor, this is the place that the page has reached, or None at the end.
    last: NotRequired[str | None]


class Shards(TypedDict):
    """The `count` of a type's shards, and those `here`. A singleton is shard 0 of a count of 0."""

    count: int
    here: list[int]


class WorkReply(SearchResult):
    """A member's result, and what it has searched."""

    types: dict[str, Shards]
    # Whether the member knows the type that the query names.
    is_known: bool


class WorkOrder(TypedDict):
    """An operator's command for one item."""

    # This is "retry", "cancel" or "discard".
    action: str
    item: str
    # The operator's address is logged.
    by: str
    is_forced: bool


class CommandRequest(WorkOrder):
    """Asks the host of the actor whose path is `name` to carry out an order."""

    name: str
    timeout_s: float
    is_private: bool


class CommandReply(TypedDict):
    """What has become of an order."""

    # `commanding.py` and `node.persistence.work.commands` define the outcomes.
    outcome: str
    explain: str
    # These two describe the item, if the order has reached it.
    kind: NotRequired[str]
    key: NotRequired[str]


class DecisionRequest(TypedDict):
    """Tells a member how the next run of a stopped handler goes on."""

    stop: str
    decision: Literal["skip", "repeat"]


class DecisionReply(TypedDict):
    """The member has the decision."""


class JobsRequest(TypedDict):
    """Asks a member which jobs it knows of a type."""

    type_name: str


class JobsReply(TypedDict):
    """`jobs` has the result of `job_names`, or None unless the type is persistent here."""

    is_known: bool
    jobs: dict[str, str] | None
    # Whether it takes the optional filters of an `EndedRequest`. Release 0.14 omits it.
    can_filter: NotRequired[bool]


class EndedRequest(TypedDict):
    """Asks a member that hosts a type for a page of its ended jobs. A filter may be empty."""

    type_name: str
    entity_id: str
    job: str
    after: str
    limit: int
    is_private: bool
    # A member without `can_filter` would ignore these filters. They are never empty.
    key: NotRequired[str]
    outcome: NotRequired[str]


class EndedJob(TypedDict):
    """docs/http-api.md describes the keys."""

    name: str
    job: str
    # Only a hash of the key is stored, so only a request with a key gets it back.
    key: NotRequired[str]
    outcome: Literal["done", "failed", "cancelled"]
    ended_at: float
    ago_s: float
    error: str | None


class EndedPage(TypedDict):
    """`next` is the cursor of the following page, or None at the end."""

    items: list[EndedJob]
    next: str | None


JOBS = Topic[JobsRequest, JobsReply]("jobs")
ENDED = Topic[EndedRequest, EndedPage]("ended")
WORK = Topic[WorkRequest, WorkReply]("work")
DECISION = Topic[DecisionRequest, DecisionReply]("decision")
COMMAND = Topic[CommandRequest, CommandReply]("command")
