"""Keep the import paths of release 0.1 working.

A moved module is imported on first use of its old path, and both paths name the same module
object. Code in this repository imports the current paths only.
"""

from __future__ import annotations

import importlib.util
import sys
from collections.abc import Callable, Sequence
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any

# Old module -> the modules that define its names now, relative to `node`. The first replaces it.
MOVED = {
    "actor": "actors.actor actors.handlers",
    "arbiter": "leases.arbiter",
    "ask": "actors.calls.ask",
    "authority": "actors.authority",
    "cell": "actors.cell actors.handler_task actors.call actors.lifecycle actors.flow.limits",
    "cli": "cli.entry cli.member cli.parser cli.application cli.signals cli.keygen cli.supervisor",
    "client": "cli.admin",
    "cluster": "cluster.api singletons.api singletons.host singletons.declaration",
    "codec": "remote.codec serialization.payloads",
    "core": "control.core",
    "crash_guard": "crash_guard.releases crash_guard.pipe",
    "daemon": "control.driver",
    "dial_faults": "transport.dial_faults",
    "driving": "actors.driving",
    "entity_ref": "entities.ref",
    "environment": "environment.interface transport.interface transport.zeromq.probe",
    "events": "actors.events",
    "fields": "serialization.fields serialization.containers serialization.unions",
    "hello": "transport.handshake",
    "history": "system.history",
    "key_book": "transport.key_book",
    "keys": "transport.keys",
    "leases": "leases.registry",
    "leases.crash_guard": "crash_guard.releases crash_guard.pipe",  # the manual has named it
    "log_limiter": "actors.log_limiter",
    "mailbox": "actors.mailbox",
    "management": "management.server management.routes management.messages management.auth",
    "messages": "serialization.messages",
    "metrics": "management.metrics",
    "names": "transport.interning",
    "outbox": "transport.outbox",
    "pipe": "actors.pipe",
    "processes": "cli.supervisor",
    "proxy": "singletons.proxy",
    "ref": "actors.ref",
    "regions": "entities.region entities.router entities.entity entities.lifecycle "
    "entities.passivation routing.table",
    "remembered": "entity_stores.store entity_stores.urls",
    "remembered_etcd": "entity_stores.etcd",
    "remembered_sqlite": "entity_stores.sqlite",
    "remembering": "entities.remembering",
    "remote": "remote.endpoint remote.death_watch remote.replies remote.codec",
    "routers": "actors.routers",
    "runtime": "actors.runtime actors.turns actors.stopping",
    "scalars": "serialization.scalars",
    "schema": "serialization.schema serialization.codegen",
    "settings": "settings.model",
    "settings_loader": "settings.loader",
    "sharding": "entities.api",
    "silence": "cluster.ask_diagnostics",
    "singleton_leases": "singletons.leases",
    "streams": "transport.chunking",
    "supervision": "actors.supervision",
    "system": "system.actor_system system.shutdown",
    "tcp_connections": "transport.zeromq.tcp_connections",
    "testkit.partition": "simulation.partition",
    "testkit.sabotage": "simulation.sabotage",
    "testkit.sharded": "simulation.sharded simulation.workloads",
    "testkit.simulate": "simulation.command",
    "timer_wheel": "actors.timer_wheel",
    "wire": "transport.wire",
    "zmq_auth": "transport.zeromq.auth",
    "zmq_environment": "environment.real",
    "zmq_links": "transport.zeromq.links",
    "zmq_listener": "transport.zeromq.listener transport.zeromq.half_open",
    "zmq_monitor": "transport.zeromq.monitor",
    "zmq_security": "transport.zeromq.security",
    "zmq_transport": "transport.zeromq.transport",
}
# Names that were renamed or left an unmoved module: "old module.name" -> "module.name".
RENAMED = {
    "authority.LOSSES_MAX": "actors.driving.CANCELS_MAX",
    "cli.Door": "management.server.HttpServer",
    "cli.LEFT_IN_ORDER": "exit_codes.OK",
    "cli.REFUSED_AT_JOIN": "exit_codes.REFUSED_AT_JOIN",
    "cli.WRONG_USAGE": "exit_codes.USAGE",
    "client.ORDERS": "cli.admin.POST_COMMANDS",
    "client.SAYS_NO": "exit_codes.FAILED",
    "codec.Kind": "remote.codec.EnvelopeKind",
    "codec.name_to_travel": "serialization.payloads.require_wire_name",
    "daemon.Arbiter": "leases.arbiter.LeaseArbiter",
    "daemon.BUG_EXIT": "exit_codes.BUG",
    "daemon.Daemon": "control.driver.Driver",
    "daemon.Host": "singletons.host.SingletonHost",
    "daemon.Sharded": "entities.router.Regions",
    "history.History": "system.history.HistoryFile",
    "processes.START_AGAIN": "cli.supervisor.RESTART_CODES",
    "processes.WELL_AFTER_S": "cli.supervisor.BACKOFF_RESET_S",
    "regions.HereShard": "entities.entity.LocalShard",
    "regions.Kind": "entities.entity.EntityKind",
    "remote.SENDS_TOGETHER": "actors.turns.SENDS_TOGETHER",
    "silence.Silence": "cluster.ask_diagnostics.AskDiagnostics",
    "system.LOOK_UP_AGAIN_MAX_S": "discovery.seeds.MEMBER_INTERVAL_S",
    "system.LOOK_UP_AGAIN_S": "discovery.seeds.LOOKING_INTERVAL_S",
    "system.NOT_STOPPED_EXIT": "exit_codes.BUG",
    "testkit.simulate.FOUND": "exit_codes.FAILED",
    "zmq_auth.Doorkeeper": "transport.zeromq.auth.Authenticator",
}


def old_names(module: str) -> Callable[[str], Any]:
    """Return a module `__getattr__` that finds the names `module` offered in release 0.1."""
    old = module.removeprefix("node.")

    def find(name: str) -> Any:
        if renamed := RENAMED.get(f"{old}.{name}"):
            home, _, current = renamed.rpartition(".")
            return getattr(importlib.import_module(f"node.{home}"), current)
        if "__path__" in vars(sys.modules[module]) and importlib.util.find_spec(f"{module}.{name}"):
            return importlib.import_module(f"{module}.{name}")  # without loading the old homes
        homes = (vars(importlib.import_module(f"node.{each}")) for each in MOVED[old].split())
        if name == "__all__":  # for `from module import *`
            former = [each.rpartition(".")[2] for each in RENAMED if each.rpartition(".")[0] == old]
            return sorted({each for names in (*homes, former) for each in names if each[0] != "_"})
        for names in () if name.startswith("__") else homes:
            if name in names:
                return names[name]
        raise AttributeError(f"module {module!r} has no attribute {name!r}")

    return find


class _Importer:
    """Finder and loader for old paths. It is consulted last, so a real package takes precedence."""

    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        package, _, old = name.partition(".")
        if package != "node" or old not in MOVED:
            return None
        return ModuleSpec(name, self)  # type: ignore[arg-type]  # importlib.abc is slow to import

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, placeholder: ModuleType) -> None:
        old = placeholder.__name__
        home = MOVED[old.removeprefix("node.")].split()[0]
        module = sys.modules[old] = importlib.import_module(f"node.{home}")
        vars(module).setdefault("__getattr__", old_names(old))


sys.meta_path.append(_Importer())
