"""Play one schedule on real downing machines, and check the claim of the safety argument.

Linked members exchange their lists at once, and a leader takes the real steps. The claim is that no
member has contact while another one with contact has written it off.
"""

import math
from collections import deque
from unittest import mock

from downing import events
from downing.messages import ProposeDown
from downing.settings import DowningSettings
from gossip.effects import PeerMessage, Send
from gossip.events import Exit, MembersAgreed
from gossip.membership import Cause, MembershipView, Status
from tests.explorer import lists
from tests.explorer.histories import AGREED, UNHEARD
from tests.explorer.lists import Entry, node
from tests.explorer.rules import converted

SETTINGS = DowningSettings(pings_per_contact=3, ack_timeout_s=0.5)  # fewer events per run
STEP_S = 0.5
DETECTION_S = 2.0  # of a process that has ended
STOP_S = 3.0  # a member that exits still runs while its actors stop
LEAVER_STAYS_S = 15.0
GOSSIP_ROUNDS_MAX = 20


class Process:
    """A downing machine, with what gossip would know beside it."""

    def __init__(self, name, rules, strategy, seen_by):
        self.name = name
        self.rules = rules
        settings = converted(SETTINGS, rules.package)
        self.machine = rules.machine.DowningMachine(
            node(name), rules.strategies.parse(strategy), settings, seen_by, has_store=True
        )
        self.timers = rules.leader_steps.JoinTimers(None)
        self.entries = ()
        self.lost = frozenset()
        self.agreed = None
        self.known_up = frozenset()
        self.shown = None
        self.ends_at = math.inf

    def hold(self, entries):
        if not self.entries:  # the welcome
            self.known_up = lists.counted(entries) - {self.name}
        self.entries = entries

    def agree(self):
        self.agreed = self.entries


class SplitCluster:
    """Replays the history of `situation`, and cuts the network at time 0.

    `rules_of(name)` gives a member's code. `fault` decides what happens then (`faults.Fault`).
    """

    def __init__(self, situation, strategy, rules_of, fault):
        self.now = -0.5
        self.cut_at = None  # None while the sides are linked
        self.has_proposed = False
        self.side_of = {name: side.names for side in situation.sides for name in side.names}
        self.sides = [side.names for side in situation.sides]
        self.running = {}
        self.ended_at = {}
        self.has_taken_over = False
        self._strategy = strategy
        self._rules_of = rules_of
        self._fault = fault
        self._situation = situation
        self._queue = deque()
        self._hidden = {}
        self._lease_holder = None
        self._downed_list = set()

    def play(self):
        """Return the first pair of members that violates the claim, or None."""
        for name in sorted({*self.side_of, *self._situation.lost.names}):
            self._start(name)
        hubs = {process.rules.hubs for process in self.running.values()}
        patches = [mock.patch.object(each, "DIRECT_MEMBERS_MAX", 2) for each in hubs]
        for patch in patches if self._fault.has_hubs else ():
            patch.start()
        try:
            self._replay_history()
            return self._run()
        finally:
            for patch in patches if self._fault.has_hubs else ():
                patch.stop()

    def _run(self):
        while self.now < self._fault.horizon_s:
            self._gossip()
            if pair := self._violation():
                return pair
            self._fault.step(self)
            self._advance(self.now + STEP_S)
            if any(self.running.keys().isdisjoint(side) for side in self.sides):
                break
        return self._violation()

    def holders(self):
        """The processes that may run singletons and entities now."""
        return [
            process
            for process in self.running.values()
            if process.name in lists.up(process.entries)
            and process.machine.contact_until > self.now
        ]

    def _violation(self):
        holders = self.holders()
        for one in holders:
            self.has_taken_over |= bool(self.side_of.keys() & lists.departed(one.entries))
            for other in holders:
                if other.name not in lists.alive(one.entries):
                    return one.name, other.name
        return None

    # what faults do

    def admit(self, name, member):
        """Start a new process on the side of `member`."""
        index = self.sides.index(self.side_of[member.name])
        self.sides[index] |= {name}
        self.side_of |= dict.fromkeys(self.sides[index], self.sides[index])
        member.hold(lists.merged(member.entries, (Entry(name),)))
        self._start(name).hold(member.entries)

    def crash(self, names):
        """End these processes, and prove that to all others."""
        for name in self.running.keys() & names:
            self._end(name)
        for process in self.running.values():
            leavers = lists.counted(process.entries) - lists.up(process.entries)
            process.hold(lists.downed(process.entries, names & leavers, Cause.LEFT))
            process.hold(lists.downed(process.entries, names, Cause.CRASHED))

    # processes and their machines

    def _start(self, name):
        rules = self._rules_of(name)
        process = Process(name, rules, self._strategy, lambda: self._seen_by(process))
        self.running[name] = process
        self._feed(process, events.ContactWanted(True))
        return process

    def _end(self, name):
        del self.running[name]
        self.ended_at[name] = self.now
        if self._lease_holder == name:
            self._lease_holder = None

    def _replay_history(self):
        situation = self._situation
        history, sides = situation.history, (*situation.sides, situation.lost)
        for index, (entries, kind, _) in enumerate(history):
            for side in sides:
                for name in sorted(side.names & lists.alive(entries)) if index < side.held else ():
                    if name in UNHEARD and 0 < index < len(history) - 1:
                        continue
                    process, base = self.running[name], situation.base(side, name)
                    process.hold(entries)
                    if kind == AGREED and base is not None and index <= base:
                        process.agree()
                    self._show(process)
            if kind == AGREED:
                self._exchange_grants()
        for side in sides:
            for name in sorted(side.names):
                self.running[name].hold(side.view)
                self._show(self.running[name])
        self._exchange_grants()
        self.now = self.cut_at = 0.0
        for name in situation.lost.names:
            self._end(name)

    def _exchange_grants(self):
        """Pings and replies also name a base, but no member must learn of one that it missed."""
        self._hidden = {
            name: lists.digest_of(process.entries)
            for name, process in self.running.items()
            if process.agreed != process.entries
        }
        self._advance(self.now + 0.06)
        self._hidden = {}

    def _show(self, process):
        entries, lost = process.entries, process.lost
        leader = lists.leader_of(entries, lost)
        blocked_by = lost & (lists.up(entries) | lists.joiners(entries))
        if leader == process.name:
            blocked_by |= lists.counted(entries) - lost - self._holding(process)
        is_agreed = process.agreed == entries
        if process.shown == (shown := (entries, lost, is_agreed, blocked_by)):
            return
        process.shown = shown
        me, unreachable = node(process.name), sorted(map(node, lost))
        view = MembershipView(
            self_id=me,
            cluster_id=1,
            members=lists.members_of(entries),
            members_digest=lists.digest_of(entries),
            gone={node(e.name): e.cause or Cause.LEFT for e in entries if e.status > Status.DOWN},
            unreachable=frozenset(unreachable),
            records=tuple((me, each) for each in unreachable),
            leader=leader and node(leader),
            blocked_by=tuple(sorted(map(node, blocked_by))),
            agreed=is_agreed,
        )
        self._feed(process, view)

    def _feed(self, process, event):
        if process.rules.package != "downing":
            event = converted(event, process.rules.package)
        self._perform(process, process.machine.handle(event, self.now))

    def _perform(self, process, effects):
        if process.rules.package != "downing":
            effects = [converted(each, "downing") for each in effects]
        for effect in effects:
            match effect:
                case Send():
                    self._send(process.name, effect)
                case events.MarkDown():
                    names = [each.host for each in effect.members]
                    process.hold(lists.downed(process.entries, names, effect.cause))
                    self._show(process)
                case MembersAgreed():
                    process.known_up = frozenset(each.host for each in effect.members)
                case Exit():
                    process.ends_at = min(process.ends_at, self.now + STOP_S)
                case events.AskArbiter() | events.ReleaseArbiter() | events.UpdateDownedList():
                    if reply := self._ask_store(process.name, effect):
                        self._queue.append((process.name, reply))

    def _send(self, sender, send):
        self.has_proposed |= isinstance(send.message, ProposeDown)
        receiver = send.to.host
        if getattr(send.message, "base_digest", None) == self._hidden.get(receiver, -1):
            return
        via = send.via.host if send.via else receiver
        if via in self.running and self._carries(sender, via) and self._carries(via, receiver):
            self._queue.append((receiver, PeerMessage(node(sender), send.message, send.via)))

    def _ask_store(self, name, request):
        is_listed = node(name) in self._downed_list
        match request:
            case events.ReleaseArbiter():
                if self._lease_holder == name:
                    self._lease_holder = None
                return None
            case events.UpdateDownedList():
                if not is_listed:
                    self._downed_list |= request.add
                return events.DownedListUpdated(request, is_listed)
        if self._lease_holder not in (None, name):
            return events.ArbiterDenied(request.attempt, self._lease_holder)
        if is_listed:
            return events.DownedListUpdated(events.UpdateDownedList(), True)
        self._lease_holder = name
        return events.ArbiterGranted(request.attempt, math.inf)

    def _advance(self, until):
        while True:
            while self._queue:
                name, event = self._queue.popleft()
                if name in self.running:
                    self._feed(self.running[name], event)
            due = min(self.running.values(), key=lambda p: p.machine.deadline, default=None)
            if due is None or due.machine.deadline > until:
                break
            self.now = max(self.now, due.machine.deadline)
            self._perform(due, due.machine.tick(self.now))
        self.now = until
        for process in list(self.running.values()):
            is_leaving = process.name in lists.counted(process.entries) - lists.up(process.entries)
            if process.ends_at <= until or (is_leaving and until >= LEAVER_STAYS_S):
                self._feed(process, events.NothingRuns())
                self._end(process.name)

    # the model of gossip

    def _are_linked(self, one, other):
        return self.cut_at is None or other in self.side_of[one]

    def _carries(self, one, other):
        """Whether messages of downing get through, which a fault can allow beyond the links."""
        return self._are_linked(one, other) or self._fault.carries(self, one, other)

    def _peers(self, process):
        return [each for each in self.running.values() if self._are_linked(process.name, each.name)]

    def _holding(self, process):
        """The members that have reported the view of `process` to it."""
        view = process.entries, process.lost
        return {each.name for each in self._peers(process) if (each.entries, each.lost) == view}

    def _seen_by(self, process):
        return frozenset(map(node, self._holding(process) - process.lost))

    def _gossip(self):
        for _ in range(GOSSIP_ROUNDS_MAX):
            for process in self.running.values():
                self._merge(process)
            for process in self.running.values():
                self._detect(process)
            for process in self.running.values():
                self._show(process)
            if not [process for process in self.running.values() if self._lead(process)]:
                return
        raise AssertionError("the leaders do not come to rest")

    def _merge(self, process):
        for peer in self._peers(process):
            if process.name in lists.departed(peer.entries):
                process.ends_at = min(process.ends_at, self.now + STOP_S)
            elif peer.name not in lists.departed(process.entries):
                process.hold(lists.merged(process.entries, peer.entries))

    def _detect(self, process):
        lost = set()
        for entry in process.entries:
            if entry.status is Status.REMOVED:
                continue
            if entry.name in self.running and self._are_linked(process.name, entry.name):
                continue
            if entry.name in self.side_of[process.name]:
                lost_at = self.ended_at[entry.name] + DETECTION_S
            else:
                lost_at = self._fault.lost_at(self, process.name, entry)
            if self.now >= lost_at:
                lost.add(entry.name)
        for name in lost ^ process.lost:
            process.timers.reachability_changed(node(name), name not in lost, self.now)
        process.lost = frozenset(lost)

    def _lead(self, process):
        """Act like `gossip.leadership`, and return whether anything has changed."""
        name, entries, lost = process.name, process.entries, process.lost
        counted, real = lists.counted(entries), process.rules.leader_steps
        if lists.leader_of(entries, lost) != name or (counted and name not in counted):
            return False
        state = process.timers._state = lists.gossip_state(entries, name, lost, process.known_up)
        for member in state.table.members.values():
            process.timers.status_moved(member, 0.0)
        steps = real.timeout_steps(state, process.timers, self.now)
        holding = self._holding(process)
        is_converged = (
            not steps
            and lost.isdisjoint(lists.up(entries) | lists.joiners(entries))
            and counted - lost <= holding
            and real.may_advance(state)
        )
        if is_converged:
            steps = real.converged_steps(state, lambda each: each.host in holding)
        if steps:
            process.hold(lists.after_steps(entries, steps))
        elif is_converged and process.agreed != entries:
            for peer in holding:
                self.running[peer].agree()
        else:
            return False
        return True
