"""The client's choice of connections, in virtual time."""

from __future__ import annotations

import random

import pytest

from gossip.membership import NodeId
from node.client import channels as c
from node.client.directory import Directory, Listed
from node.client.watch import LATE_S, OVERDUE_S

KIND, TILL = "/singleton/counter", "/sharding/till"
SEED = c.Target("seed", 1)


class Driver:
    """Members 1 to 3 behind one seed. Those in `silent` reply to nothing."""

    def __init__(self, *, reachable=True, seed_uid=1, covering=()):
        self.machine = c.Channels(random.Random(1))
        self.now = 100.0
        self.reachable, self.seed_uid = reachable, seed_uid
        self.silent, self.isolated = set(), set()
        self.open, self.dials, self.unknown = {}, [], []
        self.covering, self.pings, self.sent_again = covering, [], []
        self.feed(c.SeedsFound((SEED[:2],)))

    def directory(self, uid):
        members = tuple(Listed(NodeId("m", n, n), 100 + n, b"", (KIND, TILL)) for n in (1, 2, 3))
        covered = (KIND,) if uid in self.covering else ()
        return Directory(NodeId("m", uid, uid), members, {KIND: 0, TILL: 2}, (KIND, TILL), covered)

    def feed(self, event):
        self.perform(self.machine.handle(event, self.now))

    def perform(self, effects):
        assert self.machine.deadline > self.now
        for effect in effects:
            match effect:
                case c.Dial(number, target):
                    self.dials.append(target)
                    uid = self.open[number] = target.uid or self.seed_uid
                    if uid not in self.silent and (self.reachable or not target.uid):
                        self.feed(c.Listing(number, self.directory(uid), bool(target.uid)))
                case c.Ping(number) if self.open.get(number) not in self.silent:
                    self.pings.append(number)
                    self.feed(c.Confirmed(number, self.now, self.open[number] not in self.isolated))
                case c.SendAgain(request):
                    self.sent_again.append(request)
                case c.Close(number):
                    del self.open[number]
                case c.Unknown(kind):
                    self.unknown.append(kind)

    def run(self, seconds):
        end = self.now + seconds
        for _ in range(100_000):
            if self.machine.deadline > end:
                break
            self.now = max(self.now, self.machine.deadline)
            self.perform(self.machine.tick(self.now))
        self.now = end

    def chosen(self, path=KIND, kind=KIND):
        channel = self.machine.choose(kind, path, self.now)
        return channel and (channel.uid, channel.is_data_lane)

    def ask(self, number):
        """Send a query to the kind that has stand-ins, and return its connection."""
        channel = self.machine.choose_for_copy(KIND, KIND, self.now)
        self.machine.sent(channel, KIND, number, is_tell=False)
        self.machine.watch(channel, KIND, number, self.now)
        return channel

    def learn(self, host, path=KIND, kind=KIND, replied=0):
        self.machine.learn(kind, path, host, replied)
        self.run(0.01)


def test_the_seeds_connection_gives_way_to_the_data_port():
    driver = Driver()
    assert driver.chosen() == (1, True)
    driver.run(60)
    assert list(driver.open.values()) == [1]
    assert len(driver.dials) == 2


def test_the_seeds_connection_is_used_if_the_data_port_is_out_of_reach():
    driver = Driver(reachable=False)
    assert driver.chosen() is None
    driver.run(c.DIRECT_S)
    assert driver.chosen() == (1, False)
    driver.run(600)
    assert driver.chosen() == (1, False)
    assert driver.dials.count(SEED) == 1
    assert len(driver.dials) < 70


def test_entities_of_one_shard_share_the_host_that_a_reply_named():
    driver = Driver()
    driver.learn(3, f"{TILL}/0", TILL)  # "0" to "3" are in one of two shards, and "4" is not
    assert [driver.chosen(f"{TILL}/{n}", TILL)[0] for n in "034"] == [3, 3, 1]


def test_later_messages_follow_a_tell_until_a_later_ask_has_its_reply():
    driver = Driver()
    driver.machine.sent(driver.machine.choose(KIND, KIND, driver.now), KIND, 5, is_tell=True)
    driver.learn(2, replied=4)
    assert driver.chosen() == (1, True)
    driver.learn(2, replied=6)
    assert driver.chosen() == (2, True)


def test_a_paused_member_is_avoided_and_later_closed():
    driver = Driver()
    driver.silent.add(1)
    driver.run(c.FRESH_S + 1)
    assert driver.chosen()[0] in (2, 3)
    assert 2 in driver.open  # the number of the connection to its data port
    assert "it does not reply to pings" in driver.machine.explain(driver.now)
    driver.run(c.SILENCE_S)
    assert 2 not in driver.open


def test_after_its_own_pause_a_client_confirms_a_connection_before_using_it():
    driver = Driver()
    before = set(driver.open)
    driver.now += 600
    assert driver.chosen() is None
    driver.run(0)
    assert driver.chosen() == (1, True)
    assert before <= set(driver.open)


def test_a_member_without_contact_is_the_last_choice():
    driver = Driver()
    driver.learn(2)
    driver.isolated.add(2)
    driver.run(2)
    assert driver.chosen() == (1, True)


def test_a_client_whose_only_connection_lacks_contact_looks_for_another():
    driver = Driver()
    driver.isolated.add(1)
    driver.run(3)
    assert driver.chosen()[0] in (2, 3)


def test_a_leaving_member_gets_nothing_new():
    driver = Driver()
    (number,) = driver.open
    driver.seed_uid = 2
    driver.feed(c.Going(number))
    driver.run(c.SEARCH_S)
    assert driver.chosen()[0] != 1


def test_dials_are_bounded_while_nobody_replies():
    driver = Driver()
    driver.silent |= {1, 2, 3}
    driver.run(100)
    assert len(driver.open) <= 10
    assert len(driver.dials) < 200
    driver.silent.clear()
    driver.run(2)
    assert driver.chosen() is not None


def test_a_kind_is_unknown_only_after_a_newer_directory():
    driver = Driver()
    driver.silent |= {1, 2, 3}
    driver.run(0.3)
    driver.feed(c.Waiting(frozenset({"/singleton/other", KIND})))
    driver.run(2)
    assert driver.unknown == []
    driver.silent.clear()
    driver.run(2)
    assert driver.unknown == ["/singleton/other"]


def test_a_new_dial_is_not_explained_as_a_fault():
    machine = c.Channels(random.Random(1))
    machine.handle(c.SeedsFound((SEED[:2],)), 100.0)
    assert machine.explain(100.0) == "seed:1: no reply yet"
    assert "unreachable or paused" in machine.explain(101.0)


def with_stand_ins(covering=(1, 2, 3), **options):
    driver = Driver(covering=covering, **options)
    driver.run(2.1)
    return driver


def test_prompt_replies_cause_no_pings_and_a_slow_handler_no_detour():
    driver = with_stand_ins()
    driver.pings.clear()
    for number in range(100):
        watch = driver.ask(number).watch
        driver.run(0.05)
        del watch.asks[number]
    assert len(driver.pings) <= 5
    driver.ask(100)
    driver.run(5)
    assert (driver.sent_again, len(driver.dials)) == ([], 2)


def test_only_asks_with_stand_ins_leave_a_late_connection_and_they_return_with_its_pong():
    driver = with_stand_ins()
    driver.silent.add(1)
    late = driver.ask(7)
    driver.run(OVERDUE_S + LATE_S + c.DETOUR_S + 0.01)
    assert driver.sent_again == [7]
    assert driver.ask(8).uid != 1
    assert driver.chosen() == (1, True)
    assert driver.machine.choose_for_copy(TILL, f"{TILL}/0", driver.now) is late
    driver.feed(c.Confirmed(late.number, driver.now, True))
    assert driver.ask(9) is late


def test_a_detour_avoids_a_member_that_was_lost_too():
    driver = with_stand_ins()
    driver.learn(2)
    driver.silent |= {1, 2}
    driver.ask(7)
    driver.run(0.3)
    assert driver.sent_again == [7]
    assert driver.ask(8).uid == 3


def test_a_detour_avoids_a_member_without_stand_ins_also_once_the_host_is_stale():
    driver = with_stand_ins(covering=(2, 3))
    driver.learn(2)
    driver.silent.add(2)
    driver.ask(7)
    for number in range(8, 20):
        driver.run(0.5)
        assert driver.ask(number).uid == 3


def test_a_balancer_that_picks_the_lost_member_is_dialled_again_at_once():
    driver = with_stand_ins(reachable=False)
    driver.silent.add(1)
    driver.ask(7)
    driver.run(0.4)
    assert driver.dials.count(SEED) > 1
    driver.seed_uid = 2
    driver.run(0.15)
    assert driver.sent_again == [7]
    assert driver.ask(8).uid == 2


def test_the_search_for_a_detour_is_bounded():
    driver = with_stand_ins(reachable=False)
    driver.silent |= {1, 2, 3}
    before = len(driver.dials)
    driver.ask(7)
    driver.run(c.FRESH_S)
    assert len(driver.dials) - before <= 10
    assert driver.sent_again == []


@pytest.mark.parametrize("reachable", [True, False])
def test_connections_and_pings_do_not_pile_up_while_no_member_has_contact(reachable):
    driver = with_stand_ins(reachable=reachable)
    driver.isolated |= {1, 2, 3}
    for number in range(100):
        driver.seed_uid = 1 + number // 7 % 3
        driver.ask(number)
        driver.run(0.3)
    driver.pings.clear()
    driver.run(1)
    assert len(driver.open) <= 6
    assert len(driver.pings) <= 3 * 15
    driver.isolated.remove(2)
    driver.seed_uid = 2
    driver.run(3)
    assert driver.chosen()[0] == 2
