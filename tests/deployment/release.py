"""A release of the chart in a real control plane, and the operations of its operator."""

from __future__ import annotations

import base64
import contextlib
import json
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

from bench.harness import programs
from tests.deployment.records import cluster_of
from tests.style.sources import ROOT
from tests.support.containers.image import Image
from tests.support.containers.kubelet import Kubelet, Pod
from tests.support.containers.sandbox import GATEWAY, Sandbox, private_network, until
from tests.support.servers.apiserver import ApiServer
from tests.support.servers.controllers import controllers
from tests.support.servers.postgresql import PASSWORD, Postgresql

CHART = ROOT / "examples/helm/tenure"
NAME, NAMESPACE = "shop", "production"
CORE = f"/api/v1/namespaces/{NAMESPACE}"
KEY = f"{CORE}/secrets/{NAME}-cluster-key"
PASSWORD_FILE = "/etc/tenure-database/password"
IMAGE = {"repository": "registry.example.com/shop", "tag": "1"}


def helm(folder: Path, *arguments: str | Path, values: dict | None = None) -> str:
    """Run helm with `folder` as its home. Raises `RuntimeError` with its output if it fails."""
    done = subprocess.run(
        [programs.find("helm"), *arguments, "--namespace", NAMESPACE]
        + ([] if values is None else ["--values", "-"]),
        input=json.dumps(values),
        env={"PATH": os.environ["PATH"], "HOME": folder, "KUBECONFIG": folder / "kubeconfig"},
        capture_output=True,
        text=True,
        timeout=120,
    )
    if done.returncode:
        raise RuntimeError(done.stdout + done.stderr)
    return done.stdout


class Release:
    """The release `NAME`, whose journal is in the Secret `database`."""

    def __init__(self, api: ApiServer, kubelet: Kubelet, folder: Path) -> None:
        self.api = api
        self.kubelet = kubelet
        self._folder = folder
        database = {"existingSecret": "database"}
        self._values: dict = {"image": IMAGE, "journal": database, "databasePassword": database}

    def apply(self, **values: object) -> None:
        """Install or upgrade the release, with these values in addition to the previous ones."""
        self._values |= values
        helm(self._folder, "upgrade", "--install", NAME, CHART, values=self._values)

    def roll_back(self, revision: int) -> None:
        helm(self._folder, "rollback", NAME, str(revision))

    def pods(self) -> list[Pod]:
        """Return the Pods that are not deleted."""
        return [pod for pod in self.kubelet.pods.values() if not pod.is_deleted]

    def members(self) -> list[Sandbox]:
        return [pod.sandbox for pod in self.pods()]

    def settle(self) -> str:
        """Wait until the rollout is complete and its Pods are one cluster. Return its id."""

        def settled() -> str | None:
            self.kubelet.check()
            path = f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments/{NAME}"
            deployment = self.api.must("GET", path)
            status, wanted = deployment["status"], deployment["spec"]["replicas"]
            counts = {status.get(key) for key in ("replicas", "updatedReplicas", "readyReplicas")}
            counts.add(len(self.api.must("GET", f"{CORE}/pods")["items"]))
            counts.add(sum(pod.is_ready for pod in self.pods()))
            is_current = status.get("observedGeneration") == deployment["metadata"]["generation"]
            return cluster_of(self.members()) if is_current and counts == {wanted} else None

        # A rollout replaces one Pod at a time.
        return until("the rollout", settled, stages=max(1, len(self.pods())))

    def key(self) -> str:
        return base64.b64decode(self.api.must("GET", KEY)["data"]["cluster.key"]).decode()

    def logs(self) -> str:
        """Return the lines of all Pods, each followed by its Pod's address, in order of time."""
        sandboxes = [pod.sandbox for pod in self.kubelet.pods.values()]
        lines = [f"{line} {each.address}" for each in sandboxes for line in each.log.splitlines()]
        return "\n".join(sorted(lines))


@contextlib.contextmanager
def control_plane(image: Image, folder: Path) -> Iterator[Release]:
    """Start Kubernetes and PostgreSQL in a private network, with nothing installed yet."""
    with contextlib.ExitStack() as stack:
        stack.enter_context(private_network())
        api = ApiServer(folder, GATEWAY)
        stack.callback(api.stop)
        api.start()
        stack.enter_context(controllers(api, folder))
        database = stack.enter_context(Postgresql(tcp=True, address=GATEWAY))
        api.must("POST", "/api/v1/namespaces", {"metadata": {"name": NAMESPACE}})
        url = database.url(f"password_file={PASSWORD_FILE}")
        url = f"postgresql://app@{url.partition('@')[2]}"  # only the file has the password
        secret = {
            "metadata": {"name": "database"},
            "stringData": {"url": url, "password": PASSWORD},
        }
        api.must("POST", f"{CORE}/secrets", secret)
        root_ca = f"{CORE}/configmaps/kube-root-ca.crt"
        until("the controllers", lambda: api.call("GET", root_ca)[0] == 200)
        release = Release(api, stack.enter_context(Kubelet(api, image, folder / "pods")), folder)
        stack.callback(lambda: print(release.logs()))  # noqa: T201 - pytest shows it on failure
        yield release
