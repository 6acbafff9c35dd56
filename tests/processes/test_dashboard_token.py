"""The dashboard asks for a member's token. CI runs its scripts in Node.js, which has no layout."""

import pytest

from bench.harness.ports import free_port
from tests.processes import slow_wallets
from tests.support.browser import chromium
from tests.support.dashboard import WAIT_S, Shop, get, text_page


@pytest.fixture
def token_file(tmp_path):
    (tmp_path / "token").write_text("sesame")
    return tmp_path / "token"


@pytest.fixture
def member(members, tmp_path, token_file):
    flags = ["--journal", f"sqlite://{tmp_path}/journal.db", "--http-token-file", str(token_file)]
    app = f"{slow_wallets.__name__}:setup"
    member = members.start("a", port=free_port(), app=app, http=True, arguments=flags)
    members.wait("the member serves", lambda: get(member, "/"), WAIT_S)
    return member


@pytest.mark.core
@pytest.mark.nodejs
def test_the_page_recovers_from_a_wrong_and_a_rotated_token(members, member, token_file):
    with text_page(members, member) as page:
        page.shows("freshness", "Locked")
        assert "wrong" not in page.panels()["refusal"]
        page.panels(unlock="guess")
        page.shows("refusal", "wrong")
        assert "ann" not in " ".join(page.panels().values())
        page.panels(unlock=" sesame ")
        page.shows("busiest", "slow-wallet/ann")
        assert page.panels()["freshness"].strip() == "Live"

        token_file.write_text("rotated")
        page.shows("freshness", "Locked")
        page.panels(unlock="rotated")
        page.shows("freshness", "Live")
        assert "slow-wallet/ann Status" in " ".join(page.search("ann").split())


@pytest.mark.chromium
def test_the_form_replaces_the_page_until_the_token_is_right(members, member, token_file, tmp_path):
    def type_token(text):
        page.call("Input.insertText", text=text)  # into the element that has the focus
        page.call("Input.dispatchKeyEvent", type="keyDown", key="Enter", text="\r")

    def shows_only_the_form():
        shop.shows("#freshness", "Locked")
        assert page.evaluate("document.querySelector('#token').checkVisibility()")
        assert not any(word in page.texts("body")[0] for word in ("ann", "Members", "out of date"))

    with chromium(tmp_path) as page:
        shop = Shop(members, page)
        page.resize(1000, 500)
        page.call("Page.navigate", url=f"http://{member.http}/")
        shows_only_the_form()
        type_token("guess")
        shop.shows("#refusal", "wrong")
        shows_only_the_form()
        page.screenshot(tmp_path / "wrong-token.png")
        type_token("sesame")
        shop.shows("body", "Live", "slow-wallet/ann")
        assert not page.evaluate("document.querySelector('#token').checkVisibility()")
        page.screenshot(tmp_path / "unlocked.png")

        page.evaluate("location.hash = 'inspect=slow-wallet/ann'")
        shop.shows("#page", "slow-wallet/ann", "Status")
        token_file.write_text("rotated")
        shows_only_the_form()
        type_token("rotated")
        shop.shows("body", "Live", "slow-wallet/ann", "Status", "State")
        assert page.seen("Runtime.exceptionThrown") == []
