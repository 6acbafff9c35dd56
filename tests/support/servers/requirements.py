"""Check whether this machine can run the tests that need a server or root."""

from __future__ import annotations

from bench.harness import programs
from bench.harness.namespaces import can_make_networks
from tests.support import agents
from tests.support.engine.commands import is_confined
from tests.support.servers import pgbouncer, pgpool, postgresql

PROGRAMS = {
    "chromium": ("chromium",),
    "nginx": ("nginx",),
    "redis": ("redis-server",),
    "promtool": ("promtool",),
    "nodejs": ("node",),
    "typescript": ("node", "openapi-typescript"),
    "uwsgi": ("uwsgi",),
    "etcd": ("etcd",),
    "kubernetes": ("etcd", "kube-apiserver"),
    "deployment": ("etcd", "kube-apiserver", "helm", "docker-compose", "tini", "systemd-analyze"),
}


def missing(name: str) -> str | None:
    """Return what the tests with the marker `name` lack here, or None if they can run."""
    if name == "deployment" and (lacks := missing("namespaces") or missing("postgresql")):
        return lacks
    if name == "agents" and (lacks := missing("namespaces")):
        return lacks
    if name == "containers":
        return None if is_confined() else "they need their own cgroups: run `make test-containers`"
    if name == "namespaces":
        return None if can_make_networks() else "network namespaces need root and iproute2"
    if name == "postgresql":
        absent = [] if postgresql.find_programs() else ["postgresql"]
        absent += [] if pgbouncer.find_program() else ["pgbouncer"]
        absent += [] if pgpool.find_program() else ["pgpool"]
    elif name == "agents":
        absent = [] if agents.find_packages() else ["agents"]
    else:
        absent = [program for program in PROGRAMS[name] if programs.find(program) is None]
    return f"not installed: run `tests/support/install.sh {' '.join(absent)}`" if absent else None
