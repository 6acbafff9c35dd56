"""A cluster commits to one database, whatever its URLs read, and never refuses its own."""

import asyncio
import contextlib

import pytest

from lease import from_url
from node import AskTimeoutError, ConnectError, Settings
from node.journal.memory import MemoryJournal
from node.journal.store import Journal, Name
from node.testkit.stores import SimStore
from tests.node.persistence.accounts import Account, Deposit
from tests.scenarios.persistence.tallies import IDS, LEVELS, STORE, Tallies, Tally
from tests.support.sim_cluster import SimCluster

pytestmark = pytest.mark.slow

OTHER = "postgresql://app@other.test/renamed"
STOP_THEM = "stop all members that have the old URL"


def first_in_ci(names, first, *others):
    values = first if isinstance(first, tuple) else (first,)
    return pytest.mark.parametrize(names, [pytest.param(*values, marks=pytest.mark.core), *others])


class TwoDatabases(Tallies):
    """Any URL leads to the original database, unless a node's stores were pointed at the copy."""

    def __init__(self, level="lease", seed=1, **changes):
        self.journal_of, self.leases_of, self.connections = {}, {}, {}
        super().__init__(level, spare="d e f", seed=seed, common=changes)

    def _open_store(self, node, url):
        store = self.leases_of.get(node.name, self.lease_store)
        return store.door(node.name, from_url(url).identity)

    def _open_journal(self, node, url):
        connection = self.journal_of.get(node.name, self.journal).connect()
        connection.__class__ = type("Named", (MemoryJournal,), {"location": from_url(url).identity})
        connection.faults = self.journal_faults(node)
        self.connections[node.name] = connection
        return connection

    def copy_database(self):
        backup = self.journal.backup()
        self.copy = MemoryJournal(lambda: self.now, identity=backup.identity)
        self.copy.restore(backup)
        self.copied_leases = SimStore(self, "copy", "copy")
        for name in ("tenure/discovery", "tenure/membership"):
            if record := self.lease_store.store.peek(name):
                with contextlib.suppress(StopIteration):
                    self.copied_leases.store.write(record, if_version=None).send(None)

    def launch(self, name, url=STORE, *, copies=""):
        self.changes[name] = {"store": url, "lease": url, "journal": url} | self.common
        if "journal" in copies:
            self.journal_of[name] = self.copy
        if "leases" in copies:
            self.leases_of[name] = self.copied_leases
        self.start(name)

    def point(self, names, journal):
        for name in names:
            self.connections[name]._db = self.connections[name]._memory = journal._memory

    def restart_database(self):
        self.journal._memory.fingerprint = self.lease_store._fingerprint = f"run-{self.now}"

    def reach(self, names, works, *, leases=True):
        for name in names:
            self.journal_faults(name).unavailable = not works
            if leases:
                (self.lease_store.cut_off.discard if works else self.lease_store.cut_off.add)(name)

    def ready(self):
        members = (node for node in self.running if node.opened and len(node.name) == 1)
        return "".join(node.name for node in members if node.call(node.system.ready)[0])

    def reason(self, name):
        return self[name].call(self[name].system.ready)[1]

    def stays_unready(self, name, s):
        for _ in range(4 * s):
            self.run_for(s=0.25)
            assert name not in self.ready()

    def until(self, condition):
        """Readiness is too costly to check after every event."""
        for _ in range(240):
            if condition():
                return
            self.run_for(s=0.25)
        pytest.fail(f"ready: {self.ready()}; {self.reason('d')}")

    def commits_in(self, journal):
        names = [Name("tenure", "placed-tally", each.encode()) for each in IDS]
        heads = [self.run(journal.head(name), node="web") for name in names]
        return sum(head.version for head in heads if head)

    def hosts(self, name):
        return name in self.ready() and bool(self.shards(name))

    def add_through(self, name):
        client = self.client_through(name, f"near-{name}")
        self.run(client.entities(Tally)[IDS[0]].add(), node=f"near-{name}", within_s=60)


@first_in_ci("level", "lease", "none")
def test_a_member_on_a_copied_journal_never_hosts(level, caplog):
    with TwoDatabases(level) as site:
        site.copy_database()
        copied = site.commits_in(site.copy)
        site.launch("d", copies="journal")
        site.stays_unready("d", 8)
        assert "is a copy" in site.reason("d")
        assert caplog.text.count("cannot use its journal") == 1
        site.longest_wait_s()
        for name in "ab":
            site.leave(name)
        site.launch("e", copies="journal")
        site.stays_unready("e", 8)
        site.crash("c")
        site.stays_unready("e", 20)
        assert "is a copy" in site.reason("d")
        assert site.ready() == ""
        site.launch("c")
        site.until(lambda: site.ready() == "c")
        site.add_through("d")
        assert site.commits_in(site.copy) == copied


@first_in_ci("is_lost", True, False)
def test_a_known_copy_takes_over_only_when_its_members_are_restarted(is_lost):
    with TwoDatabases() as site:
        site.longest_wait_s()
        site.copy_database()
        copied = site.commits_in(site.copy)
        for name in "de":
            site.launch(name, copies="journal")
        site.stays_unready("d", 8)
        assert "is a copy" in site.reason("d")
        assert STOP_THEM in site.reason("d")
        site.reach("abc", not is_lost, leases=False)
        for name in "abc":
            site.stays_unready("d", 2)
            site.leave(name, within_s=60)
        site.stays_unready("d", 10)
        assert (site.ready(), site.commits_in(site.copy)) == ("", copied)
        assert "restart each member on it" in site.reason("d")
        for name in "de":
            site.leave(name, within_s=60)
            site.launch(name, copies="journal")
        site.until(lambda: site.ready() == "de")
        site.add_through("d")
        assert site.commits_in(site.copy) > copied


@pytest.mark.core
def test_a_spawned_actor_pauses_while_its_member_is_on_a_copy():
    def deposit():
        return site.run(account.ask(Deposit(1), 5), node="d", within_s=60)

    with TwoDatabases() as site:
        site.copy_database()
        site.launch("d", copies="journal")
        account = site["d"].call(site.system("d").spawn, Account, persistence_id="a/1")
        site.until(lambda: "is a copy" in site.reason("d"))
        with pytest.raises(AskTimeoutError):
            deposit()
        stored = site.run(site.copy.head(Name("tenure", "a", b"1")), node="web")
        assert stored is None or stored.seq == 0
        site.point("d", site.journal)
        site.until(lambda: "d" in site.ready())
        assert deposit() >= 1


class Spawning(TwoDatabases):
    """The members in `spawners` host no type, and spawn an account in their setup."""

    def __init__(self, spawners, *, hosts=False, use=None):
        self.accounts, self.replies = {}, []

        async def setup(system):
            name = system.settings.name
            if hosts or name not in spawners:
                system.host(Tally)
            if name in spawners:
                self.accounts[name] = system.spawn(Account, persistence_id=f"a/{name}")
                if use is not None:
                    self.replies.append(await use(self.accounts[name]))

        self.journal_of, self.leases_of, self.connections = {}, {}, {}
        options = {"settings": Settings(**LEVELS["lease"]), "common": {"seeds": ()}}
        SimCluster.__init__(self, 1, "a b d", absent="b d", setup=setup, **options)

    def __enter__(self):
        SimCluster.__enter__(self)
        self.until_all_up()
        self.start("b")
        self.until_all_up().run_for(s=3)
        return self

    def deposit(self, name):
        return self.run(self.accounts[name].ask(Deposit(1), 15), node=name, within_s=60)

    def launch_spawner(self, **options):
        self.launch("d", **options)
        self.run_until(lambda: "d" in self.accounts)


@pytest.mark.core
@pytest.mark.parametrize(
    ("spawners", "hosts", "use"),
    [
        ("d", True, None),
        ("d", False, None),
        ("abd", False, None),
        ("d", False, lambda _: asyncio.sleep(5)),
    ],
    ids=["a host", "beside hosts", "without hosts", "a long setup"],
)
def test_a_spawned_actor_never_starts_on_a_copy(spawners, hosts, use):
    """Covers I-1823."""
    with Spawning(spawners, hosts=hosts, use=use) as site:
        site.copy_database()
        site.launch_spawner(copies="journal")
        site.run_until(lambda: site["d"].opened)
        with pytest.raises(AskTimeoutError):
            site.deposit("d")
        assert site.run(site.copy.head(Name("tenure", "a", b"d")), node="a") is None
        assert (site.ready(), "is a copy" in site.reason("d")) == ("ab", True)
        site.point("d", site.journal)
        assert site.deposit("d") >= 1


@pytest.mark.core
@pytest.mark.parametrize("spawners", ["d", "abd"])
@pytest.mark.parametrize("journal", ["shared", "own"])
def test_a_spawned_actor_may_have_the_clusters_journal_or_its_own(spawners, journal, caplog):
    """Covers I-1823."""
    with Spawning(spawners) as site:
        if journal == "own":
            site.journal_of["d"] = MemoryJournal(lambda: site.now, identity="own")
            site.journal_of["d"]._memory.fingerprint = "own"
        site.launch_spawner()
        for total in (1, 2):
            assert {site.deposit(name) for name in spawners} == {total}
            site.restart_database()
            site.run_for(s=10)
            assert site.ready() == "abd"
        assert "cannot use its journal" not in caplog.text


@pytest.mark.core
def test_a_long_setup_is_told_that_its_spawned_actor_waits(caplog):
    with Spawning("d", use=lambda _: asyncio.sleep(20)) as site:
        site.launch_spawner()
        site.run_until(lambda: site["d"].opened)
        assert caplog.text.count("starts only after the setup") == 1


@pytest.mark.core
def test_a_setup_may_wait_for_its_spawned_actor():
    with Spawning("d", use=lambda account: account.ask(Deposit(1), 5)) as site:
        site.launch_spawner()
        site.until(lambda: site.ready() == "abd")
        assert (site.replies, site.deposit("d")) == ([1], 2)


@first_in_ci("lead_s", 2, 1, 1.5, 2.5, 3)
def test_a_switch_while_the_hosts_reject_green_leaves_all_ready(lead_s):
    with TwoDatabases() as site:
        site.longest_wait_s()
        site.copy_database()
        site.launch("d", copies="journal")
        site.run_for(s=lead_s)
        site.point("abc", site.copy)
        site.run_for(s=5)
        site.until(lambda: site.ready() == "abcd")
        site.add_through("d")


@first_in_ci("copies, url", ("journal", STORE), ("journal leases", OTHER))
def test_a_copy_does_not_take_over_during_an_outage(copies, url):
    with TwoDatabases() as site:
        site.copy_database()
        site.reach("abc", False, leases="leases" in copies)
        site.launch("d", url, copies=copies)
        site.stays_unready("d", 20)
        assert STOP_THEM in site.reason("d")
        site.reach("abc", True)
        site.stays_unready("d", 5)
        site.longest_wait_s()


@first_in_ci(
    "copies, url, downing",
    ("journal leases", OTHER, "witness-majority"),
    ("journal leases", OTHER, "store"),
    ("journal", STORE, "witness-majority"),
    ("journal", STORE, "store"),
)
def test_stopping_the_old_members_moves_a_cluster_whose_database_is_lost(copies, url, downing):
    with TwoDatabases(downing=downing) as site:
        site.longest_wait_s()
        site.copy_database()
        copied = site.commits_in(site.copy)
        site.reach("abc", False, leases="leases" in copies)
        site.launch("d", url, copies=copies)
        site.stays_unready("d", 40)
        assert STOP_THEM in site.reason("d")
        for name in "abc":
            site.leave(name, within_s=60)
        site.until(lambda: site.ready() == "d")
        site.add_through("d")
        assert site.commits_in(site.copy) > copied


@pytest.mark.core
@pytest.mark.parametrize("url", [STORE, OTHER])
def test_a_drill_neither_joins_nor_calls_production(url):
    with TwoDatabases() as site:
        site.copy_database()
        site.launch("d", url, copies="journal leases")
        site.leases_of["drill"] = site.copied_leases
        with pytest.raises(ConnectError, match="another database than this client's store"):
            site.client("drill", store=url, connect_timeout_s=3)
        site.stays_unready("d", 40)
        assert len(site.system("a").cluster.view.members) == 3
        if url == OTHER:
            assert site["d"].ended.exit_code == 3
        assert "new --cluster-key" in (site["d"].ended.reason if url == OTHER else site.reason("d"))
        site.longest_wait_s()


@pytest.mark.core
def test_members_that_cannot_reach_their_store_refuse_the_client_of_a_copy():
    with TwoDatabases() as site:
        site.copy_database()
        site.reach("abc", False)
        site.run_for(s=2)
        site.leases_of["drill"] = site.copied_leases
        with pytest.raises(ConnectError, match="cannot reach its store"):
            site.client("drill", store=OTHER, connect_timeout_s=2)


@pytest.mark.core
def test_an_isolated_drill_that_still_names_the_original_journal_never_hosts():
    with TwoDatabases(journal="postgresql://app@journal.test/app") as site:
        site.copy_database()
        site.partition("a b c web | d")
        site.launch("d", OTHER, copies="leases")
        site.stays_unready("d", 10)
        assert "belongs to a deployment" in site.reason("d")
        site.longest_wait_s()


@pytest.mark.core
def test_a_cluster_on_a_copy_does_not_stop_the_one_that_it_seems_to_have_replaced():
    with TwoDatabases() as site:
        site._report_violation = lambda violation: None  # each cluster runs the singleton
        site.copy_database()
        site.partition("a b c web | d")
        site.launch("d", copies="journal leases")
        site.until(lambda: "d" in site.ready())
        site.heal_all()
        site.run_for(s=20)
        assert site.ready() == "abcd"
        site.longest_wait_s()


@first_in_ci("changes", {}, {"downing": "store"}, {"journal": "postgresql://app@journal.test/app"})
def test_a_rolling_update_changes_the_address(changes, caplog):
    with TwoDatabases(**changes) as site:
        for old, new in zip("abc", "def", strict=True):
            site.launch(new, OTHER)
            site.until(lambda new=new: new in site.ready())
            site.run_for(s=2)  # the client learns of it before its seeds are gone
            site.leave(old)
        site.until(lambda: all(map(site.hosts, "def")))
        site.longest_wait_s()
        assert not [each for each in caplog.records if each.levelname == "ERROR"]


@first_in_ci("seed", *range(4))
def test_restarts_of_the_database_during_a_join_refuse_no_member_or_client(seed, caplog):
    with TwoDatabases(seed=seed) as site:
        site.launch("d")
        site.launch("e", OTHER)
        for _ in range(8):
            site.run_for(s=2 * site.rng.random() ** 3)
            site.restart_database()
        site.client("late", store=OTHER)
        site.until(lambda: site.hosts("d") and site.hosts("e"))
        site.longest_wait_s()
        assert "cannot use its journal" not in caplog.text


@pytest.mark.core
def test_a_member_that_starts_during_a_failover_needs_only_one_host_to_follow():
    with TwoDatabases() as site:
        site.reach("abc", False)
        site.restart_database()
        site.launch("d")
        site.stays_unready("d", 10)
        site.reach("b", True)
        site.until(lambda: site.hosts("d"))
        site.reach("ac", True)
        site.longest_wait_s()


def test_a_member_replaces_hosts_that_are_locked_out_of_the_same_database():
    with TwoDatabases() as site:
        site.reach("abc", False)
        site.run_for(s=3)
        site.launch("d", OTHER)
        site.until(lambda: site.hosts("d"))


@pytest.mark.core
def test_a_member_that_is_on_green_early_hosts_after_the_switch():
    with TwoDatabases() as site:
        site.longest_wait_s()
        site.copy_database()
        site.launch("d", copies="journal")
        site.stays_unready("d", 6)
        for name in "abc":
            site.point(name, site.copy)
            site.run_for(s=6)
        site.until(lambda: site.ready() == "abcd")
        site.add_through("d")


@first_in_ci("moved", "a", "bc")
def test_running_hosts_that_are_led_to_two_databases_keep_that_of_the_majority(moved):
    with TwoDatabases() as site:
        site.longest_wait_s()
        site.copy_database()
        site.point(moved, site.copy)
        site.run_for(s=10)
        assert site.ready() == "bc"
        abandoned = site.copy if moved == "a" else site.journal
        before = site.commits_in(abandoned)
        for actor in site.actors:
            site.run(actor.add(), node="web")
        assert site.commits_in(abandoned) == before


@first_in_ci("seed", *range(3))
def test_members_that_start_together_on_two_databases_choose_one(seed):
    with TwoDatabases(seed=seed) as site:
        site.longest_wait_s()
        for name in "abc":
            site.leave(name)
        site.copy_database()
        site.launch("d")
        site.launch("e", copies="journal")
        site.run_for(s=15)
        assert site.ready() in ("d", "e")
        site.add_through("d")


@pytest.mark.core
def test_a_journal_without_a_fingerprint_is_not_compared(monkeypatch):
    monkeypatch.setattr(MemoryJournal, "_fingerprint", Journal._fingerprint)
    with TwoDatabases() as site:
        site.longest_wait_s()
        site.copy_database()
        site.launch("d", copies="journal")
        site.until(lambda: site.ready() == "abcd")
