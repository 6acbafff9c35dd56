"""Two applications on one PostgreSQL store, as real processes."""

import json

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from node.cli.entry import main

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


def lease_store_check(url, capsys, *flags):
    main(["check", "--store", url, "--json", "--ignore", "application", *flags])
    return next(row for row in json.loads(capsys.readouterr().out) if row["check"] == "lease-store")


def test_an_invented_name_runs_no_second_leader_until_it_is_confirmed(url, tmp_path, capsys, sql):
    shop = ["--cluster-name", "shop"]
    assert lease_store_check(url, capsys, *shop)["status"] != "failed"
    assert sql("SELECT to_regclass('tenure_leases') IS NULL") == ["t"]
    with Members(tmp_path) as members:

        def start(name, *flags):
            arguments = ["--store", url, "--seed-stable-s", "0.5", *flags]
            return members.start(name, port=free_port(), seeds=None, arguments=arguments)

        first = start("first", "--cluster-name", "tenure")
        assert members.host_of("counter") is first

        renamed = start("renamed", *shop)
        assert members.wait_end(renamed) == 2
        assert "--cluster-name tenure" in renamed.log()
        assert not renamed.seen("founded")
        refusal = lease_store_check(url, capsys, *shop)
        assert refusal["status"] == "failed"
        assert "--new-application" in refusal["explain"]

        other = start("other", *shop, "--new-application")
        assert members.host_of("counter", but=[first]) is other
        assert members.host_of("counter", but=[other]) is first
        assert lease_store_check(url, capsys, *shop)["status"] != "failed"
