"""A limit holds on real members with PostgreSQL: through SIGKILL, an upgrade and a rollback."""

import json
import signal

import pytest

from node import BlockingClient
from node.cli.entry import main
from node.services.limits.line import ASKING_MAX
from tests.compat import limits_app, release
from tests.support.browser import chromium
from tests.support.dashboard import Shop
from tests.support.mixed_members import TOKEN, MixedMembers

pytestmark = pytest.mark.postgresql

WAIT_S = 120.0
NAMES = [str(number) for number in range(24)]


class LimitedMembers(MixedMembers):
    poll_s = 0.1

    def __init__(self, directory, journal, capsys):
        flags = ["--journal", journal, "--protection", "downing"]
        super().__init__(directory, limits_app.__name__, flags)
        (directory / "calls").touch()
        self._capsys = capsys

    def add(self, name, source=release.ROOT):
        member = self.launch(name, source)
        self.wait_all_up(self.alive)
        return member

    def tenure(self, *words):
        """Run a command on the newest member, and return its rows if it succeeds."""
        flags = self.http_flags(self.alive[-1])
        code, lines = main([*words, "--json", *flags]), self._capsys.readouterr().out.splitlines()
        return [] if code else [json.loads(line) for line in lines]

    def until_load(self, condition):
        def found():
            return [
                row for row in self.tenure("limits") if condition(row["running"], row["waiting"])
            ]

        return self.wait("the load of the limit", found, WAIT_S)[0]

    def each(self, call, names=NAMES):
        with BlockingClient(seeds=[each.address for each in self.alive]) as client:
            return [call(client.entities(limits_app.Render)[name]) for name in names]

    def queue_up(self, names=NAMES):
        assert self.tenure("limits", "pause", "pool")
        before = len(self.calls())
        self.each(lambda render: render.begin(), names)
        return self.until_load(
            lambda _, waiting: waiting + len(self.calls()) - before >= len(names)
        )

    def finish(self, names=NAMES):
        assert (
            self.each(lambda render: render.work.result("work", timeout_s=WAIT_S), names) == names
        )
        assert "exceeded" not in {lock for _, lock in self.calls()}

    def calls(self):
        return [line.split() for line in (self.directory / "calls").read_text().splitlines()]


@pytest.fixture
def site(tmp_path, server, capsys):
    with LimitedMembers(tmp_path, server.url(f"schema={tmp_path.name}"), capsys) as made:
        yield made


@pytest.mark.parametrize(
    "mode", [pytest.param("PLAIN", marks=pytest.mark.core), "STAND_IN", "INTERRUPT"]
)
def test_limit_holds_when_its_host_is_killed(site, mode, monkeypatch):
    monkeypatch.setenv(mode, "1")
    members = {each.address: each for each in map(site.add, "abc")}
    host = members[site.queue_up()["member"]]
    assert site.tenure("limits", "resume", "pool")
    site.wait("some steps", lambda: len(site.calls()) > 5, WAIT_S)
    host.signal(signal.SIGKILL)
    site.finish()
    site.until_load(lambda running, waiting: running == waiting == 0)
    assert {lock for _, lock in site.calls()} == {"0", "1", "2"}
    assert len(site.calls()) >= len(NAMES) * (2 if mode == "INTERRUPT" else 1)


@pytest.mark.core
def test_waiting_steps_outlast_an_upgrade_and_a_rollback(site, tmp_path):
    """Each release queues steps alone, runs them beside the other, and then leaves it the rest."""
    latest = release.extract(tmp_path / "latest", release.LATEST)
    leaving = site.add("old", latest)
    for name, source in (("new", release.ROOT), ("back", latest)):
        names = [f"{name}{number}" for number in range(ASKING_MAX + 4)]
        assert site.queue_up(names)["waiting"] == len(names)
        staying = site.add(name, source)
        assert not {called for called, _ in site.calls()} & set(names)
        assert site.tenure("limits", "resume", "pool")
        site.remove(leaving)
        site.finish(names)
        site.until_load(lambda running, waiting: running == waiting == 0)
        leaving = staying


def test_latest_release_uses_a_key_that_was_erased_or_is_about_to_be(site, tmp_path, monkeypatch):
    def use(*names):
        site.each(lambda render: render.begin(), names)
        site.finish(list(names))

    def is_stored(key):
        return key in str(site.tenure("entities", "tenure.limits"))

    monkeypatch.setenv("ERASE_AFTER_S", "10")
    latest = release.extract(tmp_path / "latest", release.LATEST)
    new = site.add("new")
    use("1@first")
    assert is_stored("pool/first")
    site.wait("the erasure", lambda: not is_stored("pool/first"), WAIT_S)
    back = site.add("back", latest)
    use(*(f"1@second{number}" for number in range(limits_app.RUNNING)))
    site.remove(new)
    for key in ("first", "second0", "second1", "second2"):
        use(*(f"{number}@{key}" for number in range(2, 8)))
    assert "parked" not in back.log()


@pytest.mark.chromium
def test_dashboard_shows_the_limit(site, tmp_path):
    member = site.add("a")
    site.queue_up()
    with chromium(tmp_path) as page:
        page.call("Page.navigate", url=f"http://{member.http}/#token={TOKEN}")
        Shop(site, page).shows("#limits tr", "pool paused 0 24", "running=3")
