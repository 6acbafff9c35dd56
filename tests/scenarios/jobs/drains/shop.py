"""Jobs with any body and options, on entities and a singleton, and the service that they call."""

import asyncio
import itertools
from collections import Counter

from node import Entity, JobEnded, Run, Settings, Singleton, command, job, on, query
from node.testkit import World

SHARDS = 4
IDS = "4051"  # one in each shard
_NUMBERS = itertools.count()


def actor_class(shop, base, options, name=None, **declared):
    class Worker(base[int], name=name or f"drained-{next(_NUMBERS)}", **declared):
        @command
        def begin(self, key: str) -> None:
            (self.mail if key.startswith("mail") else self.work).start(key, key)

        @command
        def cancel(self, key: str) -> None:
            self.jobs.cancel(key)

        @command
        def add(self) -> int:
            self.state += 1
            return self.state

        @query
        def is_active(self, key: str) -> bool:
            return self.jobs.is_active(key)

        @job(**{"attempts": 3} | options)
        async def work(self, run: Run, key: str) -> None:
            shop.attempts.append((key, shop.here().name, run.attempt))
            await shop.body(shop, run, self, key)

        @job
        async def mail(self, run: Run, key: str) -> None:
            await run.step("mail", shop.service, key, 0.1)

        @on(JobEnded)
        def ended(self, ended: JobEnded) -> None:
            shop.ends[ended.key] = ended

    return Worker


class Shop(World):
    """Member `a` starts alone, and so hosts everything. Each job runs `body`."""

    def __init__(self, body, *, shutdown_timeout_s=20, hosting=None, name=None, **options):
        self.body = body
        self.attempts = []  # with the job's key, its host and `run.attempt`
        self.calls = Counter()
        self.began_at = {}
        self.ends = {}
        self.entity = actor_class(self, Entity, options, name, shard_count=SHARDS)
        self.single = actor_class(self, Singleton, options)

        def setup(system):
            system.host(self.entity, **hosting or {})
            system.host(self.single)

        settings = Settings(downing="none", shutdown_timeout_s=shutdown_timeout_s)
        super().__init__(1, "a b", absent="b", settings=settings, setup=setup)

    def __enter__(self):
        client = super().__enter__().until_all_up().client("web")
        self.workers = client.entities(self.entity)
        self.chief = client.singleton(self.single)
        return self

    async def service(self, name, takes_s, fails=False):
        self.calls[name] += 1
        self.began_at[name] = self.now
        await asyncio.sleep(takes_s)
        if fails:
            raise ConnectionError(name)

    def begin(self, key, on=None):
        """Start a job, by default on the singleton. The caller must not have to wait."""
        actor = self.chief if on is None else self.workers[on]
        self.run(actor.begin(key), node="web", within_s=1 if self.attempts else 10)

    def add_member(self):
        self.start("b")
        self.until_all_up()
        self.run_for(s=0.5)  # for its offer to host the types

    def begin_leave(self):
        return self["a"].call(asyncio.ensure_future, self.system("a").leave())

    def begin_move(self, **options):
        singletons = self.system("b").cluster.singleton
        move = singletons.move(type_name=self.single._tenure_type.name, **options)
        return self["b"].call(asyncio.ensure_future, move)

    def finish(self, count, within_s=120):
        """Wait for that many jobs, none of which may have failed or used an attempt."""
        self.run_until(lambda: len(self.ends) >= count, within_s=within_s)
        assert {each.outcome for each in self.ends.values()} == {"done"}
        assert {attempt for _, _, attempt in self.attempts} == {1}

    def hosts(self, key):
        return "".join(host for name, host, _ in self.attempts if name == key)

    @property
    def repeated(self):
        return [name for name, count in self.calls.items() if count > 1]
