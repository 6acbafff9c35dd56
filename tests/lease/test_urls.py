"""Server URLs: parsing, errors, and redaction of passwords."""

from __future__ import annotations

import traceback
from pathlib import Path

import pytest

from lease import from_url
from lease.etcd import EtcdStore
from lease.urls import shown
from node import Settings, SettingsError
from node.entity_stores.urls import entity_store_of


@pytest.mark.parametrize(
    ("url", "says"),
    [
        ("etcd://", "is not host:port"),
        ("etcd:10.0.0.1:2379", "is not a lease store URL"),
        ("etcd://10.0.0.1", "'10.0.0.1' is not host:port"),
        ("etcd://10.0.0.1:2379,10.0.0.2", "'10.0.0.2' is not host:port"),
        ("etcd://u@h:1", "user and password go together"),
        ("etcd://h:1?color=red", "unknown parameter 'color': expected ca_file"),
        ("etcd://h:1?prefix=a&prefix=b", "prefix is given twice"),
        ("etcd://h:1?prefix=", "prefix is empty"),
        ("etcd://h:1?tls=maybe", "must be true or false"),
        ("etcd://h:1?tls=false&ca_file=x", "contradict each other"),
        ("etcd://h:1?cert_file=x", "cert_file and key_file go together"),
        ("etcd://h:1?ca_file=/no/such", "files for TLS cannot be used"),
        ("etcd://u:p@h:1?password_file=/x", "not both"),
        ("etcd://u@h:1?password_file=/no/such", "cannot be read"),
        ("kubernetes://", "names no namespace"),
        ("kubernetes://Nope", "is not a valid Kubernetes namespace"),
        ("kubernetes://ns", "not running in a Kubernetes pod"),
        ("kubernetes://ns?server=https://h:1&token_file=/x&ca_file=/y", "is not a readable file"),
    ],
)
def test_invalid_url_is_refused_with_a_hint(
    url: str, says: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    with pytest.raises(ValueError, match=says):
        from_url(url)


def test_identity_ignores_endpoint_order_and_credentials(tmp_path: Path) -> None:
    file = tmp_path / "password"
    file.write_text("s3cret\n")
    one = from_url("etcd://a:1,b:2")
    other = from_url(f"etcd://u@b:2,a:1?password_file={file}")
    assert one.identity == other.identity == "etcd://a:1,b:2/tenure"
    assert from_url("etcd://a:1,b:2?prefix=x").identity != one.identity
    assert isinstance(other, EtcdStore)
    assert (other._client.user, other._client.password) == ("u", "s3cret")


def test_encoded_password_may_contain_any_character() -> None:
    store = from_url("etcd://u:p%40ss%2Fw%2Cord%3F@h:1")
    assert isinstance(store, EtcdStore)
    assert store._client.password == "p@ss/w,ord?"


@pytest.mark.parametrize(
    "url",
    [
        "etcd://u:SECRET@h",
        "etcd://u:SECRET@127.0.0.1:1?x=1",
        "etcd://127.0.0.1:1?password=SECRET",
        "etcd:u:SECRET@127.0.0.1:1",
        "etcd://u:SEC?RET@127.0.0.1:1",
        "etcd://u:SE@CRET@127.0.0.1",
        "etcd://u:SECRET@h1:1,other@h2:2",
        "kubernetes://ns?token=SECRET",
        "redis://u:SECRET@h:1",
    ],
)
def test_no_message_contains_the_password(url: str) -> None:
    with pytest.raises(ValueError, match=r".") as refused:
        from_url(url)
    for text in (str(refused.value), shown(url)):
        for part in ("SECRET", "SEC", "RET", "CRET"):
            assert part not in text, text


@pytest.mark.parametrize("name", ["password", "Password", "sslpassword", "pwd", "token"])
@pytest.mark.parametrize("separator", ["&", ";", " ", "%20", ",", "#"])
@pytest.mark.parametrize(
    "start",
    [
        "postgresql://app@127.0.0.1:1/app",
        "postgresql://127.0.0.1",
        "postgresql://127.0.0.1:1/app?user=app",
        "etcd://127.0.0.1:1/app",
        "etcd://127.0.0.1:1?prefix=app",
        "kubernetes://app",
        "sqlite:leases.db",
    ],
)
def test_secret_after_the_wrong_separator_is_refused_and_hidden(start, separator, name):
    if "?" in start and separator == "&":
        separator = "?"
    url = f"{start}{separator}{name}=HUNTER2"
    for build in (from_url, entity_store_of, lambda url: Settings(lease=url)):
        with pytest.raises((ValueError, SettingsError), match="wrong separator") as refused:
            build(url)
        assert "HUNTER2" not in "".join(traceback.format_exception(refused.value))


def test_printed_etcd_identity_is_a_valid_url():
    identity = from_url("etcd://a:1,b:2?prefix=shop/eu").identity
    assert from_url(identity).identity == identity == "etcd://a:1,b:2/shop/eu"
