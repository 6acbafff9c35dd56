"""The chart on a real kubelet, while a client in another pod calls it through the Service."""

from __future__ import annotations

import contextlib
import json
import os
import re
import statistics
import string
from pathlib import Path
from typing import NamedTuple

import pytest
import yaml

from tests.deployment.engine import shop
from tests.deployment.engine.acts import LEASE_TTL_S, Acts
from tests.deployment.engine.calls import Calls
from tests.deployment.engine.replies import Replies
from tests.deployment.records import cluster_of
from tests.deployment.release import CHART, CORE, NAME, NAMESPACE, PASSWORD_FILE, helm
from tests.docs.pages import block
from tests.support.containers.sandbox import http_get, until
from tests.support.engine.commands import run
from tests.support.engine.docker import build
from tests.support.engine.kubernetes import CTR, KUBECTL_FOLDER, single_node

pytestmark = pytest.mark.containers

HERE = Path(__file__).parent
# Without a proof of the crash, entities wait at least for the end of contact, which is 2.5 s.
NO_TIMEOUT_S = 2.0
GUARDING = "guarding the members of a directory"
RELEASED = "released the lease of an exited process.*/singleton/"
FENCED = "(?s:self-fencing is armed.*)member exited.*self-fencing"
# Only the supervisor's child has this flag. With the brackets, the shell does not find itself.
PAUSE_THE_MEMBER = "kill -STOP $(grep -ls 'guard-f[d]' /proc/[0-9]*/cmdline | cut -d/ -f3)"
VALUES = {
    "app": "shop",
    "image": {"repository": "localhost/shop", "tag": "1", "pullPolicy": "Never"},
    "journal": {"existingSecret": "database"},
    "service": {"port": 25520},
    "resources": {"limits": {"memory": "512Mi"}},
}


@pytest.mark.parametrize("strategy", [{}, {"downing": "store"}], ids=["default", "store"])
def test_every_call_counts_once_through_changes_and_faults(api, home, namespace, strategy) -> None:
    helm(home, "install", NAME, CHART, values=VALUES | strategy)
    cluster = settle(api, 3)
    calls = start_load(api)

    def check(replicas: int) -> None:
        assert settle(api, replicas) == cluster
        calls.wait_for_progress()

    def upgrade(**values: object) -> None:
        helm(home, "upgrade", NAME, CHART, "--reuse-values", values=values)

    check(3)
    for member in members(api).values():
        view = json.loads(member.get(8550, "/cluster")[1])
        assert view["downing"]["strategy"] == strategy.get("downing", "witness-majority")
        assert view["self_fencing"]
        assert member.get(8550, "/entities?type=account")[0] == 401
    assert "account" in tenure("status")
    check_restrictions()
    upgrade(image={"tag": "2"})
    check(3)
    assert {execute(name, "printenv", "RELEASE") for name in members(api)} == {"2\n"}
    for replicas in (4, 2):
        upgrade(replicas=replicas)
        check(replicas)
    assert [member.restarts for member in members(api).values()] == [0, 0]

    kubectl("delete", "pod", json.loads(tenure("ask", "takings", "host")), "--force")
    check(2)

    # A forced deletion still sends SIGTERM. Here no process can hand anything over.
    host = json.loads(tenure("ask", "takings", "host"))
    run(*CTR, "tasks", "kill", "--all", "--signal=KILL", members(api)[host].container)
    until("the restart", lambda: members(api)[host].restarts == 1)
    check(2)

    execute("load", "sh", "-c", "kill 1")
    totals = calls.audit()
    for replicas in (0, 1):  # the new member has only the journal
        upgrade(replicas=replicas)
        until("the pods", lambda count=replicas: len(members(api)) == count)
    settle(api, 1)
    assert {name: int(tenure("ask", name, "total")) for name in totals} == totals
    assert "account.add" in tenure("state", "history", "account/0")


@pytest.mark.parametrize("store", ["kubernetes", "postgresql"])
def test_the_sidecar_releases_the_lease_of_a_killed_container(api, home, namespace, store) -> None:
    def kill(host: str) -> None:
        run(*CTR, "tasks", "kill", "--all", "--signal=KILL", members(api)[host].container)

    values = VALUES | {"app": "ticker", "settings": {"lease_ttl_s": LEASE_TTL_S}}
    if store == "postgresql":
        address = api.must("GET", "/api/v1/namespaces/default/pods/database")["status"]["podIP"]
        kubectl("create", "secret", "generic", "password", "--from-literal=password=secret")
        url = f"postgresql://app@{address}/app?password_file={PASSWORD_FILE}"
        values["settings"]["store"] = url
        values["databasePassword"] = {"existingSecret": "password"}
    else:
        values["crashGuard"] = {"enabled": False}
    helm(home, "install", NAME, CHART, values=values)
    cluster = settle(api, 3)
    if store == "kubernetes":  # a release without the guard gets it in a rolling update
        helm(home, "upgrade", NAME, CHART, "--reuse-values", "--set=crashGuard.enabled=true")
        assert settle(api, 3) == cluster
    for name in members(api):
        wait_for_sidecar(NAMESPACE, name, GUARDING)

    killed = Acts(lambda: logs(f"{NAMESPACE}_*/member")).check_failover(kill)
    wait_for_sidecar(NAMESPACE, killed, RELEASED)  # and not the restarted member
    until("the restart", lambda: members(api)[killed].restarts == 1)
    assert settle(api, 3) == cluster
    assert '"level": "warning"' not in logs(f"{NAMESPACE}_*/crash-guard")


def test_by_default_a_killed_container_costs_entities_no_timeout(api, home, namespace) -> None:
    helm(home, "install", NAME, CHART, values=VALUES | {"app": "meters"})
    cluster = settle(api, 3)
    replies, waits_s = Replies(lambda: logs(f"{NAMESPACE}_*/member")), []
    for name in members(api):
        wait_for_sidecar(NAMESPACE, name, GUARDING)
    for _ in range(3):  # each pod in turn, so that no restart is delayed
        host = json.loads(tenure("ask", "oldest", "host"))
        kill = (*CTR, "tasks", "kill", "--all", "--signal=KILL", members(api)[host].container)
        survivors = members(api).keys() - {host}
        waits_s.append(replies.longest_wait_s(host, survivors, lambda kill=kill: run(*kill)))
        until("the restart", lambda host=host: members(api)[host].restarts == 1)
        assert settle(api, 3) == cluster
    print("seconds without a reply:", *(f"{each:.2f}" for each in waits_s))  # noqa: T201
    assert statistics.median(waits_s) < NO_TIMEOUT_S  # one stall may not fail the test


def test_the_leaders_page_deploys_a_guarded_and_fenced_poller(api, checkout) -> None:
    def polls() -> list[tuple[str, str]]:
        command = block("docs/leader.md", "logs").replace("| grep polling", "")
        return re.findall(r"pod/(.+?)/member\] polling under token (\d+)", run("sh", "-c", command))

    def pods() -> dict[str, Member]:
        return members(api, "/api/v1/namespaces/poller/pods")

    deploy = block("docs/leader.md", "deploy")
    run("bash", "-ec", deploy, cwd=checkout, env=os.environ | {"IMAGE": "localhost/shop:1"})
    try:
        until("the cluster", lambda: cluster_of(list(pods().values())))
        ((leader, token),) = set(until("a poll", polls))
        wait_for_sidecar("poller", leader, GUARDING)
        run(*CTR, "tasks", "kill", "--all", "--signal=KILL", pods()[leader].container)
        until("the next leader", lambda: any(int(each) > int(token) for _, each in polls()))
        wait_for_sidecar("poller", leader, RELEASED)

        until("the container's return", lambda: cluster_of(list(pods().values())))
        leader, token = max(until("a poll", polls), key=lambda poll: int(poll[1]))
        container = pods()[leader].container
        run("kubectl", "--namespace", "poller", "exec", leader, "--", "sh", "-c", PAUSE_THE_MEMBER)
        until("the exit", lambda: re.search(FENCED, logs(f"poller_{leader}_*/member")))
        until("the next leader", lambda: any(int(each) > int(token) for _, each in polls()))
        until("the member's return", lambda: cluster_of(list(pods().values())))
        assert pods()[leader].container == container  # the supervisor has restarted the member
    finally:
        print(logs("poller_*/*"))  # noqa: T201 - pytest shows it on failure
        run("kubectl", "delete", "namespace", "poller")


@pytest.fixture(scope="module")
def home(tmp_path_factory):
    return tmp_path_factory.mktemp("node")


@pytest.fixture(scope="module")
def api(built_image, home):
    tags = ["localhost/shop:1", "localhost/shop:2"]
    for release, tag in enumerate(tags, 1):
        copy = "COPY meters.py shop.py ticker.py /app/"
        build(tag, f"FROM {built_image}\n{copy}\nENV RELEASE={release}", HERE)
    with single_node(home, [*tags, "postgres:18"]) as api, pytest.MonkeyPatch.context() as patch:
        patch.setenv("KUBECONFIG", str(home / "kubeconfig"))
        patch.setenv("PATH", str(KUBECTL_FOLDER), prepend=os.pathsep)
        yield api


@pytest.fixture
def namespace(api):
    """Create a namespace that admits only restricted pods, with the Secret of a new database."""
    kubectl("create", "namespace", NAMESPACE)
    kubectl("label", "namespace", NAMESPACE, "pod-security.kubernetes.io/enforce=restricted")
    url = f"postgresql://app:secret@{start_pod(api, 'database')}/app"
    kubectl("create", "secret", "generic", "database", f"--from-literal=url={url}")
    yield
    print(kubectl("get", "pods,events"))  # noqa: T201 - pytest shows these on failure
    for log in sorted(Path("/var/log/pods").glob(f"{NAMESPACE}_*/*/*.log")):
        print(log, *log.read_text().splitlines()[-60:], sep="\n")  # noqa: T201
    kubectl("delete", "namespace", NAMESPACE)
    run("kubectl", "delete", "pod", "database")


class Member(NamedTuple):
    address: str | None
    container: str
    restarts: int
    is_ready: bool

    def get(self, port: int, path: str) -> tuple[int, bytes]:
        return http_get(f"http://{self.address}:{port}{path}")


def members(
    api, path: str = f"{CORE}/pods?labelSelector=app.kubernetes.io/instance"
) -> dict[str, Member]:
    found = {}
    for pod in api.must("GET", path)["items"]:
        (status,) = pod["status"].get("containerStatuses", [{}])
        found[pod["metadata"]["name"]] = Member(
            address=pod["status"].get("podIP"),
            container=status.get("containerID", "").removeprefix("containerd://"),
            restarts=status.get("restartCount", 0),
            is_ready=status.get("ready", False) and "deletionTimestamp" not in pod["metadata"],
        )
    return found


def logs(containers: str) -> str:
    """Return what the containers `NAMESPACE_POD_UID/NAME` have printed, also before a restart."""
    texts = []
    for file in Path("/var/log/pods").glob(f"{containers}/*.log"):
        with contextlib.suppress(FileNotFoundError):  # the kubelet deletes those of former pods
            texts.append(file.read_text())
    return "".join(texts)


def wait_for_sidecar(namespace: str, pod: str, pattern: str) -> None:
    until(pattern, lambda: re.search(pattern, logs(f"{namespace}_{pod}_*/crash-guard")))


def settle(api, replicas: int) -> str:
    """Wait until the rollout is complete and its pods are one cluster. Return its id."""
    kubectl("rollout", "status", f"deployment/{NAME}", "--timeout=240s")

    def settled() -> str | None:
        pods = list(members(api).values())
        return cluster_of(pods) if [pod.is_ready for pod in pods] == [True] * replicas else None

    return until("the cluster", settled)


def start_pod(api, name: str, **variables: str) -> str:
    """Start a pod of `neighbours.yaml`, and return its address once it is ready."""
    text = string.Template((HERE / "neighbours.yaml").read_text()).safe_substitute(variables)
    pod = yaml.safe_load(text)[name]
    space = pod["metadata"]["namespace"]
    api.must("POST", f"/api/v1/namespaces/{space}/pods", pod)
    run("kubectl", "wait", "-n", space, f"pod/{name}", "--for=condition=Ready", "--timeout=120s")
    return api.must("GET", f"/api/v1/namespaces/{space}/pods/{name}")["status"]["podIP"]


def start_load(api) -> Calls:
    derive_key = block("docs/kubernetes.md", "client-key")
    run("bash", "-o", "pipefail", "-c", derive_key.replace("--namespace shop", f"-n {NAMESPACE}"))
    service = api.must("GET", f"{CORE}/services/{NAME}")["spec"]["clusterIP"]
    start_pod(api, "load", namespace=NAMESPACE, service=service, command=json.dumps(shop.LOAD))
    return Calls(lambda: api.call("GET", f"{CORE}/pods/load/log", raw=True)[1].decode())


def check_restrictions() -> None:
    shown = execute(f"deployment/{NAME}", "cat", "/proc/1/status", "/proc/1/mounts")
    for line in ("Uid:\t10001", "CapBnd:\t0000000000000000", "NoNewPrivs:\t1", "Seccomp:\t2"):
        assert line in shown
    assert " / overlay ro," in shown


def kubectl(*arguments: str) -> str:
    return run("kubectl", "--namespace", NAMESPACE, *arguments)


def execute(pod: str, *command: str) -> str:
    return kubectl("exec", pod, "--", *command)


def tenure(*arguments: str) -> str:
    return execute(f"deployment/{NAME}", "tenure", *arguments)
