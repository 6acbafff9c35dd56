"""Export the metrics of embedded systems through the application's Prometheus registry.

A registry accepts each metric name once, so one collector serves all of its systems.
"""

from __future__ import annotations

import asyncio
import concurrent.futures
import itertools
import threading
import time
import weakref
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Any

from node.management.metrics import families
from node.system.actor_system import ActorSystem

if TYPE_CHECKING:
    from prometheus_client import CollectorRegistry, Metric

READ_TIMEOUT_S = 2.0

_lock = threading.Lock()  # systems may run on several threads
_collectors: weakref.WeakKeyDictionary[CollectorRegistry, _Systems] = weakref.WeakKeyDictionary()


def register_metrics(
    system: ActorSystem, registry: CollectorRegistry | None = None, *, name: str | None = None
) -> Callable[[], None]:
    """Add an open system's metrics to a `prometheus_client` registry, until the system terminates.

    Call it on the system's event loop. Any thread may scrape the registry. Returns a function that
    removes the metrics sooner.

    Args:
        registry: Defaults to the global `prometheus_client.REGISTRY`.
        name: The `member` label of every sample. It defaults to the system's `name` setting, or
            else its address; a local system without a name is `local`.

    Raises:
        ValueError: The system is already in this registry, or another one there has this `name`.
        RuntimeError: The system is not open.
        TypeError: `system` is not an `ActorSystem`. A client has no metrics.
    """
    from prometheus_client.core import REGISTRY

    if not isinstance(system, ActorSystem):
        raise TypeError(
            f"expected an ActorSystem, got {type(system).__name__}: only members have metrics"
        )
    target = REGISTRY if registry is None else registry
    system.runtime.check_thread()
    if name is not None and not (isinstance(name, str) and name):
        raise ValueError(f"invalid name={name!r}: expected a string that is not empty")
    with _lock:
        collector: Any = _collectors.get(target) or _Systems()
        label = collector.add(system, name)
        if target not in _collectors:
            target.register(collector)
            _collectors[target] = collector
    is_registered = True

    def unregister(_: object = None) -> None:
        nonlocal is_registered
        with _lock:
            if is_registered:
                is_registered = False
                del collector.systems[label]
                if not collector.systems:
                    target.unregister(_collectors.pop(target))

    asyncio.ensure_future(system.terminated).add_done_callback(unregister)
    return unregister


class _Systems:
    """A collector that merges the metrics of several systems."""

    def __init__(self) -> None:
        self.systems: dict[str, ActorSystem] = {}

    def add(self, system: ActorSystem, name: str | None) -> str:
        if system in self.systems.values():
            raise ValueError("this system's metrics are already in the registry; register it once")
        if name in self.systems:
            raise ValueError(f"name={name!r} is taken in this registry; give each system its own")
        if name is None:
            address = "local" if system.runtime.self_id is None else system.runtime.here.address
            first = system.settings.name or address
            names = itertools.chain([first], (f"{first}-{n}" for n in itertools.count(2)))
            name = next(each for each in names if each not in self.systems)
        self.systems[name] = system
        return name

    def describe(self) -> Iterable[Metric]:
        return ()  # the names vary, and without this method `register` would collect

    def collect(self) -> Iterable[Metric]:
        from prometheus_client import Metric
        from prometheus_client.samples import Sample

        with _lock:
            systems = list(self.systems.items())
        deadline = time.monotonic() + READ_TIMEOUT_S
        readings = [(label, _read(system)) for label, system in systems]
        text = "1 if the event loop served this scrape"
        responsive = Metric("tenure_loop_responsive", text, "gauge")
        merged = {responsive.name: responsive}
        for label, reading in readings:
            try:
                found = reading.result(max(0.0, deadline - time.monotonic()))
            except TimeoutError:
                reading.cancel()
                found = []
            responsive.add_sample(responsive.name, {"member": label}, float(bool(found)))
            for family in found:
                empty = Metric(family.name, family.documentation, family.type)
                merged.setdefault(family.name, empty).samples += (
                    Sample(each.name, {**each.labels, "member": label}, float(each.value))
                    for each in family.samples
                )
        return list(merged.values())


def _read(system: ActorSystem) -> concurrent.futures.Future[list[Metric]]:
    """Read a system's metrics on its event loop, which alone may touch its state."""
    reading: concurrent.futures.Future[list[Metric]] = concurrent.futures.Future()

    def read() -> None:
        if reading.set_running_or_notify_cancel():
            try:
                reading.set_result(families(system))
            except Exception as error:  # noqa: BLE001 - raised in the scraping thread
                reading.set_exception(error)

    loop = system.runtime.loop
    if asyncio._get_running_loop() is loop:
        read()
    elif loop.is_running():
        loop.call_soon_threadsafe(read)
    else:
        reading.set_result([])
    return reading
