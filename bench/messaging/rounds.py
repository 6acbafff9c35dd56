"""Run the messaging workloads (*rows*) on each implementation (*side*), interleaved in rounds.

Within a round, the sides run each workload back to back, so that their ratios are comparable. Each
round uses new processes and starts with a different side. A side that fails gets a reason instead
of figures.
"""

from __future__ import annotations

import contextlib
import socket
import statistics
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any

from bench.harness.child import Child, NotMeasuredError
from bench.harness.environments import PEERS, NotAvailableError, Peer, interpreter_of
from bench.harness.ports import free_port
from bench.harness.processes import ROOT, clean_environment
from bench.messaging.raw import RAW_ROWS
from bench.messaging.table import CURVE, FLOOR, OFF, ON, PLAIN, PROTECTED, RAW

REMOTE_ROWS = ("ask1", "ask64", "ask1024", "tell_100", "tell_1k", "tell_64k", "tell_1m")
LOCAL_ROWS = ("local_tell", "local_ask1", "local_ask64")
COST_ROWS = ("local_tell", "tell_100")
ALL_ROWS = (*REMOTE_ROWS, *LOCAL_ROWS, "spawn", "probe", *(f"cost_{row}" for row in COST_ROWS))
PLAIN_APP, PROTECTED_APP = "bench.harness.messaging_app", "bench.messaging.protected"
EXTRA_ROWS = {(PROTECTED, "ask64"): ("ask64_spread",), ("casty", "ask1"): ("ask1_plain",)}
COST_TURNS = 4
SCRAPE_INTERVAL_S = 1.0
HTTP_TIMEOUT_S = 60.0
HTTP_POLL_S = 0.02
PROBE_FOR = 3  # The probe runs this many times longer, to get enough samples for its p99.
KEYGEN_TIMEOUT_S = 60.0
GREETING_TIMEOUT_S = 60.0
GREETING_BYTES = 64
ADDRESS = "127.0.0.1"

Figures = Mapping[str, float]


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The size of a run. `only` selects workloads; empty means all."""

    rounds: int
    for_s: float
    peers: tuple[str, ...] = ()
    environments: Path = Path()
    only: frozenset[str] = frozenset()

    def takes(self, row: str) -> bool:
        return not self.only or row in self.only


@dataclass
class Round:
    """One round's figures, or the reason for their absence, by side and workload."""

    figures: dict[tuple[str, str], Figures | str] = field(default_factory=dict)

    def take(self, side: str, row: str, measure: Callable[[], Figures]) -> None:
        try:
            self.figures[side, row] = measure()
        except NotMeasuredError as reason:
            self.figures[side, row] = str(reason)

    def give_up(self, side: str, rows: Sequence[str], reason: str) -> None:
        for row in rows:
            self.figures.setdefault((side, row), reason)


@dataclass
class Bench:
    """Runs all rounds. `facts` collects each side's versions."""

    plan: Plan
    say: Callable[[str], None]
    facts: dict[str, Any] = field(default_factory=dict)
    _interpreters: dict[str, Path | str] = field(default_factory=dict)
    _directory: Path = Path()
    _logs: int = 0

    def run(self) -> list[Round]:
        self._prepare()
        rounds: list[Round] = []
        for number in range(self.plan.rounds):
            with tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory:
                self._directory = Path(directory)
                self.say(f"round {number + 1} of {self.plan.rounds}")
                rounds.append(self._round(number))
        return rounds

    def _prepare(self) -> None:
        """Install the peers before any measurement starts."""
        for name in self.plan.peers:
            self.say(f"environment of {name}")
            try:
                python = interpreter_of(PEERS[name], self.plan.environments)
            except NotAvailableError as error:
                self._interpreters[name] = f"not available: {error}"
                self.facts[name] = {"state": f"not available: {error}"}
                continue
            self._interpreters[name] = python
            self.facts[name] = {"packages": _packages(python) if PEERS[name].requirement else []}

    def _round(self, number: int) -> Round:
        one = Round()
        with ExitStack() as stack:
            drivers = self._open_remote(one, stack)
            self._remote_rows(one, drivers, number)
            if PLAIN in drivers:
                self._probe(one, drivers[PLAIN])
        self._metrics_cost(one, number)
        self._local_rows(one, number)
        for name in self.plan.peers:
            if PEERS[name].alone:
                self._peer_alone(one, PEERS[name])
        return one

    def _open_remote(self, one: Round, stack: ExitStack) -> dict[str, _Pair]:
        """Start the sides that can stay idle while others are measured."""
        drivers: dict[str, _Pair] = {}
        rows = [row for row in REMOTE_ROWS if self.plan.takes(row)]
        sides: list[tuple[str, Callable[[], _Pair]]] = [(PLAIN, partial(self._pair, stack))]
        for name in self.plan.peers:
            peer = PEERS[name]
            if "receive" in peer.parts and not peer.alone:
                sides.append((name, partial(self._peer_pair, peer, stack)))
        sides.append((CURVE, partial(self._curve_pair, stack)))
        if rows:
            sides.insert(1, (PROTECTED, partial(self._protected_pair, stack)))
        for side, open_pair in sides:
            try:
                drivers[side] = open_pair()
                self._note(side, drivers[side].facts)
            except NotMeasuredError as reason:
                names = [name for row in rows for name in _variants(side, row)]
                one.give_up(side, names, str(reason))
        return drivers

    def _remote_rows(self, one: Round, drivers: Mapping[str, _Pair], number: int) -> None:
        for_s = self.plan.for_s
        sides = [RAW, *drivers]
        turn = number % len(sides)
        for row in REMOTE_ROWS:
            if not self.plan.takes(row):
                continue
            for side in sides[turn:] + sides[:turn]:
                for name in _variants(side, row):
                    if side == RAW:
                        one.take(RAW, name, partial(self._raw, name))
                    else:
                        one.take(side, name, partial(drivers[side].driver.measure, name, for_s))

    def _raw(self, row: str) -> Figures:
        command = [sys.executable, "-m", "bench.messaging.raw", row, str(self.plan.for_s)]
        with Child(command, self._log("raw")) as child:
            return child.reply()

    def _pair(
        self,
        stack: ExitStack,
        *,
        app: str = PLAIN_APP,
        port: int = 0,
        protection: Sequence[str] = ("--protection", "none"),
        each: Sequence[Sequence[str]] = ((), ()),
    ) -> _Pair:
        """Start two members. `each` holds the extra flags of the receiver and the driver."""
        each = [[*protection, *own] for own in each]
        receiver = self._member(stack, app, "receive", ["--port", str(port), "--found", *each[0]])
        address = receiver.reply()["address"]
        driver = self._member(stack, app, "drive", ["--port", "0", "--seed", address, *each[1]])
        return _Pair(driver, driver.reply()["ready"], address)

    def _member(self, stack: ExitStack, app: str, part: str, flags: Sequence[str]) -> Child:
        command = [sys.executable, "-m", "node", "--app", f"{app}:{part}"]
        command += ["--loop", "uvloop", "--log-level", "warning", *flags]
        child = Child(command, self._log(part))
        stack.callback(child.kill)
        return child

    def _curve_pair(self, stack: ExitStack) -> _Pair:
        port = free_port()
        homes = make_keys(self._directory, f"{ADDRESS}:{port}")
        each = [["--keys", str(home)] for home in homes]
        return _encrypted(self._pair(stack, port=port, each=each))

    def _protected_pair(self, stack: ExitStack) -> _Pair:
        key = str(self._directory / "cluster.key")
        _keygen("--cluster-key", key)
        flags = ["--cluster-key", key, "--store", f"sqlite:{self._directory / 'store.db'}"]
        return _encrypted(self._pair(stack, app=PROTECTED_APP, protection=flags))

    def _peer_pair(self, peer: Peer, stack: ExitStack) -> _Pair:
        """Start a peer's driver, and its receiver if that is a separate program."""
        port = free_port()
        if "receive" in peer.parts:
            receiver = stack.enter_context(self._peer(peer, "receive", port))
            receiver.reply()
        driver = stack.enter_context(self._peer(peer, "drive", port))
        return _Pair(driver, driver.reply()["ready"], f"{ADDRESS}:{port}")

    def _peer(self, peer: Peer, part: str, port: int = 0) -> Child:
        python = self._interpreters[peer.name]
        if isinstance(python, str):
            raise NotMeasuredError(python)
        command = [*peer.command(python, "bench.messaging.peer"), peer.name, part, str(port)]
        return Child(command, self._log(f"{peer.name}-{part}"))

    def _peer_alone(self, one: Round, peer: Peer) -> None:
        rows = [row for row in peer.rows or REMOTE_ROWS if self.plan.takes(row)]
        if not rows:
            return
        with ExitStack() as stack:
            try:
                pair = self._peer_pair(peer, stack)
            except NotMeasuredError as reason:
                one.give_up(peer.name, rows, str(reason))
                return
            self._note(peer.name, pair.facts)
            for row in rows:
                one.take(peer.name, row, partial(pair.driver.measure, row, self.plan.for_s))

    def _probe(self, one: Round, ours: _Pair) -> None:
        """Ping the receiver from a third member while the driver sends it bulk data."""
        if not self.plan.takes("probe"):
            return
        for_s = self.plan.for_s * PROBE_FOR
        command = [sys.executable, "-m", "bench.harness.probe", ours.address]
        with Child(command, self._log("probe")) as prober:

            def measure() -> Figures:
                prober.reply()
                ours.driver.send("tell_1m", for_s=for_s)
                prober.send("probe", for_s=for_s)
                one.take(PLAIN, "probe_bulk", lambda: ours.driver.reply(for_s + 60))
                figures = prober.reply(for_s + 60)
                if isinstance(bulk := one.figures[PLAIN, "probe_bulk"], str):
                    raise NotMeasuredError(f"without the load: {bulk}")
                return {**figures, "p99_ms": figures["p99_us"] / 1000}

            one.take(PLAIN, "probe", measure)

    def _metrics_cost(self, one: Round, number: int) -> None:
        """Run workloads with and without metric scraping, in short ABBA turns after a warm-up turn.

        The result is the mean, because scrapes fall into few turns and a median would hide them.
        """
        rows = [row for row in COST_ROWS if self.plan.takes(f"cost_{row}")]
        if not rows:
            return
        order = (OFF, ON, ON, OFF) if number % 2 == 0 else (ON, OFF, OFF, ON)
        for_s = self.plan.for_s / 2
        try:
            with ExitStack() as stack:
                http = [f"{ADDRESS}:{free_port()}" for _ in range(2)]
                children = {
                    OFF: self._pair(stack).driver,
                    ON: self._pair(stack, each=[["--http", address] for address in http]).driver,
                }
                stack.enter_context(scraping(http))
                for row in rows:
                    taken: dict[str, list[float]] = {OFF: [], ON: []}
                    for side in order[:2] + order * COST_TURNS:
                        taken[side].append(children[side].measure(row, for_s)["per_s"])
                    for side, values in taken.items():
                        one.figures[side, row] = {"per_s": statistics.fmean(values[1:])}
        except NotMeasuredError as reason:
            for side in (ON, OFF):
                one.figures.update({(side, row): str(reason) for row in rows})

    def _local_rows(self, one: Round, number: int) -> None:
        if self.plan.takes("spawn"):
            with self._local_of_ours() as child:
                one.take(PLAIN, "spawn", partial(self._first, child, "spawn"))
        rows = [row for row in LOCAL_ROWS if self.plan.takes(row)]
        if not rows:
            return
        with ExitStack() as stack:
            children: dict[str, Child] = {}
            self._open_local(one, stack, children, PLAIN, self._local_of_ours)
            for name in self.plan.peers:
                if "local" in PEERS[name].parts:
                    start = partial(self._peer, PEERS[name], "local")
                    self._open_local(one, stack, children, name, start)
                    with contextlib.suppress(NotMeasuredError), start() as apart:
                        # Measure memory in a fresh process.
                        one.take(name, "spawn", partial(self._first, apart, "spawn"))
            for_s = self.plan.for_s
            sides = [FLOOR, *children]
            turn = number % len(sides)
            for row in rows:
                for side in sides[turn:] + sides[:turn]:
                    if side != FLOOR:
                        one.take(side, row, partial(children[side].measure, row, for_s))
                    elif row == "local_tell" and PLAIN in children:
                        one.take(FLOOR, row, partial(children[PLAIN].measure, "floor", for_s))

    def _local_of_ours(self) -> Child:
        return Child([sys.executable, "-m", PLAIN_APP], self._log("local"))

    def _first(self, child: Child, row: str) -> Figures:
        child.reply()
        return child.measure(row, self.plan.for_s)

    def _open_local(
        self,
        one: Round,
        stack: ExitStack,
        children: dict[str, Child],
        side: str,
        start: Callable[[], Child],
    ) -> None:
        try:
            child = stack.enter_context(start())
            self._note(side, child.reply()["ready"])
        except NotMeasuredError as reason:
            one.give_up(side, (*LOCAL_ROWS, "spawn"), str(reason))
        else:
            children[side] = child

    def _log(self, name: str) -> Path:
        self._logs += 1
        return self._directory / f"{self._logs}-{name}.log"

    def _note(self, side: str, facts: Mapping[str, object]) -> None:
        known = self.facts.setdefault(side, {})
        known.update({key: facts[key] for key in ("python", "loop", "version") if key in facts})


@dataclass(frozen=True, slots=True)
class _Pair:
    """A ready driver, its versions and its receiver's address."""

    driver: Child
    facts: Mapping[str, object]
    address: str


def _variants(side: str, row: str) -> list[str]:
    """Return the workloads that a side runs in the turn of `row`."""
    if side == RAW:
        return [name for name in (row, f"{row}_tuned") if name in RAW_ROWS]
    return [row, *EXTRA_ROWS.get((side, row), ())]


def _encrypted(pair: _Pair) -> _Pair:
    """Return the pair if both lanes of its receiver use CURVE."""
    ports = {"control": pair.address.rpartition(":")[2], "data": str(pair.facts["data_port"])}
    for lane, port in ports.items():
        if (found := mechanism_at(int(port))) != "CURVE":
            raise NotMeasuredError(f"failed: the {lane} lane uses {found}, not CURVE")
    return pair


def _keygen(*arguments: str) -> None:
    done = subprocess.run(
        [sys.executable, "-m", "node", "keygen", *arguments],
        cwd=ROOT,
        env=clean_environment(),
        capture_output=True,
        text=True,
        timeout=KEYGEN_TIMEOUT_S,
        check=False,
    )
    if done.returncode:
        last = (done.stderr.strip().splitlines() or ["no output"])[-1]
        raise NotMeasuredError(f"not available: key generation failed: {last}")


def make_keys(directory: Path, receiver_address: str) -> tuple[Path, Path]:
    """Create mutually trusted key directories for a receiver and a driver."""
    homes = (directory / "receiver-keys", directory / "driver-keys")
    for home, flags in zip(homes, (["--address", receiver_address], []), strict=True):
        _keygen(str(home), *flags)
    lines = "".join((home / "public").read_text() for home in homes)
    for home in homes:
        (home / "trusted").write_text(lines)
    return homes


def mechanism_at(port: int) -> str:
    """Read a ZeroMQ listener's security mechanism from its ZMTP 3 greeting."""
    begin = b"\xff" + bytes(8) + b"\x7f\x03"  # Enough to make it send its whole greeting.
    try:
        with socket.create_connection((ADDRESS, port), GREETING_TIMEOUT_S) as connection:
            connection.sendall(begin)
            answer = b""
            while len(answer) < GREETING_BYTES and (more := connection.recv(GREETING_BYTES)):
                answer += more
    except OSError as error:
        return f"nothing ({error})"
    return answer[12:32].rstrip(b"\0").decode(errors="replace") or "nothing"


@contextlib.contextmanager
def scraping(addresses: Sequence[str]) -> Iterator[None]:
    """Fetch `/metrics` from each address every second during the block.

    Raises `NotMeasuredError` if an address does not start responding.
    """
    ended = threading.Event()

    def scrape_on() -> None:
        while not ended.wait(SCRAPE_INTERVAL_S):
            for address in addresses:
                _scrape(address)

    until = time.monotonic() + HTTP_TIMEOUT_S
    for address in addresses:
        while not _scrape(address):
            if time.monotonic() > until:
                raise NotMeasuredError(f"failed: {address} did not serve its metrics in time")
            time.sleep(HTTP_POLL_S)
    thread = threading.Thread(target=scrape_on, name="scraping", daemon=True)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


def _scrape(address: str) -> bool:
    try:
        with urllib.request.urlopen(f"http://{address}/metrics", timeout=HTTP_TIMEOUT_S) as answer:
            return bool(answer.read())
    except OSError:
        return False


def _packages(python: Path) -> list[str]:
    """Return the output of `pip freeze`."""
    done = subprocess.run(
        [str(python), "-m", "pip", "freeze"],
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )
    return done.stdout.split()
