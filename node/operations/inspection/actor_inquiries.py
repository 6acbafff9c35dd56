"""What members exchange to list, find and describe actors. `inspector.py` sends these inquiries.

A reply has the application's data only if its request `is_private`. A field of the type `object`
holds a `preview` of such data.
"""

from typing import NotRequired, TypedDict

from node.operations.inspection.topics import Topic


class AboutType(TypedDict):
    """Any reply that says whether its member knows the requested type."""

    is_known: bool


class Knowledge(AboutType):
    """What a member knows of a type."""

    is_persistent: bool
    # Whether the member has a journal at all, whatever the type.
    has_journal: bool


class LastFailure(TypedDict):
    """The last failure of an actor on one member."""

    # The name of the exception's class.
    error: str
    during: str
    outcome: str
    repeats: int
    ago_s: float
    text: NotRequired[str]
    traceback: NotRequired[str]


class ActorSummary(TypedDict, total=False):
    """What a member knows of an actor. It has `status` and `mailbox` only if it runs the actor."""

    # This is the cell's state in lower case, "suspended" or `STAND_IN`.
    status: str
    mailbox: int
    failure: LastFailure


# Listing a type's entities


class PageRequest(TypedDict):
    """Asks for the first entities whose ids follow `after`."""

    type_name: str
    after: str
    limit: int


class ListRequest(PageRequest):
    """With `is_failing`, only the entities that have failed are listed."""

    is_failing: bool


class IdRow(TypedDict):
    """A row of a `Page`."""

    id: str


class EntityRow(IdRow, ActorSummary):
    """An entity that runs or has failed on the member."""


class StreamRow(IdRow):
    """A stream in the journal. One that was only claimed, or was erased, is not `stored`."""

    stored: bool


class Page[Row](TypedDict):
    """Some rows in order of id."""

    rows: list[Row]
    # This is the id of the last row if more follow, and otherwise None.
    last: str | None


class ListReply(Page[EntityRow], Knowledge):
    """The entities that a member has in memory."""


LIST = Topic[ListRequest, ListReply]("list")
STREAMS = Topic[PageRequest, Page[StreamRow]]("streams")


# Finding an id among all types


class FindRequest(TypedDict):
    """Asks for the actors that have an id or name."""

    entity_id: str


class FindReply(TypedDict):
    """What a member can tell without its journal."""

    # These types have an entity with the id that runs or has failed here.
    found: list[str]
    # These types may have one in the journal.
    persistent: list[str]
    # Whether a singleton has that name.
    singleton: bool


class HeadsRequest(TypedDict):
    """Asks which of some entities, each named as `TYPE/ID`, are in the journal."""

    names: list[str]


class HeadsReply(TypedDict):
    """Has one item for each name of the request."""

    stored: list[bool]


FIND = Topic[FindRequest, FindReply]("find")
HEADS = Topic[HeadsRequest, HeadsReply]("heads")


# Describing one actor


class Table[Row](TypedDict):
    """Some `rows` of a list, and the `count` of all."""

    count: int
    rows: list[Row]


class EventRow(TypedDict):
    """A stored event. `message` is its wire name."""

    seq: int
    message: str
    data: NotRequired[object]


class EntryRow(TypedDict):
    """An entry of a durable map."""

    key: object
    data: object


class MapTable(Table[EntryRow]):
    """The first entries of a durable map, and the size of all."""

    size_bytes: int


class StepRow(TypedDict):
    """A step that has ended. `key` is that of its job."""

    key: str
    name: str
    # This is "done", "refused" or "failed".
    status: str
    data: object


class CurrentStep(TypedDict):
    """The step or wait that a job is in."""

    name: str | None
    for_s: float
    # Only a wait with an end has a remaining time.
    left_s: float | None


class WorkRow(TypedDict, total=False):
    """A reminder, job or outbox message. A complete row has at least the first five keys."""

    key: str
    status: str
    due_in_s: float
    message: str
    failures: int
    # The row of a queue has the number of its jobs instead of `data`.
    waiting: int
    data: object
    # A running job is suspended at these places in the code.
    awaits: list[str]
    step: CurrentStep
    error: str


class WorkLists(TypedDict, total=False):
    """The stored work of one actor."""

    reminders: Table[WorkRow]
    jobs: Table[WorkRow]
    outbox: Table[WorkRow]


class FeedRow(TypedDict, total=False):
    """What one member or the journal knows of a feed. The inspector merges these parts."""

    name: str
    durable: bool
    # These are the offsets of its first and last items.
    first: int
    last: int
    # The number of subscribing processes, and the names of the subscribers.
    processes: int
    names: object
    # The last item is known only for a durable feed.
    data: object


class ActorRequest(TypedDict):
    """Asks about the actor whose path is `name`."""

    name: str
    is_private: bool


class ActorReply(ActorSummary, Knowledge, total=False):
    """What a member has in memory. The keys from `next` on need the actor to run there."""

    shard: int
    # Whether the member hosts the entity's shard.
    is_home: bool
    feeds: dict[str, FeedRow]
    # These messages are at the head of its mailbox.
    next: list[str]
    # The name of its class.
    actor: str
    handling: str | None
    # This says why a busy actor does not reply, if that is known.
    explain: str | None
    # A stand-in has the address of the actor's host.
    stands_in_for: str
    state: object
    work: WorkLists


class StreamRequest(ActorRequest):
    """Asks what the journal has of an actor."""

    # Whether the actor's host has already described its work.
    has_work: bool
    # Whether to rebuild the state from the events, which runs the application's code.
    replays: bool


class StreamReply(WorkLists, total=False):
    """What the journal has of an actor. It is empty if nothing is stored."""

    state: object
    events: Table[EventRow]
    feeds: dict[str, FeedRow]
    map: MapTable
    steps: Table[StepRow]
    # This says why some part could not be read.
    problem: str
    stored: bool


ACTOR = Topic[ActorRequest, ActorReply]("actor")
STREAM = Topic[StreamRequest, StreamReply]("stream")
