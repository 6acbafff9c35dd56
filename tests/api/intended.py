"""What this version changes, on purpose, in the latest release's record.

Each entry needs a step in `CHANGELOG.md`. The tests fail for any other difference, and for an
entry that is not one.
"""

NEW_DEFAULTS = {"protection": "downing", "downing": "keep-majority", "self_fencing": None}
NEW_JOB_DEFAULTS = {"attempts": 10}
# A module stands for all its names.
REMOVED_NAMES = {
    "gossip.GossipMachine",
    "gossip.GossipSettings",
    "lease.LeaseKeeper",
    "lease.LeaseMachine",
    "node.NoSeedError",
    "node.django",
    "node.journal.conformance_2.JournalContract2",
    "node.journal.conformance_full.FullJournalContract",
    "node.journal.errors.JournalUnsupportedError",
    "node.mailbox",
    "node.remembered",
    "node.schema",
    "node.settings_loader",
    "node.web.Operation",
}
# Patterns of what `surface.breaks` reports, each with the name by which its step is found.
CHANGED_NAMES = {
    "node.web.router no longer accepts allow": "allow=",
    "*Journal.require was removed": "Journal.require",
    "*Journal.revision was removed": "Journal.revision",
    "node.Journal.* is a new abstract method": "Journal",
}
REMOVED_JSON_KEYS = {"awaits_vote"}
REMOVED_METRICS = {
    "tenure_contact_remaining_s",
    "tenure_lease_acquire_s",
    "tenure_lease_remaining_s",
    "tenure_tasks_ended",
}


def is_removed(name):
    return name in REMOVED_NAMES or name.rpartition(".")[0] in REMOVED_NAMES
