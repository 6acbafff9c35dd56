"""Every duration that an application passes may be a `timedelta`.

The walk over the public signatures checks the annotations, and mypy then checks that each function
converts its argument. The other tests make the calls, since some pass through untyped code.
"""

import dataclasses
import importlib
import inspect
import re
from datetime import timedelta

import pytest

from lease import LeaseSettings
from node import (
    AskTimeoutError,
    Client,
    Entity,
    Feed,
    Restart,
    Run,
    Settings,
    SettingsError,
    Singleton,
    command,
    job,
    query,
    ref_of,
)
from node.testkit import World, WorldError
from tests.api import observed, surface
from tests.api.promised import NAMES, RECEIVED

DURATION = re.compile(r"s|seconds|\w+_s")
# No exported name and no class of `observed` leads to these.
OTHERS = (
    "lease.kubernetes.KubernetesStore",
    "node.client.refs.ClientEntities",
    "node.entity_stores.etcd.EtcdEntityStore",
    "node.entity_stores.sqlite.SqliteEntityStore",
    "node.journal.postgresql.PostgresJournal",
    "node.control.leases.registry.Leases",
    "node.methods.decorators._JobOptions",
    "node.methods.subscribing._Options",
    "node.settings.options.ClientOptions",
    "node.settings.options.SettingsOptions",
    "node.system.host_options.HostedEntity",
    "node.system.host_options.HostedSingleton",
)
# These convert their fields, whose annotations describe what they keep.
CONVERTING = {
    Settings: {},
    Restart: {},
    LeaseSettings: {"name": "a", "owner": "b", "ttl_s": 30},
}
# Only the runtime or a store passes a duration to these.
NOT_FOR_APPLICATIONS = {
    "ActorRef.relay",
    "Journal.expire_receipts",
    "LeaseLost.__init__",
    "LeaseRecord.__init__",
    "LeaseUnavailableError.__init__",
    "LoopBlocked.__init__",
    "PostgresJournal.expire_receipts",
    "Reminder.__new__",
    "SqliteOperations.expire_receipts",
}


def span(seconds):
    return timedelta(seconds=seconds)


def parameters_of(value, *, is_constructed):
    """Yield the function's name, the parameter's name and its annotation."""
    for name in getattr(value, "__optional_keys__", ()):
        yield value.__name__, name, value.__annotations__[name]
    functions = [value]
    if inspect.isclass(value):
        names = [name for name in dir(value) if not name.startswith("_")]
        names += ["__init__", "__new__", "__init_subclass__"] if is_constructed else []
        functions = [getattr(value, name, None) for name in names]
    for function in functions:
        if inspect.isfunction(function) or inspect.ismethod(function):
            for each in inspect.signature(function).parameters.values():
                yield function.__qualname__, each.name, each.annotation


@pytest.mark.core
@pytest.mark.dev_extra
def test_each_public_duration_is_declared_to_take_a_timedelta():
    modules = map(importlib.import_module, ("node", "node.testkit", "node.web", "lease"))
    exported = [f"{module.__name__}.{name}" for module in modules for name in module.__all__]
    received = [*observed.reachable_classes().values(), *map(surface.resolve, RECEIVED)]
    values = [*map(surface.resolve, (*exported, *NAMES, *OTHERS)), *received]
    durations = {
        (function, name): str(annotation)
        for value in values
        for function, name, annotation in parameters_of(
            value, is_constructed=value not in (*received, *CONVERTING)
        )
        if DURATION.fullmatch(name)
    }
    assert {("BoundMethod.options", "timeout_s"), ("HostedEntity", "idle_s")} <= durations.keys()
    refusing = {key[0] for key, text in durations.items() if not re.search("Delay|timedelta", text)}
    assert refusing == NOT_FOR_APPLICATIONS


@pytest.mark.parametrize("cls", CONVERTING)
def test_settings_keep_a_timedelta_as_seconds(cls):
    usual = cls(**CONVERTING[cls])
    unset = {"ack_timeout_s": 0.25, "down_after_s": 10, "down_all_when_unstable_s": 20}
    names = [each.name for each in dataclasses.fields(cls) if DURATION.fullmatch(each.name)]
    numbers = {name: float(getattr(usual, name) or unset.get(name, 3)) for name in names}
    spans = {name: span(number) for name, number in numbers.items()}
    assert cls(**CONVERTING[cls] | spans) == cls(**CONVERTING[cls] | numbers)


def test_a_timedelta_has_the_bounds_of_a_number():
    with pytest.raises(SettingsError, match="lease_ttl_s=-1"):
        Settings(lease_ttl_s=span(-1))
    with pytest.raises(SettingsError, match="ask_timeout_s=0"):
        Client(seeds=["127.0.0.1"], ask_timeout_s=span(0))
    with pytest.raises(SettingsError, match="buffer_size"):
        Settings(buffer_size=span(1))


class Kiln(Entity[int], name="durations-kiln"):
    heats = Feed[int]()

    def __init__(self, entity_id, stopped):
        self.stopped = stopped

    @command
    def light(self) -> None:
        self.state += 1
        self.heats.publish(self.state)
        self.fire.start("fire")

    @job
    async def fire(self, run: Run) -> None:
        await run.sleep("firing", 3600)

    @query
    def heat(self) -> int:
        return self.state

    def post_stop(self, reason):
        self.stopped.append(self.context.entity_id)


class Potter(Singleton[int], name="durations-potter"):
    @command
    async def throw(self) -> int:
        async with self.context.authority.at_least(span(1)):
            return 1


@pytest.mark.parametrize("caller", ["a", "web"])
def test_calls_honour_a_timedelta(caller):
    stopped = []

    def setup(system):
        system.host(Kiln, stopped, idle_s=span(2), hand_off_timeout_s=span(3))
        system.host(Potter, hand_over_timeout_s=span(3), acquire_retry_interval_s=span(1))

    async def use(entry):
        kilns = entry.entities(Kiln)
        kiln = kilns["hot"]
        assert await entry.singleton(Potter).throw() == 1
        await kiln.light.options(timeout_s=span(9))()
        await ref_of(kiln).send(kiln.light.message(), timeout_s=span(9))
        await ref_of(kiln).ask(kiln.light.message(), span(9))
        assert await ref_of(kiln).ask(kiln.heat.message(), span(9)) == 3
        assert [each async for each in kilns.ids(timeout_s=span(9))] == ["hot"]
        async with kiln.subscribe(Kiln.heats, timeout_s=span(9)) as heats:
            assert await anext(heats) == (1, 1)
        await kilns["cold"].heat()
        began = world.now
        with pytest.raises(AskTimeoutError):
            await kiln.fire.result("fire", timeout_s=span(7))
        assert world.now - began == pytest.approx(7, abs=0.2)

    with World(seed=1, nodes="a", setup=setup, start_spread_s=span(0)) as world:
        world.until_all_up(within_s=span(30))
        world.journal_faults("a").delay_s = span(0.01)
        client = world.client("web", connect_timeout_s=span(5), ask_timeout_s=span(20))
        entry = client if caller == "web" else world.system("a")
        world.run(use(entry), node=caller, within_s=span(60))
        assert "cold" in stopped
        assert world.failures == []


def test_a_world_honours_a_timedelta():
    with World(seed=1) as world:
        times = []
        world.after(span(3), lambda: times.append(world.now))
        world.every(span(2), lambda: times.append(world.now))
        with pytest.raises(WorldError, match="within 5"):
            world.run_until(lambda: False, within_s=span(5))
        assert times == [2, 3, 4]
