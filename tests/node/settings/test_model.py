"""Validation of `Settings`: types, bounds and addresses."""

from __future__ import annotations

import dataclasses
import enum
import math
from pathlib import Path
from typing import Any

import pytest

from node.base.addresses import is_host, parse_address
from node.errors import SettingsError
from node.settings.model import Settings, setting_types, settings_from, split_seed

WRONG_VALUES: dict[type, list[object]] = {
    int: ["25520", 1.0, True, [1], {}, 10**5_000],
    float: ["5", b"5", True, [1.0], object(), math.nan, math.inf, -1.0, 0, 1e10, 10**5_000],
    bool: ["yes", 1, 0, []],
    str: [5, True, b"x", ["x"], "a\0b"],
    tuple: ["127.0.0.1:26900", b"x", 5, [1], {"a": 1}, [["a"]]],
}


@pytest.mark.parametrize("name", list(setting_types()))
def test_every_field_rejects_other_types(name: str) -> None:
    """I-148: the error names the key and stays short, however long the value is."""
    for value in [*WRONG_VALUES[setting_types()[name]], None]:
        if value is None and Settings.__dataclass_fields__[name].default is None:
            continue
        if (name, value) == ("run_without_store_s", math.inf):
            continue
        with pytest.raises(SettingsError) as error:
            settings_from(**{"port": 0, "found": True, name: value})
        text = str(error.value)
        assert name in text
        assert len(text) < 300


@pytest.mark.parametrize(
    ("values", "text"),
    [
        ({"port": "25520"}, "port='25520': expected an integer"),
        ({"stop_timeout_s": "5"}, "stop_timeout_s='5': expected a number of seconds"),
        (
            {"port": 1, "seeds": "127.0.0.1:26900"},
            "seeds='127.0.0.1:26900': expected a list of strings, such as ['127.0.0.1:26900']",
        ),
        ({"roles": "db"}, "roles='db': expected a list of strings, such as ['db']"),
        ({"prot": 1}, "prot is not a setting: did you mean port?"),
        ({"colour": "red"}, "colour is not a setting: see `tenure --help`"),
        ({"stop_timeout_s": math.inf}, "=inf: expected seconds above 0 and at most 100000000"),
        ({"probe_interval_s": 0}, "probe_interval_s=0: expected seconds above 0"),
        ({"ack_timeout_s": 0.0}, "ack_timeout_s=0.0: expected seconds above 0"),
        ({"ack_timeout_s": 0.5, "probe_interval_s": 0.5}, "ack_timeout_s=0.5"),
        ({"buffer_size": 0}, "buffer_size=0: expected an integer from 1 to"),
        ({"frame_bytes_max": 1000}, "frame_bytes_max=1000: expected an integer from 65536 to"),
        ({"state_dir": ""}, "state_dir='' is empty"),
        ({"cluster_name": ""}, "cluster_name='': expected 1 to 255 printable characters"),
        ({"name": "a\xa0b"}, "only ordinary spaces"),
        ({"name": "x" * 256}, "expected 1 to 255 printable characters"),
        ({"roles": ["\udcff"]}, "printable characters"),
        ({"host": "a..b"}, "host='a..b': expected an IP address or host name"),
        ({"host": "[::1"}, "host='[::1': expected an IP address"),
        ({"http": "8550"}, "http='8550'"),
        ({"http": "[::1:8550"}, "http='[::1:8550'"),
    ],
)
def test_invalid_values_are_rejected(values: dict[str, Any], text: str) -> None:
    with pytest.raises(SettingsError) as error:
        settings_from(**values)
    assert text in str(error.value)


def test_equivalent_values_are_normalized() -> None:

    class Preset(enum.StrEnum):
        WAN = "wan"

    settings = settings_from(
        stop_timeout_s=5, roles={"web", "db"}, history=Path("/tmp/x"), preset=Preset.WAN
    )
    assert settings.stop_timeout_s == 5
    assert settings.roles == ("db", "web")
    assert settings.history == "/tmp/x"
    assert (settings.preset, type(settings.preset)) == ("wan", str)
    assert dataclasses.replace(settings) == settings


def test_settings_are_passed_as_an_object_or_as_fields() -> None:
    settings = Settings(name="one")
    assert settings_from(settings) is settings
    assert settings_from() == Settings()
    with pytest.raises(SettingsError, match="both settings and name, port were passed"):
        settings_from(settings, port=1, name="two")
    wrong: Any = {"port": 25520}
    with pytest.raises(SettingsError, match=r"expected Settings\(port=…\)"):
        settings_from(wrong)


@pytest.mark.parametrize(
    ("seed", "address"),
    [
        ("127.0.0.1:26900", ("127.0.0.1", 26900)),
        ("node-1.example", ("node-1.example", 25520)),
        ("node_1:1", ("node_1", 1)),
        ("node.example.:65535", ("node.example.", 65535)),
        ("[::1]:5", ("::1", 5)),
        ("[::1]", ("::1", 25520)),
        ("[fe80::1%eth0]:5", ("fe80::1%eth0", 5)),
        ("bücher.example:5", ("bücher.example", 5)),
    ],
)
def test_valid_seeds_are_parsed(seed: str, address: tuple[str, int]) -> None:
    assert split_seed(seed) == address
    assert Settings(port=1, seeds=(seed,)).seeds == (seed,)


@pytest.mark.parametrize(
    "seed",
    [
        *("", ":", ":5", "a:", "a:b", "a:-1", "a:0", "a:65536", "a:٣", "a: 5", "a:5:5", "a b:5"),
        *("a..b:25520", ".a:5", f"{'x' * 70}:5", f"{'x.' * 130}y:5", "ü..b:5", "\udcff:5"),
        *("[::1:5", "::1:5", "::1", "[::1]5", "[::1]x:5", "[a]:5", "[]:5", "[::1%]:5", "a]:5"),
        *("0.0.0.0:5", "*:5", "[::]:5", "http://a:5", "a/b:5", f"a:{'9' * 5000}"),
    ],
)
def test_a_malformed_seed_is_refused_at_construction(seed: str) -> None:
    """I-148."""
    with pytest.raises(SettingsError, match="seed="):
        Settings(port=1, seeds=(seed,))


def test_http_address_needs_a_port() -> None:
    assert parse_address("http", "0.0.0.0:8550") == ("0.0.0.0", 8550)
    assert parse_address("http", "[::1]:0") == ("::1", 0)
    for text in ("127.0.0.1", "[::1]", ":8550"):
        with pytest.raises(SettingsError, match=r"http=.* 127\.0"):
            parse_address("http", text)


def test_is_host_agrees_with_idna_encoding() -> None:
    """Python encodes a name as IDNA before resolving it."""
    for text in ("a", "a.b.", "_x", "-", "ß.de", "x" * 63, "a..b", ".", "", "x" * 64, "\udc80"):
        if is_host(text):
            text.encode("idna")
        else:
            assert not text or text == "." or _idna_fails(text), text


def _idna_fails(text: str) -> bool:
    try:
        text.encode("idna")
    except UnicodeError:
        return True
    return False
