"""The protection that follows from the store, and the settings that have no safe default."""

from dataclasses import replace

import pytest

from node import ActorSystem, Settings, SettingsError
from node.cli import supervisor
from node.cli.entry import main
from node.settings.loader import load_settings
from node.settings.one_cluster import check_one_cluster

SQLITE, POSTGRESQL = "sqlite:leases.db", "postgresql://app@127.0.0.1:1/app"
SERVERS = [POSTGRESQL, "etcd://127.0.0.1:1", "postgres://app@127.0.0.1:1/app"]
# No test here binds or contacts these addresses and names.
FAR = {"port": 25520, "host": "192.0.2.1", "seeds": ["192.0.2.1:25520"]}
NAMED = {**FAR, "seeds": ["members.invalid:25520"], "state_dir": "state"}


def level(settings):
    return settings.protection, str(settings.strategy()), settings.leases_singletons


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ({}, ("downing", "keep-majority", False)),
        ({"journal": POSTGRESQL}, ("downing", "keep-majority", False)),
        ({"store": SQLITE}, ("downing+lease", "witness-majority", True)),
        ({"lease": SQLITE}, ("downing+lease", "witness-majority", True)),
        ({"store": SQLITE, "downing": "store"}, ("downing+lease", "store", True)),
        ({"store": SQLITE, "protection": "downing"}, ("downing", "witness-majority", False)),
        ({"downing": "keep-oldest"}, ("downing", "keep-oldest", False)),
        ({"store": SQLITE, "protection": "none"}, ("none", "None", False)),
        ({"store": SQLITE, "downing": "none"}, ("none", "None", False)),
    ],
)
def test_the_protection_follows_from_the_lease_store(given, expected):
    assert level(Settings(**given)) == expected
    assert level(replace(Settings(), **given)) == expected
    variables = {f"TENURE_{key.upper()}": value for key, value in given.items()}
    assert level(load_settings({}, variables)) == expected


def test_a_level_that_contradicts_the_strategy_is_refused():
    for given in (("none", "keep-majority"), ("downing", "none")):
        with pytest.raises(SettingsError, match="remove --protection or --downing"):
            Settings(protection=given[0], downing=given[1])


@pytest.mark.parametrize("store", SERVERS)
@pytest.mark.parametrize("others", [{}, {"protection": "none"}, {"found": True}])
def test_discovery_through_a_server_needs_a_name(store, others):
    nameless = Settings(port=0, store=store, **others)
    with pytest.raises(SettingsError, match="pass --cluster-name tenure"):
        check_one_cluster(replace(nameless, name="a"))
    check_one_cluster(replace(nameless, cluster_name="tenure"))
    check_one_cluster(replace(nameless, cluster_name="shop"))


@pytest.mark.parametrize("lease", SERVERS)
@pytest.mark.parametrize("others", [{"seeds": ["127.0.0.1:1"]}, {"found": True}])
def test_seeds_with_a_lease_server_need_a_name(lease, others):
    """Covers I-1300."""
    nameless = Settings(port=1, lease=lease, **others)
    with pytest.raises(SettingsError, match="pass --cluster-name tenure"):
        check_one_cluster(nameless)
    named = replace(nameless, cluster_name="tenure")
    check_one_cluster(named)
    assert named.agreement() == nameless.agreement()  # so the name can be added one by one


@pytest.mark.parametrize(
    ("given", "needed"),
    [
        (FAR, {"--state-dir"}),
        ({**FAR, "lease": POSTGRESQL, "cluster_name": "shop"}, {"--state-dir"}),
        ({**FAR, "host": "m0.invalid", "seeds": ["m0.invalid"]}, {"--state-dir"}),
        (NAMED, {"--min-contacts"}),
        ({**NAMED, "seeds": ["192.0.2.1", "m1.invalid"]}, {"--min-contacts"}),
        ({**NAMED, "state_dir": None}, {"--state-dir", "--min-contacts"}),
    ],
)
def test_seeds_outside_loopback_are_refused_with_all_that_they_need(given, needed):
    with pytest.raises(SettingsError) as refusal:
        check_one_cluster(replace(Settings(**given), name="a"))
    named = {flag for flag in ("--state-dir", "--min-contacts") if flag in str(refusal.value)}
    assert named == needed


@pytest.mark.parametrize(
    "given",
    [
        {"store": POSTGRESQL},  # a local system
        {"port": 0, "store": SQLITE},
        {"port": 1, "seeds": ["127.0.0.1:1"], "lease": SQLITE, "journal": POSTGRESQL},
        {"port": 1, "host": "localhost", "seeds": ["localhost:1"]},
        {"port": 1, "host": "[::1]", "seeds": ["[::1]:1"]},
        {**FAR, "state_dir": "state"},
        {**FAR, "protection": "none"},
        {**FAR, "found": True},
        {**NAMED, "state_dir": None, "store": POSTGRESQL, "cluster_name": "shop"},
        {**NAMED, "min_contacts": 1},
        {**NAMED, "min_contacts": 2},
    ],
)
def test_settings_that_identify_one_cluster_are_accepted(given):
    assert check_one_cluster(Settings(**given)) is None


@pytest.mark.parametrize("command", [[], ["--processes", "3"], ["check"]])
@pytest.mark.parametrize(
    ("flags", "remedy"),
    [
        (f"--store {POSTGRESQL}", "--cluster-name tenure"),
        (f"--lease {POSTGRESQL} --seed 127.0.0.1:1", "--cluster-name tenure"),
        ("--host 192.0.2.1 --insecure --seed 192.0.2.1", "--state-dir"),
        ("--host 192.0.2.1 --insecure --seed members.invalid --state-dir s", "--min-contacts"),
    ],
)
def test_commands_refuse_before_any_member_starts(
    command, flags, remedy, capsys, tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(supervisor, "MEMBER_COMMAND", ("false",))  # whose exit code is 1
    assert main([*command, "--app", "no_such_module", *flags.split()]) == 2
    assert remedy in capsys.readouterr().err
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize(
    ("given", "remedy"),
    [
        ({"port": 0, "store": POSTGRESQL}, "--cluster-name"),
        ({"port": 0, "found": True, "lease": POSTGRESQL}, "--cluster-name"),
        (FAR, "--state-dir"),
    ],
)
async def test_an_embedded_member_is_refused_too(given, remedy):
    with pytest.raises(SettingsError, match=remedy):
        await ActorSystem(Settings(**given)).open()
