"""An erasure or a repair ends the subscriptions, and presence does not undo an erasure."""

import asyncio
import json
import uuid
from dataclasses import dataclass, field

import pytest

from node import Entity, Feed, FeedGapError, Joined, Left, Reset, Settings, command, on, query
from node.journal.store import Name
from node.persistence.reader import erase_stream
from node.testkit import World
from tests.node.services.feeds.rooms import Listener
from tests.support.marks import slow_after_first
from tests.support.work_commands import Operator


@dataclass
class Notes:
    texts: list[str] = field(default_factory=list)


class Page(Entity[Notes], name="cut-page", shard_count=2):
    lines = Feed[str]()
    marks = Feed[str | Reset](durable=False)

    @command
    def say(self, text: str) -> None:
        self.state.texts.append(text)
        self.lines.publish(text)

    @command
    async def delete(self, after_s: float = 0.0) -> None:
        await asyncio.sleep(after_s)
        self.erase()

    @command
    def rest(self) -> None:
        self.context.passivate()

    @on(Joined, Left)
    def changed(self, change: Joined | Left) -> None:
        self.state.texts.append(f"{'+' if isinstance(change, Joined) else '-'}{change.name}")

    @query
    def see(self) -> tuple[bool, list[str], str]:
        return self.exists, self.state.texts, self.lines.cursor


class Greeting(Page):
    def pre_start(self):
        self.lines.publish("started")


@dataclass
class Varying(Notes):
    id: uuid.UUID = field(default_factory=uuid.uuid4)


class Unique(Entity[Varying], name="cut-unique", shard_count=2):
    """Any ask could store its initial state."""

    lines = Feed[str]()
    marks = Feed[str | Reset](durable=False)

    def pre_start(self):
        pass

    @command
    def say(self, text: str) -> None:
        self.state.texts.append(text)

    @command
    async def delete(self, after_s: float) -> None:
        await asyncio.sleep(after_s)
        self.erase()


class Pages(World):
    def __init__(self, actor=Page, nodes="a b", **settings):
        super().__init__(1, nodes, setup=[actor], settings=Settings(**settings))
        self.actor = actor
        self.pages = self.until_all_up().client("web").entities(actor)
        self.page = self.pages["p/1"]

    def do(self, call):
        return self.run(call, node="web")

    def listen(self, feed="lines", **options):
        return Listener(self, "web", self.page.subscribe(getattr(self.actor, feed), **options))

    def ids(self):
        async def listed():
            return [each async for each in self.pages.ids()]

        return self.do(listed())


@pytest.fixture
def cut(tmp_path, monkeypatch, capsys):
    """Erase the page by its command or from a member, or repair it."""

    def make(site, how):
        if how == "erase":
            site.do(site.page.delete())
        elif how == "repair":
            run = Operator(site, "a", tmp_path, monkeypatch, capsys).run
            found = json.JSONDecoder().raw_decode(run("state", "get", "cut-page/p/1"))[0]
            (tmp_path / "new.json").write_text(json.dumps(found | {"state": {"texts": ["new"]}}))
            run("state", "set", "cut-page/p/1", str(tmp_path / "new.json"))
        else:
            assert site.run(site.system(how).journal.erase("cut-page", "p/1"), node=how)

    return make


@pytest.mark.parametrize("is_running", slow_after_first([False, True]))
@pytest.mark.parametrize("how", ["erase", "repair", "a", "b"])
def test_subscriptions_and_cursors_from_before_get_a_gap(how, is_running, cut):
    """Covers I-981."""
    with Pages() as site:
        cursors = [site.do(site.page.see())[2]]
        for text in "12":
            site.do(site.page.say(text))
            cursors.append(site.do(site.page.see())[2])
        listener, marks = site.listen(), site.listen("marks")
        listener.until(2)
        if not is_running:
            site.do(site.page.rest())
        cut(site, how)
        site.run_until(lambda: listener.error, within_s=2)
        assert type(listener.error) is FeedGapError
        assert marks.until(1) == [Reset()]
        kept = ["1", "2"] if how == "repair" else []
        late, resumed = site.listen(), site.listen(after=site.do(site.page.see())[2])
        late.until(len(kept))
        site.do(site.page.say("3"))
        assert (late.until(len(kept) + 1), resumed.until(1)) == ([*kept, "3"], ["3"])
        stale = [site.listen(after=cursor) for cursor in cursors]
        site.run_until(lambda: all(each.error for each in stale), within_s=2)
        assert [(each.got, type(each.error)) for each in stale] == [([], FeedGapError)] * 3


@pytest.mark.parametrize("how", ["erase", "repair"])
def test_a_feed_without_items_has_a_gap_each_time(how, cut):
    with Pages(nodes="a") as site:
        for _ in range(2):
            site.do(site.page.rest())
            listener = site.listen()
            cut(site, how)
            site.run_until(lambda found=listener: found.error, within_s=2)
            assert type(listener.error) is FeedGapError


def test_a_subscriber_that_was_away_finds_the_gap_on_another_host():
    with Pages(nodes="a b c", protection="downing") as site:
        site.do(site.page.say("1"))
        listener = site.listen()
        listener.until(1)
        site.pause("web", s=20)
        page = site.system("a").entities(Page)["p/1"]
        site.run(page.delete(), node="a")
        site.run(page.say("2"), node="a")
        site.deploy([Page], rolling=True)
        site.run_until(lambda: listener.error)
        assert (listener.texts, type(listener.error)) == (["1"], FeedGapError)


@pytest.mark.parametrize("event", ["message", "pause"])
def test_an_erasure_by_another_process_is_noticed_at_a_message_or_after_a_pause(event):
    """A host that was paused looks for what a stand-in or the other side of a split has stored."""
    with Pages(nodes="a") as site:
        site.do(site.page.say("1"))
        listener = site.listen()
        listener.until(1)
        site.run_for(s=1.5)
        site.do(erase_stream(site.journal, Name("tenure", "cut-page", b"p/1")))
        if event == "message":
            site.do(site.page.say("2"))
        else:
            site.pause("a", s=2.5)
        site.run_until(lambda: listener.error, within_s=5)
        assert (listener.texts, type(listener.error)) == (["1"], FeedGapError)


@pytest.mark.parametrize("feed", ["lines", "marks"])
@pytest.mark.parametrize("actor", [Page, Greeting, Unique])
def test_no_subscriber_revives_an_erased_entity(actor, feed):
    """Covers I-982. Bob joins while the erasing command runs, and Ann returns after her gap."""
    with Pages(actor, nodes="a") as site:
        site.do(site.page.say("1"))
        listeners = [site.listen(feed, name="ann")]
        deleting = site["web"].loop.create_task(site.page.delete(0.5))
        site.run_for(s=0.1)
        listeners.append(site.listen(feed, name="bob"))
        site.run_until(deleting.done)
        listeners.append(site.listen(feed, name="ann"))
        site.run_for(s=5)
        assert site.ids() == []
        for listener in listeners:
            listener.stop()
        site.skip(s=70)
        assert site.ids() == []


@pytest.mark.parametrize("feed", ["lines", "marks"])
def test_a_successor_gets_joined_for_those_who_are_present(feed):
    with Pages(nodes="a") as site:
        site.do(site.page.say("1"))
        gone = site.listen(feed, name="ann")
        site.do(site.page.delete())
        site.run_for(s=1)
        gone.stop()
        present = site.listen(feed, name="bob")
        site.do(site.page.say("2"))
        site.run_for(s=5)
        present.stop()
        site.run_for(s=1)
        assert site.do(site.page.see())[:2] == (True, ["2", "+bob", "-bob"])
