"""Ask the members about entities, and merge their replies. docs/http-api.md has the documents.

A member that cannot be asked or does not reply is listed in `incomplete`, so that its entities are
never taken for stopped.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Mapping
from typing import TYPE_CHECKING, Any, Final, TypedDict

from gossip.membership import NodeId, Status
from lease.typos import nearest
from node.operations.inspection import replay
from node.operations.inspection.actor_inquiries import (
    ACTOR,
    FIND,
    HEADS,
    LIST,
    STREAM,
    STREAMS,
    AboutType,
    ActorReply,
    ActorRequest,
    ActorSummary,
    FeedRow,
    FindRequest,
    HeadsRequest,
    Knowledge,
    ListReply,
    ListRequest,
    Page,
    PageRequest,
    StreamReply,
    StreamRequest,
    StreamRow,
    Table,
)
from node.operations.inspection.stored import JOURNAL_TIMEOUT_S
from node.operations.inspection.topics import NoReply, Topic
from node.operations.reports.collector import Collector, Peer
from node.operations.reports.failovers import STAND_IN
from node.operations.reports.target import Target, check_id, check_type, parse_target

if TYPE_CHECKING:
    from node.operations.reporter import Reporter

REPLY_TIMEOUT_S = 3.0
REPORT_POLL_S = 0.05
PAGE_MAX = 1_000
_SILENT = "it does not reply"
_LIVE: Final = ("actor", "handling", "next", "explain", "stands_in_for")

Json = dict[str, Any]
"""A document of the HTTP API."""


class Gap(TypedDict):
    """A member whose part of a document is missing."""

    member: str
    why: str


class Survey:
    """The members that are asked for one document, and those that gave no reply."""

    def __init__(self, reporter: Reporter, nodes: list[NodeId], incomplete: list[Gap]) -> None:
        self.incomplete = incomplete
        self._reporter = reporter
        self._nodes = nodes

    @property
    def size(self) -> int:
        """The number of members that are asked."""
        return len(self._nodes)

    async def ask_all[Request: Mapping[str, object], Reply: Mapping[str, object]](
        self, topic: Topic[Request, Reply], request: Request, more_s: float = 0.0
    ) -> dict[NodeId, Reply]:
        """Return the replies by member. This member comes first."""
        timeout_s = REPLY_TIMEOUT_S + more_s
        asks = (self._ask(node, topic, request, timeout_s) for node in self._nodes)
        replies = zip(self._nodes, await asyncio.gather(*asks), strict=True)
        return {node: reply for node, reply in replies if reply is not None}

    async def ask_journal[Request: Mapping[str, object], Reply: Mapping[str, object]](
        self, node: NodeId, topic: Topic[Request, Reply], request: Request, more_s: float = 0.0
    ) -> Reply | None:
        """Ask one member to read its journal."""
        timeout_s = REPLY_TIMEOUT_S + JOURNAL_TIMEOUT_S + more_s
        return await self._ask(node, topic, request, timeout_s, "the journal was not read: ")

    async def _ask[Request: Mapping[str, object], Reply: Mapping[str, object]](
        self,
        node: NodeId,
        topic: Topic[Request, Reply],
        request: Request,
        timeout_s: float,
        prefix: str = "",
    ) -> Reply | None:
        reply = await topic.ask(self._reporter, node, request, timeout_s)
        if isinstance(reply, NoReply):
            self.incomplete.append({"member": node.address, "why": prefix + reply.why})
            return None
        return reply


class Inspector:
    """Its methods raise `ValueError` for invalid arguments and `LookupError` for unknown types."""

    def __init__(self, reporter: Reporter, collector: Collector) -> None:
        self._reporter = reporter
        self._collector = collector
        self._sources = reporter.sources

    async def entities(self, type_name: str, after: str, limit: int, *, is_failing: bool) -> Json:
        """Return up to `limit` running, stored or failed entities, in order of id."""
        check_type(type_name)
        if after:
            check_id(after)
        survey = await self.survey()
        page: PageRequest = {"type_name": type_name, "after": after, "limit": limit}
        request: ListRequest = {**page, "is_failing": is_failing}
        replies = await survey.ask_all(LIST, request)
        seen = _rows_by_id(replies)
        streams: Page[StreamRow] = {"rows": [], "last": None}
        if not is_failing and (reader := _journal_reader(replies)):
            streams = await survey.ask_journal(reader, STREAMS, page) or streams
        stored = {row["id"] for row in streams["rows"] if row["stored"]}
        if not (after or seen or streams["rows"]):
            self.check_known(survey, replies.values(), type_name)
        # Beyond the earliest end of a page, some source may lack ids.
        ends = [streams["last"], *(reply["last"] for reply in replies.values())]
        end = min(filter(None, ends), default=None)
        ids = sorted(each for each in seen.keys() | stored if end is None or each <= end)
        rows = (
            {"id": each, **_merged(seen.get(each, {}), each in stored, survey)}
            for each in ids[:limit]
        )
        return {
            "type": type_name,
            "entities": [row for row in rows if row["member"] or row["stored"] or row["failure"]],
            "next": ids[limit - 1] if len(ids) > limit else end,
            "incomplete": survey.incomplete,
        }

    async def find(self, entity_id: str) -> Json:
        """Return the names of the singleton and the entities that have this name or id."""
        check_id(entity_id)
        survey = await self.survey()
        replies = await survey.ask_all(FIND, FindRequest(entity_id=entity_id))
        names = {f"{each}/{entity_id}" for reply in replies.values() for each in reply["found"]}
        unasked = {f"{each}/{entity_id}" for r in replies.values() for each in r["persistent"]}
        reader = _first(replies, lambda reply: reply["persistent"])
        if reader is not None and (wanted := sorted(unasked - names)):
            heads = await survey.ask_journal(reader, HEADS, HeadsRequest(names=wanted))
            stored = heads["stored"] if heads else []
            names.update(name for name, has in zip(wanted, stored, strict=False) if has)
        if _first(replies, lambda reply: reply["singleton"]):
            names.add(entity_id)
        return {"names": sorted(names), "incomplete": survey.incomplete}

    async def inspect(self, name: str, member: str, *, is_private: bool, replays: bool) -> Json:
        """Describe one actor. `member` selects among the actors that have the same path."""
        target = parse_target(name)
        survey = await self.survey(member)
        request: ActorRequest = {"name": target.path, "is_private": is_private}
        replies = await survey.ask_all(ACTOR, request)
        host = _shown(replies)
        live = replies[host] if host else None
        stream: StreamReply = {}
        if target.type_name and (reader := _journal_reader(replies)):
            stream = await _ask_stream(survey, reader, request, live, replays=replays)
        if target.type_name and not (host or stream):
            self.check_known(survey, replies.values(), target.type_name)
        if live and (warning := _other_instances(target, live, replies)):
            live["explain"] = warning
        home = _first(replies, lambda reply: reply.get("is_home"))
        return {
            "name": target.name,
            "path": target.path,
            **_merged(replies, bool(stream), survey),
            "shard": next((r["shard"] for r in replies.values() if "shard" in r), None),
            "home": home and home.address,
            **stream,
            **(live.get("work", {}) if live else {}),
            "feeds": _feeds([stream, *replies.values()]),
            **(_live_details(live) if live else {}),
            "incomplete": survey.incomplete,
        }

    def check_known(self, survey: Survey, replies: Iterable[AboutType], name: str) -> None:
        """Raise `LookupError` if all members have replied, and none knows the type."""
        if survey.incomplete or any(reply["is_known"] for reply in replies):
            return
        reports = [peer.report for peer in self._collector.peers.values()]
        reports.append(self._reporter.report())
        sharded = {row.name for report in reports if report for row in report.sharded}
        singletons = {row.name for report in reports if report for row in report.singletons}
        if name in singletons:
            raise LookupError(f"{name!r} is a singleton, which has no entities: inspect {name}")
        if name in sharded:
            raise LookupError(f"{name!r} is a sharded type: inspect {name}/ID")
        guess = nearest(name, sharded | singletons)
        hint = f"; did you mean {guess!r}?" if guess else ""
        raise LookupError(f"no member has started a type {name!r}{hint}")

    async def survey(self, only: str = "") -> Survey:
        """Find the members that can be asked, or only the one with an address."""
        clock = self._sources.runtime.clock
        until = clock() + REPLY_TIMEOUT_S
        while _SILENT in self._obstacles().values() and clock() < until:
            await self._collector.refresh()
            await asyncio.sleep(REPORT_POLL_S)
        obstacles = self._obstacles()
        nodes = {n: why for n, why in obstacles.items() if only in ("", n.address)}
        if not nodes:
            raise LookupError(f"{only!r:.80} is not the address of a member")
        incomplete: list[Gap] = [
            {"member": node.address, "why": why} for node, why in nodes.items() if why
        ]
        return Survey(self._reporter, [node for node, why in nodes.items() if not why], incomplete)

    def _obstacles(self) -> dict[NodeId, str]:
        """Return why each member cannot be asked, or ""."""
        cluster = self._sources.cluster
        view = cluster.view
        found = {cluster.self_id: ""}
        for each in view.members if view else ():
            report = self._collector.peers.get(each.id, Peer()).report
            if each.status >= Status.DOWN or each.id in found:
                continue
            if view is not None and each.id in view.unreachable:
                found[each.id] = "it is unreachable"
            else:
                found[each.id] = _SILENT if report is None else ""
        return found


def _first[Reply: Mapping[str, object]](
    replies: Mapping[NodeId, Reply], test: Callable[[Reply], object]
) -> NodeId | None:
    """Return the first member whose reply passes a test."""
    return next((node for node, reply in replies.items() if test(reply)), None)


def _journal_reader(replies: Mapping[NodeId, Knowledge]) -> NodeId | None:
    """Return the member that is best suited to read a type's streams, if it has any."""
    if _first(replies, lambda reply: reply["is_known"]):
        return _first(replies, lambda reply: reply["is_persistent"])
    return _first(replies, lambda reply: reply["has_journal"])  # for a `persistence_id`


def _rows_by_id(replies: Mapping[NodeId, ListReply]) -> dict[str, dict[NodeId, ActorSummary]]:
    rows: dict[str, dict[NodeId, ActorSummary]] = {}
    for node, reply in replies.items():
        for row in reply["rows"]:
            rows.setdefault(row["id"], {})[node] = row
    return rows


async def _ask_stream(
    survey: Survey, reader: NodeId, actor: ActorRequest, live: ActorReply | None, *, replays: bool
) -> StreamReply:
    """Ask the journal for what the reply `live` of the actor's host lacks."""
    has_state = live is not None and "state" in live
    has_work = live is not None and "work" in live
    request: StreamRequest = {**actor, "has_work": has_work, "replays": replays and not has_state}
    more_s = replay.LIMIT_S if request["replays"] else 0.0
    return await survey.ask_journal(reader, STREAM, request, more_s) or {}


def _other_instances(target: Target, live: ActorReply, replies: Mapping[NodeId, ActorReply]) -> str:
    """Return a warning if the instance that is shown is not the only one."""
    hosts = [node.address for node in hosts_among(replies)]
    if target.type_name and len(hosts) > 1:
        return f"it runs on several members: {', '.join(hosts)}"
    if other := _first(replies, lambda reply: reply is not live and "stands_in_for" in reply):
        return f"{other.address} runs a stand-in, which may have a newer state"
    return ""


def _live_details(live: ActorReply) -> Json:
    details: Json = {key: live[key] for key in _LIVE if live.get(key)}
    if "state" in live:  # Even an empty state is shown.
        details["state"] = live["state"]
    return details


def hosts_among(replies: Mapping[NodeId, ActorSummary]) -> list[NodeId]:
    """Return the members that run an actor, other than as a stand-in."""
    return [node for node, each in replies.items() if each.get("status") not in (None, STAND_IN)]


def _shown(replies: Mapping[NodeId, ActorSummary]) -> NodeId | None:
    """Return the host, or else a member with a stand-in."""
    running = hosts_among(replies) or [node for node, each in replies.items() if "status" in each]
    return running[0] if running else None


def _feeds(replies: list[StreamReply | ActorReply]) -> Table[FeedRow]:
    rows: dict[str, FeedRow] = {}
    for reply in replies:
        for name, part in reply.get("feeds", {}).items():
            rows.setdefault(name, {"name": name, "first": 1, "last": 0, "processes": 0})
            rows[name] |= part
    return {"count": len(rows), "rows": [rows[name] for name in sorted(rows)]}


def _merged(seen: Mapping[NodeId, ActorSummary], is_stored: bool, survey: Survey) -> Json:
    """Combine what the members know of one actor. A former host may have its last failure."""
    host = _shown(seen)
    failures: list[Json] = [
        {**each["failure"], "member": node.address}
        for node, each in seen.items()
        if "failure" in each
    ]
    idle = "unknown" if survey.incomplete else "stored" if is_stored else "stopped"
    return {
        "status": seen[host]["status"] if host else idle,
        "member": host and host.address,
        "mailbox": seen[host]["mailbox"] if host else None,
        "stored": is_stored,
        "failure": min(failures, key=lambda each: each["ago_s"], default=None),
    }
