"""The events of the manual's table. Each hits the oldest member first, which costs the most."""

import asyncio

from tests.scenarios.days.fleet import GRACE_PERIOD_S


def rolling_update(fleet):
    for name in fleet.by_age():
        fleet.terminate(name)
        fleet.launch(name)


def surge(fleet):
    for old, new in zip(fleet.by_age(), "def", strict=True):
        fleet.launch(new)
        fleet.terminate(old)


def blue_green(fleet):
    old = [fleet[name] for name in fleet.by_age()]
    fleet.launch("d e f")
    for node in old:
        node.call(asyncio.ensure_future, node.system.leave())
    fleet.run_until(lambda: not any(node.running for node in old), within_s=GRACE_PERIOD_S)


def scale_down(fleet):
    for name in fleet.by_age()[:2]:
        fleet.terminate(name)


def crash_loop(fleet):
    name = fleet.by_age()[0]
    for backoff_s in (1, 10, 20):  # as in a CrashLoopBackOff
        fleet.kill_container(name)
        fleet.restart(name, after_s=backoff_s)
        fleet.run_for(s=backoff_s + 5)


def slow_commits(fleet):
    fleet.commit_s = 2.0
    fleet.run_for(s=30)
    fleet.commit_s = 0.0


def pause(fleet):
    fleet.pause(fleet.by_age()[0], s=3)
    fleet.run_for(s=4)


def lost_machine(fleet):
    fleet.crash(fleet.by_age()[0], silent=True)


def lost_majority(fleet):
    fleet.crash(fleet.by_age()[:2], silent=True)


def lost_zone(fleet):
    lost_machine(fleet)
    fleet.lose_database(s=20)


def power_loss(fleet):
    names = fleet.by_age()
    fleet.crash(names, silent=True)
    fleet.lose_database(s=10)
    fleet.launch(names)


EVENTS = {
    "Rolling update": rolling_update,
    "Surge: each replacement starts first": surge,
    "Blue-green: three start, then three leave together": blue_green,
    "Scale-down to one member": scale_down,
    "Crash loop: a container is killed three times": crash_loop,
    "Database away for 5 s": lambda fleet: fleet.lose_database(s=5),
    "Database away for 20 s": lambda fleet: fleet.lose_database(s=20),
    "Database away for 90 s": lambda fleet: fleet.lose_database(s=90),
    "Commits take 2 s, for 30 s": slow_commits,
    "Member paused for 3 s": pause,
    "Machine lost": lost_machine,
    "Two of three machines lost": lost_majority,
    "Zone lost: a machine, and the database for 20 s": lost_zone,
    "Power lost everywhere for 10 s": power_loss,
}
