"""One member's part of `tenure migrate` and `tenure state`. No actor is started for them."""

from __future__ import annotations

import asyncio
import functools
import hashlib
import json
import logging
from base64 import b64decode, b64encode
from collections.abc import Awaitable, Callable, Mapping
from typing import TYPE_CHECKING, Unpack, cast

from node.journal.errors import JournalDamagedError, JournalWentBackError
from node.journal.reminder_pages import reminders_from
from node.journal.rows import INT_MAX
from node.journal.store import Head, Kind, Loaded, Name
from node.operations.inspection.topics import Handler
from node.operations.states.history import Listing
from node.operations.states.periods import BadCommits, ConflictError, Period, other_correction
from node.operations.states.state_inquiries import (
    BEGAN,
    CHANGED_IDS,
    DESCRIBE,
    GET,
    HISTORY,
    IDS,
    MIGRATE,
    PERIOD,
    READ,
    REPAIR,
    SET,
    SURVEY,
    Abilities,
    BeganReply,
    ChangedReply,
    Export,
    HistoryReply,
    IdsReply,
    NewState,
    Outcomes,
    PeriodFields,
    PeriodReply,
    ReadReply,
    ReadState,
    Refusal,
    Remarks,
    RepairOrder,
    RepairOutcome,
    Replaced,
    SurveyReply,
    Verdict,
)
from node.operations.states.touched import touched_since
from node.operations.states.trial import problems_of
from node.operations.states.undo import Undo
from node.serialization.messages import message_class
from node.serialization.registry import wire_name
from node.storage.commits.transaction import Transaction
from node.storage.formats.cuts import cut_values
from node.storage.formats.history import REPAIRS
from node.storage.formats.state_forms import CHANGED, DURABLE_CLASSES, known_form, version_of
from node.storage.state import rewriting
from node.storage.state.history import GapError, History, kept_for, now_us, time_text
from node.storage.state.stored_states import (
    STATES_TOGETHER,
    UNREADABLE,
    ChangingError,
    Row,
    StoredStates,
    intact,
)
from node.storage.work import payloads
from node.storage.work.begun import BegunEntry
from sharding.settings import COORDINATOR_PREFIX

if TYPE_CHECKING:
    from node.persistence.service import Persistence
    from node.placement.entities.region import Region
    from node.storage.state.policies import DurableState

logger = logging.getLogger(__name__)

# A migration tries this often while a stream is locked, or while its actor is starting.
ATTEMPTS = 50
PAUSE_S = 0.1
# An operator's clock may lead the journal's by this much.
AHEAD_US = 60_000_000
# A reply may have this size before its last item.
PAGE_BYTES = 256 << 10
_MAP_STAYS = "its map has changed too and is not taken back, so it may not fit this state"

Plan = Callable[[Head, Row], Awaitable[rewriting.Rewrite]]


def keeper_of(persistence: Persistence, type_name: str, region: Region | None) -> Keeper | None:
    """Return None unless this member has a type's class, and knows how it stores its state."""
    actor = persistence.actor_of(type_name)
    if actor is None or actor not in DURABLE_CLASSES or (form := known_form(actor)) is None:
        return None
    states = StoredStates(persistence.client.journal, actor, form)
    return Keeper(persistence, type_name, region, states)


class Keeper:
    """Serves one inquiry about the states of a type. `state_inquiries.py` declares the actions."""

    def __init__(
        self, persistence: Persistence, type_name: str, region: Region | None, states: StoredStates
    ) -> None:
        self._persistence = persistence
        self._client = persistence.client
        self._type_name = type_name
        self._region = region
        self._states = states
        # The states that were read ahead for this inquiry, in one batch.
        self._fetched: dict[Name, tuple[Head, Row]] = {}

    def handlers(self) -> dict[str, Handler]:
        """Return the handler of each action, by name."""
        return dict(
            [
                DESCRIBE.served_by(lambda request: self.describe(**request)),
                SURVEY.served_by(lambda request: self.survey(**request)),
                MIGRATE.served_by(lambda request: self.migrate(**request)),
                GET.served_by(lambda request: self.get(**request)),
                SET.served_by(lambda request: self.set(**request)),
                HISTORY.served_by(lambda request: self.history(**request)),
                IDS.served_by(lambda request: self.ids(**request)),
                BEGAN.served_by(lambda request: self.began(**request)),
                CHANGED_IDS.served_by(lambda request: self.changed(**request)),
                PERIOD.served_by(lambda request: self.period(**request)),
                READ.served_by(lambda request: self.read(**request)),
                REPAIR.served_by(lambda request: self.repair(**request)),
            ]
        )

    def _name(self, entity_id: str) -> Name:
        return Name(self._persistence.cluster, self._type_name, entity_id.encode())

    def _is_home(self, entity_id: str) -> bool:
        if self._region is None or not entity_id:
            return self._name(entity_id) in self._persistence.executors
        return self._region.here[self._region.shard_of(entity_id)] is not None

    @property
    def _key(self) -> str:
        return ("" if self._region is None else COORDINATOR_PREFIX) + self._type_name

    @property
    def _may_write(self) -> bool:
        """A member that waits for older ones must store nothing that those cannot read."""
        return self._persistence.types.may_write(self._key)

    async def describe(self, entity_id: str) -> Abilities:
        """Say what this member could do for an entity."""
        version = self._states.form.version
        is_home = self._is_home(entity_id)
        return {
            "version": version,
            "may_write": self._may_write,
            "awaits_journal": self._persistence.types.awaits_journal(self._key),
            "is_home": is_home,
        }

    async def survey(self, after: str | None, tries: bool) -> SurveyReply:
        """See `StoredStates.survey`."""
        cluster = self._persistence.cluster
        trial = problems_of if tries else None
        page = await self._states.survey(cluster, self._type_name, after, tries=tries, trial=trial)
        return cast(SurveyReply, page)

    async def migrate(self, ids: list[str], version: int, only_home: bool) -> Outcomes[str]:
        """Return the `outcomes` by id: why it has failed, or an empty string."""
        wanted = (each for each in ids if not only_home or self._is_home(each))
        outcomes: dict[str, str] = {}

        async def work() -> None:
            for entity_id in wanted:
                if not self._may_write or version != self._states.form.version:
                    return
                name = self._name(entity_id)
                lock = self._persistence.migrating.setdefault(name, asyncio.Lock())
                try:
                    async with lock:  # a repeated page must not fence a long migration
                        outcomes[entity_id] = await self._migrate(name)
                except UNREADABLE as error:
                    outcomes[entity_id] = f"{error!s:.500}"

        await asyncio.gather(*(work() for _ in range(STATES_TOGETHER)))
        return {"outcomes": outcomes}

    async def _migrate(self, name: Name) -> str:
        """An instance that starts here meanwhile claims later, so it is never the one fenced."""
        for _ in range(ATTEMPTS):
            if name not in self._persistence.executors:
                (head,) = await self._client.try_claim([name])
                if head is not None and await self._rewrite(head):
                    return ""
            elif self._persistence.executors[name].is_reliable:
                return ""
            await asyncio.sleep(PAUSE_S)
            found = await self._states.read(name)
            if found is None or version_of(intact(found[1])[0]) == self._states.form.version:
                return ""
        return "its stream stays locked, or its actor does not start; see `tenure inspect`"

    async def _rewrite(self, head: Head) -> bool:
        client = self._client
        form = self._states.form
        page = (
            await client.loads.submit(rewriting.last_of(head)) if head.seq > head.erased else None
        )
        if page is None:
            return False
        event = intact(page if isinstance(page, JournalDamagedError) else page.events[0])
        if version_of(event[0]) == form.version:
            return True
        return await rewriting.migrate(client, head, self._states.actor, form, event) is not None

    async def _current(self, name: Name) -> tuple[Head, Row] | None:
        """Like `StoredStates.read`. A state that never rests comes from its instance, if here."""
        try:
            return self._fetched.pop(name, None) or await self._states.read(name)
        except ChangingError:
            executor = self._persistence.executors.get(name)
            if not (executor and executor.writer.claim and executor.life.exists):
                raise
            head = executor.writer.claim.head._replace(seq=executor.sequence_number)
            policy = cast("DurableState", executor.policy)
            event = policy.form.kind, policy.data
            if not await asyncio.shield(executor.writer.confirm(Transaction(executor.cell))):
                raise
            return head, event

    async def get(self, entity_id: str, at_us: int | None = None) -> Export | Refusal:
        """Return the `seq` of a state, and its `StoredStates.export`, or that of an earlier one."""
        if (found := await self._current(self._name(entity_id))) is None:
            return self._missing(entity_id)
        if at_us is None:
            return cast(Export, {"seq": found[0].seq, **await self._states.export(*found)})
        if refusal := self._refuse_time(at_us):
            return refusal
        history = History(self._client.journal.values, found[0])
        try:
            row = await history.state_at(at_us, found[1])
            note = {"note": _MAP_STAYS} if await history.may_have_changed_map(at_us) else {}
        except (GapError, *UNREADABLE) as error:
            return {"status": 410, "explain": f"{error}{self._advice}"}
        if row is None:
            return {"status": 404, "explain": "it had no stored state at that time"}
        return cast(Export, {"seq": found[0].seq, **self._states.export_state(row), **note})

    @property
    def _advice(self) -> str:
        return "" if kept_for(self._states.actor) else "; its class has no history="

    def _refuse_time(self, at_us: int) -> Refusal | None:
        if at_us <= (now := now_us(self._client)) + AHEAD_US:
            return None
        return {"status": 400, "explain": f"that time is in the future: it is {time_text(now)}"}

    async def history(
        self, entity_id: str, before_us: int | None, limit: int
    ) -> HistoryReply | Refusal:
        """Return a page of `changes`, newest first."""
        if (found := await self._current(self._name(entity_id))) is None:
            return self._missing(entity_id)
        listing = Listing(self._states, History(self._client.journal.values, found[0]), PAGE_BYTES)
        kept = kept_for(self._states.actor)
        page = await listing.page(found[1], before_us, limit)
        return {**page, "kept_s": kept.total_seconds() if kept else None}

    async def set(
        self, entity_id: str, seq: int, version: int, state: object, by: str
    ) -> Replaced | Refusal:
        """Replace the state that has the number `seq` by an edited export."""
        plan = functools.partial(self._states.replacement, version=version, state=state)
        found = await self._current(self._name(entity_id))
        is_unreadable = found and "problem" in self._states.export_state(found[1])
        command = await self._begun(found[0]) if found and is_unreadable else ""
        reply = await self._replace(entity_id, seq, plan, ("operator", by, "state set"))
        if command:
            reply["note"] = f"it had begun {command}, which runs again with the new state"
        if "status" not in reply or reply["status"] == 504:
            outcome = "unknown" if "status" in reply else "done"
            extra = {"stream": str(self._name(entity_id)), "seq": seq, "by": by, "outcome": outcome}
            logger.warning("an operator has replaced a state", extra=extra)
        return reply

    async def _replace(
        self, entity_id: str, seq: int | None, plan: Plan, origin: tuple[str, str, str]
    ) -> Replaced | Refusal:
        """Replace the state `seq`, or else the current one. Invalid input fences no instance."""
        name = self._name(entity_id)
        if (found := await self._current(name)) is None:
            return self._missing(entity_id)
        seen, row = found
        seq = seen.seq if seq is None else seq
        if seen.seq != seq:
            return _changed(seq)
        try:
            await plan(seen, row)
            if refusal := await self._refuse_begun(seen, row):
                return refusal
            head = await self._client.claim(name)
            is_same = (head.id, head.seq, head.erased) == (seen.id, seq, seen.erased)
            refusal = await self._refuse_begun(head, row) if is_same else _changed(seq)
            if refusal:
                self._restart(name)
                return refusal
            rewrite = await plan(head, row)  # with its last map
        except (ConflictError, GapError) as error:
            return {"status": 423, "explain": str(error)}
        except rewriting.EntryError as error:
            return {"status": 422, "explain": f"its map: {error}; nothing was changed"}
        except (*UNREADABLE, RecursionError) as error:
            return {"status": 400, "explain": f"invalid state: {error}; nothing was changed"}
        feeds = self._client.runtime.publishing
        actor = self._states.actor
        if feeds.first_ranges(actor):
            rewrite.extras.values |= cut_values(head)
        old = None if isinstance(row, JournalDamagedError) else row
        after = await rewriting.commit(self._client, head, actor, rewrite, origin, old)
        self._restart(name)
        feeds.close_feeds(name, is_local=self._is_home(entity_id))
        if after is None:
            return {"status": 504, "explain": "its actor has claimed the stream meanwhile"}
        return {"seq": after.seq}

    async def _begun(self, head: Head) -> str:
        """Return the name of an actor's begun command; empty if it has none."""
        page = await self._client.loads.submit(reminders_from(head, BegunEntry.PREFIX))
        if not isinstance(page, Loaded) or BegunEntry.PREFIX not in page.reminders:
            return ""
        return payloads.first_part(page.reminders[BegunEntry.PREFIX].data, "a command")

    async def _refuse_begun(self, head: Head, row: Row) -> Refusal | None:
        """A begun command must meet the same state when it runs again, if that can be read."""
        if not (command := await self._begun(head)):
            return None
        if "problem" in self._states.export_state(row):
            return None  # its actor cannot start, so nothing else could end that command
        return {"status": 423, "explain": f"it has begun {command}; nothing was changed"}

    # `tenure state repair`, whose function runs in the command's process

    async def ids(self, after: str | None, since_us: int | None = None) -> IdsReply:
        """See `StoredStates.ids`, and with a time `touched_since`."""
        where = self._persistence.cluster, self._type_name, after
        if since_us is None:
            return cast(IdsReply, await self._states.ids(*where))
        return await touched_since(self._client.journal, *where, since_us)

    async def began(self, repair: str, position: int | None) -> BeganReply:
        """Return the `position` at which a repair first ran. If it has none, store this one."""
        journal = self._client.journal
        reader = _key_of(repair).hex()
        where = self._persistence.cluster, f"repairs/{self._type_name}"  # holds back no compaction
        first = (await journal.readers(*where)).get(reader)
        if first is None and position is not None:
            await journal.set_reader(*where, reader, position)
        return {"position": first, "recent": await self._recent_position()}

    async def _recent_position(self) -> int:
        """A journal refuses a position beyond its end, and names one to continue from."""
        journal = self._client.journal
        try:
            await journal.read_remaining(self._persistence.cluster, self._type_name, INT_MAX, 1)
        except JournalWentBackError as error:
            return error.position
        return 0

    async def changed(self, position: int) -> ChangedReply:
        """Return a page of the `ids` whose states have changed after a position."""
        cluster = self._persistence.cluster
        try:
            page = await self._client.journal.read_remaining(cluster, self._type_name, position)
        except JournalDamagedError as error:  # `read` reports that entity
            if error.position is None:
                raise
            return {"ids": [], "position": error.position, "is_last": False}
        ids = [each.entity_id.decode() for each in page.entries]
        return {"ids": ids, "position": page.position, "is_last": page.is_last or not ids}

    async def period(
        self, since_us: int, until_us: int, methods: list[str]
    ) -> PeriodReply | Refusal:
        """Return the `period` for the other steps, and the names in it that are `unknown` here."""
        calls = getattr(self._states.actor, "_tenure_calls", {})
        wire_names = {name: wire_name(each.cls) or name for name, each in calls.items()}
        names = [wire_names.get(each, each) for each in methods]
        unknown = [each for each in names if each not in ("*", *wire_names.values())]
        # A record without arguments has the name of the call's class instead of its wire name.
        full_names = [each for each in wire_names.values() if each.rpartition(".")[2] in names]
        classes = filter(None, map(message_class, names + full_names))
        names += sorted({cls.__name__ for cls in classes})
        if refusal := self._refuse_time(until_us):
            return refusal
        version = self._states.form.version
        return {"period": (since_us, until_us, names), "version": version, "unknown": unknown}

    async def read(
        self,
        ids: list[str],
        repair: str,
        at_us: int | None,
        period: PeriodFields | None = None,
        known: Mapping[str, int] | None = None,
        by_call: bool = False,
    ) -> ReadReply | Refusal:
        """Return the `states` of the first ids in today's form, as far as they fit a reply."""
        if at_us is not None and (refusal := self._refuse_time(at_us)):
            return refusal
        ids = ids[:STATES_TOGETHER]
        self._fetched = await self._states.read_all(list(map(self._name, ids)))
        reads = (self._read(each, repair, at_us, period, known or {}, by_call) for each in ids)
        states: list[ReadState | Verdict] = []
        room = PAGE_BYTES
        for state in await asyncio.gather(*reads):
            room -= len(json.dumps(state))
            if states and room < 0:
                break
            states.append(state)
        form = self._states.form
        return {"states": states, "version": form.version, "shape": _text(form.kind.shape)}

    async def _read(
        self,
        entity_id: str,
        repair: str,
        at_us: int | None,
        period: PeriodFields | None,
        known: Mapping[str, int],
        by_call: bool,
    ) -> ReadState | Verdict:
        """The repair's value is read after `seq`, so it cannot appear unless that changes.

        `known` has the `seq` that an earlier attempt has read, by its `basis`.
        """
        try:
            found = await self._current(self._name(entity_id))
        except ChangingError as error:
            return {"outcome": "skipped", "why": str(error), "needs_host": True}
        if found is None:
            return {"outcome": "unchanged"}
        head, row = found
        history = self._history(head)
        key = _key_of(repair)
        try:
            if period is None and await history.value(key) is not None:
                return {"outcome": "already"}
            state: ReadState = {"seq": head.seq, "state": self._encoded(row)}
            if at_us is not None and (earlier := await history.state_at(at_us, row)):
                state["earlier"] = self._encoded(earlier)
                state["note"] = _MAP_STAYS if await history.may_have_changed_map(at_us) else ""
            if period is not None:
                bad = await BadCommits.open(history, Period(*period), key)
                basis = head.id, head.erased, self._states.form.kind, bad.covered()
                state["basis"] = hashlib.sha256(repr(basis).encode()).hexdigest()
                if state["basis"] in known:  # a long history would outlast the entity's pause
                    seqs = range(known[state["basis"]], head.seq)
                else:
                    await bad.find(history, intact(row), by_call=by_call)
                    if not bad.series:
                        return _nothing_left(bad)
                    state |= self._series_of(bad) | _calls_of(bad)
                    seqs = range(bad.series[-1].seq, head.seq)
                if change := await other_correction(history, seqs, f"repair {repair}"):
                    state["corrected_by"] = change
        except (GapError, *UNREADABLE) as error:
            return self._outcome_of(error)
        return state

    def _history(self, head: Head) -> History:
        return History(self._client.values.submit_all, head)

    def _encoded(self, row: Row) -> str:
        form = self._states.form
        return _text(form.dump(form.load(intact(row))))

    def _series_of(self, bad: BadCommits) -> ReadState:
        pairs = [(s.before and self._encoded(s.before), self._encoded(s.after)) for s in bad.series]
        has_entries = any(each.entries or each.more_entries for each in bad.series)
        return {"series": pairs, "met": sorted(bad.met), "note": _MAP_STAYS if has_entries else ""}

    def _outcome_of(self, error: Exception) -> Verdict:
        if isinstance(error, GapError | ConflictError | ChangingError):
            return {"outcome": "skipped", "why": f"{error}{self._advice}"}
        return {"outcome": "failed", "why": f"{error!s:.500}"}

    async def repair(
        self,
        ids: list[str],
        changes: dict[str, NewState],
        version: int,
        only_home: bool,
        shape: str | None = None,
        period: PeriodFields | None = None,
        **order: Unpack[RepairOrder],
    ) -> Outcomes[RepairOutcome]:
        """Store the `seq` and `state` of each id. Return the `outcomes` in the form of `set`.

        Without `changes`, take back the commits of a `period`.
        """
        if not self._may_write or version != self._states.form.version:
            return {"outcomes": {}}
        wanted = [each for each in ids if not only_home or self._is_home(each)]
        self._fetched = await self._states.read_all(list(map(self._name, wanted)))

        async def repair_one(entity_id: str) -> RepairOutcome:
            if changes:
                assert shape is not None
                return await self._repair(entity_id, changes[entity_id], shape, period, **order)
            assert period is not None
            return await self._undo(entity_id, period, **order)

        repairs = map(repair_one, wanted)
        outcomes = dict(zip(wanted, await asyncio.gather(*repairs), strict=True))
        if count := sum("seq" in each for each in outcomes.values()):
            extra = {"type": self._type_name, "repair": order["repair"], "by": order["by"]}
            logger.warning("an operator has repaired states", extra=extra | {"count": count})
        return {"outcomes": outcomes}

    async def _repair(
        self,
        entity_id: str,
        new: NewState,
        shape: str,
        period: PeriodFields | None,
        **order: Unpack[RepairOrder],
    ) -> RepairOutcome:
        event = (Kind(CHANGED, b64decode(shape)), b64decode(new["state"]))
        key = _key_of(order["repair"])

        async def plan(head: Head, row: Row) -> rewriting.Rewrite:
            rewrite = await self._states.plan(head, row, event)
            bad = period and await BadCommits.open(self._history(head), Period(*period), key)
            rewrite.extras.values[key] = bad.covered() if bad else b"\1"
            return rewrite

        return await self._store(entity_id, plan, new["seq"], **order)

    async def _undo(
        self, entity_id: str, period: PeriodFields, **order: Unpack[RepairOrder]
    ) -> RepairOutcome:
        """Take back a period. The entity pauses only after its history has been read."""

        async def plan(head: Head, row: Row) -> rewriting.Rewrite:
            now = self._history(head)
            if head.erased != seen.erased or await now.value(key) != await history.value(key):
                raise ConflictError("it has just been erased or repaired; run the command again")
            rewrite = await undo.plan(now, head, intact(row))
            rewrite.extras.values[key] = bad.covered()
            return rewrite

        name = self._name(entity_id)
        key = _key_of(order["repair"])
        try:
            if (found := await self._current(name)) is None:
                return {"outcome": "unchanged"}
            seen, row = found
            history = self._history(seen)
            bad = await BadCommits.open(history, Period(*period), key)
            await bad.find(history, intact(row))
            if not bad.series:
                return _nothing_left(bad)
            undo = Undo(self._states, bad, f"repair {order['repair']}")
            await undo.state(history, intact(row))
            reply = await self._store(entity_id, plan, None, **order)
        except (GapError, ChangingError, *UNREADABLE) as error:
            return self._outcome_of(error)
        return reply | {"diff": undo.diff if order["is_dry"] else [], "met": sorted(bad.met)}

    async def _store(
        self, entity_id: str, plan: Plan, seq: int | None, repair: str, by: str, is_dry: bool
    ) -> Replaced | Refusal | Remarks:
        name = self._name(entity_id)
        holds = self._persistence.holds
        if is_dry:
            return await self._try(name, plan) or Remarks()
        reply: Replaced | Refusal
        if not await holds.take(name):
            refusal = await self._try(name, plan)
            reply = refusal or Refusal(status=409, explain="its handler has not returned")
        else:
            reply = await self._replace(entity_id, seq, plan, ("operator", by, f"repair {repair}"))
        if reply.get("status") != 409:  # otherwise the next attempt needs the state to rest
            holds.release(name)
        return reply

    async def _try(self, name: Name, plan: Plan) -> Refusal | None:
        """Return the refusal that a replacement would get, if any."""
        if (found := await self._current(name)) is None:
            return None
        try:
            await plan(*found)
        except (ConflictError, GapError) as error:
            return {"status": 423, "explain": str(error)}
        except (*UNREADABLE, RecursionError) as error:
            return {"status": 400, "explain": f"invalid state: {error}"}
        return await self._refuse_begun(*found)

    def _missing(self, entity_id: str) -> Refusal:
        if self._region is not None and not entity_id:
            return {"status": 400, "explain": f"it has entities, so pass {self._type_name}/ID"}
        return {"status": 404, "explain": "it has no stored state"}

    def _restart(self, name: Name) -> None:
        if running := self._persistence.executors.get(name):
            running.writer.give_up("an operator has claimed its stream")
            running.wake()


def _changed(seq: int) -> Refusal:
    return {"status": 409, "explain": f"its state no longer has seq {seq}; nothing was changed"}


def _calls_of(bad: BadCommits) -> ReadState:
    """Each call refers to its kind by place, because a shape is often larger than the arguments."""
    calls = [each.call for each in bad.series if each.call]
    kinds = sorted({kind for kind, _ in calls})
    return {
        "call_kinds": [(kind.name, _text(kind.shape)) for kind in kinds],
        "calls": [(kinds.index(kind), _text(data)) for kind, data in calls],
    }


def _nothing_left(bad: BadCommits) -> Verdict:
    return {"outcome": "already" if bad.met else "unchanged", "met": sorted(bad.met)}


def _key_of(repair: str) -> bytes:
    return REPAIRS + hashlib.sha256(repair.encode()).digest()[:16]


def _text(data: bytes) -> str:
    return b64encode(data).decode()
