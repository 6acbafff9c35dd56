"""The database's address changes between an upgrade and a rollback, under load."""

import pytest

from bench.harness.processes import Members
from tests.compat import shop_app
from tests.compat.shops import check_logs, check_orders, restart, wait_for_orders
from tests.postgresql.conftest import pooled_url, pooler, schema, url
from tests.support.rolling_upgrade import Deployment, old_source

__all__ = ["old_source", "pooled_url", "pooler", "schema", "url"]


@pytest.mark.postgresql
@pytest.mark.parametrize(
    "strategy", ["witness-majority", pytest.param("store", marks=pytest.mark.long)]
)
def test_an_upgrade_a_pooler_and_a_rollback(strategy, old_source, url, pooled_url, tmp_path):
    flags = ["--protection=downing+lease", f"--downing={strategy}", "--cluster-name=tenure"]
    with Members(tmp_path) as members:
        cluster = Deployment(members, old_source, [*flags, f"--store={url}"], application=shop_app)
        for slot in "abc":
            cluster.start(slot, "old")
        for version in ("old", "new"):
            cluster.start_client(version, {"store": url})
        wait_for_orders(cluster)
        for version, store in (("new", url), ("new", pooled_url), ("old", url)):
            cluster.flags = [*flags, f"--store={store}"]
            for slot in "abc":
                restart(cluster, slot, version)
        check_orders(cluster, {"store": url}, url)
        for slot in "abc":
            cluster.terminate(slot)
    check_logs(cluster)
