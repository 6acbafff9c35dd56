"""Valid settings that a simulation's seed chooses, so that no run depends on the defaults.

The defaults hide mistakes: of two waits, the same one is always the longer. So each timing is drawn
by itself, and is often the smallest that a member accepts.
"""

import random
from dataclasses import replace

from node import Settings

STORE_URL = "sqlite:simulated.db"
NEED_A_STORE = ("store", "witness-majority", "lease-majority")
SURVIVE_A_CRASH = ("keep-majority", *NEED_A_STORE, "keep-oldest")
STRATEGIES = (*SURVIVE_A_CRASH, "keep-majority", "store", "static-quorum:quorum_size=3", "down-all")


def draw_settings(seed, strategies=STRATEGIES):
    """Return what all members share. Consecutive seeds take the strategies in turn."""
    dice = random.Random(f"drawn settings {seed}")
    strategy = strategies[seed % len(strategies)]
    preset = dice.choice(["lan", "lan", "local", "fast"])
    gossip = Settings(preset=preset).gossip()
    contact_s = max(1.0, 5 * gossip.ack_timeout_s) * dice.choice([1, 1, 2, 4, 8])
    least_s = contact_s + 2 * gossip.ack_timeout_s + 2 * gossip.gossip_interval_s
    down_after_s = least_s + dice.choice([0, 0, 2, 8])
    return Settings(
        downing=strategy,
        lease=STORE_URL if strategy in NEED_A_STORE else None,
        preset=preset,
        contact_s=contact_s,
        down_after_s=down_after_s,
        shutdown_timeout_s=down_after_s + 20,
        lease_ttl_s=dice.choice([2.0, 4.0, 15.0, 30.0]),
        acquire_retry_interval_s=dice.choice([0.3, 1.0, 5.0]),
        hand_over_timeout_s=dice.choice([1.0, 3.0, 10.0]),
    )


def draw_for_process(settings, seed, node):
    """Shorten the timings that may differ between members, so a run's time limits still hold."""
    dice = random.Random(f"drawn settings {seed} {node.name} {node.starts}")
    return replace(
        settings,
        lease_ttl_s=max(1.0, settings.lease_ttl_s * dice.choice([0.3, 1, 1])),
        acquire_retry_interval_s=settings.acquire_retry_interval_s * dice.choice([0.3, 1]),
        weakly_up_after_s=dice.choice([1.0, 7.0]),
    )
