"""The warnings of docs/programs.md, and its unit and manifest in examples/beat.

`tests/postgresql/test_celery_beat.py` runs the page's command and settings.
"""

import contextlib
import os
import re
import signal
import subprocess
import sys

import pytest
import yaml

from lease.cli import INTERRUPTED, TTL_S
from tests.docs.beat_replicas import PAGE, SCHEDULE, words_of
from tests.docs.pages import block, markers, page
from tests.docs.terminal import in_foreground
from tests.support.servers.apiserver import ApiServer
from tests.support.waiting import PATIENCE_S, block_until

ACQUIRE = "python -m lease acquire sqlite:leases.db job --wait-s inf --"
UNIT, MANIFEST = page("examples/beat/beat.service"), page("examples/beat/beat.yaml")
BIN = "/opt/proj/.venv/bin/"
# It saves its work at SIGTERM, and ends by itself if a failed test leaves it behind.
PROGRAM = """
import os, signal, sys, time

def save(*_):
    while not os.path.exists("may-save"):
        time.sleep(0.01)
    open("saved", "w").close()
    sys.exit()

signal.alarm(120)
signal.signal(signal.SIGTERM, save)
print(os.getpid(), flush=True)
signal.pause()
"""


def test_every_block_is_covered():
    assert markers(PAGE, r"\w+") == ["replica", "settings"]
    assert f"{TTL_S:g} s unless you set `--ttl-s`" in page(PAGE)


def test_the_unit_runs_the_tested_command():
    unit = dict(re.findall(r"(?m)^(\w+)=(.*)", UNIT.replace("\\\n", " ")))
    assert words_of(unit["ExecStart"].replace(BIN, "")) == words_of(block(PAGE, "replica"))
    assert unit["RequiresMountsFor"] == os.path.dirname(SCHEDULE)
    assert unit["SuccessExitStatus"] == f"{INTERRUPTED} {128 + signal.SIGTERM}"


def test_the_deployment_runs_the_tested_command_on_the_shared_volume():
    claim, deployment = yaml.safe_load_all(MANIFEST)
    pod = deployment["spec"]["template"]["spec"]
    (container,), (volume,) = pod["containers"], pod["volumes"]
    assert container["command"] + container["args"] == words_of(block(PAGE, "replica"))
    mount = {"name": volume["name"], "mountPath": os.path.dirname(SCHEDULE)}
    assert container["volumeMounts"] == [mount]
    assert volume["persistentVolumeClaim"] == {"claimName": claim["metadata"]["name"]}


@pytest.mark.deployment
def test_the_unit_passes_systemd_analyze(tmp_path):
    unit = tmp_path / "beat.service"  # the program in ExecStart must exist
    unit.write_text(UNIT.replace(f"{BIN}python", sys.executable))
    done = subprocess.run(["systemd-analyze", "verify", unit], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    assert unit.name not in done.stderr  # an unknown directive is only a warning


@pytest.mark.core
@pytest.mark.kubernetes
def test_the_api_server_accepts_the_manifest(tmp_path):
    places = {
        "PersistentVolumeClaim": "/api/v1/namespaces/proj/persistentvolumeclaims",
        "Deployment": "/apis/apps/v1/namespaces/proj/deployments",
    }
    with ApiServer(tmp_path) as api:
        api.create_namespace("proj")
        for each in yaml.safe_load_all(MANIFEST):
            status, reply = api.call("POST", f"{places[each['kind']]}?fieldValidation=Strict", each)
            assert status == 201, reply


def is_running(pid):
    with contextlib.suppress(FileNotFoundError, ProcessLookupError), open(f"/proc/{pid}/stat") as f:
        return f.read().rpartition(")")[2].split()[0] != "Z"
    return False


@contextlib.contextmanager
def running(command, folder):
    """Yield `acquire` and the pid of its program, once that has started."""
    (folder / "program.py").write_text(PROGRAM)
    with in_foreground(command, folder) as acquire:
        block_until(lambda: "\n" in (folder / "terminal.log").read_text(), "the program's start")
        pid = int((folder / "terminal.log").read_text())
        try:
            yield acquire, pid
        finally:
            if is_running(pid):
                os.kill(pid, signal.SIGKILL)


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.linux("the test reads /proc")
@pytest.mark.parametrize("prefix", ["setsid", "timeout 120"])
def test_a_process_that_leaves_the_group_survives(prefix, tmp_path):
    script = f"sleep 120 & echo $! >sibling; {prefix} python program.py; true"
    with running(f"{ACQUIRE} sh -c '{script}'", tmp_path) as (acquire, pid):
        sibling = int((tmp_path / "sibling").read_text())
        acquire.kill()
        block_until(lambda: not is_running(sibling), "the end of the group")
        (tmp_path / "may-save").touch()
        os.kill(pid, signal.SIGTERM)
        block_until((tmp_path / "saved").exists, "an act of the survivor")


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.linux("the test reads /proc")
def test_sighup_stops_the_program_even_under_nohup(tmp_path):
    (tmp_path / "may-save").touch()
    with running(f"nohup {ACQUIRE} sh -c 'exec python program.py'", tmp_path) as (acquire, _):
        acquire.send_signal(signal.SIGHUP)
        assert acquire.wait(PATIENCE_S) == 0
    assert (tmp_path / "saved").exists()


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.linux("the test reads /proc")
def test_a_script_without_exec_loses_the_graceful_shutdown(tmp_path):
    with running(f"{ACQUIRE} sh -c 'python program.py; true'", tmp_path) as (acquire, pid):
        acquire.terminate()
        assert acquire.wait(PATIENCE_S) == 128 + signal.SIGTERM
        block_until(lambda: not is_running(pid), "the kill of the program")
