"""Settings mean what their writer means, or are refused with the cause."""

import os

import pytest

from lease.urls import sqlite_path
from node import Settings, SettingsError, settings_from_environment
from node.settings.loader import ignored_variables, load_settings


def from_environment(name, text):
    environ = {"TENURE_SEEDS": "127.0.0.1", "TENURE_PORT": "1", f"TENURE_{name.upper()}": text}
    return getattr(load_settings({}, environ), name)


@pytest.mark.parametrize(
    ("name", "text", "value"),
    [
        ("log_level", "INFO", "info"),
        ("log_level", "Warn\r", "warning"),
        ("protection", '"Downing"', "downing"),
        ("downing", "NONE", "none"),
        ("downing", '"Keep-Majority" ', "keep-majority"),
        ("downing", "KEEP-OLDEST:ROLE=Core", "keep-oldest:role=Core"),
        ("downing", "keep-oldest:down_if_alone=True", "keep-oldest:down_if_alone=true"),
        ("downing", "Keep-Referee:Referee=Core-1:25520", "keep-referee:referee=Core-1:25520"),
        ("http", "http://127.0.0.1:8550", "127.0.0.1:8550"),
        ("http", "HTTP://[::1]:8550/#token=x", "[::1]:8550"),
        ("http", "http://localhost/", "localhost:80"),
        ("lease_ttl_s", "15s", 15),
        ("lease_ttl_s", "1m30s", 90),
        ("lease_ttl_s", " 2 minutes", 120),
        ("blocked_after_s", "250ms", 0.25),
        ("frame_bytes_max", "16MiB", 16 << 20),
        ("pending_bytes_max", "1.5 MB", 1_500_000),
        ("found", "on", True),
        ("found", "OFF", False),
        ("roles", "web worker", ("web", "worker")),
        ("roles", "web, worker,", ("web", "worker")),
        ("roles", '["web front","worker"]', ("web front", "worker")),
        ("roles", '"web", "worker"', ("web", "worker")),
        ("seeds", "[::1]:1 [::1]:2", ("[::1]:1", "[::1]:2")),
        ("seeds", '["[::1]:1"]', ("[::1]:1",)),
        ("name", "Mixed Case", "Mixed Case"),
    ],
)
def test_usual_spellings(name, text, value):
    assert from_environment(name, text) == value


@pytest.mark.parametrize(
    ("name", "text", "hint"),
    [
        ("lease_ttl_s", "1,5s", "such as 500ms"),
        ("lease_ttl_s", "-5s", "such as 500ms"),
        ("lease_ttl_s", "1m30", "such as 500ms"),
        ("frame_bytes_max", "8M", "such as 64KiB"),
        ("roles", "[web, worker]", "a JSON array"),
        ("lease", "sqlite:///./x.db", "sqlite:./x.db .* sqlite:////x.db"),
        ("lease", "sqlite:///~/x.db", "sqlite:~/x.db"),
        ("journal", "sqlite:///../x.db", "three slashes"),
        ("lease", "sqlite:///:memory:", "always names a file"),
    ],
)
def test_an_ambiguous_value_is_refused(name, text, hint):
    with pytest.raises(SettingsError, match=hint):
        from_environment(name, text)


def test_repeated_flags_are_split_and_a_quoted_role_keeps_its_space():
    flags = {"port": "1", "seeds": ["a:1,b:1", "c:1 d:1"], "roles": ["web front", "a,b"]}
    settings = load_settings(flags, {})
    assert settings.seeds == ("a:1", "b:1", "c:1", "d:1")
    assert settings.roles == ("web front", "a", "b")


def test_a_tilde_is_the_home_unless_data_exists_under_that_name(tmp_path, monkeypatch, caplog):
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    monkeypatch.chdir(tmp_path)
    assert Settings(state_dir="~/state").state_dir == f"{tmp_path}/home/state"
    assert sqlite_path("sqlite:~/x.db") == f"{tmp_path}/home/x.db"
    (tmp_path / "~" / "state").mkdir(parents=True)
    (tmp_path / "~" / "x.db").touch()
    assert Settings(state_dir="~/state").state_dir == f"{tmp_path}/~/state"
    assert sqlite_path("sqlite:~/x.db") == f"{tmp_path}/~/x.db"
    assert "a directory named ~" in caplog.text


def test_an_embedded_system_loads_the_environment_and_a_file_from_windows(tmp_path, monkeypatch):
    path = tmp_path / "tenure.toml"
    text = 'name = "file"\r\nseeds = ["a:1", "b:1"]\r\nlease-ttl-s = "3s"\r\nbuffer_size = 5\r\n'
    path.write_bytes(text.encode("utf-8-sig"))
    environ = {"TENURE_CONFIG": str(path), "TENURE_NAME": "environment", "TENURE_BUFFER_SIZE": "6"}
    monkeypatch.setattr(os, "environ", environ)
    settings = settings_from_environment(buffer_size=7)
    assert (settings.name, settings.seeds) == ("environment", ("a:1", "b:1"))
    assert (settings.lease_ttl_s, settings.buffer_size, settings.port) == (3, 7, 25520)


def test_only_variables_without_effect_count_as_ignored():
    environ = {"TENURE_PROTECTION": "None", "TENURE_KEYS": "/keys"}
    assert ignored_variables(Settings(), environ) == ["TENURE_PROTECTION", "TENURE_KEYS"]
    assert ignored_variables(Settings(downing="none", keys="/keys/"), environ) == []
    environ = {"TENURE_PROTECTION": "Downing", "TENURE_DOWNING": "keep-majority"}
    assert ignored_variables(Settings(), environ) == []
    assert ignored_variables(Settings(downing="keep-oldest"), environ) == ["TENURE_DOWNING"]


def test_a_strategy_in_a_file_may_be_in_capitals(tmp_path):
    path = tmp_path / "tenure.toml"
    path.write_text(f'downing = "STORE"\nstore = "sqlite://{tmp_path}/store.db"')
    assert load_settings({}, {}, str(path)).downing == "store"
