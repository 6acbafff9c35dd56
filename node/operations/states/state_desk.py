"""Pass `tenure migrate` and `tenure state` to the members that have a type's class.

A stream is rewritten where its actor would run, which can avoid or restart a running instance.
"""

from __future__ import annotations

import asyncio
import copy
import json
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any, cast

from node.operations.inspection.actor_inquiries import Knowledge
from node.operations.inspection.inspector import Inspector
from node.operations.inspection.topics import NoReply
from node.operations.reports.target import Target, check_id, check_type, parse_target
from node.operations.states.state_inquiries import (
    DESCRIBE,
    GET,
    HISTORY,
    IDS,
    MIGRATE,
    READ,
    REPAIR,
    SET,
    STATES,
    SURVEY,
    Abilities,
    Action,
    Envelope,
    GetRequest,
    HistoryRequest,
    IdsRequest,
    Outcomes,
    ReadRequest,
    ReadState,
    Refusal,
    RepairRequest,
    RewriteRequest,
    SetRequest,
    SurveyRequest,
    Verdict,
)

if TYPE_CHECKING:
    from gossip.membership import NodeId
    from node.operations.reporter import Reporter

ENVELOPE_BYTES = 1024
POLL_S = 0.25
_UNREACHABLE = "it has become unreachable"

Json = dict[str, Any]
"""A document of the HTTP API."""
Members = dict["NodeId", Abilities]


class RefusedError(Exception):
    """Has an HTTP status and an explanation."""


class StateDesk:
    """The methods raise `ValueError`, `LookupError` and `RefusedError`."""

    def __init__(self, reporter: Reporter, inspector: Inspector, timeout_s: float) -> None:
        self._reporter = reporter
        self._inspector = inspector
        self._timeout_s = timeout_s

    async def migrate(self, type_name: str, after: str | None, *, is_dry: bool) -> Json:
        """Handle one page of a type's entities with the newest code in the cluster."""
        check_type(type_name)
        if after:
            check_id(after)
        members = await self._members(type_name, "")
        reader = _newest(members)
        version = members[reader]["version"]
        if not (is_dry or members[reader]["may_write"]):
            why = f"no member hosts version {version} yet; nothing was changed"
            raise _cannot_write(members[reader], why)
        page = await self._ask(reader, SURVEY, type_name, SurveyRequest(after=after, tries=is_dry))
        ids = page["outdated"]
        outcomes: dict[str, str] = {}
        if ids and not is_dry:
            request: RewriteRequest = {"version": version, "ids": ids, "only_home": True}
            outcomes = await self._rewrite(list(members), reader, MIGRATE, type_name, request)
        failed = {entity_id: why for entity_id, why in outcomes.items() if why}
        return {
            "versions": page["versions"],
            "failed": page["failed"] | failed,
            "next": page["next"],
            "version": version,
            "migrated": len(ids) - len(failed),
        }

    async def _rewrite[Rewrite: RewriteRequest, Outcome](
        self,
        nodes: list[NodeId],
        reader: NodeId,
        action: Action[Rewrite, Outcomes[Outcome]],
        type_name: str,
        request: Rewrite,
    ) -> dict[str, Outcome]:
        """Send a request with `only_home` to all members.

        The reader then takes the ids whose shards have no home, or an unreachable one.
        """
        ids = request["ids"]
        asks = (self._inquire(node, action.enveloped(type_name, request)) for node in nodes)
        replies = await asyncio.gather(*asks)
        outcomes: dict[str, Outcome] = {}
        for node, reply in zip(nodes, replies, strict=True):
            if isinstance(reply, NoReply):
                if reply.why != _UNREACHABLE:  # The member may still be at work.
                    raise RefusedError(503, f"{node.address}: {reply.why}")
            elif "outcomes" in reply:
                outcomes |= action.accepted(reply)["outcomes"]
        if rest := [each for each in ids if each not in outcomes]:
            request = copy.copy(request)
            request["ids"] = rest
            request["only_home"] = False
            outcomes |= (await self._ask(reader, action, type_name, request))["outcomes"]
        if len(outcomes) < len(ids):
            raise RefusedError(503, f"{reader.address} has stopped hosting the type")
        return outcomes

    # The steps of a repair

    async def prepare[Request: Mapping[str, object], Reply: Mapping[str, object]](
        self, type_name: str, action: Action[Request, Reply], request: Request
    ) -> Json:
        """Pass on a step that names no entity."""
        _, reader = await self._repairers(type_name, ())
        return dict(await self._ask(reader, action, type_name, request))

    async def ids(self, type_name: str, request: IdsRequest) -> Json:
        """Return a page of the ids that a repair must examine."""
        _, reader = await self._repairers(type_name, [request["after"]])
        return dict(await self._ask(reader, IDS, type_name, request))

    async def read(self, type_name: str, request: ReadRequest) -> Json:
        """Return the states of the first ids. One that never rests is read by its host."""
        _, reader = await self._repairers(type_name, request["ids"])
        page = await self._ask(reader, READ, type_name, request)
        for index, state in enumerate(page["states"]):
            if state.get("needs_host"):
                entity_id = request["ids"][index]
                page["states"][index] = await self._read_at_host(type_name, entity_id, request)
        return dict(page)

    async def _read_at_host(
        self, type_name: str, entity_id: str, request: ReadRequest
    ) -> ReadState | Verdict:
        members = await self._members(type_name, entity_id)
        request = request | {"ids": [entity_id]}
        page = await self._ask(_host(members), READ, type_name, request)
        state = page["states"][0]
        state["shape"] = page["shape"]
        return state

    async def repair(self, type_name: str, request: RepairRequest) -> Json:
        """Store repaired states, or take back the commits of a period."""
        members, reader = await self._repairers(type_name, request["ids"])
        if request["version"] != members[reader]["version"]:
            raise RefusedError(409, "a deploy has changed the version of its states")
        return {"outcomes": await self._rewrite(list(members), reader, REPAIR, type_name, request)}

    async def _repairers(self, type_name: str, ids: Iterable[str | None]) -> tuple[Members, NodeId]:
        """Check a step's names. Return the members that have the class, and the one that reads."""
        check_type(type_name)
        for entity_id in filter(None, ids):
            check_id(entity_id)
        members = await self._members(type_name, "")
        reader = _newest(members)
        if not members[reader]["may_write"]:
            why = "older code hosts it, so its states cannot be repaired yet"
            raise _cannot_write(members[reader], why)
        return members, reader

    # One actor

    async def state(self, name: str, at_us: int | None) -> Json:
        """Return an actor's stored state, or that of an earlier time."""
        target = _stored_target(name)
        request: GetRequest = {"entity_id": target.entity_id}
        if at_us is not None:
            request["at_us"] = at_us
        return await self._ask_host(target, GET, request)

    async def history(self, name: str, before_us: int | None, limit: int) -> Json:
        """Return a page of an actor's changes, newest first."""
        target = _stored_target(name)
        request = HistoryRequest(entity_id=target.entity_id, before_us=before_us, limit=limit)
        return await self._ask_host(target, HISTORY, request)

    async def replace(
        self, name: str, seq: int, version: int | None, state: object, by: str
    ) -> Json:
        """Replace the state `seq` by an edited export. Its `version` defaults to the host's."""
        target = _stored_target(name)
        members = await self._members(target.type_name, target.entity_id)
        node = _host(members)
        if not members[node]["may_write"]:
            why = "an older version of the application hosts its type; nothing was changed"
            raise _cannot_write(members[node], why)
        request: SetRequest = {
            "entity_id": target.entity_id,
            "version": members[node]["version"] if version is None else version,
            "seq": seq,
            "state": state,
            "by": by,
        }
        reply = await self._ask(node, SET, target.type_name, request)
        return {"name": target.name, **reply}

    # Asking members

    async def _ask_host[Request: Mapping[str, object], Reply: Mapping[str, object]](
        self, target: Target, action: Action[Request, Reply], request: Request
    ) -> Json:
        members = await self._members(target.type_name, target.entity_id)
        reply = await self._ask(_host(members), action, target.type_name, request)
        return {"name": target.name, **reply}

    async def _members(self, type_name: str, entity_id: str) -> Members:
        """Return the members that have a type's class. There is at least one."""
        survey = await self._inspector.survey()
        sent = DESCRIBE.enveloped(type_name, {"entity_id": entity_id})
        replies = await survey.ask_all(STATES, sent)
        found = {
            node: DESCRIBE.accepted(each) for node, each in replies.items() if "version" in each
        }
        if found:
            return found
        for each in survey.incomplete:
            raise RefusedError(503, f"no member has its class; {each['member']}: {each['why']}")
        self._inspector.check_known(survey, cast(Iterable[Knowledge], replies.values()), type_name)
        raise LookupError(f"no member has {type_name!r} as a DurableActor with a valid state type")

    async def _ask[Request: Mapping[str, object], Reply: Mapping[str, object]](
        self, node: NodeId, action: Action[Request, Reply], type_name: str, request: Request
    ) -> Reply:
        reply = await self._inquire(node, action.enveloped(type_name, request))
        if isinstance(reply, NoReply):
            status = 504 if action.name == SET.name else 503
            raise RefusedError(status, f"{node.address}: {reply.why}")
        if "status" in reply:
            refusal = cast(Refusal, reply)
            raise RefusedError(refusal["status"], refusal["explain"])
        return action.accepted(reply)

    async def _inquire(self, node: NodeId, request: Envelope) -> Mapping[str, object] | NoReply:
        """Stop waiting for a member that the cluster has lost."""
        sources = self._reporter.sources
        sent: Envelope = {**request, "is_private": True}
        if len(json.dumps(sent)) > sources.settings.frame_bytes_max - ENVELOPE_BYTES:
            raise ValueError("the request is larger than --frame-bytes-max")
        task = asyncio.ensure_future(STATES.ask(self._reporter, node, sent, self._timeout_s))
        try:
            while not (await asyncio.wait([task], timeout=POLL_S))[0]:
                view = sources.cluster.view
                if view is None or node not in view.by_id or node in view.unreachable:
                    return NoReply(_UNREACHABLE)
            return task.result()
        finally:
            task.cancel()


def _cannot_write(member: Abilities, during_deploy: str) -> RefusedError:
    """A command repeats its step after 503, but a deploy needs the operator."""
    if member["awaits_journal"]:
        return RefusedError(503, "its host is still starting, or cannot use the journal")
    return RefusedError(409, during_deploy)


def _stored_target(name: str) -> Target:
    if not (target := parse_target(name)).type_name:
        raise ValueError(f"invalid name {name!r:.80}: expected TYPE/ID, or TYPE of a singleton")
    return target


def _host(members: Members) -> NodeId:
    """Prefer a member that may write, and among those the entity's home."""
    return max(members, key=lambda node: (members[node]["may_write"], members[node]["is_home"]))


def _newest(members: Members) -> NodeId:
    return max(members, key=lambda node: (members[node]["version"], members[node]["may_write"]))
