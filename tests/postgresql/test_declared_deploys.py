"""Seeded rolling deploys of a schedule on real members. Those that use `pre_start` run 0.14."""

import itertools
import json
import random
import subprocess
import sys
import time

import pytest

from tests.compat import declared_app, release
from tests.compat.declared_app import PERIOD_S
from tests.support.mixed_members import MixedMembers
from tests.support.rolling_upgrade import TIMEOUT_S, TIMINGS
from tests.support.schedule_deploys import Code, deploys

SEED = 30
DEPLOYS = 8
NAMES = ("compat-declared-office", "compat-declared/x", "compat-declared/y", "compat-declared/z")


class ScheduledMembers(MixedMembers):
    """A member's name tells `declared_app` which schedule to have."""

    def __init__(self, directory, url, old):
        super().__init__(directory, f"{declared_app.__name__}:setup", [*TIMINGS, "--journal", url])
        self.old = old
        self.running = {}

    def replace(self, slot, code, version):
        if leaver := self.running.pop(slot, None):
            self.remove(leaver)
        name = "-".join(map(str, (slot, version, *code, len(self.members))))
        source = self.old if version == "old" else release.ROOT
        member = self.running[slot] = self.launch(name, source)
        wanted = {each.address for each in self.alive}
        self.wait(f"{name} is up", lambda: wanted <= member.up_members(), TIMEOUT_S)

    def tenure(self, *arguments):
        http = self.http_flags(self.running["a"])
        command = [sys.executable, "-m", "node", *arguments, *http, "--timeout-s=60"]
        return subprocess.check_output(command, text=True, timeout=TIMEOUT_S)

    def ask(self, name, method):
        command = [sys.executable, "-m", "node", "ask", name, method]
        command += ["--seed", self.running["a"].address, "--timeout-s=60"]
        return subprocess.check_output(command, text=True, timeout=TIMEOUT_S)

    def runs(self, name):
        """It starts no entity."""
        return json.loads(self.tenure("state", "get", name))["state"]


@pytest.fixture
def site(tmp_path, url):
    with ScheduledMembers(tmp_path, url, release.extract(tmp_path / "release")) as started:
        yield started


def period_of(at):
    return int(at // PERIOD_S)


@pytest.mark.postgresql
def test_no_run_is_doubled_lost_or_undeclared(site):
    first = Code("pre_start")
    plan = list(itertools.islice(deploys(random.Random(SEED), first, 2), DEPLOYS))
    assert {each.action for each in plan} >= {"add", "change", "remove", "rename", "roll back"}
    for slot in "ab":
        site.replace(slot, first, "old")
    for name in NAMES:
        site.ask(name, "begin")
    excused, previous = set(), first  # the periods in which some member had no schedule
    for deploy in plan:
        if deploy.reschedules and previous.form == "declared":
            assert "3 started, 0 failed" in site.tenure("reschedule", "compat-declared")
        began_at = time.time()
        for slot in "ab":
            site.replace(slot, deploy.code, "old" if deploy.code.form == "pre_start" else "new")
        period = period_of(time.time()) + 1
        site.wait("the next period", lambda period=period: period_of(time.time() - 3) >= period)
        if "none" in (previous.form, deploy.code.form):
            excused |= set(range(period_of(began_at) - 1, period + (deploy.code.form == "none")))
        previous = deploy.code
    assert previous.form != "none"
    for name in NAMES:

        def caught_up(name=name):
            runs = site.runs(name)
            return runs and period_of(runs[-1][0]) >= period and runs

        runs = site.wait(f"{name} has its last run", caught_up, TIMEOUT_S)
        periods = [period_of(due_at) for due_at, *_ in runs]
        assert len(set(periods)) == len(periods), f"doubled: {runs}"
        for due_at, _, member in runs:
            _, _, form, _, offset, _ = member.split("-")
            assert form != "none", f"undeclared: {runs}"
            assert form == "pre_start" or due_at % PERIOD_S == int(offset), f"former time: {runs}"
        # A run that a failover has delayed stands for those that were missed.
        covered = {n for due, ran, _ in runs for n in range(period_of(due), period_of(ran) + 1)}
        assert set(range(periods[0], period)) <= covered | excused, f"lost: {runs}"
        print(name, len(runs), "runs,", len(excused), "excused periods")  # noqa: T201
