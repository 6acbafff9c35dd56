"""History in a real browser. The tests of other releases and stores share the helpers."""

import json
import os
from unittest import mock
from urllib.parse import urlencode

import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import Members
from node import BlockingClient
from tests.processes import parcels_app
from tests.processes.dashboard_app import MARKUP
from tests.support.browser import chromium
from tests.support.dashboard import Shop, get
from tests.support.waiting import PATIENCE_S


def start(members, journal, names="a", variables=None, *, app=parcels_app, more=()):
    """Start a new cluster. Return its members, and the flags of a command."""
    token, ports = members.directory / "token", free_ports(len(names))
    token.write_text("sesame")
    flags, app = ["--journal", journal, "--http-token-file", str(token), *more], app.__name__
    with mock.patch.dict(os.environ, variables or {}):
        started = [
            members.start(name, port=port, seeds=ports[:1], app=app, http=True, arguments=flags)
            for name, port in zip(names, ports, strict=True)
        ]
    members.wait_all_up(started)
    members.wait("it is ready", lambda: get(started[0], "/health/ready"), PATIENCE_S)
    return started, ["--http", started[0].http, "--token-file", str(token)]


def call(member, entity_id, method, *arguments):
    with BlockingClient(seeds=[member.address], connect_timeout_s=PATIENCE_S) as client:
        bound = getattr(client.entities(parcels_app.Parcel)[entity_id], method)
        return bound.options(timeout_s=PATIENCE_S)(*arguments)


@pytest.mark.chromium
def test_the_page_of_an_entity_shows_its_history_only_with_the_token(tmp_path):
    name, text = f"{MARKUP}&before=#\u202e", f"{MARKUP}\u202e{'x' * 400}"
    with Members(tmp_path) as members, chromium(tmp_path) as page:
        shop = Shop(members, page)
        (server,), _ = start(members, f"sqlite://{tmp_path}/journal.db")
        for grams in range(1, 21):
            call(server, name, "reweigh", grams)
        call(server, name, "label", MARKUP, text)
        place = urlencode({"inspect": f"parcel/{name}"})
        page.call("Page.navigate", url=f"http://{server.http}/#{place}")
        shop.shows("#freshness", "Locked")
        assert "reweigh" not in page.texts("#page")[0]
        page.evaluate(f"location.hash = '{place}&token=sesame'")
        shop.shows("#page tr", "parcel.reweigh", '{"grams":20}', "client", "state.grams: 19 → 20")
        shop.shows("#page tr", "parcel.label", f"state.labels[{json.dumps(MARKUP)}]: none →")
        for width in (390, 1280):
            page.resize(width, 800)
            assert page.evaluate("document.documentElement.scrollWidth") == width
        page.screenshot(tmp_path / "history.png")
        assert "\u202e" not in page.texts("body")[0]
        assert page.texts("main img") == []
        page.evaluate("document.querySelector('#page nav a').click()")
        shop.shows("#page", '{"grams":1}', "Its history begins at")
        assert page.evaluate("'attacked' in window") is False
        assert page.seen("Runtime.exceptionThrown") == []
