"""Loading settings from flags, the environment, TOML and defaults."""

from __future__ import annotations

import dataclasses
from pathlib import Path

import pytest

from node.errors import SettingsError
from node.settings.loader import (
    environment_name,
    flag_name,
    load_settings,
    service_variables,
)
from node.settings.model import Settings, setting_types

SEEDS = {"seeds": ["127.0.0.1:25520"]}


def load(
    flags: dict[str, object] | None = None,
    environ: dict[str, str] | None = None,
    toml: Path | None = None,
) -> Settings:
    """Load as the command line does, on the default port."""
    return load_settings(
        {**SEEDS, **(flags or {})},
        environ or {},
        None if toml is None else str(toml),
        defaults={"port": 25520},
    )


@pytest.fixture
def toml(tmp_path: Path) -> Path:
    """A configuration file with a plain key and two sections."""
    path = tmp_path / "tenure.toml"
    path.write_text(
        'name = "from toml"\nroles = ["web", "jobs"]\n'
        "[ack]\ntimeout_s = 0.1\n"
        "[hand_over]\ntimeout_s = 3\n"
    )
    return path


def test_flags_override_environment_toml_and_defaults(toml: Path) -> None:
    assert load().name == ""
    assert load(toml=toml).name == "from toml"
    environ = {"TENURE_NAME": "from environment"}
    assert load(environ=environ, toml=toml).name == "from environment"
    assert load({"name": "from flag"}, environ, toml).name == "from flag"
    mixed = load({"name": "from flag"}, {"TENURE_STOP_TIMEOUT_S": "2.5"}, toml)
    assert (mixed.name, mixed.stop_timeout_s, mixed.ack_timeout_s) == ("from flag", 2.5, 0.1)
    assert mixed.port == 25520


def test_downing_can_be_set_from_each_source(tmp_path: Path) -> None:
    values = {
        "downing": "lease-majority:role=core",
        "down_after_s": "8",
        "contact_s": "4",
        "down_all_when_unstable_s": "30",
        "lease": f"sqlite://{tmp_path}/leases.db",
    }
    path = tmp_path / "downing.toml"
    path.write_text(
        f'downing = "{values["downing"]}"\nlease = "{values["lease"]}"\ncontact_s = 4\n'
        "[down]\nafter_s = 8\nall_when_unstable_s = 30\n"
    )
    flags = load(dict(values))
    assert flags == load(environ={environment_name(key): text for key, text in values.items()})
    assert flags == load(toml=path)
    # Inside their own tables, `downing` and `lease` are called `strategy` and `url`.
    path.write_text(
        f'[downing]\nstrategy = "{values["downing"]}"\n'
        f'[lease]\nurl = "{values["lease"]}"\nttl_s = 9\n'
        "[down]\nafter_s = 8\nall_when_unstable_s = 30\n[contact]\ns = 4\n"
    )
    assert dataclasses.replace(flags, lease_ttl_s=9.0) == load(toml=path)
    assert str(flags.strategy()) == values["downing"]
    timings = flags.downing_settings()
    assert (timings.down_after_s, timings.contact_s) == (8.0, 4.0)
    assert timings.down_all_when_unstable_s == 30.0


def test_absent_flag_does_not_override() -> None:
    assert load({"name": None}, {"TENURE_NAME": "x"}).name == "x"


def test_strings_are_converted_to_the_setting_type() -> None:
    environ = {
        "TENURE_PORT": "4000",
        "TENURE_ACK_TIMEOUT_S": "0.2",
        "TENURE_INSECURE": "true",
        "TENURE_ROLES": "web, jobs",
        "TENURE_STATE_DIR": "",
        "TENURE_LOOP": "asyncio",
        "PATH": "/bin",
    }
    settings = load(environ=environ)
    assert settings.port == 4000
    assert settings.ack_timeout_s == 0.2
    assert settings.insecure is True
    assert settings.roles == ("web", "jobs")
    assert settings.state_dir is None


def test_toml_tables_group_settings_by_prefix(toml: Path) -> None:
    settings = load(toml=toml)
    assert settings.hand_over_timeout_s == 3.0
    assert settings.roles == ("web", "jobs")


def test_flag_and_variable_names() -> None:
    assert flag_name("ack_timeout_s") == "--ack-timeout-s"
    assert flag_name("seeds") == "--seed"
    assert flag_name("roles") == "--role"
    assert environment_name("ack_timeout_s") == "TENURE_ACK_TIMEOUT_S"


def test_every_setting_has_a_loadable_type() -> None:
    assert list(setting_types()) == [field.name for field in dataclasses.fields(Settings)]
    assert set(setting_types().values()) <= {str, int, float, bool, tuple}


@pytest.mark.parametrize(
    ("environ", "text"),
    [
        ({"TENURE_PROT": "1"}, "TENURE_PROT is not a setting: did you mean TENURE_PORT?"),
        ({"TENURE_QQQQ": "1"}, "TENURE_QQQQ is not a setting: see `tenure --help`"),
        ({"TENURE_PORT": "x"}, "TENURE_PORT='x': expected an integer"),
        ({"TENURE_ACK_TIMEOUT_S": "soon"}, "='soon': expected a number of seconds"),
        ({"TENURE_FOUND": "perhaps"}, "='perhaps': expected true or false"),
        ({"TENURE_PORT": "70000"}, "port=70000: expected an integer from"),
    ],
)
def test_invalid_variable_error_gives_key_value_and_fix(environ: dict[str, str], text: str) -> None:
    """I-148."""
    with pytest.raises(SettingsError) as error:
        load(environ=environ)
    assert text in str(error.value)


@pytest.mark.parametrize(
    ("content", "text"),
    [
        ("prot = 1", "prot is not a setting: did you mean port?"),
        (
            "[hand_ovr]\ntimeout_s = 1",
            "hand_ovr.timeout_s is not a setting: did you mean hand_over_",
        ),
        ('port = "25520"', "port='25520': expected an integer, without quotes"),
        ("port = true", "port=True: expected an integer"),
        ("name = 5", "name=5: expected a string"),
        ('roles = "web"', "roles='web': expected a list of strings, such as ['web']"),
        ("roles = [1]", "roles=[1]: expected a list of strings"),
        ('name = ["x"]', "name=['x']: expected a string"),
        ("ack_timeout_s = 1\n[ack]\ntimeout_s = 2", "is set twice"),
        ("port =", "is not valid TOML"),
        ("port = " + "9" * 5_000, "is not valid TOML"),
        ("roles = " + "[" * 50_000, "is not valid TOML"),
        ('state_dir = "a\\u0000b"', "NUL"),
    ],
)
def test_invalid_file_error_gives_path_key_value_and_fix(
    tmp_path: Path, content: str, text: str
) -> None:
    path = tmp_path / "wrong.toml"
    path.write_text(content)
    with pytest.raises(SettingsError) as error:
        load(toml=path)
    assert text in str(error.value)
    assert str(path) in str(error.value)


@pytest.mark.parametrize(
    "service",
    [
        {
            "TENURE_SERVICE_HOST": "10.0.0.7",
            "TENURE_SERVICE_PORT": "25520",
            "TENURE_SERVICE_PORT_CONTROL": "25520",
            "TENURE_PORT": "tcp://10.0.0.7:25520",
            "TENURE_PORT_25520_TCP": "tcp://10.0.0.7:25520",
            "TENURE_PORT_25520_TCP_PROTO": "tcp",
            "TENURE_PORT_25520_TCP_PORT": "25520",
            "TENURE_PORT_25520_TCP_ADDR": "10.0.0.7",
        },
        {"TENURE_DATA_PORT": "udp://10.0.0.8:1", "TENURE_DATA_SERVICE_HOST": "10.0.0.8"},
        {"TENURE_HTTP_PORT": "tcp://[fd00::1]:80", "TENURE_HTTP_PORT_80_TCP_ADDR": "fd00::1"},
    ],
)
def test_kubernetes_service_variables_are_ignored(service: dict[str, str]) -> None:
    environ = {**service, "TENURE_NAME": "x", "KUBERNETES_PORT": "tcp://10.0.0.1:443"}
    assert load(environ=environ) == load(environ={"TENURE_NAME": "x"})
    assert service_variables(environ) == sorted(service)


def test_settings_are_not_mistaken_for_service_variables() -> None:
    plain = {environment_name(name): "1" for name in setting_types()}
    assert service_variables(plain) == []
    with pytest.raises(SettingsError, match="TENURE_PORT='http://x': expected an integer"):
        load(environ={"TENURE_PORT": "http://x"})


def test_invalid_flag_error_gives_key_value_and_fix() -> None:
    with pytest.raises(SettingsError, match=r"--prot is not a setting: did you mean --port\?"):
        load({"prot": "1"})
    with pytest.raises(SettingsError, match="--port='x': expected an integer"):
        load({"port": "x"})


def test_missing_config_file_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(SettingsError, match="cannot be read"):
        load(toml=tmp_path / "none.toml")
