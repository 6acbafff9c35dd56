"""A real kube-controller-manager for an `ApiServer`, which turns Deployments into Pods."""

from __future__ import annotations

import contextlib
import json
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

from bench.harness import programs
from tests.support.servers.apiserver import ADMIN_TOKEN, ApiServer

CONTROLLERS = (
    "deployment",
    "disruption",
    "endpointslice",
    "garbagecollector",
    "replicaset",
    "root-ca-cert-publisher",
    "serviceaccount",
)


def find_program(name: str) -> str | None:
    """Return a program of Kubernetes, which is installed beside the API server."""
    api_server = programs.find("kube-apiserver")
    return shutil.which(name) or (api_server and shutil.which(name, path=Path(api_server).parent))


@contextlib.contextmanager
def controllers(api: ApiServer, folder: Path, *others: str) -> Iterator[Path]:
    """Run `CONTROLLERS` and `others`, and yield the administrator's kubeconfig."""
    cluster = {"server": api.url, "certificate-authority": str(api.ca_file)}
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": "test", "cluster": cluster}],
        "users": [{"name": "admin", "user": {"token": ADMIN_TOKEN}}],
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}],
        "current-context": "test",
    }
    kubeconfig = folder / "kubeconfig"
    kubeconfig.touch(0o600)
    kubeconfig.write_text(json.dumps(config))
    command = [
        find_program("kube-controller-manager"),
        f"--kubeconfig={kubeconfig}",
        f"--controllers={','.join(CONTROLLERS + others)}",
        f"--root-ca-file={api.ca_file}",
        "--leader-elect=false",
        "--secure-port=0",
    ]
    with (folder / "controllers.log").open("ab") as log:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    try:
        yield kubeconfig
    finally:
        process.kill()
        process.wait()
