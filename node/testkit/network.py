"""The simulated network: delay, loss, partitions and the outcome of connection attempts.

Links behave like TCP connections: they are dialled first, keep their order, and end with the
process at the other end. Frames are opaque.
"""

import math
import random
from collections.abc import Callable, Iterable
from functools import partial
from typing import Literal

from gossip.events import DialOutcome
from node.errors import AddressInUseError
from node.network.transport.lanes import Lane
from node.testkit.link import Endpoint, Link, Path, Place
from node.testkit.timeline import Timeline

IntoCut = Literal["held", "lost"]

LINK_LOST_AFTER_S = 0.0005
HEARTBEAT_S = (3.0, 4.0)
UNACKED_S = 10.0
_FIRST_CHOSEN_PORT = 40_000


class SimNetwork:
    """All paths and listeners of one world.

    Frames sent into a cut on an established link are either `"held"` and delivered in order after
    the heal, or `"lost"`, as `into_cut` says. A kept control link to an unreachable or paused
    process fails its heartbeat after `HEARTBEAT_S`. Other control links fail once a frame has been
    unacknowledged for `UNACKED_S`; the kernel of a paused process still acknowledges.
    """

    def __init__(
        self, timeline: Timeline, rng: random.Random, *, into_cut: IntoCut = "held"
    ) -> None:
        self.timeline = timeline
        self.into_cut: IntoCut = into_cut
        self.frames_sent = 0
        self.frames_delivered = 0
        self.frames_lost = 0
        self._rng = rng
        self._trace_frame = timeline.trace.frame
        self._places: dict[str, Place] = {}
        self._addresses: dict[tuple[str, int], Place] = {}
        self._listeners: dict[tuple[str, int], Endpoint] = {}
        self._paths: dict[tuple[str, str], Path] = {}
        self._next_port = _FIRST_CHOSEN_PORT

    # -- places and paths

    def place(self, name: str, host: str) -> Place:
        """Return the endpoint of node `name`, creating it on first use."""
        if name not in self._places:
            self._places[name] = Place(name, host)
        return self._places[name]

    def move(self, name: str, host: str) -> None:
        """Change a node's address. The previous one no longer responds."""
        place = self._places[name]
        self._addresses = {key: at for key, at in self._addresses.items() if at is not place}
        place.host = host

    def path(self, source: str, target: str) -> Path:
        """Return the path between two nodes. Change its fields to make it slow or lossy."""
        key = (source, target)
        path = self._paths.get(key)
        if path is None:
            path = self._paths[key] = Path(source, target)
        return path

    def path_to(self, place: Place, host: str, port: int) -> Path:
        """Return the path to an address."""
        return self.path(place.name, self._at_address(host, port).name)

    def _at_address(self, host: str, port: int) -> Place:
        place = self._addresses.get((host, port))
        if place is not None:
            return place
        for candidate in self._places.values():
            if candidate.host == host:
                return candidate
        nowhere = self.place(host, host)  # no node has this address
        nowhere.powered = False
        return nowhere

    # -- faults

    @property
    def has_fault(self) -> bool:
        """Whether a path is cut or loses frames."""
        return any(path.is_cut or path.loss for path in self._paths.values())

    def cut(
        self, source: str, target: str, *, severed: bool = False, rejects: bool = False
    ) -> None:
        """Block the links that `source` dials to `target`; if `severed`, frames in flight too.

        With `rejects`, `source` sees its links reset and its dials refused.
        """
        path = self.path(source, target)
        path.is_severed = severed
        path.rejects = rejects
        for link in path.links if rejects else ():
            self._announce_end(link)
        if not path.is_cut:
            path.cut_at = self.timeline.now
            self._after_heartbeat(self._lose_cut_links, path, path.cut_at)

    def heal(self, source: str, target: str) -> None:
        """End a cut: send the held frames in order and retry dials."""
        path = self.path(source, target)
        path.blocked_ports.clear()
        if not path.is_cut:
            return
        path.cut_at = math.inf
        path.is_severed = path.rejects = False
        for link in path.links:
            link.unacked_since = math.inf
        held, path.held = path.held, []
        for link, frame in held:
            self._launch(link, frame)
        for link in list(path.dialling):
            self.knock(link)

    def block_port(self, source: str, target: str, port: int) -> None:
        """Drop what `source` sends to one data port of `target`, until the path is healed."""
        path = self.path(source, target)
        path.blocked_ports.add(port)
        for link in path.links:
            if link.port == port:
                self._break(link)

    def heal_all(self) -> None:
        """End every cut."""
        for path in list(self._paths.values()):
            self.heal(path.source, path.target)

    def process_paused(self, transport: Endpoint, until: float) -> None:
        """Let heartbeats to a paused process time out."""
        self._after_heartbeat(self._lose_links_to, transport, until)

    def _after_heartbeat(self, action: Callable[..., None], *args: object) -> None:
        least, greatest = HEARTBEAT_S
        after = least + (greatest - least) * self._rng.random()
        self.timeline.at(self.timeline.now + after, action, *args)

    def _lose_cut_links(self, path: Path, cut_at: float) -> None:
        if path.cut_at == cut_at:
            self._lose_heartbeat_links(path.links)

    def _lose_links_to(self, transport: Endpoint, until: float) -> None:
        if self.timeline.now < until and not transport.ended:
            self._lose_heartbeat_links(transport.incoming)

    def _lose_heartbeat_links(self, links: Iterable[Link]) -> None:
        for link in list(links):
            if link.has_heartbeat and not link.ended:
                self._close(link)

    # -- listeners

    def bind(self, transport: Endpoint, port: int) -> int:
        """Bind a port, or a free one for 0. Raises `AddressInUseError`."""
        host = transport.place.host
        if port == 0:
            port = self._next_port
            self._next_port += 1
        if (host, port) in self._listeners:
            raise AddressInUseError(
                f"{host}:{port} is in use by another simulated process: choose another port, "
                "or crash that process first"
            )
        transport.place.powered = True
        self._listeners[host, port] = transport
        self._addresses[host, port] = transport.place
        return port

    def listener_at(self, host: str, port: int) -> Endpoint | None:
        """Return the process that listens at an address."""
        return self._listeners.get((host, port))

    def is_powered(self, host: str, port: int) -> bool:
        """Return whether a kernel responds at an address."""
        return self._at_address(host, port).powered

    def end_process(self, transport: Endpoint, *, silent: bool = False) -> None:
        """Close an ended process's listeners and links. Frames that it sent still arrive.

        With `silent` the host is lost: peers are not notified and held frames are dropped.
        """
        place = transport.place
        for address, owner in list(self._listeners.items()):
            if owner is transport:
                del self._listeners[address]
        if silent:
            place.powered = False
            for path in self._paths.values():
                path.held = [held for held in path.held if held[0].owner.place is not place]
            self._after_heartbeat(self._lose_heartbeat_links, list(transport.incoming))
        else:
            for link in list(transport.incoming):
                if not link.path.is_cut:
                    self._announce_end(link)
        transport.incoming.clear()

    def _announce_end(self, link: Link) -> None:
        after = self.delay(link.path) + LINK_LOST_AFTER_S
        self.timeline.at(self.timeline.now + after, self._close, link)

    def _close(self, link: Link) -> None:
        link.is_closing = True
        link.owner.interrupt(link.owner.lose, link)

    # -- links

    def delay(self, path: Path) -> float:
        """Draw the delay of one frame."""
        least, greatest = path.delay_s
        return least + (greatest - least) * self._rng.random()

    def knock(self, link: Link) -> None:
        """Dial. The link's owner gets `established`, `refused` or no response."""
        if link.path.rejects:
            back = self.timeline.now + self.delay(link.path)
            self.timeline.at(back, link.owner.interrupt, link.owner.refused, link)
            return
        link.path.dialling[link] = None
        if not link.path.is_cut:
            self.timeline.at(self.timeline.now + self.delay(link.path), self._answer_dial, link)

    def _answer_dial(self, link: Link) -> None:
        if link not in link.path.dialling or link.port in link.path.blocked_ports:
            return
        address = (link.peer.host, link.port)
        target = self._listeners.get(address)
        now, back = self.timeline.now, self.timeline.now + self.delay(link.path)
        if target is None:
            if self._at_address(*address).powered:
                del link.path.dialling[link]
                self.timeline.at(back, link.owner.interrupt, link.owner.refused, link)
        elif target.resumes_at > now:
            # The kernel accepts, but the paused process does not complete the handshake.
            if target.resumes_at < math.inf:
                self.timeline.at(target.resumes_at, self._answer_dial, link)
        else:
            del link.path.dialling[link]
            self.timeline.at(back, link.owner.interrupt, link.owner.established, link, target)

    def transmit(self, link: Link, frame: bytes) -> None:
        """Put a frame on an established link."""
        self.frames_sent += 1
        link.flying += len(frame)
        path = link.path
        if path.is_cut:
            self._into_cut(link, frame)
            return
        self.note(link, "send", frame)
        self._launch(link, frame)

    def _into_cut(self, link: Link, frame: bytes) -> None:
        self._not_acknowledged(link)
        if self.into_cut == "held":
            self.note(link, "held", frame)
            link.path.held.append((link, frame))
        else:
            self._lose(link, frame)
            self._break(link)

    def _launch(self, link: Link, frame: bytes) -> None:
        path, random_ = link.path, self._rng.random
        if link.is_broken or (path.loss and random_() < path.loss):
            self._lose(link, frame)
            self._break(link)
            return
        timeline = self.timeline
        arrival = timeline.now + self.delay(path)
        keeps_order = not path.reorder or link.lane is Lane.DATA
        if keeps_order:
            arrival = link.last_arrival = max(arrival, link.last_arrival)
        timeline.at(arrival, self._arrive, link, frame)
        if path.duplicate and random_() < path.duplicate:
            link.flying += len(frame)
            arrival = max(timeline.now + self.delay(path), link.last_arrival)
            if keeps_order:
                link.last_arrival = arrival
            timeline.at(arrival, self._arrive, link, frame)

    def _not_acknowledged(self, link: Link) -> None:
        if link.lane is Lane.CONTROL and link.unacked_since == math.inf:
            now = link.unacked_since = self.timeline.now
            self.timeline.at(now + UNACKED_S, self._give_up, link, now)

    def _give_up(self, link: Link, unacked_since: float) -> None:
        if link.unacked_since == unacked_since and not link.ended:
            self._close(link)

    def _lose(self, link: Link, frame: bytes) -> None:
        self.frames_lost += 1
        link.flying -= len(frame)
        self.note(link, "lost", frame)

    def _break(self, link: Link) -> None:
        """Like TCP, a data link delivers nothing after a lost frame, and its owner notices only
        after `UNACKED_S`. Control messages tolerate loss, so their links continue.
        """
        if link.lane is Lane.DATA and not link.is_broken:
            link.is_broken = True
            due = self.timeline.now + UNACKED_S
            self.timeline.at(due, self._close, link)

    def _arrive(self, link: Link, frame: bytes) -> None:
        target = link.target
        assert target is not None
        if link.path.is_severed:
            self._into_cut(link, frame)
        elif target.ended:
            self._lose(link, frame)
            if not target.place.powered:
                self._not_acknowledged(link)
            elif not link.path.is_cut:
                self._announce_end(link)
        else:
            self._deliver(link, target, frame)

    def _deliver(self, link: Link, target: Endpoint, frame: bytes) -> None:
        if target.overheard is not None and link.lane is Lane.CONTROL:
            target.overheard.append((link, frame))
        if target.processor is not None and link.lane is Lane.CONTROL:
            target.processor.arrived(len(frame), partial(target.receive, link, frame))
        else:
            target.interrupt(target.receive, link, frame)

    def note(self, link: Link, kind: str, frame: bytes) -> None:
        """Trace a frame of a link."""
        path = link.path
        self._trace_frame(self.timeline.now, path.source, kind, path.target, link.lane_name, frame)

    # -- connection probes

    def probe(
        self, transport: Endpoint, host: str, port: int, answer: Callable[[DialOutcome], None]
    ) -> None:
        """Dial and close at once. `answer` is not called if there is no response."""
        path = self.path_to(transport.place, host, port)
        if path.rejects:
            back = self.timeline.now + self.delay(path)
            self.timeline.at(back, transport.interrupt, answer, DialOutcome.REFUSED)
        elif not path.is_cut and port not in path.blocked_ports:
            there = self.timeline.now + self.delay(path)
            self.timeline.at(there, self._answer_probe, transport, path, (host, port), answer)

    def _answer_probe(
        self,
        transport: Endpoint,
        path: Path,
        address: tuple[str, int],
        answer: Callable[[DialOutcome], None],
    ) -> None:
        if not self._at_address(*address).powered:
            return
        listener = self._listeners.get(address)
        if listener is None:
            outcome = DialOutcome.REFUSED
        elif listener.resumes_at > self.timeline.now:
            outcome = DialOutcome.ACCEPTED  # by its kernel
        else:
            outcome = DialOutcome.ANSWERED
        back = self.timeline.now + self.delay(path)
        self.timeline.at(back, transport.interrupt, answer, outcome)
