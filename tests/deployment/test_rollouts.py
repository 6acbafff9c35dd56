"""The chart, installed with helm, runs a cluster through the changes and faults of its life."""

from __future__ import annotations

import json
import os
import re
import secrets
import signal

import pytest

from tests.deployment.records import Records
from tests.deployment.release import IMAGE, KEY, NAME, NAMESPACE, Release, control_plane
from tests.docs.pages import block
from tests.support.containers.sandbox import until

pytestmark = pytest.mark.deployment

ASSIGNED_ID = 1000660000  # as OpenShift assigns them; the image has no such user
DESCHEDULED_S = 5  # the pods share two cores with the API server and with other tests


@pytest.fixture
def release(image, tmp_path):
    with control_plane(image, tmp_path) as started:
        yield started


def test_planned_changes_fail_no_ask_and_log_no_warning(release, records) -> None:
    # Request timeouts grow with the TTL, and the API server shares its cores with the pods. A lease
    # that is not handed over also outlasts any ask.
    cluster = install(release, records, replicas=3, lease_ttl_s=40)
    check_installation(release)
    key, first_pods = release.key(), release.pods()

    def check(replicas: int) -> None:
        assert release.settle() == cluster
        assert len(release.pods()) == replicas
        records.wait_for_load(release.members())
        assert records.failures() == []
        assert warnings(release) == []
        assert release.key() == key

    release.apply(image=IMAGE | {"tag": "2"})
    check(replicas=3)
    assert all(pod.is_deleted for pod in first_pods)
    release.apply(replicas=5)
    check(replicas=5)
    key = rotate(release, key)
    release.apply(replicas=1)
    check(replicas=1)
    release.roll_back(revision=2)
    check(replicas=3)

    records.assert_nothing_lost()
    for pod in release.kubelet.pods.values():
        assert pod.exit_codes == ([0] if pod.is_deleted else []), pod.sandbox.name


def test_the_cluster_and_its_state_survive_faults(release, records) -> None:
    release.apply(replicas=0, userId=ASSIGNED_ID)
    cluster = install(release, records, replicas=2)
    assert {os.stat(f"/proc/{pid}").st_uid for pid in release.members()[0].pids()} == {ASSIGNED_ID}

    # The supervisor restarts a killed member, so the container does not exit.
    pod = release.pods()[0]
    _init, _supervisor, member = pod.sandbox.pids()
    os.kill(member, signal.SIGKILL)
    until("the restart", lambda: pod.sandbox.log.count('"event": "bound"') == 2)
    assert release.settle() == cluster
    assert pod.exit_codes == []
    records.wait_for_load(release.members())

    # Under keep-majority, the loss of the lower of two addresses would end the cluster.
    lost, survivor = sorted(release.pods(), key=lambda pod: pod.sandbox.address)
    processes = survivor.sandbox.pids()
    lost.lose()
    release.apply(replicas=3)
    assert release.settle() == cluster
    assert survivor.sandbox.pids() == processes
    records.wait_for_load(release.members())

    # No process can hand anything over, and the replacements have new addresses.
    for pod in release.pods():
        pod.lose()
    before = records.counts()
    assert release.settle() != cluster
    records.wait_for_load(release.members())
    assert sum(count(release, "founded")) == 1
    records.assert_continued(before)


def install(release: Release, records: Records, replicas: int, **settings: float) -> str:
    """Install the chart, wait until asks succeed and return the cluster's id."""
    release.apply(
        replicas=replicas,
        app="ledger:setup",
        service={"port": 8080, "drainSeconds": 1},
        settings={"blocked_after_s": DESCHEDULED_S, **settings},
        extraVolumes=[{"name": "records", "hostPath": {"path": str(records.folder)}}],
        extraVolumeMounts=[{"name": "records", "mountPath": "/records"}],
    )
    cluster = release.settle()
    records.wait_for_load(release.members())
    return cluster


def rotate(release: Release, old: str) -> str:
    """Replace the key in the three documented steps, and return the new one."""
    new = secrets.token_hex(32) + "\n"
    for step, text in enumerate((old + new, new + old, new), 1):
        release.api.must("PATCH", KEY, {"stringData": {"cluster.key": text}})
        until("the reload", lambda n=step: set(count(release, "reloaded the cluster key")) == {n})
    return new


def count(release: Release, event: str) -> list[int]:
    """Return how often each current member has logged an event."""
    return [member.log.count(f'"event": "{event}') for member in release.members()]


def warnings(release: Release) -> list[str]:
    lines = [line for pod in release.kubelet.pods.values() for line in pod.sandbox.lines()]
    return [line for line in lines if not is_routine(line)]


def is_routine(line: str) -> bool:
    """Whether a line is a log record of level info, or reports a short wait for the CPU."""
    if not line.startswith("{"):
        return False
    record = json.loads(line)
    if record["event"] == "this process was paused":
        return record["gap_s"] < DESCHEDULED_S
    return record["level"] == "info"


def check_installation(release: Release) -> None:
    member = release.members()[0]
    assert {os.stat(f"/proc/{pid}").st_uid for pid in member.pids()} == {10001}
    for command in (["status"], ["rebalance", "account"]):  # the second one changes state
        done = member.execute("python", "-m", "node", *command)
        assert done.returncode == 0, done.stderr
    # A sidecar connects from loopback too, but does not have the token.
    command = ("python", "-m", "node", "rebalance", "account")
    assert (
        "the token is missing" in member.execute("env", "TENURE_HTTP_TOKEN_FILE=", *command).stderr
    )

    keygen = re.search(r"tenure keygen [^)]+", block("docs/kubernetes.md", "client-key"))[0]
    ask = "python -m node ask --seed $TENURE_HOST:25520 --timeout-s 60 echo/client ledger.add"
    done = member.execute("sh", "-c", f"umask 77; {keygen} >/tmp/key; {ask} --client-key /tmp/key")
    assert done.stdout == "0\n", done.stderr
    forwarded = ask.replace("$TENURE_HOST", "127.0.0.1")  # where `kubectl port-forward` connects
    done = member.execute("sh", "-c", f"{forwarded} --client-key /tmp/key")
    assert done.stdout == "0\n", done.stderr

    def endpoints() -> set[str]:
        path = f"/apis/discovery.k8s.io/v1/namespaces/{NAMESPACE}/endpointslices"
        slices = release.api.must("GET", path)["items"]
        found = [endpoint for each in slices for endpoint in each["endpoints"] or ()]
        return {each["addresses"][0] for each in found if each["conditions"]["ready"]}

    until("the Service", lambda: endpoints() == {each.address for each in release.members()})
    budget = f"/apis/policy/v1/namespaces/{NAMESPACE}/poddisruptionbudgets/{NAME}"
    until(
        "the budget", lambda: release.api.must("GET", budget)["status"]["disruptionsAllowed"] == 1
    )
