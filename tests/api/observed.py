"""Run members and collect the names that they expose: metrics, JSON keys and history events."""

from __future__ import annotations

import http.client
import json

from prometheus_client.parser import text_string_to_metric_families

from bench.harness.ports import free_port
from bench.harness.processes import Members
from examples import carts, counter
from node import (
    Actor,
    BlockingClient,
    Entity,
    Limit,
    PersistentActor,
    Run,
    Settings,
    SqlOutbox,
    command,
    job,
)
from node.testkit import World
from tests.api.surface import json_keys

LATE_METRICS = ("method_calls_total", "method_duration_seconds_sum", "sql_calls_waiting")


def setup(system):
    """The `--app` of the observed member: one singleton and one sharded type."""
    counter.setup(system)
    carts.setup(system)


def setup_with_journal(system):
    """The same, and one persistent actor, a limit and the reader of SQL calls."""
    Limit("observed", running=1)
    setup(system)
    system.host(SqlOutbox)
    system.spawn(_Persistent, persistence_id="observed", name="observed").tell("a first call")
    # No member has this role, so the projection adds its metrics but no instance.
    system.cluster.projections.start(name="view", source="observed", handler=len, role="absent")


class _Persistent(PersistentActor[int]):
    def __init__(self):
        self.state = 0

    def apply(self, _event):
        self.state += 1

    def receive(self, _message):
        pass


def request(member, route):
    """The status and body of `route`, such as `GET /cluster`."""
    connection = http.client.HTTPConnection(member.http, timeout=20)
    try:
        connection.request(*route.split())
        response = connection.getresponse()
        return response.status, response.read().decode()
    finally:
        connection.close()


def wait_for_metrics(members, member):
    """Wait for the first call of `setup_with_journal`, and the first count of its SQL calls."""

    def has_metrics():
        request(member, "GET /work")  # this counts them at once
        text = request(member, "GET /metrics")[1]
        return all(f"\ntenure_{name}" in text for name in LATE_METRICS)

    members.wait("the late metrics appear", has_metrics, 60)


def observe_member(directory, routes, *flags, app="setup"):
    """Request `routes` in order from a real member. The last route must make it leave."""
    flags += ("--protection", "downing+lease", "--lease", f"sqlite://{directory}/leases.db")
    with Members(directory) as members:
        member = members.start(
            "a", port=free_port(), app=f"{__name__}:{app}", http=True, arguments=flags
        )
        members.wait(
            "the singleton and the shard coordinator start",
            lambda: len(member.seen("started")) >= 2 and member.seen("term"),
            60,
        )
        if app == setup_with_journal.__name__:
            wait_for_metrics(members, member)
        answers = {route: request(member, route) for route in routes}
        exit_code = members.wait_end(member)
    families = text_string_to_metric_families(answers["GET /metrics"][1])
    return {
        "exit_code": exit_code,
        "statuses": {route: status for route, (status, _) in answers.items()},
        "json_keys": {
            route: sorted(json_keys(json.loads(body)))
            for route, (_, body) in answers.items()
            if route not in ("GET /metrics", "GET /", "GET /dashboard/state")
        },
        "metrics": {
            family.name: {
                "type": family.type,
                "samples": sorted({" ".join([one.name, *one.labels]) for one in family.samples}),
            }
            for family in families
            if family.name.startswith("tenure_")
        },
    }


def observe_history(directory):
    """The lines that three simulated members write during a start, a partition and a leave."""
    path = directory / "history"
    settings = Settings(protection="downing", history=str(path))
    with World(seed=1, nodes="a b c", setup=setup, settings=settings) as world:
        world.until_all_up().run_for(s=5)
        cart = world.system("b").cluster.sharding.get("cart")
        world.run(cart.ask(carts.AddItem("c-1", "book")), node="b")
        world.partition("a | b c")
        world.run_for(s=30)
        world.leave("b")
        world.run_for(s=30)
    return [json.loads(line) for line in path.read_text().splitlines()]


class _Exposed(Actor):
    def __init__(self, contexts):
        self.contexts = contexts

    def pre_start(self):
        self.contexts.append(self.context)


class _Called(Entity[None], name="api-called"):
    @command
    def change(self) -> None: ...

    @job
    async def work(self, run: Run) -> None: ...


def reachable_classes():
    """Classes that programs use without importing them, keyed by the expression that yields one."""
    contexts = []
    blocking = BlockingClient(seeds=["127.0.0.1:1"])  # it connects only on its first call
    with World(seed=1, nodes="a b") as world:
        system = world.system("a")
        world["a"].call(system.spawn, _Exposed, contexts)
        world.run_for(s=5)
        view = world["a"].call(
            lambda: system.cluster.projections.start(name="view", source="none", handler=len)
        )
        objects = {
            "system.cluster": system.cluster,
            "system.cluster.singleton": system.cluster.singleton,
            "system.cluster.sharding": system.cluster.sharding,
            "system.events": system.events,
            "system.journal": world["a"].call(lambda: system.journal),
            "blocking_client.singleton(…)": blocking.singleton("one"),
            "blocking_client.entities(…)": blocking.entities("many"),
            "context.timers": contexts[0].timers,
            "system.cluster.projections": system.cluster.projections,
            "await projection.status()": world.run(view.status(30), node="a"),
            "blocking_client.topic(…)": blocking.topic("news"),
            "blocking_ref.subscribe(…)": blocking.singleton("one").subscribe("feed"),
            "world.journal_faults(…)": world.journal_faults("a"),
            "blocking_client.entities(cls)": blocking.entities(_Called),
            "proxy.method": blocking.entities(_Called)["one"].change,
            "proxy.job_method": blocking.entities(_Called)["one"].work,
            "self.job_method": object.__new__(_Called).work,
        }
        return {expression: type(value) for expression, value in objects.items()}
