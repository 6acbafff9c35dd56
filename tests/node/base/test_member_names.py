"""Member names beside addresses."""

from __future__ import annotations

import io
import json
import logging

import pytest

from node import ActorSystem
from node.base import member_names
from node.base.member_names import MemberNames
from node.logs import JsonFormatter

UID, NEXT_UID = "00000000000000aa", "00000000000000bb"


def test_only_whole_addresses_get_a_name():
    names = MemberNames()
    names.learn("10.0.0.1:25", UID, "web")
    names.learn("[::1]:25", UID, "six")
    for text in ("10.0.0.1:255", "110.0.0.1:25", "10.0.0.2:25", f"10.0.0.1:25#{NEXT_UID}"):
        assert names.beside(text) == text
    text = f"[::1]:25 cannot reach 10.0.0.1:25#{UID}, or 10.0.0.1:25."
    assert names.beside(text) == (
        f"[::1]:25 (six) cannot reach 10.0.0.1:25#{UID} (web), or 10.0.0.1:25 (web)."
    )
    assert names.mentioned(["none", text]) == "six@[::1]:25,web@10.0.0.1:25"


def test_a_reused_address_has_the_name_of_the_process_that_is_meant():
    names = MemberNames()
    names.learn("a:1", UID, "old")
    names.learn("a:1", NEXT_UID, "new")
    assert names.mentioned([f"a:1 {UID} left"]) == "old@a:1"
    assert names.mentioned(["a:1"]) == "new@a:1"
    names.learn("a:1", "00000000000000cc", "")
    assert names.mentioned(["a:1"]) == ""


def test_names_are_bounded_and_printable(monkeypatch):
    monkeypatch.setattr(member_names, "NAMES_MAX", 2)
    names = MemberNames()
    for port, name in enumerate(["first", "x" * 1000, "\x1b[2Jforged"]):
        names.learn(f"a:{port}", UID, name)
    assert names.mentioned(["a:0 a:1 a:2"]) == f"{'x' * 255}@a:1"


@pytest.mark.slow
async def test_the_log_names_peers_until_after_their_removal(caplog):
    caplog.set_level(logging.INFO)
    handler = logging.StreamHandler(io.StringIO())
    handler.setFormatter(JsonFormatter())
    logging.getLogger().addHandler(handler)
    try:
        async with ActorSystem(port=0, found=True, name="first") as first:
            seed = first.cluster.self_id.address
            async with ActorSystem(port=0, seeds=[seed], name="second") as second:
                await first.cluster.up(2, timeout_s=60)
                address = second.cluster.self_id.address
    finally:
        logging.getLogger().removeHandler(handler)
    records = [json.loads(line) for line in handler.stream.getvalue().splitlines()]
    about = [record for record in records if record.get("detail", "").startswith(f"{address} ")]
    assert {"member joining", "member up", "member leaving"} <= {each["event"] for each in about}
    assert {each["names"] for each in about} == {f"second@{address}"}
