"""A cluster with members of the latest release and of the checkout reports no false problem."""

import itertools
import json
import os
import re
import subprocess
import sys

import pytest

from bench.harness.facts import boottime_s
from bench.harness.processes import Members
from node.operations.reports.absences import ABSENT_S
from tests.compat import leaders_app, release
from tests.support.dashboard import WAIT_S, get, text_page
from tests.support.rolling_upgrade import Deployment, old_source, version_of

__all__ = ["old_source"]
pytestmark = pytest.mark.slow
# With the longer timings of `Deployment`, a singleton could be absent for two minutes.
DEFAULT_TIMINGS = ["--lease-ttl-s=15", "--hand-over-timeout-s=10"]
COMMANDS = list(itertools.product(("old", "new"), ("status", "check")))
HEALTHY = re.compile("roaming|only-old|only-new|cart|coordinator")


class Watched(Deployment):
    """Every wait reads `/problems` of each member, and fails for a false one."""

    http = True

    def __init__(self, members, old_source, *, slots, runs_commands):
        super().__init__(members, old_source, [], application=leaders_app, slots=slots)
        members.poll_s, members.poll = 0.5, self._poll
        self.is_broken = False
        self._runs_commands = runs_commands
        self._polls = 0

    def start(self, slot, version, *roles):
        lease = f"--lease=sqlite://{self.members.directory}/leases.db"
        self.flags = [lease, *DEFAULT_TIMINGS]
        self.flags += [f"--role={role}" for role in (version, *roles)]
        self.is_broken |= "broken" in roles
        super().start(slot, version)

    def replace(self, slot, version, *roles):
        self.terminate(slot)
        self.start(slot, version, *roles)

    def watch(self, s):
        self.members.wait_until(boottime_s() + s)

    def problems(self, member):
        """Return the checked problems, or None unless the member has the reports of all."""
        reply = get(member, "/problems")
        if reply is None:
            return None
        document = json.loads(reply[1])
        found = self._judge(member, document["problems"])
        return None if document["omitted"] else found

    def _judge(self, member, rows):
        allowed = [("singleton", ["hanging"])] * self.is_broken
        # A busy machine makes the members stall.
        found = [(row["kind"], row["names"]) for row in rows if row["kind"] != "stalls"]
        assert found in ([], allowed), (member.name, rows)
        return found

    def command(self, version, name, member):
        """Check what a release's command says about a member. Return whether it found all well."""
        flags = ["--json", f"--http={member.http}", f"--timeout-s={WAIT_S}"]
        done = subprocess.run(
            [sys.executable, "-m", "node", name, *flags],
            env=os.environ | release.environment(self.sources[version]),
            capture_output=True,
            text=True,
            timeout=3 * WAIT_S,
        )
        assert "Traceback" not in done.stderr, done.stderr
        if not done.stdout:  # The member does not serve yet.
            return False
        if name == "status":
            rows = json.loads(done.stdout)["problems"]
            return rows is not None and self._judge(member, rows) is not None
        (row,) = (row for row in json.loads(done.stdout) if row["check"] == "readiness")
        assert not HEALTHY.search(row["explain"]), (version, member.name, row)
        return row["status"] in ("ok", "warning")

    def _poll(self):
        running = list(self.running.values())
        for member in running:
            self.problems(member)
        self._polls += 1
        if self._runs_commands and running:
            turn, index = divmod(self._polls, len(COMMANDS))
            self.command(*COMMANDS[index], running[turn % len(running)])

    def check_commands(self, slot):
        for each in COMMANDS:
            self.wait(f"{each} passes", lambda it=each: self.command(*it, self.running[slot]))

    def check_hanging_leader(self):
        for member in self.running.values():
            self.wait(f"{member.name} reports the leader", lambda it=member: self.problems(it))

    def check_logs(self):
        """A busy machine causes other warnings, about stalls and suspects."""
        about_rows = re.compile(r"hanging|coordinator|report|refused|dead letter|unreadable|failed")
        for member in self.members.members:
            if version_of(member.name) == "old":
                warnings = re.findall(r"(?m)\b(?:WARNING|ERROR)\b.*", member.log())
                assert list(filter(about_rows.search, warnings)) == []

    def host(self, singleton):
        return version_of(self.members.host_of(singleton).name)


@pytest.mark.core
def test_only_the_absent_leader_is_a_problem_for_both_releases(old_source, tmp_path):
    """One wait covers a healthy leader on each release, because they are as old as the fault."""
    with Members(tmp_path) as members:
        cluster = Watched(members, old_source, slots="ab", runs_commands=False)
        cluster.start("a", "old")
        cluster.start("b", "new", "broken")
        assert [cluster.host(each) for each in ("roaming", "only-new")] == ["old", "new"]
        cluster.check_hanging_leader()
        cluster.check_commands("b")
        for version in ("new", "old"):
            cluster.replace("a", version)
        assert [cluster.host(each) for each in ("roaming", "only-old")] == ["new", "old"]
        cluster.check_logs()


@pytest.mark.core
@pytest.mark.nodejs
def test_each_dashboard_draws_the_data_of_the_other_release(old_source, tmp_path):
    """A tab stays open through an upgrade and a rollback."""
    with Members(tmp_path) as members:
        cluster = Watched(members, old_source, slots="ab", runs_commands=False)
        cluster.start("a", "old")
        cluster.start("b", "new")
        for member in cluster.running.values():
            members.wait("the member serves", lambda it=member: get(it, "/"), WAIT_S)
        for scripts, data in itertools.permutations(cluster.running.values()):
            with text_page(members, scripts, data_from=data) as page:
                page.shows("freshness", "Live")
                page.shows("singletons", "roaming")


def test_no_false_problem_through_an_upgrade_and_a_rollback(old_source, tmp_path):
    with Members(tmp_path) as members:
        cluster = Watched(members, old_source, slots="abc", runs_commands=True)
        for slot in "abc":
            cluster.start(slot, "old")
        # The oldest member hosts `roaming` and the coordinator, and is the last to be replaced.
        for before, after, slots in (("old", "new", "cba"), ("new", "old", "abc")):
            for slot in slots:
                if slot == slots[-1]:
                    assert cluster.host("roaming") == before
                    cluster.watch(ABSENT_S + 5)
                    cluster.check_commands(slots[0])
                    cluster.check_commands(slot)
                cluster.replace(slot, after)
            cluster.watch(ABSENT_S + 5)
        cluster.replace("c", "new", "broken")
        cluster.check_hanging_leader()
        cluster.check_commands("a")
        cluster.check_commands("c")
        cluster.check_logs()
