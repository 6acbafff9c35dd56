"""A real Kubernetes API server, backed by a real etcd.

`install.sh kube-apiserver` installs the program. No kubelet or controller runs;
`tests/support/containers/` adds those.
"""

from __future__ import annotations

import contextlib
import json
import signal
import ssl
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import yaml

from bench.harness import programs
from bench.harness.etcd import EtcdCluster
from bench.harness.ports import free_port
from tests.support.servers.certificates import Authority
from tests.support.waiting import block_until

READY_S = 120.0
ADMIN_TOKEN = "token-of-the-administrator"
NAMESPACE = "tenure-test"
SERVICE_ADDRESS = "10.0.0.1"  # where the pods of a real node connect
MANIFEST = Path(__file__).parents[3] / "examples" / "kubernetes" / "lease-rbac.yaml"


def program() -> str:
    """Return the path of the API server. Raises RuntimeError when it is not installed."""
    found = programs.find("kube-apiserver")
    if found is None:
        raise RuntimeError("kube-apiserver is not installed: run `make test-kubernetes`")
    return found


class ApiServer:
    """An API server and its own etcd, in `folder`. It listens on `address`."""

    def __init__(
        self, folder: Path, address: str = "127.0.0.1", options: Sequence[str] = ()
    ) -> None:
        self.etcd = EtcdCluster(folder, options=["--unsafe-no-fsync"])
        self.process: subprocess.Popen[bytes] | None = None
        self.port = free_port()
        self.address = address
        self.url = f"https://{address}:{self.port}"
        self._folder = folder
        self._options = options
        self._log = folder / "apiserver.log"
        self.authority = Authority(folder, key_ids=False)
        self.ca_file = self.authority.file
        self.admin_token_file = self.token_file("admin", ADMIN_TOKEN)

    def start(self) -> ApiServer:
        """Start both, wait until the server is ready, and create the namespace and role."""
        key = self._folder / "service-accounts.key"
        subprocess.run(
            ["openssl", "genrsa", "-out", str(key), "2048"], check=True, capture_output=True
        )
        tokens = self._folder / "tokens.csv"
        tokens.write_text(f'{ADMIN_TOKEN},admin,1,"system:masters"\n')
        self.etcd.start()
        self._start(key, tokens)
        self.create_namespace(NAMESPACE)
        return self

    def _start(self, key: Path, tokens: Path) -> None:
        certificate, certificate_key = self.authority.issue(
            "apiserver", "/CN=apiserver", self.address, SERVICE_ADDRESS
        )
        self._command = [
            program(),
            f"--etcd-servers={self.etcd.servers[0].url}",
            f"--bind-address={self.address}",
            f"--secure-port={self.port}",
            f"--cert-dir={self._folder / 'certs'}",
            f"--tls-cert-file={certificate}",
            f"--tls-private-key-file={certificate_key}",
            f"--client-ca-file={self.ca_file}",
            "--feature-gates=CoordinatedLeaderElection=true",  # adds fields to a Lease's spec
            "--runtime-config=coordination.k8s.io/v1beta1=true",
            "--service-account-issuer=https://kubernetes.default.svc",
            f"--service-account-signing-key-file={key}",
            f"--service-account-key-file={key}",
            f"--token-auth-file={tokens}",
            "--authorization-mode=RBAC",
            "--service-cluster-ip-range=10.0.0.0/24",
            "--advertise-address=127.0.0.1",
            "--endpoint-reconciler-type=none",
            "--enable-priority-and-fairness=false",
            *self._options,  # a repeated option replaces the earlier one
        ]
        self._launch()

    def _launch(self) -> None:
        with self._log.open("ab") as log:
            self.process = subprocess.Popen(
                self._command, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        give_up_at = time.monotonic() + READY_S
        while not self._is_ready():
            if self.process.poll() is not None or time.monotonic() > give_up_at:
                raise RuntimeError(f"the API server is not ready: {self._log.read_text()[-2000:]}")
            time.sleep(0.1)

    def restart(self) -> None:
        """Kill the server and start it again. The data in etcd survives."""
        self._kill()
        self._launch()

    def signal(self, number: signal.Signals) -> None:
        assert self.process is not None
        self.process.send_signal(number)

    def stop(self) -> None:
        """Stop both processes."""
        self._kill()
        self.etcd.stop()

    def _kill(self) -> None:
        if self.process is not None:
            with contextlib.suppress(ProcessLookupError):
                self.process.kill()
            self.process.wait()
            self.process = None

    def _is_ready(self) -> bool:
        try:
            return self.call("GET", "/readyz", raw=True)[0] == 200
        except OSError:
            return False

    # Requests as the administrator

    def call(
        self, method: str, path: str, body: object = None, *, raw: bool = False
    ) -> tuple[int, Any]:
        """Send a request and return its status and body."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        kind = "strategic-merge-patch+json" if method == "PATCH" else "json"
        request = urllib.request.Request(
            self.url + path,
            data=None if body is None else json.dumps(body).encode(),
            method=method,
            headers={
                "Authorization": f"Bearer {ADMIN_TOKEN}",
                "Content-Type": f"application/{kind}",
            },
        )
        opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
        )
        try:
            with opener.open(request, timeout=30.0) as answer:
                text = answer.read()
                return answer.status, text if raw else json.loads(text)
        except urllib.error.HTTPError as error:
            with error:
                text = error.read()
            return error.code, text if raw else json.loads(text)

    def create_namespace(self, name: str) -> None:
        """Create a namespace with the objects of `examples/kubernetes/lease-rbac.yaml`."""
        self.must("POST", "/api/v1/namespaces", {"metadata": {"name": name}})
        places = {
            "ServiceAccount": f"/api/v1/namespaces/{name}/serviceaccounts",
            "Role": f"/apis/rbac.authorization.k8s.io/v1/namespaces/{name}/roles",
            "RoleBinding": f"/apis/rbac.authorization.k8s.io/v1/namespaces/{name}/rolebindings",
        }
        for document in yaml.safe_load_all(MANIFEST.read_text()):
            if document["kind"] == "RoleBinding":
                # kubectl fills this in from --namespace.
                document["subjects"][0]["namespace"] = name
            self.must("POST", places[document["kind"]], document)
        self.wait_for_role(name)

    def wait_for_role(self, namespace: str) -> None:
        """Wait until the account may update Leases. The authorizer reads roles from a cache."""
        leases = {"group": "coordination.k8s.io", "resource": "leases", "namespace": namespace}
        spec = {
            "user": f"system:serviceaccount:{namespace}:tenure",
            "resourceAttributes": leases | {"verb": "update"},
        }
        path = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
        block_until(
            lambda: self.must("POST", path, {"spec": spec})["status"]["allowed"], "the role"
        )

    def must(self, method: str, path: str, body: object = None) -> Any:
        """Send a request and return its body, raising on an error status."""
        status, answer = self.call(method, path, body)
        if status >= 300:
            raise RuntimeError(f"{method} {path}: {status} {answer}")
        return answer

    def service_token(self, namespace: str = NAMESPACE, account: str = "tenure") -> str:
        """Return a service account token, as a pod would have."""
        path = f"/api/v1/namespaces/{namespace}/serviceaccounts/{account}/token"
        body = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {}}
        token: str = self.must("POST", path, body)["status"]["token"]
        return token

    def token_file(self, name: str, token: str) -> Path:
        """Write a token file atomically, as the kubelet does, and return its path."""
        file = self._folder / f"{name}.token"
        new = file.with_suffix(".new")
        new.write_text(token)
        new.replace(file)
        return file

    def store_url(self, token_file: Path, namespace: str = NAMESPACE) -> str:
        """Return the URL for `lease.from_url`."""
        return (
            f"kubernetes://{namespace}?server={self.url}&token_file={token_file}"
            f"&ca_file={self.ca_file}"
        )

    def __enter__(self) -> ApiServer:
        return self.start()

    def __exit__(self, *_: object) -> None:
        self.stop()
