"""The checks that need no I/O. A check that lacks a fact is skipped, and never passes."""

from __future__ import annotations

import os
from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal, NamedTuple

from downing.strategies import LeaseMajority, warnings
from gossip.membership import Member, NodeId
from lease.urls import sqlite_path
from node.cluster.hosts import host_of
from node.settings.model import Settings


class Finding(NamedTuple):
    """The outcome of one check. The text of a failure ends with its remedy."""

    status: Literal["ok", "failed", "skipped"]
    explain: str


@dataclass(frozen=True)
class Deployment:
    """One member's settings, and what is known about its cluster.

    `one_host` says why the cluster seems to have a single host, and is empty if it has several.
    `members` are those that are up, or None if they are unknown.
    """

    settings: Settings
    one_host: str
    members: tuple[Member, ...] | None
    grace_period_s: float | None
    uses_journal: bool = True


def _across_hosts(deployment: Deployment, fact: str, consequence: str) -> Finding:
    if deployment.one_host:
        return Finding("skipped", f"{fact}, which suits only one host; {deployment.one_host}")
    return Finding("failed", f"{fact} on several hosts, so {consequence}")


def _protection(deployment: Deployment) -> Finding:
    settings = deployment.settings
    if strategy := settings.strategy():
        level = "downing+lease" if settings.leases_singletons else "downing"
        return Finding("ok", f"level {level} with {strategy.name}")
    return _across_hosts(
        deployment,
        "level none",
        "both sides of a partition run singletons and entities, and a lost host is never "
        "removed: set --protection downing or downing+lease",
    )


def _key(deployment: Deployment) -> Finding:
    if deployment.settings.cluster_key or deployment.settings.keys:
        return Finding("ok", "members need a key")
    consequence = (
        "any process that reaches a member could join: create a key with `tenure keygen "
        "--cluster-key FILE`, and pass it as --cluster-key"
    )
    if deployment.settings.insecure:
        return Finding("failed", f"--insecure is set, so {consequence} instead")
    return _across_hosts(deployment, "no key", consequence)


def _store(deployment: Deployment, flag: str, url: str, or_else: str = "") -> Finding:
    scheme = url.partition(":")[0]
    shared = f"set {flag} postgresql://user@host/database{or_else}"
    if scheme == "memory":
        return Finding("failed", f"it is in memory, and lost with its process: {shared}")
    if scheme != "sqlite":
        return Finding("ok", f"all hosts can share {scheme}")
    path = os.path.expanduser(sqlite_path(url))
    if deployment.one_host and not os.path.isabs(path):
        return Finding(
            "failed",
            f"the path {path} is relative, so a member that starts in another directory gets an "
            f"empty file: set {flag} sqlite:///absolute/path{or_else}",
        )
    consequence = f"each has its own file, or shares one without reliable locks: {shared}"
    return _across_hosts(deployment, "SQLite", consequence)


def _journal(deployment: Deployment) -> Finding:
    if not deployment.uses_journal:
        return Finding("skipped", "this member has not opened the journal of its settings")
    or_else = ", or pass --ignore journal if no actor is persistent"
    return _store(deployment, "--journal", deployment.settings.journal, or_else)


def _lease_store(deployment: Deployment) -> Finding:
    settings = deployment.settings
    if settings.lease is not None:
        flag = "--store" if settings.lease == settings.store else "--lease"
        return _store(deployment, flag, settings.lease)
    if isinstance(strategy := settings.strategy(), LeaseMajority):
        return Finding("failed", f"{strategy.name} decides with a lease: set --store or --lease")
    return Finding("ok", "these settings need none")


def _grace_period(deployment: Deployment) -> Finding:
    grace_s = deployment.grace_period_s
    shutdown_s = deployment.settings.shutdown_timeout_s
    if grace_s is None:
        return Finding("skipped", "pass --grace-period-s, the time from SIGTERM to SIGKILL")
    if grace_s > shutdown_s:
        return Finding("ok", f"{grace_s:g} s, for a shutdown of {shutdown_s:g} s")
    return Finding(
        "failed",
        f"a member is killed after {grace_s:g} s, but its shutdown may take {shutdown_s:g} s: "
        f"allow {shutdown_s + 10:g} s, or lower --shutdown-timeout-s",
    )


def _members(deployment: Deployment) -> Finding:
    """Ask the strategy itself whether the rest survives each single loss."""
    members = deployment.members
    if members is None:
        return Finding("skipped", "pass --members, the size of the cluster")
    if len(members) < 2:
        count = "only one member" if members else "this member is not in a cluster yet"
        return Finding("failed", f"{count}, so no other can take over: run three")
    unit = "member" if deployment.one_host else "host"
    losses: dict[object, set[NodeId]] = {}
    for member in members:
        losses.setdefault(member.id if deployment.one_host else host_of(member), set()).add(
            member.id
        )
    everyone = {member.id for member in members}
    strategy = deployment.settings.strategy()
    if strategy is None or all(
        strategy.survives_with_lease(members, everyone - lost) for lost in losses.values()
    ):
        return Finding("ok", f"{len(members)} members survive the loss of any one {unit}")
    remedy = f"use three or more {unit}s of equal weight, with keep-majority or witness-majority"
    if not strategy.survives(members, everyone):
        return Finding("failed", "; ".join(warnings(strategy, members)) or remedy)
    return Finding(
        "failed",
        f"with {strategy}, the loss of one {unit} can stop all {len(members)} members: {remedy}",
    )


RULES: dict[str, Callable[[Deployment], Finding]] = {
    "protection": _protection,
    "key": _key,
    "journal": _journal,
    "lease-store": _lease_store,
    "members": _members,
    "grace-period": _grace_period,
}
