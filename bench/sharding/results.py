"""The metrics, targets and results page of the sharding benchmark."""

from __future__ import annotations

from functools import partial

from bench.reporting.pages import Page
from bench.reporting.report import Metric

PAGE = Page(
    "sharding.md",
    "Sharding results",
    "Real processes run on one machine. Each entity records its start, its stop and every *step*\n"
    "(handler call). The raw rows are in [sharding.json](sharding.json).",
)
_floor, _worst = partial(Metric, at_least=True), partial(Metric, by_worst=True)
_never = partial(Metric, target=0, by_worst=True, is_guard=True)

# By part of the benchmark.
METRICS = {
    "speed": (
        Metric("sharded_ask_p50_vs_remote", "", "remote entity / plain actor, 1 outstanding", 1.25),
        _floor("sharded_asks64_vs_remote", "", "remote entity / plain actor, 64 outstanding", 0.8),
        _floor("local_entity_ask_vs_local", "", "local entity / plain actor, 64 outstanding", 0.7),
        _floor("local_entity_ask1_vs_local", "", "local entity / plain actor, 1 outstanding", 0.7),
    ),
    "spread": (
        Metric("shard_spread", "", "most / fewest shards per node after a late join", 1.1),
        Metric("shard_spread_settled_s", "s", "late join → no more moves; includes a 0.5 s wait"),
        Metric("entity_bytes", "B", "resident memory per idle entity with one field", 4096),
        Metric("entities_built_per_s", "/s", "started by asks from one node, 256 outstanding"),
    ),
    "rolling": (
        _worst("rolling_restart_lost", "", "unanswered asks", 0),
        _never("rolling_restart_handled_twice", "", "asks"),
        _worst("rolling_restart_pause_s", "s", "longest step gap, including the ask interval", 1),
        Metric("rolling_restart_slowest_ask_s", "s"),
        _never("rolling_restart_overlaps", "", "entities running on two nodes at once"),
        Metric("rolling_restart_hosts", "", "fewest hosts up at any time"),
        Metric("rolling_restart_asks_per_s", "/s", "achieved"),
    ),
    "kill9": (
        _worst("kill9_entity_gap_s", "s", "SIGKILL → all of the node's entities run again", 1),
        _worst("kill9_others_pause_s", "s", "longest step gap of any other entity", 0.1),
        Metric("kill9_undisturbed_pause_s", "s", "baseline: longest step gap before the kill"),
        _never("kill9_overlaps", "", "entities running on two nodes at once"),
    ),
    "lease": (
        _worst("lease_loss_failed_asks", "", "asks to allocated shards", 0),
        Metric("lease_loss_pause_s", "s", "longest step gap in an allocated shard"),
        _never("lease_loss_new_served_early", "", "asks to new shards answered without a lease"),
        _worst("lease_loss_new_unserved", "", "unanswered asks to new shards", 0),
        Metric("lease_loss_new_after_s", "s", "store recovery → last reply from a new shard"),
    ),
}
