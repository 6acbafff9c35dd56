"""An env file's syntax never becomes part of a value, and a correct value is never refused."""

import os

import pytest

from node import BlockingClient, Client, Entity, SettingsError, query, settings_from_environment
from node.cli.entry import main
from node.settings.loader import CLIENT_ONLY, environment_name, load_settings, load_values
from node.settings.model import setting_types
from node.settings.spellings import CHOICES

KINDS = setting_types() | CLIENT_ONLY
STRINGS = sorted(
    {name for name, kind in KINDS.items() if kind is str} - {*CHOICES, "downing", "name"}
)


class Tally(Entity[int], name="variables.tally"):
    @query
    def count(self) -> int:
        return self.state


@pytest.fixture
def environ(monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    for name in [name for name in os.environ if name.startswith("TENURE_")]:
        monkeypatch.delenv(name)
    return monkeypatch


def loaded(name, text):
    return load_values({}, {environment_name(name): text}, None, is_client=True)[name]


@pytest.mark.parametrize(
    ("text", "what"),
    [
        ("shop ", "trailing space"),
        ("shop\t\r", "trailing space"),
        ("shop\u00a0", "trailing space"),
        (" shop", "leading space"),
        (" ", "leading space"),
        ('"shop"', "quotes"),
        ("'shop'\r", "quotes"),
        ("\u201cshop\u201d", "quotes"),
        ('""', "quotes"),
        ("shop # prod", "comment"),
        ('"shop"\t#prod', "comment"),
        ('"shop"#prod', "comment"),
        ("'shop'#", "comment"),
        ("# unused", "comment"),
        ("sqlite:///shop.db # ask ops@example.com", "comment"),
        ("postgresql://app:pw@db:5432/shop # ask ops@example.com", "comment"),
    ],
)
def test_every_string_refuses_the_syntax_of_an_env_file(text, what):
    for name in (*STRINGS, "config"):
        with pytest.raises(SettingsError, match=f"{environment_name(name)} has .*{what}.* --"):
            loaded(name, text)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("roles", "web # prod"),
        ("roles", "web,worker #prod"),
        ("roles", '"web"#prod'),
        ("seeds", "[::1]:1 # local"),
        ("downing", "keep-oldest:role=core # prod"),
        ("port", "1 # prod"),
    ],
)
def test_other_kinds_refuse_a_comment(name, text):
    with pytest.raises(SettingsError, match=f"{environment_name(name)} has a comment"):
        loaded(name, text)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("store", "postgresql://app:pass#1@db/shop"),
        ("store", "postgresql://app:pass #1@db/shop"),
        ("store", "postgresql://db/shop?options=-c%20search_path='shop'"),
        ("store", "host=db password='a b'"),
        ("journal", "sqlite:my files/#1.db"),
        ("name", "'t Hooft"),
        ("name", "#1"),
        ("name", "worker #1"),
        ("name", '"Ann"'),
        ("cluster_name", "Shop-prod_2.eu"),
        ("cluster_name", "café"),
        ("store", "postgresql://app:'pass'#1@db/shop"),
    ],
)
def test_a_correct_string_is_kept(name, text):
    assert loaded(name, text) == loaded(name, f"{text}\r\n") == text


@pytest.mark.parametrize(
    "text", ['"shop";', '"shop', "${APP_NAME}", "$APP", "a b", "shop#1", "a/b"]
)
def test_only_a_flag_takes_an_unusual_cluster_name(text):
    with pytest.raises(SettingsError, match=r"TENURE_CLUSTER_NAME has .*\._-.* --cluster-name"):
        loaded("cluster_name", text)
    environ = {"TENURE_CLUSTER_NAME": text}
    assert load_settings({"cluster_name": text}, environ).cluster_name == text


def test_a_role_in_json_may_look_like_a_comment():
    assert loaded("roles", ' ["rack #1", "c#"] ') == ("rack #1", "c#")


@pytest.mark.parametrize(
    "text", ['"etcd://app:SECRET"', "postgresql://app:SECRET@db/x ", "etcd://db # was SECRET"]
)
def test_the_error_shows_no_password(text):
    with pytest.raises(SettingsError, match="TENURE_STORE") as refused:
        loaded("store", text)
    assert "SECRET" not in str(refused.value)


def test_the_remedy_keeps_a_name_under_which_data_is_stored(environ):
    url = "sqlite:journal.db "
    environ.setenv("TENURE_JOURNAL", url)
    with pytest.raises(SettingsError, match=r"already stored .* --journal, .* journal="):
        settings_from_environment()
    assert load_values({"journal": url}, os.environ, None)["journal"] == url
    assert settings_from_environment(journal=url, found=True).journal == url
    environ.delenv("TENURE_JOURNAL")
    environ.setenv("TENURE_CLUSTER_NAME", '"shop"')
    for client in (Client, BlockingClient):
        with pytest.raises(SettingsError, match="TENURE_CLUSTER_NAME"):
            client.from_environment(seeds=["127.0.0.1:1"])
        client.from_environment(seeds=["127.0.0.1:1"], cluster_name='"shop"')


@pytest.mark.parametrize(
    "command",
    [
        "--http invalid",  # without the refusal, the member must not start either
        "--http invalid --processes 2",
        "ask a b",
        "check",
        "crash-guard",
        "failover",
        "journal info",
        "migrate variables.tally --app {module} --dry-run",
    ],
)
@pytest.mark.parametrize("name", ["TENURE_JOURNAL", "TENURE_CONFIG"])
def test_commands_refuse_and_create_nothing(environ, capsys, command, name):
    environ.setenv(name, "sqlite:journal.db ")
    assert main(command.format(module=__name__).split()) == 2
    assert f"{name} has trailing space" in capsys.readouterr().err
    assert os.listdir() == []


@pytest.mark.parametrize(
    ("name", "flag"),
    [("HTTP", "--http"), ("HTTP_TOKEN_FILE", "--token-file"), ("CONFIG", "--config")],
)
def test_commands_that_call_a_member_refuse(environ, capsys, name, flag):
    environ.setenv(f"TENURE_{name}", '"127.0.0.1:1"')
    assert main(["status"]) == 2
    error = capsys.readouterr().err
    assert f"TENURE_{name} has surrounding quotes" in error
    assert f"as {flag}," in error
