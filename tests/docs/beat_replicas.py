"""Three replicas of the `celery beat` of docs/programs.md, and the tasks in their broker."""

from __future__ import annotations

import contextlib
import itertools
import json
import os
import re
import shlex
import signal
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

from bench.harness.processes import ROOT, clean_environment
from tests.docs.pages import block
from tests.support.waiting import PATIENCE_S, block_until

PAGE = "docs/programs.md"
STORE, SCHEDULE = "postgresql://app@db.example.com/app", "/shared/beat/schedule"
TTL_S = 3
# The broker keeps each message as a file. Its header has the time at which beat found the task due,
# which a stall before the send cannot shift.
PROBE = """
import os
from celery import signals

app.conf.broker_transport_options = {"data_folder_in": "broker", "data_folder_out": "broker"}
app.conf.beat_schedule["tick"] = {"task": "proj.tick", "schedule": 0.5}
schedulers = []

@signals.beat_init.connect
def remember(sender, **_):
    schedulers.append(sender.scheduler)

@signals.before_task_publish.connect
def describe(sender, headers, **_):
    entry = schedulers[0].schedule[sender.removeprefix("proj.")]
    headers["probe"] = {
        "at": entry.last_run_at.timestamp(),
        "task": entry.name,
        "interval_s": getattr(entry.schedule, "seconds", None),
        "token": int(os.environ["TENURE_LEASE_TOKEN"]),
        "holder": os.getppid(),
    }
"""
# Each is due once in a test, at its start, so a repeat does not depend on the machine's speed.
OVERDUE = """
from datetime import timedelta

for name, schedule in {"daily": 86400.0, "yearly": crontab(0, 0, "*", 1, 1)}.items():
    long_ago = app.now() - timedelta(days=400)
    entry = {"task": f"proj.{name}", "schedule": schedule, "last_run_at": long_ago}
    app.conf.beat_schedule[name] = entry
"""


class Sent(NamedTuple):
    at: float
    task: str
    interval_s: float | None  # None for a crontab
    token: int
    holder: int  # the pid of `acquire`
    id: str

    def repeats(self, earlier: Sent) -> bool:
        if self.interval_s is not None:
            return self.at - earlier.at < self.interval_s - 1e-5
        return self.task == "yearly" or self.at // 60 == earlier.at // 60


def words_of(command: str) -> list[str]:
    return shlex.split(command.replace("\\\n", " "))


class Replicas:
    """Like a service manager, it restarts each `acquire` that has exited."""

    def __init__(self, folder: Path, url: str, command: str, settings: str):
        self.folder = folder
        (folder / "broker").mkdir()
        (folder / "proj.py").write_text(block(PAGE, "settings") + PROBE + settings)
        command = command.replace(STORE, f"{shlex.quote(url)} --ttl-s {TTL_S}")
        self._command = command.replace(SCHEDULE, "schedule").rstrip() + " --loglevel debug"
        self._environment = clean_environment() | {
            "PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}",
            "PYTHONPATH": str(ROOT),
            "CELERY_BROKER_URL": "filesystem://",
        }
        self._messages: dict[Path, Sent] = {}
        self._processes = {name: self._start(name) for name in "abc"}

    def _start(self, name: str) -> subprocess.Popen[bytes]:
        with open(self.folder / f"{name}.log", "a") as log:
            return subprocess.Popen(
                words_of(self._command.replace("$REPLICA", name)),
                cwd=self.folder,
                env=self._environment,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )

    def close(self) -> None:
        for process in self._processes.values():
            process.kill()  # the kernel then kills its beat
            process.wait()

    def sent(self) -> list[Sent]:
        for path in set(self.folder.glob("broker/*.msg")) - set(self._messages):
            with contextlib.suppress(json.JSONDecodeError):  # it is not completely written
                headers = json.loads(path.read_text())["headers"]
                self._messages[path] = Sent(**headers["probe"], id=headers["id"])
        return sorted(self._messages.values())

    def wait(self, condition, what: str) -> None:
        def holds():
            for name, process in self._processes.items():
                if process.poll() is not None:
                    self._processes[name] = self._start(name)
            return condition()

        block_until(holds, what, pause_min_s=0.05)

    def wait_for_ticks(self, count: int, *, after_token: int = 0) -> None:
        def ticks():
            return sum(each.task == "tick" and each.token > after_token for each in self.sent())

        goal = ticks() + count
        self.wait(lambda: ticks() >= goal, f"{count} ticks under a token above {after_token}")

    def holder(self) -> tuple[subprocess.Popen[bytes], int]:
        """The running `acquire` whose beat has sent the newest token, and that token."""
        found = []

        def find():
            for last in sorted(self.sent(), key=lambda each: each.token)[-1:]:
                running = self._processes.values()
                found.extend((each, last.token) for each in running if each.pid == last.holder)
            return found

        self.wait(find, "a beat that sends")
        return found[0]

    def kill(self) -> None:
        process, token = self.holder()
        process.kill()
        self.wait_for_ticks(1, after_token=token)

    def pause(self) -> None:
        """Pause only `acquire`, until its successor has run for a while."""
        process, token = self.holder()
        process.send_signal(signal.SIGSTOP)
        self.wait_for_ticks(3, after_token=token)
        process.send_signal(signal.SIGCONT)
        process.wait(PATIENCE_S)

    def deploy(self) -> None:
        """Restart the replicas one at a time."""
        _, token = self.holder()
        for name in self._processes:
            self._processes[name].terminate()
            self._processes[name].wait(PATIENCE_S)
            self._processes[name] = self._start(name)
        self.wait_for_ticks(1, after_token=token)

    def repeats(self) -> list[tuple[Sent, Sent]]:
        """Each send that repeats the previous one of its task, after that one."""
        by_task = sorted(self.sent(), key=lambda each: each.task)
        pairs = itertools.pairwise(by_task)
        return [(one, two) for one, two in pairs if one.task == two.task and two.repeats(one)]

    def interrupted(self) -> set[Sent]:
        """The sends in which beat ended. It logs an id only after the send and any save."""
        logs = "".join(path.read_text() for path in self.folder.glob("*.log"))
        finished = set(re.findall(r"sent\. id->(\S+)", logs))
        return {each for each in self.sent() if each.id not in finished}

    def overlaps(self) -> list[Sent]:
        """Each send that follows one of a later holder."""
        return [two for one, two in itertools.pairwise(self.sent()) if two.token < one.token]
