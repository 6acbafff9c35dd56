"""`tenure state repair`: run a function over the stored states of a type, page by page.

It keeps no position: each entity stores the repair's name with its new state. A member stores a
result only if the state is still the one that was read. Otherwise the function runs again.
"""

from __future__ import annotations

import argparse
from base64 import b64encode
from collections import Counter
from collections.abc import Callable
from typing import Any

from node.cli.migrate import paced, print_line
from node.cli.repair_function import RepairFunction
from node.cli.state_history import diff_lines
from node.errors import MessageError
from node.exit_codes import FAILED, OK

ATTEMPTS = 10  # for a state that keeps changing
SAMPLES = 5
BATCH_BYTES = 512 << 10
_REPEATED = (409, 504)  # after an unknown outcome, the next read shows the repair's name
_OUTCOMES = ("repaired", "unchanged", "already", "skipped", "failed")

Json = dict[str, Any]


class Repair:
    """`post` sends a body to a path, and repeats that while a member fails."""

    def __init__(self, arguments: argparse.Namespace, post: Callable[[str, Json], Json]) -> None:
        self._arguments = arguments
        self._post = post
        self._function = RepairFunction(arguments.file, has_time=arguments.at is not None)
        name = arguments.label or arguments.file + (f" at {arguments.at}" if arguments.at else "")
        self._order = {"type": arguments.name, "repair": name}
        self._tally = Counter[str]()

    def run(self) -> int:
        """Return 1 if an entity was skipped or has failed."""
        for page in paced(lambda after: self._ask("ids", after=after), self._progress):
            self._repair_all(page["ids"])
        arguments, tally = self._arguments, self._tally
        totals = {each: tally[each] for each in _OUTCOMES} | {"dry_run": bool(arguments.dry_run)}
        print_line(arguments, totals, f"{arguments.name}: {self._progress()}")
        return FAILED if tally["skipped"] or tally["failed"] else OK

    def _progress(self) -> str:
        tally, verb = self._tally, "would be repaired" if self._arguments.dry_run else "repaired"
        return (
            f"{tally['repaired']} {verb}, {tally['unchanged']} unchanged, {tally['already']} "
            f"repaired before, {tally['skipped']} skipped, {tally['failed']} failed"
        )

    def _ask(self, step: str, **fields: object) -> Json:
        return self._post("/state/repair", self._order | {"step": step} | fields)

    def _repair_all(self, ids: list[str], attempt: int = 1) -> None:
        while ids:
            page = self._ask("read", ids=ids, at=self._arguments.at)
            count, changes, diffs = self._apply(ids, page)
            repeated = []
            for entity_id, outcome in self._store(changes, page["version"]).items():
                status = outcome.get("status")
                if status in _REPEATED and attempt < ATTEMPTS:
                    repeated.append(entity_id)
                elif status is None:
                    self._repaired(entity_id, diffs[entity_id])
                elif status == 404:  # it has been erased
                    self._note(entity_id, "unchanged")
                else:
                    is_transient = status in (*_REPEATED, 423)
                    self._note(
                        entity_id, "skipped" if is_transient else "failed", outcome["explain"]
                    )
            self._repair_all(repeated, attempt + 1)  # now, while their members hold them
            ids = ids[count:]

    def _apply(self, ids: list[str], page: Json) -> tuple[int, Json, Json]:
        """Return the number of ids that are dealt with, and the changes and diffs by id."""
        changes: Json = {}
        diffs: Json = {}
        room = BATCH_BYTES
        for count, (entity_id, row) in enumerate(zip(ids, page["states"], strict=False)):
            if room < 0:
                return count, changes, diffs
            try:
                if "outcome" in row:
                    self._note(entity_id, row["outcome"], row.get("why", ""))
                elif (result := self._function.apply(entity_id, row, page)) is None:
                    self._note(entity_id, "unchanged")
                else:
                    changes[entity_id] = {"seq": row["seq"], "state": result[0]}
                    diffs[entity_id] = result[1]
                    room -= len(result[0])
            except MessageError as error:
                self._note(entity_id, "failed", str(error))
        return len(page["states"]), changes, diffs

    def _store(self, changes: Json, version: int) -> Json:
        if not changes:
            return {}
        shape = b64encode(self._function.form(version).kind.shape).decode()
        fields = {"changes": changes, "version": version, "shape": shape}
        outcomes: Json = self._ask("store", dry_run=bool(self._arguments.dry_run), **fields)[
            "outcomes"
        ]
        return outcomes

    def _name(self, entity_id: str) -> str:
        return f"{self._arguments.name}/{entity_id}" if entity_id else str(self._arguments.name)

    def _note(self, entity_id: str, outcome: str, why: str = "") -> None:
        self._tally[outcome] += 1
        if why:
            name = self._name(entity_id)
            fields = {"name": name, "outcome": outcome, "error": why}
            print_line(self._arguments, fields, f"{name}: {outcome}: {why}")

    def _repaired(self, entity_id: str, diff: list[Json]) -> None:
        self._tally["repaired"] += 1
        if self._arguments.dry_run and self._tally["repaired"] <= SAMPLES:
            name = self._name(entity_id)
            print_line(self._arguments, {"name": name, "diff": diff}, name, *diff_lines(diff))
