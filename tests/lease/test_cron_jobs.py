"""A job under `lease acquire` runs again after a crash, and never after a live holder."""

from __future__ import annotations

import os
import signal
import subprocess
import sys

import pytest

from bench.harness.etcd import EtcdCluster
from lease.host_clock import clock_identity
from tests.lease.shell import shell as shell
from tests.support.servers.postgresql import Postgresql
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.linux("needs time namespaces")]

LONG = ("--ttl-s", "3000")
REFUSED = (1, "", "tenure: job is held by first\n")
STOPS_AT_A_RECORD_OF_UNKNOWN_AGE = """
import os, signal, lease.sqlite
from lease import Lease
from lease.events import LeaseAwaited
lease.sqlite.clock_identity = lambda: "after a reboot"
want, seen = Lease.want, []
def stop_once(event):
    if isinstance(event, LeaseAwaited) and not seen:
        seen.append(event)
        os.kill(os.getpid(), signal.SIGSTOP)
Lease.want = lambda self: (self.follow(stop_once), want(self))
"""


@pytest.fixture(
    params=[
        "sqlite",
        pytest.param("postgresql", marks=pytest.mark.postgresql),
        pytest.param("etcd", marks=pytest.mark.etcd),
        pytest.param("kubernetes", marks=pytest.mark.kubernetes),
    ]
)
def url(request, shell):
    if request.param == "postgresql":
        with Postgresql(tcp=True) as database:
            yield database.url()
    elif request.param == "etcd":
        with EtcdCluster(shell.folder) as cluster:
            yield cluster.store_url
    elif request.param == "kubernetes":
        server = request.getfixturevalue("server")
        yield server.store_url(server.token_file("cron", server.service_token()))
    else:
        yield shell.url


def start_watcher(shell, url=""):
    """Start a job without `--wait-s`, and pause it once it has found the record."""
    words = ("acquire", "job", *LONG, "--", "echo", "ran")
    job = shell.start(*words, url=url, setup=STOPS_AT_A_RECORD_OF_UNKNOWN_AGE)
    found = os.waitid(os.P_PID, job.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
    assert found.si_code == os.CLD_STOPPED, job.communicate()
    return job


def finish(job):
    job.send_signal(signal.SIGCONT)
    output, errors = job.communicate(timeout=PATIENCE_S)
    return job.returncode, output, errors


def start_first(shell, *flags, url=""):
    words = ("acquire", "job", "--owner", "first", *flags, "--", "sh", "-c", "echo held; read x")
    first = shell.start(*words, url=url, stdin=subprocess.PIPE)
    assert first.stdout.readline() == "held\n"
    return first


def test_one_of_two_machines_runs_the_job_after_a_crash(shell, url):
    """The second is so slow that it finds the lease free again."""
    first = start_first(shell, "--ttl-s", "5", "--wait-s", "60", url=url)
    first.kill()
    first.wait()
    quick, slow = start_watcher(shell, url), start_watcher(shell, url)
    assert finish(quick) == (0, "ran\n", "")
    assert finish(slow) == REFUSED


def test_job_does_not_run_after_a_live_holder_has_released_the_lease(shell):
    first = start_first(shell, *LONG)
    second = start_watcher(shell)
    first.communicate("\n", timeout=PATIENCE_S)
    assert finish(second) == REFUSED
    assert shell.run("acquire", "job", *LONG, "--", "echo", "ran") == (0, "ran\n", "")


def test_renewal_ends_the_watch(shell):
    first = start_first(shell, "--ttl-s", "12")
    assert finish(start_watcher(shell)) == REFUSED
    assert first.poll() is None


def identity_under(*options, setup=""):
    program = f"{setup}\nfrom lease.host_clock import clock_identity; print(clock_identity())"
    command = ["unshare", *options, sys.executable, "-c", program]
    return subprocess.check_output(command, text=True, timeout=PATIENCE_S).strip()


@pytest.mark.namespaces
def test_time_namespaces_share_a_clock_only_if_their_offsets_are_equal():
    """Docker gives each container one without an offset, in which SQLite knows a record's age."""
    container = ("--time", "--fork")
    assert identity_under(*container) == clock_identity()
    shifted = [identity_under(*container, f"--boottime={each}") for each in (5, 5, -5)]
    assert shifted[0] == shifted[1] != shifted[2]
    assert not {"", clock_identity()} & set(shifted)
    only_for_children = "import ctypes; ctypes.CDLL(None).unshare(0x80)  # CLONE_NEWTIME"
    assert identity_under(setup=only_for_children) == ""
