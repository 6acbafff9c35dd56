"""Put shortages of descriptors, threads and processes on supervised members, and await recovery."""

import contextlib
import http.client
import json
import os
import re
import signal
import sys
from pathlib import Path

from bench.harness.facts import boottime_s
from bench.harness.ports import free_ports
from bench.harness.processes import ROOT, Member, NotSeenError
from node.network.transport.cluster_key import derive, fingerprints
from tests.support.task_limits import family, task_shortage

RECOVERY_S = 60.0
KINDS = ("descriptors", "tasks", "descriptors and tasks")  # A task is a thread or a process.
JSON = {"Content-Type": "application/json"}
PATHS = ("/health/ready", "/metrics", "/problems")


class Shortages:
    """Each method that is named after a moment puts one shortage on a member that `rng` draws.

    `source` is the directory of the code that the members run.
    """

    def __init__(self, members, rng, store, source, loop):
        self._members = members
        self._rng = rng
        self._directory = members.directory
        self._running = {}
        self._id_count = 6
        self._bill_count = 0  # of jobs that need a worker, whose first start is left to the load
        self._source = source
        self._flags = ["--store", store, "--loop", loop, "--cluster-name", "tenure"]
        self._flags += ["--app", "shortage_app"]
        if store.startswith("sqlite:"):
            self._flags += ["--journal", f"sqlite:{self._directory}/journal.db"]
        self._flags += ["--cluster-key", str(self._directory / "cluster.key")]
        self._old, self._new = (rng.randbytes(32).hex() for _ in range(2))
        self._write_keys(self._old)
        (self._directory / "shortage_app.py").symlink_to(ROOT / "tests/processes/shortage_app.py")

    def at_the_start(self):
        victim = self._rng.choice("ab")
        shortage = self._order_shortage(victim, after_s=self._rng.choice((0, 0, 0.02, 0.1, 0.5)))
        self._start("a")
        self._start("b")
        self._wait_out(victim, shortage)
        self._recover("at the start", victim, shortage)

    def during_a_join(self):
        victim, after_s = self._rng.choice("abc"), self._rng.uniform(0, 0.5)
        self._link("c", "gate").symlink_to("closed")
        self._start("c")
        self._wait_for("c", "waiting")
        # A shortage that begins later finds the control links open, but not yet the data links.
        shortage = self._order_shortage(victim, after_s=self._rng.choice((0, after_s)))
        self._link("c", "gate").unlink()
        self._id_count += 3
        self._wait_out(victim, shortage)
        self._recover("during a join", victim, shortage)

    def under_load(self):
        victim = self._rng.choice("abc")
        shortage = self._order_shortage(victim, self._rng.choice((0, self._rng.uniform(0, 1))))
        for name in self._running:
            self._order(name, "load", peers=self._addresses())
        self._bill_count = 6
        self._wait_out(victim, shortage)
        self._recover("under load", victim, shortage)
        for name in self._running:
            self._wait_for(name, "loaded")
            self._link(name, "loaded").unlink()

    def during_a_change_of_keys(self):
        victim, old, new = self._rng.choice("abc"), self._old, self._new
        *earlier, last = [(old, new), (new, old), (new,)][: self._rng.randint(1, 3)]
        for secrets in earlier:
            self._write_keys(*secrets)
            self._members.wait("all have the keys", lambda: not self._lacking_keys())
        shortage = self._order_shortage(victim, after_s=0)
        self._wait_out(victim, shortage, meanwhile=lambda: self._write_keys(*last))
        self._recover("during a change of keys", victim, shortage)

    def during_a_restart(self):
        victim = self._rng.choice("abc")
        # A few free tasks let the start of the next member fail at one of its later threads.
        free, for_s = self._rng.choice((0, self._rng.randint(1, 9))), self._duration_s()
        shortage = {"of": "tasks", "free": free, "for_s": for_s}
        supervisor, member, *_ = family(self._running[victim].process.pid)
        with task_shortage(supervisor, free=free):
            os.kill(member, signal.SIGKILL)
            self._members.wait_until(boottime_s() + for_s)
        self._recover("during a restart", victim, shortage)

    def stop_one_without_threads(self):
        supervisor = self._running[self._rng.choice("abc")]
        earlier = len(supervisor.log())
        with task_shortage(*family(supervisor.process.pid)):
            supervisor.signal(signal.SIGTERM)
            code = self._members.wait_end(supervisor)
        log = supervisor.log()[earlier:]
        assert (code, "stopped gracefully" in log, "Traceback" in log) == (0, True, False), log

    def close(self):
        """Kill the members, which would outlive their supervisors."""
        for supervisor in self._running.values():
            if supervisor.running:
                supervisor.signal(signal.SIGSTOP)
                for pid in family(supervisor.process.pid)[1:]:
                    with contextlib.suppress(ProcessLookupError):
                        os.kill(pid, signal.SIGKILL)

    def _start(self, name):
        port, http_port = free_ports(2)
        command = [sys.executable, "-m", "node", "--processes", "1", "--port", str(port)]
        command += ["--http", f"127.0.0.1:{http_port}", *self._flags]
        variables = {
            "MEMBER": name,
            "DIRECTORY": str(self._directory),
            "PYTHONPATH": f"{self._source}:{self._directory}",
            "PYTHONSAFEPATH": "1",
        }
        member = Member(name, command, self._directory, f"127.0.0.1:{port}", **variables)
        member.http = f"127.0.0.1:{http_port}"
        self._running[name] = member
        self._members.processes.append(member)

    def _addresses(self):
        return [member.address for member in self._running.values()]

    def _write_keys(self, *secrets):
        draft = self._directory / "next.key"
        draft.touch(0o600)
        draft.write_text("".join(f"{each}\n" for each in secrets))
        draft.replace(self._directory / "cluster.key")
        self._fingerprints = fingerprints([derive(each) for each in secrets])

    def _link(self, name, what):
        return self._directory / f"{name}.{what}"

    def _order(self, name, what, **order):
        draft = self._directory / "order"
        draft.symlink_to(json.dumps(order))
        draft.replace(self._link(name, what))
        return order

    def _wait_for(self, name, what):
        self._members.wait(f"{name} is {what}", self._link(name, what).is_symlink)

    def _duration_s(self):
        return round(self._rng.uniform(1.5, 7), 1)

    def _order_shortage(self, victim, after_s):
        free, for_s, kind = self._rng.randint(0, 3), self._duration_s(), self._rng.choice(KINDS)
        return self._order(victim, "shortage", of=kind, free=free, for_s=for_s, after_s=after_s)

    def _wait_out(self, victim, shortage, meanwhile=lambda: None):
        """A shortage of tasks also affects the member's supervisor and workers."""
        self._wait_for(victim, "began")
        with contextlib.ExitStack() as limits:
            if "tasks" in shortage["of"]:
                pids = family(self._running[victim].process.pid)
                limits.enter_context(task_shortage(*pids, free=shortage["free"]))
            self._link(victim, "began").unlink()
            meanwhile()
            self._members.wait_until(boottime_s() + shortage["for_s"])

    def _recover(self, moment, victim, shortage):
        what, ended_at_s, faults = f"{moment}, on {victim}: {shortage}", boottime_s(), []
        while True:
            found = self._faults(until_s=ended_at_s + RECOVERY_S)
            took_s = boottime_s() - ended_at_s
            if lasting := self._lasting_faults():
                faults = lasting
            if lasting or took_s > RECOVERY_S:
                break
            if not (faults := found):
                sys.stdout.write(f"recovered in {took_s:.1f} s {what}\n")
                return
            sys.stdout.write(f"  after {took_s:.1f} s: {faults[0]}\n")
            self._members.wait_until(boottime_s() + 1)
        raise NotSeenError(f"no recovery {what}: {faults or found}\n{self._members.logs()}")

    def _lasting_faults(self):
        marks = [self._link(name, "failed-job") for name in self._running]
        faults = [f"a job has failed: {os.readlink(each)}" for each in marks if each.is_symlink()]
        ended = [name for name, each in self._running.items() if not each.running]
        return faults + [f"the supervisor of {name} has exited" for name in ended]

    def _faults(self, until_s):
        """Return what does not work. A type works if all reply for it, and no call fails."""
        names, members = sorted(self._running), self._running.values()
        if faults := self._lacking_keys() or [f for each in members for f in _http_faults(each)]:
            return faults
        for name in names:
            self._link(name, "checked").unlink(missing_ok=True)
            counts = {"ids": self._id_count, "bills": self._bill_count}
            self._order(name, "check", peers=self._addresses(), **counts)
        marks = [self._link(name, "checked") for name in names]
        with contextlib.suppress(NotSeenError):  # a member that restarts forgets its order
            timeout_s = min(20, until_s - boottime_s())
            self._members.wait("checks", lambda: all(map(Path.is_symlink, marks)), timeout_s)
        for name, mark in zip(names, marks, strict=True):
            if not mark.is_symlink():
                return [f"{name} has not finished its calls"]
            replies = json.loads(os.readlink(mark))
            for to, got in replies.items():
                is_wrong = not set(got) <= set(names) if to in ("leader", "job") else got != names
                faults += [f"{name} calls {to}: {got}"] * is_wrong
        if faults and not any("failed" in each for each in faults):
            self._id_count += 2  # their new shards go to the members that have the fewest
            if any("member exited" in each.log() for each in members):
                for name in ("order", "device"):  # This ends a restarted member's probation.
                    _status(self._running["a"], "/shards/rebalance", json.dumps({"type": name}))
        return faults

    def _lacking_keys(self):
        pattern = r"loaded the cluster key.*fingerprints=(\S+)"
        return [
            f"{name} lacks the current keys"
            for name, member in self._running.items()
            if re.findall(pattern, member.log())[-1:] != [self._fingerprints]
        ]


def _http_faults(member):
    for path in PATHS:
        if (status := _status(member, path)) != 200:
            return [f"{path} of {member.name}: {status}"]
    return []


def _status(member, path, body=None):
    try:
        with contextlib.closing(http.client.HTTPConnection(member.http, timeout=5)) as server:
            server.request("POST" if body else "GET", path, body, JSON)
            return server.getresponse().status
    except (OSError, http.client.HTTPException) as error:
        return repr(error)
