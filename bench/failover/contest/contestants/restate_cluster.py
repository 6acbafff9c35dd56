# mypy: disable-error-code="import-not-found, misc, untyped-decorator"
"""Three Restate nodes with replication 2 and default timings, and a service beside each node.

The scheduler is a virtual object that sends itself a delayed call. A node contacts its makers' site
at its start even without telemetry, which fails because the emulated hosts have no route out.
"""

import contextlib
import http.client
import json
import secrets
import time
from collections import deque
from collections.abc import Callable, Iterable
from datetime import timedelta
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bench.failover.contest import acts
from bench.failover.contest.contestants.base import START_TIMEOUT_S, Contestant
from bench.harness.environments import Peer

if TYPE_CHECKING:
    from bench.failover.contest.deployment import Deployment

NODE_PORT, INGRESS_PORT, ADMIN_PORT, SERVICE_PORT = 5122, 8080, 9070, 9080
ATTEMPT_TIMEOUT_S, CALL_TIMEOUT_S, RETRY_S = 1.0, 60.0, 0.05
# Equal keys share a partition, so a fault of the scheduler's node also hits the counter.
TICK, ADD = "/Scheduler/one/tick/send", "/Counter/one/add"
SETTINGS = """
node-name = "{replica}"
bind-ip = "{address}"
advertised-host = "{address}"
listen-mode = "tcp"
auto-provision = {provisions}
default-replication = 2
default-num-partitions = 3  # The default of 24 is meant for more cores.
disable-telemetry = true
log-format = "compact"
log-disable-ansi-codes = true
admin.disable-web-ui = true
metadata-client.addresses = {nodes}
"""


class RestateCluster(Contestant):
    """The nodes replicate their own store, so there is no other server."""

    peer = Peer(
        name="restate",
        requirement="restate-sdk>=1.5.5,<1.6 granian>=3.0,<4",
        npm="@restatedev/restate-server@~1.8.1",
        programs=("npm",),
    )
    library = "restate-sdk"
    has_calls = True
    replaces_blocked_code = False  # Its inactivity and abort timeouts are 1 and 10 minutes.
    settle_s = 30.0  # A node that returns gets its partitions back, and then their logs.

    def start(self, deployment: Deployment) -> None:
        environment = Path(deployment.python).parents[1]
        [binary] = environment.glob("node_modules/@restatedev/*/bin/restate-server")
        service = [deployment.python, "-m", "granian", "--interface", "asginl", "--http", "2"]
        service += ["--no-ws", "--loop", "uvloop", "--host", "127.0.0.1"]
        service += ["--port", str(SERVICE_PORT), "--factory", f"{__name__}:create_app"]
        addresses = list(deployment.addresses.values())
        nodes = json.dumps([f"http://{address}:{NODE_PORT}" for address in addresses])
        for replica, address in deployment.addresses.items():
            provisions = json.dumps(address == addresses[0])
            file = deployment.directory / f"{replica}.toml"
            file.write_text(
                SETTINGS.format(
                    replica=replica, address=address, provisions=provisions, nodes=nodes
                )
            )
            node = ["env", "DO_NOT_TRACK=1", "RUST_BACKTRACE=0", str(binary)]
            node += ["--config-file", str(file), "--base-dir", str(deployment.directory / "data")]
            deployment.deploy(replica, node, service)
        content = {"uri": f"http://127.0.0.1:{SERVICE_PORT}"}
        deployment.wait(
            "Restate registers the service",
            lambda: _post(addresses[0], ADMIN_PORT, "/deployments", content, timeout_s=10.0),
            START_TIMEOUT_S,
        )

    def is_ready(self, deployment: Deployment) -> bool:
        return all(
            _post(address, INGRESS_PORT, ADD, 0) for address in deployment.addresses.values()
        )

    def connect(self, deployment: Deployment) -> Callable[[], int]:
        ingress = Ingress(deployment.addresses.values())
        ingress.call(TICK, 1)
        return lambda: int(ingress.call(ADD, 1))


class Ingress:
    """A client that stays with a node while it replies, and otherwise tries the next one."""

    def __init__(self, addresses: Iterable[str]) -> None:
        self._addresses = deque(addresses)

    def call(self, path: str, content: object) -> bytes:
        """Repeat a request under one idempotency key. Raises `TimeoutError`."""
        key = secrets.token_hex(16)
        until_s = time.monotonic() + CALL_TIMEOUT_S
        while time.monotonic() < until_s:
            if reply := _post(self._addresses[0], INGRESS_PORT, path, content, key):
                return reply
            self._addresses.rotate()
            time.sleep(RETRY_S)
        raise TimeoutError(f"no node replied to {path} within {CALL_TIMEOUT_S:g} s")


def _post(
    address: str,
    port: int,
    path: str,
    content: object,
    key: str = "",
    timeout_s: float = ATTEMPT_TIMEOUT_S,
) -> bytes | None:
    """Return the body of a successful reply, and otherwise None."""
    headers = {"content-type": "application/json"} | ({"idempotency-key": key} if key else {})
    connection = http.client.HTTPConnection(address, port, timeout=timeout_s)
    with contextlib.closing(connection), contextlib.suppress(OSError, http.client.HTTPException):
        connection.request("POST", path, json.dumps(content), headers)
        reply = connection.getresponse()
        if reply.status < 300:
            return reply.read()
    return None


def create_app() -> Any:
    """Return the service as an ASGI application."""
    import restate

    recorder = acts.Recorder()
    scheduler = restate.VirtualObject("Scheduler")
    counter = restate.VirtualObject("Counter")

    @scheduler.handler()
    async def tick(context: restate.ObjectContext, number: int) -> None:
        async def act() -> None:
            recorder.act(number)

        await context.run_typed("act", act)
        delay = timedelta(seconds=acts.TICK_S)
        context.object_send(tick, context.key(), number + 1, send_delay=delay)

    @counter.handler()
    async def add(context: restate.ObjectContext, amount: int) -> int:
        total: int = (await context.get("total") or 0) + amount
        context.set("total", total)
        return total

    return restate.app([scheduler, counter])
