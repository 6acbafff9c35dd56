"""Read what a real member has written to a file or serves over HTTP."""

from __future__ import annotations

import json
import urllib.request
from pathlib import Path
from typing import Any

from bench.harness.processes import Member
from tests.support.waiting import PATIENCE_S


def numbers(path: Path) -> list[int]:
    """Return the numbers in a journal of `tests.processes.apps`."""
    return [int(line) for line in path.read_text().split()] if path.exists() else []


def ask(member: Member, path: str) -> Any:
    with urllib.request.urlopen(f"http://{member.http}{path}", timeout=PATIENCE_S) as answer:
        return json.loads(answer.read())
