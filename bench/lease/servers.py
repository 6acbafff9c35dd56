"""Start a lease store on loopback for the duration of a benchmark."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from bench.harness.etcd import EtcdCluster

KINDS = ("sqlite", "postgresql", "etcd", "kubernetes")
STORE_HELP = f"one of {', '.join(KINDS)} to start that store, or the URL of a running store"


@contextmanager
def store_url(store: str) -> Iterator[str]:
    """Yield the URL of a new store if `store` is one of `KINDS`, and otherwise `store` itself."""
    with tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory, ExitStack() as stack:
        folder = Path(directory)
        if store == "sqlite":
            yield f"sqlite://{folder}/leases.db"
        elif store == "postgresql":
            from tests.support.servers.postgresql import Postgresql

            # Without TLS, like etcd.
            yield stack.enter_context(Postgresql(tcp=True, durable=True)).url("sslmode=disable")
        elif store == "etcd":
            yield stack.enter_context(EtcdCluster(folder)).store_url
        elif store == "kubernetes":
            from tests.support.servers.apiserver import ApiServer

            server = stack.enter_context(ApiServer(folder))
            yield server.store_url(server.token_file("bench", server.service_token()))
        else:
            yield store


def kind_of(store: str) -> str:
    """Return the kind of store that a URL or one of `KINDS` names."""
    scheme = store.partition(":")[0]
    return "postgresql" if scheme == "postgres" else scheme
