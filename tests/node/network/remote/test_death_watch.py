"""Death watch, within a node and between two (I-138)."""

from __future__ import annotations

from typing import Any

import pytest

from gossip.membership import NodeId
from node.actors.actor import Actor, on
from node.actors.events import Terminated
from node.actors.ref import ActorRef
from node.actors.supervision import StopCause, StopReason
from node.network.remote import death_watch as remote
from node.network.remote.codec import Codec, Envelope, EnvelopeKind
from node.network.remote.death_watch import AT_ONCE, ENDS_RETRY_S
from node.network.transport.interface import LinkMemory
from node.serialization.messages import message
from tests.support.marks import slow_after_first
from tests.support.runtimes import A, Add, B, Collector, Greet, Pair, Stage


@message("test.watch.command")
class Watch:
    ref: ActorRef[Any]
    watch: bool = True


class Watcher(Actor):
    """Records the Terminated messages that it receives."""

    def __init__(self, seen: list[Terminated]) -> None:
        self.seen = seen

    @on(Watch)
    def watch(self, msg: Watch) -> None:
        if msg.watch:
            self.context.watch(msg.ref)
        else:
            self.context.unwatch(msg.ref)

    @on(Terminated)
    def ended(self, msg: Terminated) -> None:
        self.seen.append(msg)

    @on(Add)
    def add(self, msg: Add) -> int:
        return msg.amount


def watching(stage: Stage, ref: ActorRef[Any]) -> tuple[ActorRef[Any], list[Terminated]]:
    seen: list[Terminated] = []
    watcher = stage.runtime.spawn(Watcher, seen)
    watcher.tell(Watch(ref))
    watcher.tell(Watch(ref))
    stage.run_for(0.01)
    return watcher, seen


@pytest.mark.parametrize("by_uid", [True, False])
def test_local_termination_is_reported_once_with_the_watched_ref(by_uid: bool) -> None:
    stage = Stage()
    target = stage.runtime.spawn(Collector, [], name="t")
    ref = target if by_uid else stage.runtime.resolve("/user/t")
    _, seen = watching(stage, ref)
    reason = StopReason(StopCause.LEAVING, "bye")
    stage.runtime.stop(target, reason)
    stage.settle()
    assert seen == [Terminated(ref, reason)]


def test_watching_a_missing_actor_reports_termination_at_once() -> None:
    stage = Stage()
    _, seen = watching(stage, stage.runtime.resolve("/user/nobody"))
    assert len(seen) >= 1
    assert {end.reason for end in seen} == {StopReason(StopCause.GONE, "there is no such actor")}


def test_restart_is_not_reported_as_termination() -> None:
    class Broken(Actor):
        def receive(self, msg: Any, /) -> None:
            raise ValueError

    stage = Stage()
    target = stage.runtime.spawn(Broken)
    _, seen = watching(stage, target)
    target.tell("x")
    stage.run_for(1.0)
    assert seen == []


@pytest.mark.parametrize("is_remote", [False, True])
def test_unwatch_discards_a_queued_terminated_message(is_remote: bool) -> None:
    pair = Pair()
    runtime = pair.far if is_remote else pair.runtime
    target = runtime.spawn(Collector, [], name="t")
    ref = pair.to_far("/user/t") if is_remote else target
    watcher, seen = watching(pair, ref)
    watcher.tell(Watch(ref, watch=False))
    runtime.stop(target)
    pair.run_for(1.0)
    assert seen == []
    assert pair.far.cell_at("/user/t", 0) is None


def test_remote_termination_is_reported() -> None:
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    by_path, exact = pair.to_far("/user/t"), pair.to_far("/user/t", target.uid)
    _, first = watching(pair, by_path)
    _, second = watching(pair, exact)
    assert first == second == []
    pair.far.stop(target, StopReason(StopCause.FAILED, "broke"))
    pair.run_for(0.01)
    assert first == [Terminated(by_path, StopReason(StopCause.FAILED, "broke"))]
    assert second == [Terminated(exact, StopReason(StopCause.FAILED, "broke"))]


def test_watching_a_missing_remote_actor_reports_termination() -> None:
    pair = Pair()
    _, seen = watching(pair, pair.to_far("/user/nobody"))
    assert seen[0] == Terminated(
        pair.to_far("/user/nobody"), StopReason(StopCause.GONE, "there is no such actor")
    )


def test_node_removal_terminates_its_watched_actors_once() -> None:
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    ref = pair.to_far("/user/t", target.uid)
    by_address = pair.runtime.ref_at(B._replace(uid=0), "/user/t")
    _, seen = watching(pair, ref)
    pair.runtime.remote.node_removed(NodeId("10.9.9.9", 1, 1))
    pair.run_for(0.01)
    assert seen == []
    pair.runtime.remote.node_removed(B)
    pair.run_for(0.01)
    assert [(end.ref, end.reason.cause) for end in seen] == [(ref, StopCause.GONE)]
    assert "10.0.0.2:25520 is no longer a member" in str(seen[0].reason)
    pair.far.stop(target)
    pair.run_for(0.01)
    assert len(seen) == 1
    assert by_address != ref


def test_watch_that_cannot_be_sent_reports_termination_at_once() -> None:
    pair = Pair()
    pair.far.spawn(Collector, [], name="t")
    pair.cut = True
    _, seen = watching(pair, pair.to_far("/user/t"))
    assert str(seen[0].reason) == "gone: 10.0.0.2:25520 cannot be reached"


def test_termination_is_resent_until_delivered() -> None:
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    _, seen = watching(pair, pair.to_far("/user/t"))
    pair.cut = True
    pair.far.stop(target)
    pair.run_for(3.5)
    assert seen == []
    pair.cut = False
    pair.run_for(1.5)
    assert len(seen) == 1
    assert pair.far_letters == []


@pytest.mark.parametrize("away_s", slow_after_first([5.0, 60.0, 86_400.0]))
def test_termination_reaches_a_watcher_after_a_partition_of_any_length(away_s: float) -> None:
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    _, seen = watching(pair, pair.to_far("/user/t"))
    pair.cut = True
    pair.far.stop(target, StopReason(StopCause.FAILED, "broke"))
    pair.run_for(away_s)
    assert seen == []
    pair.cut = False
    pair.far.remote.death_watch.node_reachable(A)
    pair.run_for(0.01)
    assert [end.reason for end in seen] == [StopReason(StopCause.FAILED, "broke")]
    assert pair.far_letters == []
    pair.run_for(60.0)
    before = len(pair.sent)
    pair.run_for(60.0)
    assert len(pair.sent) == before, "an acknowledged termination was resent"


def test_silently_lost_termination_is_resent() -> None:
    """A link can accept a frame and then lose it, so only an acknowledgement counts."""
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    _, seen = watching(pair, pair.to_far("/user/t"))
    pair.lossy = True
    pair.far.stop(target)
    pair.run_for(1.0)
    pair.lossy = False
    assert seen == []
    pair.run_for(ENDS_RETRY_S)
    assert len(seen) == 1


def test_silently_lost_watch_is_resent_when_the_node_becomes_reachable() -> None:
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    pair.lossy = True
    refs = pair.to_far("/user/t"), pair.to_far("/user/t", target.uid)
    seen = [watching(pair, ref)[1] for ref in refs]
    pair.lossy = False
    pair.runtime.remote.death_watch.node_reachable(B)
    pair.run_for(0.01)
    pair.far.stop(target)
    pair.run_for(0.01)
    assert [len(ends) for ends in seen] == [1, 1]


def test_resent_watch_survives_another_partition() -> None:
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    _, seen = watching(pair, pair.to_far("/user/t"))
    pair.cut = True
    pair.runtime.remote.death_watch.node_reachable(B)
    pair.run_for(1.0)
    assert seen == []
    pair.cut = False
    pair.far.stop(target)
    pair.run_for(0.01)
    assert len(seen) == 1


def test_many_watches_and_terminations_are_resent_in_batches() -> None:
    pair = Pair()
    count = 3 * AT_ONCE
    targets = [pair.far.spawn(Collector, [], name=f"t{i}") for i in range(count)]
    seen: list[Terminated] = []
    watcher = pair.runtime.spawn(Watcher, seen)
    for i in range(count):
        watcher.tell(Watch(pair.to_far(f"/user/t{i}")))
    pair.run_for(0.01)
    pair.lossy = True
    for target in targets:
        pair.far.stop(target)
    pair.run_for(1.0)
    pair.lossy = False
    pair.runtime.remote.death_watch.node_reachable(B)
    pair.far.remote.death_watch.node_reachable(A)
    pair.run_for(10.0)
    assert len(seen) == count
    assert len({end.ref.path for end in seen}) == count


def test_duplicate_termination_does_not_end_a_new_watch_of_the_same_path() -> None:
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    ref = pair.to_far("/user/t")
    watcher, seen = watching(pair, ref)
    before = len(pair.sent)
    pair.far.stop(target)
    pair.run_for(0.1)
    ended = next(payload for sender, _, payload in pair.sent[before:] if sender == B)
    assert len(seen) == 1
    again = pair.far.spawn(Collector, [], name="t")
    watcher.tell(Watch(ref))
    pair.run_for(0.1)
    pair.runtime.remote.inbound.frame(B, ended, LinkMemory(1 << 20))
    pair.run_for(0.1)
    assert len(seen) == 1
    pair.far.stop(again)
    pair.run_for(0.1)
    assert len(seen) == 2


def test_termination_is_not_resent_to_a_removed_node() -> None:
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    watching(pair, pair.to_far("/user/t"))
    pair.cut = True
    pair.far.stop(target)
    pair.run_for(10.0)
    pair.far.remote.node_removed(A)
    pair.run_for(ENDS_RETRY_S)
    before = len(pair.sent)
    pair.run_for(60.0)
    assert len(pair.sent) == before
    assert pair.far_letters == []


def test_unacknowledged_terminations_are_bounded(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(remote, "ENDS_MAX", 3)
    pair = Pair()
    seen: list[Terminated] = []
    watcher = pair.runtime.spawn(Watcher, seen)
    targets = [pair.far.spawn(Collector, [], name=f"t{i}") for i in range(5)]
    for i in range(5):
        watcher.tell(Watch(pair.to_far(f"/user/t{i}")))
    pair.run_for(0.01)
    pair.cut = True
    for target in targets:
        pair.far.stop(target)
    pair.run_for(1.0)
    assert pair.far.counters["ends not told"] == 2
    pair.cut = False
    pair.run_for(10.0)
    assert [end.ref.path for end in seen] == ["/user/t2", "/user/t3", "/user/t4"]
    pair.runtime.remote.death_watch.node_reachable(B)
    pair.run_for(1.0)
    assert len(seen) == 5, "resent watches recover the dropped terminations"


def test_watch_is_dropped_when_the_watcher_stops_or_its_node_is_removed() -> None:
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    cell = pair.far.cell_at("/user/t", 0)
    assert cell is not None
    watcher, _ = watching(pair, pair.to_far("/user/t"))
    assert len(cell.watchers or ()) == 1
    pair.runtime.stop(watcher)
    pair.run_for(0.01)
    assert not cell.watchers

    watching(pair, pair.to_far("/user/t"))
    assert len(cell.watchers or ()) == 1
    pair.far.remote.node_removed(A)
    assert not cell.watchers
    before = len(pair.sent)
    pair.far.stop(target)
    pair.run_for(0.01)
    assert len(pair.sent) == before


def test_watch_and_termination_on_behalf_of_another_node_are_ignored() -> None:
    """The connection identifies the sender of a frame."""
    pair = Pair()
    target = pair.far.spawn(Collector, [], name="t")
    watcher, seen = watching(pair, pair.to_far("/user/t", target.uid))
    impostor = NodeId("10.0.0.3", 25520, 3)
    codec = Codec(lambda node, path, uid: pair.runtime.ref_at(node, path, uid))
    body = ["/user/t", target.uid, 0, ""]
    ended = Envelope(EnvelopeKind.TERMINATED, watcher.path, watcher.uid, None, 0, "", body, 0)
    pair.runtime.remote.inbound.frame(impostor, codec.encode(ended), LinkMemory(1 << 20))
    watch = Envelope(EnvelopeKind.WATCH, "/user/t", 0, watcher, 0, "", [], 0)
    pair.far.remote.inbound.frame(impostor, codec.encode(watch), LinkMemory(1 << 20))
    pair.run_for(0.01)
    assert seen == []
    assert [reason for reason, _ in pair.refused] == ["bad watch"]


def test_termination_is_delivered_to_a_full_mailbox() -> None:
    stage = Stage()
    target = stage.runtime.spawn(Collector, [])
    seen: list[Terminated] = []
    watcher = stage.runtime.spawn(Watcher, seen, mailbox_max=1)
    watcher.tell(Watch(target))
    stage.settle()
    watcher.tell(Greet("fills"))
    stage.runtime.stop(target)
    stage.settle()
    assert len(seen) == 1
