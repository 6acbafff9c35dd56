"""The cluster of the production page: three supervised members and one database."""

import asyncio
import dataclasses
import tomllib

from node import Settings
from node.cli.supervisor import BACKOFF_S, RESTART_CODES
from node.testkit import World
from tests.docs.pages import block
from tests.scenarios.days.app import Clock, Desk, Outside

NOT_SIMULATED = ("app", "cluster_key", "port", "data_port", "http", "http_token_file")
POLL_S = 0.25
START_S = 1.0
"""The time that a new process needs for its imports."""
GRACE_PERIOD_S = 30.0


def production_settings(**changes):
    shown = tomllib.loads(block("docs/production.md", "settings"))
    shown["store"] = shown["store"].partition("?")[0]  # without the file of the password
    return Settings(**{key: shown[key] for key in shown if key not in NOT_SIMULATED} | changes)


class Connection:
    """As with PostgreSQL, one batch commits at a time, and later requests form the next one."""

    def __init__(self, fleet):
        self._fleet = fleet
        self._begins_at = 0.0  # of the latest batch
        self._ends_at = 0.0

    def committing(self, request):
        async def delayed(*args, **options):
            now, commit_s = self._fleet.now, self._fleet.commit_s
            if commit_s:
                if now > self._begins_at:
                    self._begins_at = max(now, self._ends_at)
                    self._ends_at = self._begins_at + commit_s
                await asyncio.sleep(self._ends_at - now)
            return await request(*args, **options)

        return delayed


class Fleet(World):
    """Members a, b and c run, and d, e and f are spare. `exits` has the reason of each member that
    ended by itself, which its supervisor then restarts. Writes to the database take `commit_s`.
    A `setup` replaces the application of this package."""

    def __init__(self, seed, setup=None, absent="d e f", **changes):
        settings = production_settings(**changes)
        super().__init__(
            seed,
            "a b c d e f",
            absent=absent,
            settings=settings,
            setup=setup or self._host,
            supervised=True,
        )
        self.outside = None if setup else Outside(self)
        self.exits = []
        self.commit_s = 0.0

    def settings_of(self, where):
        return dataclasses.replace(super().settings_of(where), seeds=())

    def _host(self, system):
        system.host(Desk, self.outside)
        system.host(Clock)

    async def _run_system(self, node):
        await super()._run_system(node)
        if node.ended.exit_code:
            self.exits.append(node.ended.reason)
        if node.ended.exit_code in RESTART_CODES:
            self._start_after(BACKOFF_S + START_S, node)

    def _open_store(self, node, url):
        store = super()._open_store(node, url)
        connection = Connection(self)
        store.write = connection.committing(store.write)
        # On PostgreSQL this read locks its row, so it commits too.
        store._read_as_renewal = connection.committing(store._read_as_renewal)
        return store

    def _open_journal(self, node, url):
        journal = super()._open_journal(node, url)
        read, write = journal._run, Connection(self).committing(journal._run)
        journal._run = lambda *args, writes=False: (write if writes else read)(*args, writes=writes)
        return journal

    def connect(self):
        """Wait for the members, and open a client in the process `web`."""
        self.until_all_up(within_s=60)
        self.run_for(s=4)  # The first member passes four of its shards on, one per second.
        return self.client("web")

    def poll(self, holds, within_s):
        """Like `run_until`, for a condition that is too costly to check after every step."""
        until = self.now + within_s
        while not holds():
            assert self.now < until, f"{holds.__name__} did not hold within {within_s} s"
            self.run_for(s=POLL_S)

    def by_age(self):
        """The oldest member comes first. It hosts the singleton and the coordinators."""
        members = sorted(self.running[0].view.members, key=lambda each: each.age_key)
        return [each.name for each in members]

    def until_ready(self):
        def all_are_ready():
            nodes = [node for node in self.nodes if node.running or node.is_due or node.error]
            return all(node.opened and node.call(node.system.ready)[0] for node in nodes)

        self.poll(all_are_ready, 120)

    def launch(self, names):
        self.restart(names, after_s=START_S)
        self.until_ready()

    def terminate(self, name):
        self.leave(name, within_s=GRACE_PERIOD_S)

    def kill_container(self, name):
        """Kill a member together with its supervisor, as a memory limit does."""
        del self.supervisors[name]
        self.crash(name)

    def lose_database(self, *, s):
        self._set_outage(True)
        self.run_for(s=s)
        self._set_outage(False)

    def _set_outage(self, is_down):
        self.lease_store.down = is_down
        for node in self.nodes:
            self.journal_faults(node).unavailable = is_down
