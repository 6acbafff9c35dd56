"""List the stored work of the whole cluster that needs attention, and pass commands to its hosts.

Each member searches its own actors and shards. The journal is then searched for the shards and
singletons that no member has answered for. docs/http-api.md has the documents.
"""

from __future__ import annotations

import asyncio
import math
import re
from collections import Counter
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from lease.shell import shell_command
from node.journal.errors import JournalUnavailableError
from node.journal.store import RECEIPT_TTL_S
from node.operations.inspection.actor_inquiries import ACTOR, ActorReply, ActorRequest
from node.operations.inspection.inspector import (
    REPLY_TIMEOUT_S,
    Gap,
    Inspector,
    Survey,
    hosts_among,
)
from node.operations.inspection.stored import JOURNAL_TIMEOUT_S
from node.operations.inspection.topics import NoReply
from node.operations.reports.target import Target, check_id, check_type, parse_target
from node.operations.work.commanding import MOVED, NOT_APPLIED
from node.operations.work.rescheduling import RESCHEDULE, RescheduleRequest
from node.operations.work.troubles import SEARCH_S, Query
from node.operations.work.work_ended import is_selected, parse_cursor
from node.operations.work.work_inquiries import (
    COMMAND,
    DECISION,
    ENDED,
    JOBS,
    WORK,
    CommandRequest,
    DecisionRequest,
    EndedRequest,
    JobsRequest,
    Scope,
    WorkOrder,
    WorkReply,
    WorkRequest,
)
from node.operations.work.work_ranking import foremost
from node.persistence.instance.stops import Decision
from node.persistence.work.commands import DONE, GONE, GONE_TEXT, REFUSED, UNKNOWN
from node.storage.stop_marks import stop_in

if TYPE_CHECKING:
    from gossip.membership import NodeId
    from node.operations.reporter import Reporter

LONG_S = 30.0
SUMMARY = Query("", "", "", "", LONG_S, limit=5)
SUMMARY_PAUSE_S = 5.0  # between two searches for the dashboard's list of stuck work
SUMMARY_WAIT_S = 0.4
# A command is repeated at this interval while its actor has no host.
AGAIN_S = 0.25
_PAGE_ITEMS = 1_000
_DECIDED = {
    "skip": "its handler goes on, and skips the commands that have taken effect",
    "repeat": "its handler's next run makes all its commands again",
}
REACH = (
    f"The journal keeps the last outcome under each job key for {RECEIPT_TTL_S / 3600:g} hours. "
    "To list every run, give each its own key, such as its date. To keep outcomes for longer, "
    "store them in a handler of JobEnded."
)
_CURSOR = re.compile(r"([0-9]{1,20})\.([-0-9a-z]{0,2600})")

Json = dict[str, Any]
"""A document of the HTTP API."""
Replies = list[tuple["NodeId", WorkReply]]


class WorkDesk:
    """Its methods raise `ValueError` for invalid arguments and `LookupError` for unknown types."""

    def __init__(self, reporter: Reporter, inspector: Inspector) -> None:
        self._reporter = reporter
        self._inspector = inspector
        self._runtime = reporter.sources.runtime
        # When the search for the dashboard's latest list began, and that list.
        self._summary: tuple[float, Json] | None = None
        self._summary_task: asyncio.Task[None] | None = None
        self._summary_at = -math.inf

    async def list(self, query: Query, *, is_private: bool) -> Json:
        """Return the oldest items of each status, the `count` of all, and `counts` by status.

        If there may be more, `first_page` is a cursor from which `page` lists all items.
        """
        found = await self._oldest(query, is_private=is_private)
        return found if is_private else found | {"items": _without_items(found["items"])}

    async def _oldest(self, query: Query, *, is_private: bool) -> Json:
        replies, incomplete = await self._search(query, is_private=is_private)
        rows = _merged(replies)
        repeated = sum(len(reply["rows"]) for _, reply in replies) - len(rows)
        count = sum(reply["count"] for _, reply in replies) - repeated
        items = foremost(rows, query.limit)
        is_cut = any(reply["is_cut"] for _, reply in replies)
        cursor = f"{int(self._runtime.wall_clock() * 1e6)}."
        first_page = cursor if is_cut or count > len(items) else None
        return {
            "items": items,
            "count": count,
            "counts": _counts(replies, rows),
            "incomplete": incomplete,
            "first_page": first_page,
        }

    async def page(self, query: Query, cursor: str, *, is_private: bool) -> Json:
        """Return the items after a cursor in order of actor, and the `next` cursor or None."""
        if (parsed := _CURSOR.fullmatch(cursor)) is None:
            raise ValueError(
                f"invalid after={cursor[:40]!r}: expected the `first_page` or `next` of a list"
            )
        replies, incomplete = await self._search(
            query, is_private=is_private, cursor=(parsed[1], parsed[2])
        )
        # Beyond the earliest end of a page, some member may lack items.
        end = min(
            (reply["last"] for _, reply in replies if reply["last"] is not None), default=None
        )
        rows = sorted(_merged(replies), key=lambda row: row["place"])
        rows = [row for row in rows if end is None or row["place"] <= end]
        items = rows[: query.limit]
        if len(items) < len(rows):
            end = items[-1]["place"]
        for row in items:
            del row["place"]
        if not is_private:
            items = _without_items(items)
        following = None if end is None else f"{parsed[1]}.{end}"
        return {"items": items, "next": following, "incomplete": incomplete}

    async def _search(
        self, query: Query, *, is_private: bool, cursor: tuple[str, str] | None = None
    ) -> tuple[Replies, Sequence[Gap]]:
        """Return the replies that cover all shards and singletons, and the gaps in them."""
        if query.type_name:
            check_type(query.type_name)
        if query.entity_id:
            check_id(query.entity_id)
        survey = await self._inspector.survey()
        if cursor is not None:  # what members find beyond the page's end is read again
            query = query._replace(limit=math.ceil(query.limit / max(1, survey.size)))
        request: WorkRequest = {"is_private": is_private, "query": query}
        if cursor is not None:
            request["cursor"] = cursor
        by_member = await survey.ask_all(WORK, request, SEARCH_S)
        if query.type_name:
            self._inspector.check_known(survey, by_member.values(), query.type_name)
        replies = [*by_member.items()]
        for node, scopes in _unanswered(by_member).items():
            for_rest = request | {"rest": scopes}
            if reply := await survey.ask_journal(node, WORK, for_rest, SEARCH_S):
                replies.append((node, reply))
        for node, reply in replies:
            survey.incomplete += ({"member": node.address, "why": why} for why in reply["gaps"])
        return replies, survey.incomplete

    async def summary(self, *, is_private: bool) -> Json | None:
        """Return a recent `list` for the dashboard, with its `age_s`, or None before the first.

        All callers share one search, so it has no text of an error.
        """
        task = self._summary_task
        if (task is None or task.done()) and self._runtime.clock() >= self._summary_at:
            context = self._runtime.context.copy()
            self._summary_task = self._runtime.loop.create_task(self._refresh(), context=context)
            await asyncio.wait([self._summary_task], timeout=SUMMARY_WAIT_S)
        if self._summary is None:
            return None
        began_at, found = self._summary
        items = found["items"] if is_private else _without_items(found["items"])
        return found | {"items": items, "age_s": self._runtime.clock() - began_at}

    async def _refresh(self) -> None:
        began_at = self._runtime.clock()
        self._summary = began_at, await self._oldest(SUMMARY, is_private=False)
        self._summary_at = self._runtime.clock() + SUMMARY_PAUSE_S

    async def ended(self, request: EndedRequest) -> Json:
        """Return a page of ended jobs, newest first. Raises `JournalUnavailableError`."""
        type_name, job = request["type_name"], request["job"]
        check_type(type_name)
        if request["entity_id"]:
            check_id(request["entity_id"])
        parse_cursor(request["after"])
        is_filtered = "key" in request or "outcome" in request
        node, jobs = await self._find_jobs(type_name, must_filter=is_filtered)
        if job and not any(is_selected(job, *each) for each in jobs.items()):
            known = ", ".join(sorted(jobs.values())) or "none"
            raise ValueError(f"invalid job {job!r:.80}: the jobs of {type_name!r} are {known}")
        page = await ENDED.ask(self._reporter, node, request, REPLY_TIMEOUT_S + JOURNAL_TIMEOUT_S)
        if isinstance(page, NoReply):
            raise JournalUnavailableError(f"{node.address}: {page.why}")
        return {**page, "jobs": sorted(jobs.values()), "kept_s": RECEIPT_TTL_S, "reach": REACH}

    async def _find_jobs(
        self, type_name: str, *, must_filter: bool
    ) -> tuple[NodeId, dict[str, str]]:
        """Return a member that hosts a type, and its `job_names`. This one needs no other."""
        request, here = JobsRequest(type_name=type_name), self._reporter.sources.cluster.self_id
        own = await JOBS.ask(self._reporter, here, request, REPLY_TIMEOUT_S)
        if not isinstance(own, NoReply) and own["jobs"] is not None:
            return here, own["jobs"]
        survey = await self._inspector.survey()
        replies = await survey.ask_all(JOBS, request)
        for node, reply in replies.items():
            if reply["jobs"] is not None and (reply.get("can_filter") or not must_filter):
                return node, reply["jobs"]
        if any(reply["jobs"] is not None for reply in replies.values()):
            raise ValueError(
                f"the members that host {type_name!r} cannot select by key or outcome: upgrade one "
                "of them, or omit that filter"
            )
        if survey.incomplete:
            gaps = _listed(survey.incomplete)
            raise JournalUnavailableError(
                f"no member that hosts {type_name!r} and runs this release has answered{gaps}"
            )
        self._inspector.check_known(survey, replies.values(), type_name)
        raise LookupError(f"no member hosts {type_name!r} as a persistent type")

    async def reschedule(self, type_name: str, after: str, timeout_s: float) -> Json:
        """Have a host of a type start a page of its entities. Raises `JournalUnavailableError`."""
        check_type(type_name)
        if after:
            check_id(after)
        request = RescheduleRequest(type_name=type_name, after=after, timeout_s=0, is_private=True)
        survey = await self._inspector.survey()
        replies = await survey.ask_all(RESCHEDULE, request)
        host = next((node for node, reply in replies.items() if reply["is_host"]), None)
        if host is None and not survey.incomplete:
            raise LookupError(
                f"no member hosts {type_name!r} as a type of entities; a singleton gets its "
                f"schedules when it starts"
            )
        request["timeout_s"] = timeout_s
        reply = host and await survey.ask_journal(host, RESCHEDULE, request, timeout_s)
        if not reply or "page" not in reply:
            raise JournalUnavailableError(f"no host has answered{_listed(survey.incomplete)}")
        return {**reply["page"]}

    async def command(self, name: str, timeout_s: float, order: WorkOrder) -> Json:
        """Return the `outcome` of a command for an item of the actor `name`, and an explanation."""
        target = parse_target(name)
        clock = self._runtime.clock
        until = clock() + timeout_s
        document: Json = {"outcome": MOVED, "explain": "no member has answered"}
        while clock() < until:
            survey = await self._inspector.survey()
            replies = await survey.ask_all(ACTOR, ActorRequest(name=target.path, is_private=False))
            self._check_target(survey, replies, target.name, target.type_name)
            request: CommandRequest = {
                "name": target.path,
                **order,
                "timeout_s": until - clock(),
                "is_private": True,
            }
            document = await self._send(survey, replies, request)
            if document["outcome"] != MOVED:
                return document
            await asyncio.sleep(AGAIN_S)
        return document | {"outcome": NOT_APPLIED}

    async def decide(
        self, name: str, timeout_s: float, order: WorkOrder, decision: Decision
    ) -> Json:
        """Like `command`, but first decide the stop that the item's error names.

        An order without an item selects the only stopped item of its actor.
        """
        until = self._runtime.clock() + timeout_s
        target = parse_target(name)
        rows, gaps = await self._items_of(target, until)
        if order["item"]:
            rows = [row for row in rows if row["item"] == order["item"]]
        else:
            rows = [row for row in rows if stop_in(row["error"])]
        if len(rows) > 1:
            return {"outcome": REFUSED, "explain": "it has several stopped items, so name one"}
        if not rows and gaps:
            return {"outcome": NOT_APPLIED, "explain": f"its work was not searched{_listed(gaps)}"}
        if not rows and order["item"]:
            return {"outcome": GONE, "explain": GONE_TEXT}
        if not rows and (sent := await self._stopped_post_to(target, until)):
            line = shell_command(
                "tenure work retry", sent["name"], sent["item"], **{decision: True}
            )
            text = f"the stopped message for it is in the outbox of its sender, so run `{line}`"
            return {"outcome": REFUSED, "explain": text}
        if not rows or not (stop := stop_in(rows[0]["error"])):
            return {"outcome": REFUSED, "explain": f"it is not stopped, so it cannot {decision}"}
        (row,) = rows
        survey = await self._inspector.survey()
        await survey.ask_all(DECISION, DecisionRequest(stop=stop, decision=decision))
        left_s = max(AGAIN_S, until - self._runtime.clock())
        # Stopped work retries by itself too, so the decision holds even if this is refused.
        reply = await self.command(name, left_s, order | {"item": row["item"]})
        text = _DECIDED[decision]
        if reply["outcome"] not in (DONE, GONE):
            text += f"; its next attempt was not hurried: {reply['explain']}"
        if survey.incomplete:
            text += f"; repeat this if it stays stopped{_listed(survey.incomplete)}"
        found = {key: row[key] for key in ("item", "kind", "key", "member")}
        return found | {"outcome": DONE, "explain": text}

    async def _items_of(self, target: Target, until: float) -> tuple[Sequence[Json], Sequence[Gap]]:
        """Return the items of an actor that need attention, and what was not searched."""
        query = Query(target.type_name, target.entity_id, "", "", LONG_S, _PAGE_ITEMS)
        rows, gaps = await self._all_items(query, until)
        by_item = {row["item"]: row for row in rows if row["name"] == target.name}
        return [*by_item.values()], gaps

    async def _stopped_post_to(self, target: Target, until: float) -> Json | None:
        """Return a stopped outbox message of which an actor is the recipient."""
        rows, _ = await self._all_items(Query("", "", "outbox", "", LONG_S, _PAGE_ITEMS), until)
        posts = (row for row in rows if row["key"] == target.path and not row["is_outcome"])
        return next((row for row in posts if stop_in(row["error"])), None)

    async def _all_items(self, query: Query, until: float) -> tuple[Sequence[Json], Sequence[Gap]]:
        found = await self._oldest(query, is_private=True)
        rows, gaps, cursor = found["items"], found["incomplete"], found["first_page"]
        while cursor is not None and self._runtime.clock() < until:
            page = await self.page(query, cursor, is_private=True)
            rows += page["items"]
            cursor = page["next"]
        if cursor is not None:
            gaps = [*gaps, {"member": "the cluster", "why": "the search has timed out"}]
        return rows, gaps

    def _check_target(
        self, survey: Survey, replies: dict[NodeId, ActorReply], name: str, type_name: str
    ) -> None:
        if survey.incomplete or any("status" in reply for reply in replies.values()):
            return
        if not type_name:
            raise LookupError(f"no actor runs at {name}")
        self._inspector.check_known(survey, replies.values(), type_name)
        if not any(reply["is_persistent"] for reply in replies.values()):
            raise LookupError(f"no member hosts {type_name!r} as a persistent type")

    async def _send(
        self, survey: Survey, replies: dict[NodeId, ActorReply], request: CommandRequest
    ) -> Json:
        left_s = request["timeout_s"]
        hosts = hosts_among(replies)  # a stand-in could not stop the host's attempt
        hosts = hosts or [node for node, reply in replies.items() if reply.get("is_home")]
        if len(hosts) != 1 or left_s <= 0:
            why = "it runs on several members" if len(hosts) > 1 else "its host has not answered"
            return {"outcome": MOVED, "explain": why + _listed(survey.incomplete)}
        (host,) = hosts
        reply = await COMMAND.ask(self._reporter, host, request, left_s + REPLY_TIMEOUT_S)
        if isinstance(reply, NoReply):
            return {"outcome": UNKNOWN, "explain": f"its host {host.address}: {reply.why}"}
        return {**reply, "member": host.address}


def _listed(gaps: Sequence[Gap]) -> str:
    return "".join(f"; {each['member']}: {each['why']}" for each in gaps)


def _merged(replies: Replies) -> list[Json]:
    """Return each item once, although its actor may have moved during the search."""
    rows: dict[tuple[str, str], Json] = {}
    for node, reply in replies:
        for found in reply["rows"]:
            key = found["name"], found["item"]
            row: Json = {**found, "member": node.address if found["is_running"] else None}
            del row["is_running"]
            row.setdefault("is_stopped", bool(stop_in(row["error"])))
            if key not in rows or row["member"]:
                rows[key] = row
    return list(rows.values())


def _counts(replies: Replies, merged: list[Json]) -> dict[str, int]:
    """Count all items by status. Of a member that sends no `counts`, only the rows are known."""
    counts = Counter(row["status"] for row in merged)
    for _, reply in replies:
        counts += Counter(reply.get("counts")) - Counter(row["status"] for row in reply["rows"])
    return dict(sorted(counts.items()))


def _without_items(rows: list[Json]) -> list[Json]:
    """The item of a reminder is a digest of its message."""
    return [row | {"item": None} for row in rows]


def _unanswered(replies: dict[NodeId, WorkReply]) -> dict[NodeId, dict[str, Scope]]:
    """Return the shards and singletons that no member has searched, by a member that can."""
    found: dict[NodeId, dict[str, Scope]] = {}
    types = {name for reply in replies.values() for name in reply["types"]}
    for name in sorted(types):
        knowing = {n: r["types"][name] for n, r in replies.items() if name in r["types"]}
        node, count = next((node, each["count"]) for node, each in knowing.items())
        searched = {shard for each in knowing.values() for shard in each["here"]}
        if rest := sorted(set(range(count or 1)) - searched):
            found.setdefault(node, {})[name] = (rest, count) if count else None
    return found
