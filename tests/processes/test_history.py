"""History in a real browser."""

import json
from urllib.parse import urlencode

import pytest

from bench.harness.processes import Members
from tests.processes.dashboard_app import MARKUP
from tests.processes.parcel_members import call, start
from tests.support.browser import chromium
from tests.support.dashboard import Shop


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
