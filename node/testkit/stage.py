"""`Stage`: simulated processes, hosts and a network, with fault injection.

A run depends only on its seed. Each process runs the `boot` coroutine: `World` boots an actor
system, and tests of lower layers use a `Stage` directly.
"""

import random
from asyncio import events
from collections.abc import Callable, Coroutine, Iterable, Iterator
from functools import partial
from types import TracebackType
from typing import Any, Self

from gossip.membership import MembershipView
from lease import LeaseStore
from lease.delays import Delay, seconds
from node.actors.declaring.keywords import by_keyword
from node.control.environment.interface import ClientEnvironment, Environment
from node.errors import TenureError, WrongThreadError
from node.testkit.client_sockets import SimClientSockets
from node.testkit.dns import SimDns
from node.testkit.host import SimHost, SimProcessWatch
from node.testkit.loop import SimClock, SimLoop
from node.testkit.network import IntoCut, SimNetwork
from node.testkit.processor import CpuLimit, Processor
from node.testkit.sim_node import SimNode, Where
from node.testkit.timeline import Timeline, Trace, WorldError
from node.testkit.transport import SimTransport

PORT = 25520
WITHIN_S = 3600.0
WALL_CLOCK_START_S = 1_750_000_000.0
_CLOCK_START_S = 1000.0
_LETTERS = "abcdefghijklmnopqrstuvwxyz"


# A node, its name or its index. For a group, a string may list names separated by spaces.
Boot = Callable[[SimNode], Coroutine[Any, Any, object]]


class Stage:
    """One node without a network (`nodes=None`), or several (`nodes=5`, `nodes="a b c"`).

    Use it as a context manager, or call `close`. Time advances only inside the `run…` calls, which
    also raise the nodes' exceptions.

    - boot: the coroutine that each process runs at its start.
    - one_host: put all nodes on 127.0.0.1, whose kernel proves crashes.
    - into_cut: whether frames sent into a cut are `"held"` until the heal or `"lost"`.
    - start_spread_s: the nodes start at random times within this period.
    - absent: the names of nodes that wait for a call to `start`.
    - trace_lines: the number of recent trace lines to keep.
    """

    def __init__(
        self,
        seed: int = 11,
        nodes: int | str | None = None,
        *,
        boot: Boot,
        one_host: bool = False,
        into_cut: IntoCut = "held",
        start_spread_s: Delay = 0.02,
        absent: str = "",
        trace_lines: int = 200,
    ) -> None:
        start_spread_s = seconds(start_spread_s)
        self.seed = seed
        self.rng = random.Random(f"{seed}/world")
        self.trace = Trace(trace_lines)
        self.timeline = Timeline(self.trace)
        self.network = SimNetwork(
            self.timeline, random.Random(f"{seed}/network"), into_cut=into_cut
        )
        self.has_network = nodes is not None
        self.one_host = one_host
        self.closed = False
        self.wall_start_s = WALL_CLOCK_START_S
        self._skipped_s = 0.0  # by the jumps of `World.skip`
        self._changed_at = 0.0  # of the latest fault, start or exit
        self._boot = boot
        self._loops: list[SimLoop] = []
        self._cpu_limits: dict[SimNode, CpuLimit] = {}
        names = _names(nodes)
        hosts = self._make_hosts(len(names))
        self.nodes = [
            SimNode(name, index, hosts[index], PORT + index if one_host else PORT)
            for index, name in enumerate(names)
        ]
        self.outsiders: list[SimNode] = []
        self._by_name = {node.name: node for node in self.nodes}
        self.dns = SimDns(self._group)
        self._moves = 0
        for node in self.nodes:
            self.network.place(node.name, node.host.address)
            self.dns.publish(node.dns_name, node)
        waiting = self._group(absent)
        for node in self.nodes:
            spread_s = self.rng.random() * start_spread_s if len(self.nodes) > 1 else 0.0
            if node not in waiting:
                self._start_after(spread_s, node)

    def _make_hosts(self, how_many: int) -> list[SimHost]:
        rng = random.Random(f"{self.seed}/hosts")
        if self.one_host:
            return [SimHost("127.0.0.1", SimClock(_CLOCK_START_S), rng)] * how_many
        # Different boot times expose code that compares clocks between nodes.
        return [
            SimHost(
                f"10.0.{index // 250}.{index % 250 + 1}",
                SimClock(_CLOCK_START_S * (index + 1)),
                rng,
            )
            for index in range(how_many)
        ]

    # -- inspection

    @property
    def now(self) -> float:
        """Virtual seconds since the world began."""
        return self.timeline.now

    def __getitem__(self, where: Where) -> SimNode:
        """Return a node by name or index. An unknown name raises `KeyError`."""
        if isinstance(where, SimNode):
            return where
        if isinstance(where, int):
            return self.nodes[where]
        if where not in self._by_name:
            raise KeyError(f"no node {where!r} in this world: it has {' '.join(self._by_name)}")
        return self._by_name[where]

    def __iter__(self) -> Iterator[SimNode]:
        return iter(self.nodes)

    @property
    def running(self) -> list[SimNode]:
        """Nodes whose process exists, paused ones included."""
        return [node for node in self.nodes if node.running]

    def here(self) -> SimNode:
        """Return the node that is running now. Raises `WorldError` outside a step."""
        loop = events._get_running_loop()
        if not isinstance(loop, SimLoop):
            raise WorldError("no node is stepping now: call it from an actor, or use node.call")
        return self[loop.name]

    def views(self) -> dict[str, MembershipView | None]:
        """Return the latest view of each running node, by name."""
        return {node.name: node.view for node in self.running}

    def trace_hash(self) -> str:
        """Return a hash of the whole run. Equal seeds give equal hashes in any process."""
        return self.trace.digest()

    def _group(self, where: Where | Iterable[Where]) -> list[SimNode]:
        if isinstance(where, str):
            return [self[name] for name in where.split()]
        if isinstance(where, int | SimNode):
            return [self[where]]
        return [self[each] for each in where]

    # -- advancing time

    @by_keyword("run_for(s=seconds)")
    def run_for(self, *, s: Delay) -> None:
        """Advance time by `s` virtual seconds, or by a `timedelta`."""
        self.timeline.run(self.now + seconds(s))

    def run_until(self, predicate: Callable[[], bool], *, within_s: Delay = 60.0) -> None:
        """Advance time until `predicate()` holds after a step; `WorldError` after `within_s`."""
        within_s = seconds(within_s)
        if not self.timeline.run(self.now + within_s, predicate):
            what = getattr(predicate, "__name__", "the condition")
            raise WorldError(self.timeline.report(f"{what} did not hold within {within_s} s"))

    def run[T](
        self,
        coroutine: Coroutine[Any, Any, T],
        *,
        node: Where = 0,
        within_s: Delay = WITHIN_S,
    ) -> T:
        """Run a coroutine on a node and return its result or raise its exception.

        `node` is a name or an index, and defaults to the first member. A client's call must pass
        the name of that client's process, or it raises `WrongThreadError`. Time advances meanwhile.
        Raises `WorldError` after `within_s` virtual seconds, or if the node is not running.
        """
        within_s = seconds(within_s)
        loop = self._started(node).loop
        task = loop.create_task(coroutine)
        if not self.timeline.run(self.now + within_s, task.done):
            name = getattr(coroutine, "__qualname__", "the coroutine")
            what = f"{name} did not finish within {within_s} s"
            raise WorldError(self.timeline.report(what))
        try:
            return task.result()
        except WrongThreadError as error:
            error.add_note("in a world, pass node= with the name of the client's or ref's process")
            raise

    def after(self, s: Delay, action: Callable[..., object], *args: Any) -> None:
        """Call `action(*args)` in `s` virtual seconds."""
        s = seconds(s)
        self.timeline.at(self.now + s, action, *args)

    def every(self, s: Delay, action: Callable[[], object]) -> None:
        """Call `action()` every `s` virtual seconds."""
        s = seconds(s)

        def again() -> None:
            self.timeline.at(self.now + s, again)
            action()

        self.timeline.at(self.now + s, again)

    def _started(self, where: Where) -> SimNode:
        node = self[where]
        if node.is_due:
            self.run_until(lambda: not node.is_due, within_s=WITHIN_S)
        if not node.running:
            why = f": {node.error}" if node.error else ", start it first" if not node.starts else ""
            raise WorldError(self.timeline.report(f"{node.name} is not running{why}"))
        return node

    # -- processes

    def start(self, where: Where | Iterable[Where]) -> None:
        """Start a process with a new pid and uid on each node. `WorldError` if one is running."""
        for node in self._group(where):
            if node.running:
                raise WorldError(f"{node.name} is already running: crash it first, or use restart")
            node.starts += 1
            node.is_due = False
            node.running = True
            node.error = None
            loop = node.loop = SimLoop(self.timeline, node.host.clock, node.name)
            loop.look_up = partial(self.dns.look_up, node.name)
            self._loops.append(loop)
            node.read_view = lambda: None
            node.built = None
            node._blocks = None
            node.opened = False
            node.ended = None
            node.transport = None
            if self.has_network:
                node.transport = SimTransport(
                    self.network, loop, node.name, node.host.address, node.port
                )
            self._apply_cpu_limit(node)
            node.environment = Environment(
                clock=loop.unskipped_time,
                rng=random.Random(f"{self.seed}/{node.name}/{node.starts}"),
                transport=node.transport,
                processes=SimProcessWatch(node.host, loop),
                state=node.state,
                host=node.host.start_process(self.now),
                wall_clock=partial(self._unskipped_wall_clock, node.host),
                actor_clock=loop.time,
                actor_wall_clock=partial(self._wall_clock, node.host),
            )
            loop.client_environment = partial(self._client_environment, node)
            self._note(node, "start")
            if node not in self.outsiders:
                loop.create_task(self._run_process(node), name=f"boot {node.name}")

    def add_process(self, name: str) -> SimNode:
        """Start a process that is not a member, on a host of its own, such as a web server.

        It runs only what `run(…, node=name)` gives it. The faults accept its name, but it is not
        one of `nodes`.
        """
        if name in self._by_name or len(name.split()) != 1:
            raise ValueError(f"invalid process name {name!r}: expected one word that no node has")
        number = len(self.outsiders)
        address = f"172.16.{number // 250}.{number % 250 + 1}"
        host = SimHost(address, SimClock(_CLOCK_START_S / 2), random.Random(f"{self.seed}/{name}"))
        node = self._by_name[name] = SimNode(name, len(self._by_name), host, PORT)
        self.outsiders.append(node)
        self.start(node)
        return node

    def _client_environment(self, node: SimNode) -> ClientEnvironment:
        own, transport = node.environment, node.transport
        if transport is None:
            raise WorldError("a client needs a cluster to connect to: pass nodes=1 or more")
        rng = random.Random(own.rng.getrandbits(64))
        sockets = partial(SimClientSockets, transport)
        open_store = partial(self._open_store, node)
        return ClientEnvironment(own.clock, rng, sockets, open_store, own.actor_clock)

    def _open_store(self, node: SimNode, url: str) -> LeaseStore:
        raise WorldError(f"{node.name} cannot open a store on a Stage: use a World")

    def _wall_clock(self, host: SimHost) -> float:
        return self.wall_start_s + self.now + host.wall_offset_s

    def _unskipped_wall_clock(self, host: SimHost) -> float:
        return self._wall_clock(host) - self._skipped_s

    async def _run_process(self, node: SimNode) -> None:
        try:
            await self._boot(node)
        except TenureError as error:
            node.error = error
            self._note(node, "failed", type(error).__name__)
            # End the process after the current step.
            self.timeline.at(self.now, self._end, node)
        except Exception as error:  # noqa: BLE001 - must surface in the test, not in a task
            node.loop.default_exception_handler({"message": "boot failed", "exception": error})

    def exit(self, where: Where | Iterable[Where]) -> None:
        """End the processes normally: their sockets close."""
        for node in self._running_group(where):
            self._note(node, "exit")
            self._end(node)

    def crash(self, where: Where | Iterable[Where], *, silent: bool = False) -> None:
        """Kill the processes like `kill -9`: the kernel closes sockets and notifies watchers.

        With `silent` the host is lost, so nothing is closed or reported, and the next start is a
        reboot. Raises `WorldError` if a node is not running, or for `silent` with `one_host`.
        """
        if silent and self.one_host:
            raise WorldError("crash(silent=True) removes the host, and all nodes share this one")
        for node in self._running_group(where):
            self._note(node, "gone" if silent else "crash")
            self._end(node, silent=silent)

    def restart(self, where: Where | Iterable[Where], *, after_s: Delay = 0.0) -> None:
        """Kill each node's process, if any, and start a new one after `after_s`."""
        after_s = seconds(after_s)
        for node in self._group(where):
            if node.running:
                self.crash(node)
            self._start_after(after_s, node)

    def change_address(self, where: Where | Iterable[Where]) -> None:
        """Move stopped nodes to new hosts with unused addresses, as when a pod is replaced.

        A node keeps its state directory and its DNS names. Raises WorldError if it is running, or
        if all nodes share one host.
        """
        for node in self._group(where):
            if node.running or self.one_host:
                raise WorldError(f"{node.name} cannot move: it must be stopped, on its own host")
            self._moves += 1
            rng = random.Random(f"{self.seed}/move/{self._moves}")
            # The second byte is random, so the new address may sort before or after the others.
            address = f"10.{rng.randint(1, 250)}.{self._moves // 250}.{self._moves % 250 + 1}"
            node.host = SimHost(address, SimClock(_CLOCK_START_S * rng.randint(1, 9)), rng)
            self.network.move(node.name, address)
            self._note(node, "move", address)

    def _start_after(self, s: float, node: SimNode) -> None:
        node.is_due = True
        self.after(s, self.start, node)

    def pause(self, where: Where | Iterable[Where], *, s: Delay) -> None:
        """Pause the processes for `s` seconds, like SIGSTOP. Their kernels still accept frames.

        On resuming, a process reads those frames before its overdue timers fire.
        """
        s = seconds(s)
        for node in self._running_group(where):
            self._note(node, "pause", s)
            node.loop.pause(self.now + s)
            if node.transport is not None:
                self.network.process_paused(node.transport, self.now + s)

    def limit_cpu(
        self, where: Where | Iterable[Where] | None = None, *, share: float, load: float = 0.0
    ) -> None:
        """Give these nodes (default: all) `share` of a core each, also after a restart.

        Control frames and new control links then cost time, and the application is assumed to ask
        for `load` of a core besides. Actors' own steps stay free. `math.inf` lifts the limit.
        Raises `ValueError` unless `share` is positive.
        """
        limit = CpuLimit(share, load)
        for node in self._group(self.nodes if where is None else where):
            self._note(node, "cpu", share)
            self._cpu_limits[node] = limit
            if node.running:
                self._apply_cpu_limit(node)

    def _apply_cpu_limit(self, node: SimNode) -> None:
        limit, transport = self._cpu_limits.get(node), node.transport
        if limit is not None and transport is not None:
            if transport.processor is None:
                transport.processor = Processor(self.timeline, node.loop, limit)
            transport.processor.limit = limit

    def _running_group(self, where: Where | Iterable[Where]) -> list[SimNode]:
        group = self._group(where)
        for node in group:
            if not node.running:
                raise WorldError(self.timeline.report(f"{node.name} is not running"))
        return group

    def _end(self, node: SimNode, *, silent: bool = False) -> None:
        node.running = node.opened = False
        node.loop.kill()
        if node.transport is not None and not node.transport.ended:
            node.transport.end_process(silent=silent)
        if silent:
            node.host.boot()
        else:
            node.host.end_process(node.environment.host.pid, self.timeline)

    # -- the network

    def cut(
        self,
        where: Where | Iterable[Where],
        *,
        from_: Where | Iterable[Where] | None = None,
        to: Where | Iterable[Where] | None = None,
        severed: bool = False,
        rejects: bool = False,
    ) -> None:
        """Cut these nodes off from `from_` (default: all others), in both directions.

        With `to` instead, only the links that these nodes dial are cut, as by a firewall. With
        `severed`, frames in flight do not arrive either. With `rejects`, links are reset and dials
        refused, so that the other end looks like a killed process.
        """
        for source, target in self._pairs(where, from_, to):
            self._note(source, "cut", target.name)
            self.network.cut(source.name, target.name, severed=severed, rejects=rejects)

    def heal(
        self,
        where: Where | Iterable[Where],
        *,
        from_: Where | Iterable[Where] | None = None,
        to: Where | Iterable[Where] | None = None,
    ) -> None:
        """Undo a `cut` with the same arguments."""
        for source, target in self._pairs(where, from_, to):
            self._note(source, "heal", target.name)
            self.network.heal(source.name, target.name)

    def heal_all(self) -> None:
        """End all cuts. Slow and lossy links are unchanged."""
        self.trace.note(self.now, "", "heal")
        self.network.heal_all()

    def partition(self, sides: str) -> None:
        """Partition the network, as in `"a b | c d e"`, and heal the paths within each side."""
        groups = [self._group(side) for side in sides.split("|")]
        side_of = {node: number for number, group in enumerate(groups) for node in group}
        self.trace.note(self.now, "", "partition", sides)
        for source, side in side_of.items():
            for target, other_side in side_of.items():
                act = self.network.heal if side == other_side else self.network.cut
                act(source.name, target.name)

    def shape(
        self,
        where: Where | Iterable[Where] | None = None,
        *,
        to: Where | Iterable[Where] | None = None,
        delay_s: tuple[Delay, Delay] | None = None,
        loss: float | None = None,
        duplicate: float | None = None,
        reorder: bool | None = None,
    ) -> None:
        """Degrade the links between these nodes (default: all) and all others; one way with `to`.

        `delay_s` is the minimum and maximum delay. `loss` and `duplicate` are probabilities per
        frame. `reorder` lets control frames overtake each other. None leaves a value unchanged.
        Data links always keep their order, and their first lost frame breaks them.
        """
        for source, target in self._pairs(self.nodes if where is None else where, None, to):
            path = self.network.path(source.name, target.name)
            if delay_s is not None:
                path.delay_s = (seconds(delay_s[0]), seconds(delay_s[1]))
            path.loss = path.loss if loss is None else loss
            path.duplicate = path.duplicate if duplicate is None else duplicate
            path.reorder = path.reorder if reorder is None else reorder

    def _pairs(
        self,
        where: Where | Iterable[Where],
        from_: Where | Iterable[Where] | None,
        to: Where | Iterable[Where] | None,
    ) -> list[tuple[SimNode, SimNode]]:
        group = self._group(where)
        if to is not None:
            if from_ is not None:
                raise WorldError("pass from_ (both ways) or to (one way), not both")
            others = self._group(to)
            pairs = [(one, other) for one in group for other in others]
        else:
            others = self._group(self._by_name.values() if from_ is None else from_)
            pairs = [pair for one in group for other in others for pair in _both(one, other)]
        distinct = dict.fromkeys(pair for pair in pairs if pair[0] is not pair[1])
        return list(distinct)

    # -- clocks

    def jump_clock(self, where: Where | Iterable[Where], *, s: Delay) -> None:
        """Move the hosts' clocks forward, firing overdue timers. `ValueError` if `s` < 0."""
        s = seconds(s)
        for node in self._group(where):
            self._note(node, "jump", s)
            node.host.clock.jump(s)
            self._rearm(node.host)

    def jump_wall_clock(self, where: Where | Iterable[Where], *, s: Delay) -> None:
        """Move the hosts' wall clocks forward or back. Timers are not affected."""
        s = seconds(s)
        for node in self._group(where):
            self._note(node, "wall jump", s)
            node.host.wall_offset_s += s

    def drift_clock(self, where: Where | Iterable[Where], *, rate: float) -> None:
        """Make the hosts' clocks run at `rate` seconds per second."""
        for node in self._group(where):
            self._note(node, "drift", rate)
            node.host.clock.set_rate(self.now, rate)
            self._rearm(node.host)

    def _rearm(self, host: SimHost) -> None:
        for node in self._by_name.values():
            if node.host is host and node.running:
                node.loop.rearm()

    # -- closing

    def close(self) -> None:
        """Stop every process without running another step."""
        if self.closed:
            return
        self.closed = True
        for loop in self._loops:
            loop.discard()

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        if error is not None:
            has_trace = isinstance(error, WorldError)
            error.add_note(
                self.timeline.report(f"world of seed {self.seed}", 0 if has_trace else 40)
            )
        self.close()

    def _note(self, node: SimNode, kind: str, *details: float | int | str) -> None:
        self._changed_at = self.now
        self.trace.note(self.now, node.name, kind, *details)


def _names(nodes: int | str | None) -> list[str]:
    if isinstance(nodes, str):
        names = nodes.split()
    else:
        count = 1 if nodes is None else nodes
        letters = count <= len(_LETTERS)
        names = [_LETTERS[i] if letters else f"n{i + 1}" for i in range(count)]
    if not names or len(set(names)) < len(names):
        raise ValueError(f"invalid nodes={nodes!r}: expected distinct names, e.g. nodes='a b c'")
    return names


def _both(one: SimNode, other: SimNode) -> tuple[tuple[SimNode, SimNode], ...]:
    return ((one, other), (other, one))
