"""The stored form of the discovery record."""

import json
import math
from dataclasses import replace

import pytest

from lease import LeaseRecord
from node.control.discovery.record import (
    HOLDER_CHARACTERS_MAX,
    MEMBERS_MAX,
    UNREADABLE,
    ClusterRecord,
    decode,
    encode,
)

FORMAT_1 = (
    '{"format":1,"cluster_id":"6b30d2f1000000aa","members":["10.0.0.1:25520","[fd00::2]:25520"],'
    '"replaced":["00000000000000ff"],"renewals":7,"provisional":false,"ttl_s":15.0}'
)
RECORD = ClusterRecord(
    0x6B30D2F1000000AA, ("10.0.0.1:25520", "[fd00::2]:25520"), (0xFF,), renewals=7, ttl_s=15.0
)


def stored(holder, write_id="w"):
    return LeaseRecord(name="n", holder=holder, token=1, ttl_s=1.0, write_id=write_id)


def changed(**fields):
    return stored(json.dumps(json.loads(FORMAT_1) | fields))


def test_format_1_is_read_and_written():
    assert decode(stored(FORMAT_1)) == RECORD
    assert encode("n", RECORD, "w", None).holder == FORMAT_1
    assert decode(changed(added_later=[1])) == RECORD


@pytest.mark.parametrize(("outage_s", "ttl_s"), [(30.0, 32.8), (1e4, 2e4), (math.inf, math.inf)])
def test_time_without_the_store_is_added_in_a_form_that_release_0_2_reads(outage_s, ttl_s):
    record = replace(RECORD, outage_s=outage_s, ttl_s=ttl_s, is_renewal=True)
    written = encode("n", record, "w", None)
    assert decode(written) == record
    content = json.loads(written.holder, parse_constant=pytest.fail)
    assert content.items() >= (json.loads(FORMAT_1) | {"ttl_s": min(ttl_s, 3600)}).items()


def test_only_a_member_marks_a_cluster_as_stopped():
    stopped = ClusterRecord(0xAB, is_stopped=True)
    assert decode(stored("", "stopped.00000000000000ab.w")) == stopped
    assert decode(encode("n", stopped, "w", 1)) == stopped
    assert decode(stored("", "operator.00000000000000ab")) is None


def test_largest_record_is_bounded_and_readable():
    host = ".".join(["h" * 62] * 4)
    large = replace(RECORD, members=(f"{host}:65535",) * 5000, replaced=tuple(range(1, 5000)))
    written = encode("n", large, "w", None)
    assert len(written.holder) <= HOLDER_CHARACTERS_MAX
    assert decode(written).members == large.members[:MEMBERS_MAX]


@pytest.mark.parametrize(
    "damaged",
    [
        *map(stored, ["owner#nonce", "{}", "[]", "null", "7", "[" * 10_000, FORMAT_1[:-1]]),
        changed(format=2),
        changed(cluster_id=7),
        changed(cluster_id="-000000000000001"),
        changed(members={}),
        changed(replaced=[None]),
        changed(renewals="7"),
        changed(ttl_s=float("nan")),
        changed(ttl_s=1e9),
        changed(outage_s=-1),
        changed(outage_s="30"),
        changed(long_ttl_s=10**400),
        changed(padding="x" * HOLDER_CHARACTERS_MAX),
    ],
)
def test_damaged_record_is_neither_free_nor_an_error(damaged):
    assert decode(damaged) == UNREADABLE


def test_invalid_addresses_are_skipped():
    members = [7, "no port", "a b:1", "a\n:1", "10.0.0.1:0", "10.0.0.1:7"]
    assert decode(changed(members=members)).members == ("10.0.0.1:7",)
