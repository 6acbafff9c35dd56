"""The names, commands, routes and events that the next release promises to keep."""

from __future__ import annotations

import json
from pathlib import Path

from tests.api import observed
from tests.compat.release import LATEST

RECORD = Path(__file__).with_name(f"released-{LATEST}.json")

EXPORTS = {
    "node": (
        "Actor", "ActorFailed", "ActorFailedError", "ActorRef", "ActorSystem", "AddressInUseError",
        "AllForOne", "Ask", "AskTimeoutError", "Authority", "AuthorityLost", "AuthorityLostError",
        "AuthorityTooShortError", "Broadcast", "ConsistentHash", "Context", "DeadActorError",
        "DeadLetter", "Entities", "EntityRef", "EntityStoreFullError",
        "EntityStoreUnavailableError", "Escalate", "JoinRefusedError", "LinkFullError",
        "LoopBlocked", "MailboxFullError", "MessageError", "Pool", "RandomChoice",
        "Restart", "Resume", "RoundRobin", "Router", "SendTimeoutError", "Settings",
        "SettingsError", "Stop", "StopCause", "StopReason", "TenureError", "Terminated",
        "UnhandledMessageError", "Why", "WrongProcessError", "WrongThreadError", "message", "on",
        "BlockingClient", "BootstrapRefusedError", "Client", "ConnectError", "DomainError",
        "EntityStore", "IdempotencyKeyError", "Journal", "JournalError", "JournalUnavailableError",
        "MemberEndedError", "PersistError", "PersistentActor", "RecoveryError", "Reminders",
        "UnknownTypeError", "embed", "enable_tracing", "register_metrics",
        "settings_from_environment", "terminate_process",
        "Changed", "DurableActor", "EntityType", "Entry", "Feed", "FeedError", "FeedGapError",
        "FeedTimeoutError", "HostLostError", "InstanceEndedError", "JobEnded", "Jobs", "Joined",
        "Left", "Outbox", "Page", "Projection", "ProjectionError", "Publisher", "Reset", "Run",
        "SingletonType", "Subscription", "Topic", "Undeliverable", "job",
        "DurableMap", "Entity", "MapEntries", "PersistentEntity", "PersistentSingleton", "Proxies",
        "Singleton", "command", "query", "ref_of",
        "JobCancelledError", "JobNotFoundError", "MapChange", "OverloadedError", "current_key",
        "fail_fast", "Limit", "WorkerError", "Workers", "ChangedCallError",
    ),
    "node.testkit": (
        "CheckFailedError", "LivelockError", "Probe", "SimNode", "Stage", "StepLog", "Subject",
        "TwoOnlyWhileViewsDiffer", "World", "WorldError", "acting_max", "check_one_view",
        "overlaps",
    ),
    "node.web": ("router",),
    "lease": (
        "Fence", "Lease", "LeaseError", "LeaseLost", "LeaseRecord",
        "LeaseSettings", "LeaseStore", "LeaseUnavailableError", "MemoryStore", "SqliteStore",
        "StaleTokenError", "WriteConflict", "from_url", "LeaseBackend", "LeaseLostError",
    ),
    "gossip": ("Cause", "Member", "MembershipView", "NodeId", "Status", "Tombstone"),
}  # fmt: skip
JOURNAL_NAMES = (
    "Commit", "Due", "Entry", "Head", "Kind", "Loaded", "Name", "Outcome", "Page", "Receipt",
    "Reminder", "Snapshot", "Span", "Erasure", "Hold", "Range",
)  # fmt: skip
JOURNAL_ERRORS = (
    "JournalDamagedError", "JournalError", "JournalFormatError", "JournalFullError",
    "JournalNotFoundError", "JournalReadOnlyError", "JournalReplacedError",
    "JournalUnavailableError", "JournalTrimmedError",
    "JournalWentBackError", "JournalRenamedError",
)  # fmt: skip
NAMES = (
    *(f"{module}.{name}" for module, names in EXPORTS.items() for name in names),
    "node.cli.main", "node.logs.configure_logging", "node.logs.TextFormatter",
    "node.tuning.tune_process",
    "lease.conformance.LeaseStoreContract",
    "lease.etcd.EtcdStore", "examples.counter.Add", "examples.counter.Counter",
    "examples.counter.setup", "examples.carts.AddItem", "examples.carts.Cart",
    "examples.carts.setup", "node.tuning.limit_collection_pauses",
    "lease.conformance.LeaseBackendContract", "lease.postgresql_tables.SCHEMA",
    "node.entity_stores.postgresql.SCHEMA", "node.journal.postgresql_tables.SCHEMA",
    "node.journal.conformance.JournalContract", "node.journal.sqlite.SqliteJournal",
    "node.journal.urls.journal_from_url",
    "node.journal.memory.MemoryJournal",
    "node.logs.EntityFilter", "node.__version__",
    *(f"node.journal.store.{name}" for name in JOURNAL_NAMES),
    *(f"node.journal.errors.{name}" for name in JOURNAL_ERRORS),
)  # fmt: skip
# Programs receive instances of these classes, and never construct them.
RECEIVED = (
    "node.ActorRef", "node.Context", "node.Entities", "node.EntityRef", "node.Reminders",
    "node.Jobs", "node.Outbox", "node.Projection", "node.Publisher", "node.Run",
    "node.Subscription", "node.Topic", "node.MapEntries", "node.Proxies",
)  # fmt: skip
COMMANDS = (
    "node", "node status", "node members", "node shards", "node leave", "node down", "node move",
    "node rebalance", "node keygen", "node simulate", "lease",
    "node ask", "node bootstrap", "node demo", "node journal", "node dev", "node entities",
    "node inspect", "node check", "node projection", "node work", "node migrate", "node state",
    "node failover", "node limits", "node crash-guard",
)  # fmt: skip
EXIT_CODES = {
    "node.base.exit_codes.OK": 0,
    "node.base.exit_codes.FAILED": 1,
    "node.base.exit_codes.USAGE": 2,
    "node.base.exit_codes.REFUSED_AT_JOIN": 3,
    "node.base.exit_codes.ADDRESS_IN_USE": 5,
    "node.base.exit_codes.APPLICATION_FAILED": 6,
    "downing.state.DOWNED_EXIT": 10,
    "downing.state.BY_OPERATOR_EXIT": 11,
    "gossip.admission.GONE_EXIT": 12,
    "node.base.exit_codes.SELF_FENCED": 13,
    "node.base.exit_codes.DAMAGED": 65,
    "node.base.exit_codes.NOT_FOUND": 66,
    "node.base.exit_codes.NOT_REACHABLE": 69,
    "node.base.exit_codes.BUG": 70,
    "node.base.exit_codes.INTERRUPTED": 130,
    "node.base.exit_codes.OUTPUT_CLOSED": 141,
}
# The status of a request without a body or token. Leaving comes last, because the member exits.
ROUTES = {
    "GET /health/live": 200,
    "GET /health/ready": 200,
    "GET /metrics": 200,
    "GET /cluster": 200,
    "GET /singletons": 200,
    "GET /shards": 200,
    "GET /leases": 200,
    "GET /journal": 200,
    "GET /": 200,
    "GET /dashboard/state": 200,
    "GET /entities?type=cart": 200,
    "GET /entities/find?id=counter": 200,
    "GET /entities/inspect?name=counter": 200,
    "GET /entities/inspect?name=/user/observed": 200,
    "GET /methods": 200,
    "GET /work": 200,
    "GET /work/ended?type=observed": 200,
    "GET /check": 200,
    "GET /limits": 200,
    "GET /problems": 200,
    "GET /state?name=observed": 403,
    "GET /state/history?name=observed": 403,
    "POST /state/set": 403,
    "POST /state/repair": 403,
    "POST /migrate": 403,
    "POST /erase-type": 403,
    "POST /work/retry": 403,
    "POST /work/cancel": 403,
    "POST /work/discard": 403,
    "POST /limits/set": 403,
    "POST /limits/reset": 403,
    "POST /limits/pause": 403,
    "POST /limits/resume": 403,
    "POST /projections/retry": 403,
    "POST /projections/skip": 403,
    "POST /cluster/bootstrap": 409,
    "POST /cluster/down": 400,
    "POST /singletons/move": 400,
    "POST /shards/rebalance": 400,
    "POST /cluster/leave": 202,
}
HISTORY_KEYS = {"at_s", "node", "event", "singleton", "instance_id", "token", "detail"}
COMMON_EVENTS = {
    "founded", "joined", "member_joining", "member_up", "member_leaving", "member_exiting",
    "member_removed", "unreachable", "downed", "downing_decided", "authority_gained",
    "authority_lost", "starting", "started", "stopping", "stopped", "term", "shards", "bound",
    "leaving",
}  # fmt: skip
RARE_EVENTS = {
    "looking", "reachable", "link_fails", "link_works", "blocked", "island_met", "survivor_met",
    "downing_unsettled", "suspended", "resumed", "fit", "unfit", "not_proven", "terms_differ",
    "region_refused", "shards_not_proven", "bootstrap_blocked", "agreed",
}  # fmt: skip


def released():
    """The record of the latest release."""
    return json.loads(RECORD.read_text())


def observe_member(directory):
    journal = f"--journal=sqlite://{directory}/journal.db"
    guard = f"--crash-guard-dir={directory}/guard"  # An unusable one gives the same names.
    return observed.observe_member(directory, ROUTES, journal, guard, app="setup_with_journal")
