"""Secrets are removed from well-formed and malformed URLs, and everything else is kept."""

import subprocess
import sys

import pytest

from lease.connections.redaction import redact_text, redact_url
from tests.lease.connections.secret_urls import WITH_SECRETS


@pytest.mark.parametrize("url", WITH_SECRETS)
def test_secret_is_removed(url):
    for text in (redact_url(url), redact_text(f"cannot open {url!r}: bad port 'RET'", url)):
        assert "SEC" not in text
        assert "RET" not in text.removesuffix("'RET'")
    assert redact_url(redact_url(url)) == redact_url(url)


@pytest.mark.parametrize(
    "url",
    [
        "memory:",
        "sqlite:///home/a@b/x=1/leases.db",
        "etcd://a:1,[::1]:2379/tenure?prefix=x&password_file=/run/secret",
        "kubernetes://ns?server=https://h:1&token_file=/t&ca_file=/c",
        "postgresql://h/db?sslmode=require",
    ],
)
def test_url_without_secrets_is_unchanged(url):
    assert redact_url(url) == url
    assert redact_text(f"cannot open '{url}': refused") == f"cannot open '{url}': refused"


def test_redacted_url_still_names_the_server():
    url = "postgresql://app:pw@db:5432/x?password=pw&sslmode=require"
    assert redact_url(url) == "postgresql://…@db:5432/x?password=…&sslmode=require"


def test_text_is_redacted_without_knowing_the_url():
    text = "tried 'etcd://a:SECRET@h:1', then password=SECRET with token=7"
    assert redact_text(text) == "tried 'etcd://…@h:1', then password=… with token=7"


def test_fragment_of_a_known_secret_is_removed():
    assert redact_text("bad port 'hunter'", "postgres://a:hunter/2@h") == "bad port '…'"


@pytest.mark.parametrize(
    ("text", "redacted"),
    [
        ("at etcd:app:SECRET@h:1.", "at etcd:…@h:1."),
        ("etcd:app:SECRET-etcd:x@h", "etcd:…@h"),
        ("postgres:15,password=SECRET", "postgres:15,password=…"),
        ("postgres:15,pwd='SEC RET' etcd:a:SECRET@h", "postgres:15,pwd=… etcd:…@h"),
        ("etcd:etcd:,redis://:SECRET@h", "etcd:…@h"),
        ("etcd://host:port/x://a:SECRET@h", "etcd://…@h"),
        ("use etcd://user:password@host:port", "use etcd://user:password@host:port"),
    ],
)
def test_a_secret_is_found_beside_text_that_resembles_a_url(text, redacted):
    assert redact_text(text) == redacted


HOSTILE = [
    ("", "etcd:", ""),
    ("", '{"image":"postgres:15"},', ""),
    ("etcd://h?", "%20", ""),
    ("etcd://", "://host:port", "@h"),
    ("etcd://h?", "a=b&", ""),
    ("etcd://", "[", ""),
    ("sqlite:x ", "pas", ""),
    ("pwd='", "\\'", ""),
    ("password", " ", ""),
    ("", "postgres+", ""),
]


@pytest.mark.core
@pytest.mark.slow
@pytest.mark.linux("limits the CPU time of a process")
def test_hostile_text_takes_linear_time():
    """The limit only ends a hang: all texts take seconds, and one quadratic scan takes hours."""
    script = f"""
import resource
from lease.connections.redaction import redact_store_urls, redact_url
resource.setrlimit(resource.RLIMIT_CPU, (60, 60))
for start, unit, end in {HOSTILE!r}:
    text = start + unit * (2_000_000 // len(unit)) + end
    assert redact_store_urls(text + " etcd://a:SECRET@h").endswith(" etcd://…@h"), unit
    redact_url(text)
"""
    subprocess.run([sys.executable, "-c", script], check=True)
