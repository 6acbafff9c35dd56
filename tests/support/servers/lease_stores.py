"""The `url` fixture: each of the four lease stores, with a new server if it needs one."""

import pytest

from bench.harness.etcd import EtcdCluster
from tests.support.servers.apiserver import ApiServer
from tests.support.servers.postgresql import Postgresql


@pytest.fixture(
    params=[
        "sqlite",
        *(
            pytest.param(kind, marks=getattr(pytest.mark, kind))
            for kind in ("postgresql", "etcd", "kubernetes")
        ),
    ]
)
def url(request, tmp_path):
    if request.param == "postgresql":
        with Postgresql(tcp=True) as server:
            yield server.url("schema=guarded")
    elif request.param == "etcd":
        with EtcdCluster(tmp_path) as cluster:
            yield cluster.store_url
    elif request.param == "kubernetes":
        with ApiServer(tmp_path) as api:  # its service account has the documented role
            yield api.store_url(api.token_file("member", api.service_token()))
    else:
        yield f"sqlite://{tmp_path}/store.db"
