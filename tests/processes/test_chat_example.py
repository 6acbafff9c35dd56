"""examples/chat in two browsers, one as wide as a desktop and one as a phone, through faults."""

from __future__ import annotations

import contextlib
import json
import signal

import httpx
import pytest
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

from bench.harness.facts import boottime_s
from bench.harness.processes import Members
from tests.conftest import loop_name
from tests.processes.web_workers import LONG_S, MARKUP, host_of, served, submit
from tests.support.browser import chromium
from tests.support.servers.postgresql import Postgresql

pytestmark = [
    pytest.mark.chromium,
    pytest.mark.postgresql,
    pytest.mark.linux("the kernel must prove a crash"),
]

APP = "examples.chat.rooms"
SIZES = {"alice": (1280, 720), "bob": (390, 660)}
SENT, PENDING = "#log p:not(.note)", ".pending"
MAIN = "document.querySelector('main')"
BELOW_VIEW = f"{MAIN}.scrollHeight - {MAIN}.scrollTop - {MAIN}.clientHeight"
PROBLEM_IS_IN_VIEW = """(box => box.top >= 0 && box.bottom <= innerHeight)(
    document.querySelector("#name-problem").getBoundingClientRect())"""
NAME_MAX, TEXT_MAX = 64, 2000
# The tests of faults have a cluster of their own. The others run on PostgreSQL.
on_sqlite = pytest.mark.parametrize("site", ["sqlite"], indirect=True)


class Chat:
    """The members, the web workers, and a page for each user. Each test has its own room."""

    def __init__(self, members, address, pages, flags):
        self.flags = flags
        self.members = members
        self.address = address
        self.pages = pages
        self.room = ""

    @property
    def running(self):
        return [each for each in self.members.members if each.running]

    @property
    def web_log(self):
        return (self.members.directory / "uvicorn.log").read_text()

    def wait(self, what, condition):
        def holds():
            assert "Traceback" not in self.web_log
            return all(map(condition, self.pages.values()))

        self.members.wait(what, holds)

    def shows(self, selector, texts):
        self.wait(f"{selector}: {texts}", lambda page: page.texts(selector) == texts)

    def open(self, **query):
        """Load the page again. `Page.reload` would not wait for the old one to go."""
        for user, page in self.pages.items():
            url = httpx.URL(f"http://{self.address}/", params={"room": self.room, "user": user})
            page.call("Page.navigate", url="about:blank")
            page.call("Page.navigate", url=str(url.copy_merge_params(query)))
        self.wait("the script", lambda page: any(page.texts("h1")))

    def enter(self, room):
        self.room = room
        self.open()
        self.shows("#status", ["Here: alice, bob"])

    def type(self, *texts):
        for page in self.pages.values():
            for text in texts:
                submit(self.members, page, text)

    def post(self, *texts):
        with httpx.Client(trust_env=False, timeout=LONG_S) as http:
            for text in texts:
                line = {"user": "carol", "text": text, "line_id": text}
                url = f"http://{self.address}/say?room={self.room}"
                http.post(url, json=line).raise_for_status()

    def is_pending(self, *texts):
        for user, page in self.pages.items():
            assert page.texts(PENDING) == [user + text for text in texts]

    def audit(self, *texts):
        """The room has each user's lines once and in order, and both pages show just those."""
        self.shows(PENDING, [])
        self.wait("empty storage", lambda page: page.evaluate("localStorage.length") == 0)
        self.post("end")
        url, stored = f"ws://{self.address}/lines?room={self.room}&user=carol", []
        with connect(url, proxy=None, open_timeout=LONG_S) as feed:
            while stored[-1:] != [("carol", "end")]:
                line = json.loads(feed.recv(LONG_S))
                stored += [(line["user"], line["text"])] if line["user"] else []
        for user in self.pages:
            assert tuple(text for author, text in stored if author == user) == texts
        self.shows(SENT, [user + text for user, text in stored])
        self.shows("#status", ["Here: alice, bob"])

    def restart(self, stopped):
        seeds = [each.port for each in self.members.members[:3]]
        for old in stopped:
            self.members.wait_end(old)
            options = {"app": APP, "http": True, "arguments": self.flags}
            self.members.start(f"{old.name}-again", port=old.port, seeds=seeds, **options)
        self.members.wait_all_up(self.running)

    def screenshot(self, name):
        for user, page in self.pages.items():
            assert page.evaluate("document.documentElement.scrollWidth") == SIZES[user][0]
            page.screenshot(self.members.directory / f"chat-{name}-{SIZES[user][0]}.png")


@pytest.fixture(scope="module")
def site(request, tmp_path_factory):
    directory, pages = tmp_path_factory.mktemp("chat"), {}
    with contextlib.ExitStack() as stack:
        journal = f"sqlite://{directory}/journal.db"
        if not hasattr(request, "param"):
            journal = stack.enter_context(Postgresql(tcp=True)).url()
        flags = ["--journal", journal]
        if getattr(request, "param", "") == "patient":
            flags.append("--down-after-s=30")  # on a busy machine, a reload outlasts a failover
        members = stack.enter_context(Members(directory, loop=loop_name()))
        _, address = stack.enter_context(
            served(members, directory, APP, "examples.chat.web:app", 1, flags=flags)
        )
        for user, size in SIZES.items():
            (directory / user).mkdir()
            pages[user] = stack.enter_context(chromium(directory / user))
            pages[user].resize(*size)
        yield Chat(members, address, pages, flags)


@pytest.fixture
def chat(site):
    yield site
    assert [page.seen("Runtime.exceptionThrown") for page in site.pages.values()] == [[], []]
    assert "Traceback" not in site.web_log


@pytest.mark.core
def test_the_view_follows_new_lines_only_at_the_end(chat):
    def is_at_end():
        return all(page.evaluate(BELOW_VIEW) <= 1 for page in chat.pages.values())

    def others_write(*texts):
        chat.post(*texts)
        chat.wait("the last line", lambda page: page.texts(SENT)[-1:] == [f"carol{texts[-1]}"])

    chat.enter("scrolling")
    others_write(*(f"line {number}" for number in range(40)))
    assert is_at_end()
    for page in chat.pages.values():
        page.evaluate(f"{MAIN}.scrollTop = 48")
    others_write("more", "and more")
    assert [page.evaluate(f"{MAIN}.scrollTop") for page in chat.pages.values()] == [48, 48]
    chat.screenshot("scrolled")
    chat.type(MARKUP)
    chat.audit(MARKUP)
    assert is_at_end()
    phone, (width, height) = chat.pages["bob"], SIZES["bob"]
    for turn, size in enumerate([(height, width), (width, height)]):
        phone.resize(*size)
        chat.members.wait("the rotated list is at its end", is_at_end)
        others_write(f"turn {turn} needs two lines when the phone is upright")
        assert is_at_end()


@pytest.mark.core
@pytest.mark.parametrize(
    ("field", "name", "problem"),
    [
        ("user", "🙂" * 700, "Your name has 700 characters, but the limit is 64."),
        ("room", "n" * 5000, "The room's name has 5000 characters, but the limit is 64."),
        ("user", "  ", "Your name has only spaces."),
    ],
    ids=["emoji", "letters", "spaces"],
)
def test_a_bad_name_gets_a_message_in_view_and_no_reconnect(chat, field, name, problem):
    chat.room = "names"
    chat.open(**{field: name})
    chat.shows("dialog[open] [role=alert]", [problem])
    chat.screenshot(f"bad-{field}-{len(name)}")
    for page in chat.pages.values():
        assert page.evaluate(PROBLEM_IS_IN_VIEW)
        page.events.clear()
        page.evaluate("setTimeout(() => window.isLater = true, 1200)")  # a reconnect takes 1 s
    chat.wait("the timer", lambda page: page.evaluate("window.isLater"))
    for page in chat.pages.values():
        assert (page.seen("Network.webSocketCreated"), page.texts("body > form")) == ([], [])


@pytest.mark.core
def test_a_user_chooses_a_room_and_a_name_on_the_page(chat):
    def join(**fields):
        for page in chat.pages.values():
            for name, text in fields.items():
                page.evaluate(f"document.querySelector('[name={name}]').value = {json.dumps(text)}")
            page.evaluate("document.querySelector('dialog button').click()")

    chat.enter("hall")
    for page in chat.pages.values():
        page.evaluate("document.querySelector('header button').click()")
    join(room="n" * (NAME_MAX + 1))
    chat.wait("the refusal", lambda page: "the limit" in page.texts("dialog[open]")[0])
    join(room="a&b <i>", user="🙂" * NAME_MAX)
    chat.shows("h1", [f"a&b <i>, as {'🙂' * NAME_MAX}"])
    chat.wait("the room", lambda page: page.texts("#status")[0].startswith("Here: 🙂"))


@pytest.mark.core
def test_the_server_refuses_blank_and_long_texts_by_itself(chat):
    address, line = chat.address, {"user": "u", "text": "t", "line_id": "1"}
    for bad in ({"user": " "}, {"text": " \t"}, {"text": "x" * (TEXT_MAX + 1)}):
        url = f"http://{address}/say?room=r"
        assert httpx.post(url, json=line | bad, trust_env=False, timeout=LONG_S).status_code == 422
    for query, which in (("room=+&user=u", "room's name"), (f"room=r&user={'n' * 65}", "Your")):
        url = f"ws://{address}/lines?{query}"
        with connect(url, proxy=None) as feed, pytest.raises(ConnectionClosed, match=which):
            feed.recv(LONG_S)


@pytest.mark.core
def test_a_long_paste_is_refused_with_the_limit_and_stays_in_the_field(chat):
    """Covers I-1842."""
    chat.enter("pastes")
    for page in chat.pages.values():
        page.evaluate("document.querySelector('input').focus()")
        page.call("Input.insertText", text="x" * 5000)
        page.call("Input.dispatchKeyEvent", type="keyDown", key="Enter", text="\r")
    chat.shows("#line-problem", ["This line has 5000 characters, but the limit is 2000."])
    chat.screenshot("paste")
    for page in chat.pages.values():
        assert page.evaluate("document.querySelector('input').value") == "x" * 5000
    chat.type("   ")
    chat.shows("#line-problem", ["This line has only spaces."])
    chat.type("🙂" * TEXT_MAX)
    chat.shows("#line-problem", [""])
    chat.audit("🙂" * TEXT_MAX)


@pytest.mark.core
@pytest.mark.parametrize("after", ["999", "no cursor"])
def test_a_position_that_the_room_lacks_makes_the_page_start_over(chat, after):
    url = httpx.URL(f"ws://{chat.address}/lines", params={"room": "r", "user": "u", "after": after})
    with connect(str(url), proxy=None) as feed, pytest.raises(ConnectionClosed, match="4000"):
        list(iter(lambda: feed.recv(LONG_S), None))


@pytest.mark.core
def test_a_refused_line_is_marked_and_blocks_no_other(chat):
    chat.enter("refusals")
    for user, page in chat.pages.items():  # an earlier version of the page has left it unsent
        line = json.dumps({"user": user, "text": "x" * 2001, "line_id": "0"})
        page.evaluate(f"localStorage.setItem('chat/refusals/0', {json.dumps(line)})")
    chat.open()
    chat.type("half \ud83d")
    chat.shows(PENDING, [])
    for user, page in chat.pages.items():
        assert page.texts(".refused") == [user + "x" * 2001]
    chat.screenshot("refused")
    chat.open()
    chat.audit("half \ufffd")


@pytest.mark.parametrize("end", [pytest.param("resumed", marks=pytest.mark.core), "downed"])
@pytest.mark.parametrize("site", ["patient"], indirect=True)
def test_lines_to_a_hung_host_survive_a_reload(chat, end):
    """The first line reaches a host that resumes twice: from the old page and from the new one."""
    texts = ("one", "two", "three", "four")
    chat.enter(f"hung-{end}")
    host = host_of(chat.running, f"room/{chat.room}")
    host.signal(signal.SIGSTOP)
    try:
        chat.type(*texts)
        chat.is_pending(*texts)
        chat.open()
        chat.is_pending(*texts)
        chat.screenshot("hung")
        if end == "downed":
            chat.audit(*texts)
    finally:
        host.signal(signal.SIGCONT)
    if end == "downed":
        chat.restart([host])
    else:
        chat.audit(*texts)
        chat.screenshot("resumed")


@on_sqlite
def test_no_line_is_lost_when_the_host_is_killed(chat):
    chat.enter("lobby")
    chat.type("one", "two")
    host = host_of(chat.running, "room/lobby")
    host.signal(signal.SIGKILL)
    chat.type("three", "four")
    chat.audit("one", "two", "three", "four")
    chat.restart([host])


@pytest.mark.parametrize("outage_s", [pytest.param(0, marks=pytest.mark.core), 75])
@on_sqlite
def test_lines_arrive_after_an_outage_that_outlasts_every_timeout(chat, outage_s):
    def has_timed_out(page):
        statuses = [each["response"]["status"] for each in page.seen("Network.responseReceived")]
        return page.texts("#status") == ["Reconnecting…"] and 503 in statuses

    chat.enter(f"outage-{outage_s}")
    chat.type("before")
    chat.shows(PENDING, [])
    stopped = chat.running
    for member in stopped:
        member.signal(signal.SIGTERM)
    for member in stopped:
        chat.members.wait_end(member)
    ends_at_s = boottime_s() + outage_s
    for page in chat.pages.values():
        page.events.clear()
    chat.type("one", "two", "three")
    chat.wait("the timeouts", has_timed_out)
    chat.members.wait_until(ends_at_s)
    chat.is_pending("one", "two", "three")
    chat.screenshot("outage")
    chat.restart(stopped)
    chat.audit("before", "one", "two", "three")
    chat.screenshot("recovered")
