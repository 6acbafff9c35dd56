"""The API for writing persistent actors: `DurableActor` and `PersistentActor`."""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable, Sequence
from datetime import timedelta
from typing import TYPE_CHECKING, Any, ClassVar, Protocol, cast

from node.actors.actor import Actor
from node.jobs.api import Declared, collect_jobs
from node.serialization.messages import READ_ONLY
from node.storage.errors import ASYNC_QUERY
from node.storage.formats.state_forms import DURABLE_CLASSES
from node.storage.maps.declaration import collect_map

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor
    from node.persistence.work.handles import Jobs, Outbox, Reminders


class _Applies[E](Protocol):
    """Lets a type checker take the events of `persist` from the annotation of `apply`."""

    def apply(self, event: E, /) -> None: ...


@functools.cache
def _handle_class(name: str) -> Any:
    """Loaded late: a client imports actor classes for their methods, and runs none of them."""
    from node.persistence.work import handles

    return getattr(handles, name)


class _Handle[T]:
    """A property that gives way to an attribute of the same name, which an actor written for an
    earlier release may have, also in a mixin."""

    def __init__(self, get: Callable[[PersistentExecutor], T]) -> None:
        self._get = get

    def __set_name__(self, owner: type, name: str) -> None:
        self._owner = owner
        self._name = name

    def __get__(self, actor: Any, cls: type[Any]) -> T:
        inherited = super(self._owner, cls if actor is None else actor)
        own: Any = getattr(inherited, self._name, self)
        if own is not self:
            found: T = own
            return found
        if actor is None:
            raise AttributeError(f"{self._name} belongs to an instance of {cls.__qualname__}")
        value: T = self._get(actor.context._cell.executor)
        return value


class StoredActor[S](Actor):
    """What `DurableActor` and `PersistentActor` share. Derive from one of those."""

    state: S
    """The value that survives crashes. A command, an `@on` handler or `pre_start` may change it.
    Queries and jobs only read it, and a proxy does not have it."""
    jobs = cast("_Handle[Jobs]", _Handle(lambda its: _handle_class("Jobs")(its)))
    """Cancels, resumes and inspects this actor's jobs. `self.JOB.start(key, …)` starts one."""
    outbox = cast("_Handle[Outbox]", _Handle(lambda its: _handle_class("Outbox")(its)))
    """Calls other entities once and in order, after the current command is stored."""
    # With `Any`, a class with its own `exists` or `erase` still passes a type checker.
    exists: bool | Any = _Handle(lambda its: its.life.read_exists())
    """Whether an earlier commit has stored a state, an event, a map entry or a feed item, and no
    erasure has followed."""
    erase: Any = _Handle(lambda its: its.life.erase)
    """`self.erase()` deletes this actor's data, reminders and jobs with the handler's commit. Its
    reply and outbox messages still leave. Raises `PersistError` outside a command's handler."""
    stand_in: ClassVar[bool] = False
    """Let another member answer calls and do stored work while the host is silent. Two instances
    may then run at once, but only one can commit or reply. See docs/faster-failover.md."""
    _tenure_is_persistent = True
    _tenure_jobs: ClassVar[dict[type, Declared]] = {}

    def __init_subclass__(cls, **kwargs: Any) -> None:
        name = cls.__qualname__
        try:
            super().__init_subclass__(**kwargs)
        except TypeError as error:
            if not kwargs:
                raise
            from node.actors.declaring.option_places import advice

            remedies = (advice(cls, key, f"{value!r:.40}") for key, value in kwargs.items())
            raise TypeError(f"{error}. {'; '.join(remedies)}") from error
        cls._tenure_jobs = collect_jobs(cls)
        if getattr(type(vars(cls).get("state")), "__hash__", None) is None:
            raise TypeError(
                f"{name}.state is a mutable class attribute, which all instances would share: "
                f"set self.state in the constructor"
            )
        for kind, handler in cls._tenure_handlers.items():
            if kind in READ_ONLY and inspect.iscoroutinefunction(handler):
                raise TypeError(f"{name}.{handler.__name__} {ASYNC_QUERY}")
        if cls.restore_from_hand_over is not Actor.restore_from_hand_over:
            raise TypeError(
                f"{name} recovers its state from the journal, so a handed-over state would count "
                f"twice: remove restore_from_hand_over and serialize_for_hand_over"
            )

    @property
    def reminders(self) -> Reminders:
        """Timers that call this actor's commands, and survive crashes."""
        return cast("Reminders", _handle_class("Reminders")(self._tenure_executor))

    @property
    def sequence_number(self) -> int:
        """The sequence number of the last event that was applied, or 0 for a new stream."""
        return self._tenure_executor.visible_sequence_number

    @property
    def _tenure_executor(self) -> PersistentExecutor:
        return cast("PersistentExecutor", self.context._cell.executor)


class DurableActor[S](StoredActor[S]):
    """An actor whose `state` survives restarts, moves and crashes.

    A handler changes `self.state` and returns. All that one message changes is one atomic commit,
    and its reply and tells leave only after that commit is durable. If the handler raises, the
    state returns to its last committed value.

    Start it as a singleton or sharded type, or spawn it with `persistence_id=`. The initial state
    is `S()`, unless the constructor sets `self.state`. docs/state.md has the exact rules.
    The class statement takes `upgrades=`, the migrations of docs/stored-data.md, and `history=`,
    the `timedelta` for which earlier states are kept (docs/stored-data.md).
    """

    _tenure_map: ClassVar[object] = None
    _tenure_upgrades: ClassVar[Sequence[object]] = ()
    _tenure_history: ClassVar[timedelta | None] = None

    def __init__(self, entity_id: str = "") -> None:
        """Accept the id that an entity is given, so that a subclass needs no constructor."""

    def __init_subclass__(
        cls,
        *,
        upgrades: Sequence[Callable[[Any], object] | None] | None = None,
        history: timedelta | None = None,
        **kwargs: Any,
    ) -> None:
        super().__init_subclass__(**kwargs)
        if history is not None:
            if not isinstance(history, timedelta) or history <= timedelta(0):
                raise TypeError(
                    f"{cls.__qualname__} has an invalid history={history!r:.80}: expected a "
                    f"positive timedelta, such as timedelta(days=7)"
                )
            cls._tenure_history = history
        if upgrades is not None:
            cls._tenure_upgrades = upgrades
        if issubclass(cls, PersistentActor):
            raise TypeError(
                f"{cls.__qualname__} is both a DurableActor and a PersistentActor: choose one"
            )
        cls._tenure_map = collect_map(cls, is_durable=True)
        DURABLE_CLASSES[cls] = None


class PersistentActor[S](StoredActor[S]):
    """An actor whose `state` survives restarts, moves and crashes, as a stream of events.

    A handler calls `persist(event)`, which calls `apply(event)` at once. All that one message
    changes is one atomic commit, and its reply and tells leave only after that commit is durable.
    A new instance replays the stream through `apply` before `pre_start`.

    Start it as a singleton or sharded type, or spawn it with `persistence_id=`. The constructor
    sets the initial `self.state`. Keep everything that `apply` changes inside it, because a
    snapshot stores nothing else. docs/persistence.md has the guarantees and limits.
    """

    state_version: ClassVar[int] = 1
    """Raise it when `apply` changes its meaning, so that older snapshots are ignored."""
    snapshot_every: ClassVar[int | None] = 1000
    """The number of events between two snapshots of `state`, or None for no snapshots."""
    retain_events: ClassVar[int | None] = None
    """With each snapshot, delete all but this many of the events that it covers. None keeps all.

    The snapshot is then the only record of them, and `state_version` no longer affects it.
    """

    def __init_subclass__(cls, **kwargs: Any) -> None:
        if "upgrades" in kwargs:
            raise TypeError(
                f"{cls.__qualname__} stores events, which are never migrated: remove upgrades=, "
                f"and let apply() handle the old and the new event classes"
            )
        if "history" in kwargs:
            raise TypeError(
                f"{cls.__qualname__} stores events, which are its history: remove history=, and "
                f"read them with `tenure journal events`"
            )
        super().__init_subclass__(**kwargs)
        collect_map(cls, is_durable=False)
        name, every = cls.__qualname__, cls.snapshot_every
        if inspect.iscoroutinefunction(cls.apply):
            raise TypeError(f"{name}.apply must not be async: it only updates self.state")
        if every is not None and (type(every) is not int or every < 1):
            raise TypeError(f"invalid {name}.snapshot_every={every!r}: expected 1 or more, or None")
        kept = cls.retain_events
        if kept is not None and (type(kept) is not int or kept < 0 or every is None):
            raise TypeError(
                f"invalid {name}.retain_events={kept!r}: expected None, or 0 or more together "
                f"with snapshot_every"
            )
        if type(cls.state_version) is not int:
            raise TypeError(f"invalid {name}.state_version={cls.state_version!r}: expected an int")

    def apply(self, event: Any, /) -> None:
        """Update `self.state` from an event. It runs again at every replay, so it must be
        deterministic and have no other effect.

        If `event` is annotated with classes, any other event is an error instead of being ignored.
        """
        raise NotImplementedError(f"{type(self).__qualname__} must define apply(self, event)")

    def persist[E](self: _Applies[E], *events: E) -> None:
        """Apply these `@message` events now, and add them to the current message's commit.

        Call it in a handler or in `pre_start`. An async handler must not suspend afterwards.

        Raises:
            MessageError: An event is not a `@message`, has a field of the wrong type, or
                contains a ref.
            PersistError: The call is outside a handler, or the commit would exceed 1 MiB.
        """
        actor: Any = self
        actor.context._cell.executor.persist(self, events)
