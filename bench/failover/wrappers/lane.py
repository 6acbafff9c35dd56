"""The process that takes one wrapper through one step. See `bench.failover.contest.lane`."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator
from pathlib import Path

from bench.failover.contest import lane, usage
from bench.failover.contest.deployment import Deployment
from bench.failover.contest.lane import IDLE, Plan
from bench.failover.contest.trial import settle
from bench.failover.wrappers.contestants import WRAPPERS, processes_of_holder
from bench.failover.wrappers.trial import WrapperTrial
from bench.harness.facts import boottime_s

MEMORY = {"rss_mb": usage.RSS, "pss_mb": usage.PSS, "own_mb": usage.WITHOUT_FILES}


class WrapperPlan(Plan):
    """A plan with one step, which this module runs."""


def _measure_idle(deployment: Deployment, for_s: float) -> dict[str, float]:
    pids, _program = processes_of_holder(deployment)
    began_s, before_s = boottime_s(), sum(usage.cpu_s(pids).values())
    deployment.wait_until(began_s + for_s)
    used_s = sum(usage.cpu_s(pids).values()) - before_s
    cpu = 100 * used_s / (boottime_s() - began_s)
    return {"cpu": cpu} | {key: usage.memory_mb(pids, names) for key, names in MEMORY.items()}


def _measure(plan: Plan, deployment: Deployment) -> Iterator[dict[str, float]]:
    wrapper, [step] = WRAPPERS[plan.name], plan.steps
    lane.start(wrapper, deployment)
    settle(wrapper, deployment, boottime_s() + plan.delay_s, plan.phase)
    if step == IDLE:
        yield _measure_idle(deployment, plan.idle_s)
    else:
        yield WrapperTrial(wrapper, deployment).run(step)


if __name__ == "__main__":
    lane.main(Plan(**json.loads(sys.argv[1])), Path(sys.argv[2]), _measure)
