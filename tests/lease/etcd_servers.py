"""Start an etcd server with TLS or authentication."""

from __future__ import annotations

import contextlib

from tests.support.servers.secure_etcd import SecureEtcd


@contextlib.contextmanager
def started(folder, *arguments, auth=True, **keywords):
    cluster = SecureEtcd(folder, *arguments, **keywords)
    try:
        cluster.start()
        cluster.add_users()
        if auth:
            cluster.enable_auth()
        yield cluster
    finally:
        cluster.stop()
