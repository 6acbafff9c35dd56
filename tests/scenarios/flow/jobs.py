"""A simulated cluster whose singleton, entities and plain actors record the jobs they handle."""

import asyncio
from collections import Counter, defaultdict

from node import Actor, Ask, Settings, TenureError, message, on
from node.testkit import World

KINDS = ("singleton", "entity")


@message("flow.job")
class Job(Ask[str]):
    """Takes `wait_s`. The reply names the member that handled it."""

    number: int = 0
    wait_s: float = 0.0
    source: str = ""
    data: bytes = b""


class Worker(Actor):
    def __init__(self, name, world):
        self.name, self.world = name, world

    @on(Job)
    async def job(self, msg):
        if msg.wait_s:
            await asyncio.sleep(msg.wait_s)
        self.world.done[self.name, msg.source].append(msg.number)
        return self.world.here().name


class Jobs(World):
    """Each member hosts the singleton "one" and the type "many"."""

    def __init__(self, nodes="a b c", *, seed=1, actor=Worker, settings=None, **options):
        settings = Settings(**{"protection": "downing", **(settings or {})})
        absent = options.pop("absent", "")
        super().__init__(seed, nodes, settings=settings, setup=self._offer, absent=absent)
        self.actor = actor
        self.options = options
        self.done = defaultdict(list)
        self.one, self.many = {}, {}
        self.until_all_up()
        self.run_for(s=2)

    def _offer(self, system):
        name, cluster, options = system.settings.name, system.cluster, self.options
        shared = {
            key: options[key] for key in options.keys() & {"mailbox_max", "buffer_size", "role"}
        }
        self.one[name] = cluster.singleton.start(
            type_name="one", actor=self.actor, args=("one", self), **shared
        )
        self.many[name] = cluster.sharding.start(
            type_name="many", actor=self.actor, args=(self,), **{"shard_count": 6, **options}
        )

    def target(self, kind, host="a"):
        """Return the name of a recipient on `host`, and a function that gives a member's ref."""
        if kind == "singleton":
            assert self.run(self.one[host].ask(Job(source="setup")), node=host) == host
            return "one", lambda node: self.one[node]
        if kind == "plain":
            address = self.spawn(self.actor, "plain", self, name="plain", node=host).address
            refs = {node.name: node.system.resolve(address) for node in self.running}
            return "plain", refs.__getitem__
        for name in map(str, range(100)):
            if self.run(self.many[host][name].ask(Job(source="setup")), node=host) == host:
                for node in self.running:  # so that every member knows the route
                    self.run(self.many[node.name][name].ask(Job(source="setup")), node=node)
                return name, lambda node, name=name: self.many[node][name]
        raise AssertionError(f"{host} hosts no entity")

    def begin(self, node, coroutine):
        """Start a task on a member."""
        return self[node].call(asyncio.ensure_future, coroutine)

    def begin_leave(self, node):
        return self.begin(node, self.system(node).leave())

    def lost(self):
        return dict(Counter(letter.why.name for letter in self.dead_letters))

    def count(self, node, counter):
        return self.system(node).counters().get(counter, 0)


class Producer:
    """Sends numbered jobs with `send`, and knows how far it has got."""

    def __init__(self, world, node, ref, count, **fields):
        self.sent = 0
        self.task = world.begin(node, self._run(ref, count, {"source": node, **fields}))

    async def _run(self, ref, count, fields):
        for number in range(count):
            await ref.send(Job(number, **fields))
            self.sent += 1


async def outcome(awaitable):
    """Return the result, or the error in its place."""
    try:
        return await awaitable
    except TenureError as error:
        return error
