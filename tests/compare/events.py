"""What happens to a program's cluster. `host` is the member that has the work at that moment."""

READY_S = 2.0
"""Like `minReadySeconds`. The rebalance after a restart always begins before the next leave."""


def undisturbed(fleet, host, program):
    pass


def crash(fleet, host, program):
    """The member stays away, because its return would race with the failover."""
    fleet.crash(host)


def deploy(fleet, host, program):
    others = [name for name in fleet.by_age() if name != host]
    for name in (host, *others):
        fleet.leave(name, within_s=fleet.settings.shutdown_timeout_s + 10)
        fleet.launch(name)
        fleet.run_for(s=READY_S)


def outage(fleet, host, program):
    fleet.lose_database(s=program.outage_s)


EVENTS = {each.__name__: each for each in (undisturbed, crash, deploy, outage)}
