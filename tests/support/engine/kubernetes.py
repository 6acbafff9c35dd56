"""Kubernetes on one real node: the control plane, containerd, the kubelet and kube-proxy.

There is no cluster DNS, so pods reach a Service by its address.
"""

from __future__ import annotations

import contextlib
import json
import resource
from collections.abc import Iterator, Sequence
from pathlib import Path

from tests.support.containers.sandbox import GATEWAY, until
from tests.support.engine.commands import daemon, run, succeeds
from tests.support.engine.docker import CACHE, build
from tests.support.servers.apiserver import ApiServer
from tests.support.servers.controllers import controllers, find_program

KUBECTL_FOLDER = CACHE.parent / "programs/kubectl/bin"
SOCKET = "/run/cri/containerd.sock"
CTR = ("ctr", "--address", SOCKET, "--namespace", "k8s.io")
PAUSE = "localhost/pause:1"
POD_NETWORK = "10.244.0.0/24"
API_OPTIONS = (
    f"--advertise-address={GATEWAY}",
    "--endpoint-reconciler-type=lease",
    "--kubelet-preferred-address-types=InternalIP",
)
CONTAINERD = """\
version = 2
root = "{folder}/containerd"
state = "/run/cri"
[grpc]
address = "{socket}"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{pause}"
restrict_oom_score_adj = true
disable_apparmor = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "/usr/lib/cni"
conf_dir = "{folder}/cni"
"""


@contextlib.contextmanager
def single_node(folder: Path, images: Sequence[str]) -> Iterator[ApiServer]:
    """Run a node that has these images of the Docker engine, and write `folder`/kubeconfig."""
    with contextlib.ExitStack() as stack:

        def start(name: str, *options: str) -> None:
            command = (find_program(name), f"--kubeconfig={kubeconfig}", *options)
            stack.enter_context(daemon(folder, *command))

        stack.enter_context(_containerd(folder, images))
        api = ApiServer(folder, GATEWAY, API_OPTIONS)
        stack.callback(api.stop)
        api.start()
        kubeconfig = stack.enter_context(controllers(api, folder, "namespace", "nodelifecycle"))
        oom_score = f"--oom-score-adj={Path('/proc/self/oom_score_adj').read_text().strip()}"
        start("kube-scheduler", "--leader-elect=false", "--secure-port=0")
        start("kubelet", oom_score, *_kubelet_options(folder))
        until("the node", lambda: _accepts_pods(api))
        start(
            "kube-proxy", oom_score, "--conntrack-max-per-core=0", f"--cluster-cidr={POD_NETWORK}"
        )
        until("kube-proxy", lambda: "default/kubernetes:https" in run("iptables-save"))
        yield api


@contextlib.contextmanager
def _containerd(folder: Path, images: Sequence[str]) -> Iterator[None]:
    addresses = {"type": "host-local", "subnet": POD_NETWORK}
    bridge = {"type": "bridge", "isDefaultGateway": True, "hairpinMode": True, "ipam": addresses}
    (folder / "cni").mkdir()
    network = {"cniVersion": "1.0.0", "name": "pods", "plugins": [bridge]}
    (folder / "cni/pods.conflist").write_text(json.dumps(network))
    config = folder / "containerd.toml"
    config.write_text(CONTAINERD.format(folder=folder, socket=SOCKET, pause=PAUSE))
    build(PAUSE, 'FROM localhost/debian\nENTRYPOINT ["sleep", "infinity"]')
    with daemon(folder, "containerd", "--config", config):
        until("containerd", lambda: succeeds(*CTR, "version"))
        archive = folder / "images.tar"
        run("docker", "save", "--output", archive, PAUSE, *images)
        run(*CTR, "images", "import", archive)
        archive.unlink()
        yield


def _kubelet_options(folder: Path) -> list[str]:
    config = {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "containerRuntimeEndpoint": f"unix://{SOCKET}",
        "volumePluginDir": str(folder / "plugins"),
        # Only the test and its pods can reach the kubelet.
        "authentication": {"anonymous": {"enabled": True}, "webhook": {"enabled": False}},
        "authorization": {"mode": "AlwaysAllow"},
        # The kubelet must accept the machine as it is.
        "protectKernelDefaults": True,
        "maxOpenFiles": resource.getrlimit(resource.RLIMIT_NOFILE)[0],
        "failSwapOn": False,
        # A deleted image could not be pulled again.
        "imageGCHighThresholdPercent": 100,
        "evictionHard": {"memory.available": "100Mi"},
    }
    (folder / "kubelet.json").write_text(json.dumps(config))
    paths = (f"--config={folder}/kubelet.json", f"--cert-dir={folder}/pki")
    return [*paths, "--root-dir=/run/kubelet", f"--node-ip={GATEWAY}"]


def _accepts_pods(api: ApiServer) -> bool:
    return any(not node["spec"].get("taints") for node in api.must("GET", "/api/v1/nodes")["items"])
