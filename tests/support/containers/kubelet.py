"""A stand-in for the scheduler and the kubelet, which runs the Pods of a real API server.

It runs each Pod's container in a `Sandbox`, probes it, reports its status, restarts it and ends it
within its grace period. It ignores sidecars, resources, seccomp profiles and scheduling
constraints, and its restart delay is a constant.
"""

from __future__ import annotations

import math
import signal
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from tests.support.containers.image import Image
from tests.support.containers.pod_files import PodFiles, expand
from tests.support.containers.sandbox import Sandbox
from tests.support.servers.apiserver import ApiServer

NODE = "node"
POLL_S = 0.25
RESTART_S = 1.0
SYNC_S = 2.0


@dataclass
class Probe:
    """An HTTP probe. `passes` is None until one of its thresholds is reached."""

    spec: dict
    port: int
    due: float = 0.0
    failures: int = 0
    passes: bool | None = None

    def run_if_due(self, sandbox: Sandbox) -> bool | None:
        if time.monotonic() >= self.due:
            self.due = time.monotonic() + self.spec["periodSeconds"]
            path, timeout_s = self.spec["httpGet"]["path"], self.spec["timeoutSeconds"]
            status, _ = sandbox.get(self.port, path, timeout_s)
            self.failures = 0 if 200 <= status < 400 else self.failures + 1
            if not 0 < self.failures < self.spec["failureThreshold"]:
                self.passes = not self.failures
        return self.passes


class Pod:
    """One Pod, from its binding to its deletion. `exit_codes` has one entry per container run."""

    def __init__(self, api: ApiServer, pod: dict, image: Image, sandbox: Sandbox) -> None:
        self.sandbox = sandbox
        self.is_ready = False
        self.is_deleted = False
        self.exit_codes: list[int] = []
        self._api = api
        self._image = image
        self._spec = pod["spec"]
        (self._container,) = pod["spec"]["containers"]
        self._path = f"/api/v1/namespaces/{pod['metadata']['namespace']}/pods/{sandbox.name}"
        pod["status"]["podIP"] = sandbox.address
        self._files = PodFiles(api, pod, sandbox.folder)

    def run(self, stopped: threading.Event) -> None:
        """Run the container, again and again, until the Pod is deleted or `stopped` is set."""
        binding = {"metadata": {"name": self.sandbox.name}, "target": {"name": NODE}}
        if self._api.call("POST", f"{self._path}/binding", binding)[0] in (404, 409):
            self.is_deleted = True  # before it was scheduled
            return
        mounts = self._files.mounts()
        security = self._spec["securityContext"] | self._container["securityContext"]
        user = [security["runAsUser"], security["runAsGroup"], security["fsGroup"]]
        while not self.is_deleted and not stopped.is_set():
            environment = self._files.environment()
            command = self._container.get("command", self._image.entrypoint)
            command = [expand(word, environment) for word in command + self._container["args"]]
            self.sandbox.start(self._image, command, environment, mounts, user=user)
            self._report(is_ready=False)
            self._probe(stopped)
            self._terminate(stopped)
            self._report(is_ready=False)
            if not self.is_deleted:
                stopped.wait(RESTART_S)
        self.sandbox.close()
        self._api.call("DELETE", f"{self._path}?gracePeriodSeconds=0")

    def lose(self) -> None:
        """Delete the Pod as if its node had lost power: no packet and no restart follows."""
        self.sandbox.unplug()
        self.is_deleted = True
        self.sandbox.signal(signal.SIGKILL)

    def _probe(self, stopped: threading.Event) -> None:
        """Return when the container has exited or must be stopped."""
        ports = {port["name"]: port["containerPort"] for port in self._container["ports"]}
        specs = (self._container[f"{kind}Probe"] for kind in ("startup", "readiness", "liveness"))
        startup, readiness, liveness = (Probe(s, ports[s["httpGet"]["port"]]) for s in specs)
        sync_at = time.monotonic() + SYNC_S
        while self.sandbox.exit_code is None and not self.is_deleted and not stopped.wait(0.1):
            if startup.passes or startup.run_if_due(self.sandbox):
                if bool(readiness.run_if_due(self.sandbox)) != self.is_ready:
                    self._report(is_ready=not self.is_ready)
                liveness.run_if_due(self.sandbox)
            if startup.passes is False or liveness.passes is False:
                return
            if time.monotonic() >= sync_at:
                sync_at = time.monotonic() + SYNC_S
                self._files.refresh_secrets()

    def _terminate(self, stopped: threading.Event) -> None:
        kill_at = time.monotonic() + self._spec["terminationGracePeriodSeconds"]
        if self.sandbox.exit_code is None and "lifecycle" in self._container:
            stopped.wait(self._container["lifecycle"]["preStop"]["sleep"]["seconds"])
        term_at = 0.0
        while self.sandbox.exit_code is None:
            if stopped.is_set() or time.monotonic() >= kill_at:
                self.sandbox.signal(signal.SIGKILL)
            elif time.monotonic() >= term_at and self.sandbox.pids():
                term_at = math.inf
                self.sandbox.signal(signal.SIGTERM)
            time.sleep(0.05)
        self.exit_codes.append(self.sandbox.exit_code)

    def _report(self, *, is_ready: bool) -> None:
        now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
        status = {
            "phase": "Running",
            "podIP": self.sandbox.address,
            "podIPs": [{"ip": self.sandbox.address}],
            "conditions": [
                {"type": kind, "status": str(is_ready), "lastTransitionTime": now}
                for kind in ("ContainersReady", "Ready")
            ],
        }
        code, reply = self._api.call("PATCH", f"{self._path}/status", {"status": status})
        assert code in (200, 404), reply
        self.is_ready = is_ready


class Kubelet:
    """Runs all Pods with `image`, each in a thread. Use it as a context manager.

    `pods` keeps every Pod that ever existed, by name.
    """

    def __init__(self, api: ApiServer, image: Image, folder: Path) -> None:
        self.pods: dict[str, Pod] = {}
        self._api = api
        self._image = image
        self._folder = folder
        self._stopped = threading.Event()
        self._threads: list[threading.Thread] = []
        self._errors: list[Exception] = []

    def __enter__(self) -> Kubelet:
        self._api.must("POST", "/api/v1/nodes", {"metadata": {"name": NODE}})
        self._spawn(self._follow)
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        for thread in self._threads:  # the first one is the only one that adds to the list
            thread.join()
        for pod in self.pods.values():
            pod.sandbox.close()

    def check(self) -> None:
        """Raise the first error of any of the threads."""
        if self._errors:
            raise self._errors[0]

    def _spawn(self, work: Callable[[threading.Event], None]) -> None:
        def run() -> None:
            try:
                work(self._stopped)
            except Exception as error:  # noqa: BLE001 - `check` raises it in the test's thread
                self._errors.append(error)

        self._threads.append(threading.Thread(target=run, daemon=True))
        self._threads[-1].start()

    def _follow(self, stopped: threading.Event) -> None:
        while not stopped.wait(POLL_S):
            items = self._api.must("GET", "/api/v1/pods")["items"]
            wanted = {
                item["metadata"]["name"]: item
                for item in items
                if "deletionTimestamp" not in item["metadata"]
            }
            for name in self.pods.keys() - wanted.keys():
                self.pods[name].is_deleted = True
            for name in sorted(wanted.keys() - self.pods.keys()):
                sandbox = Sandbox(self._folder / name, name, len(self.pods))
                pod = Pod(self._api, wanted[name], self._image, sandbox)
                self.pods = self.pods | {name: pod}  # a copy, because other threads iterate
                self._spawn(pod.run)
