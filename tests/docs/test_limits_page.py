"""The values in docs/configuration.md are those of the code."""

import pkgutil
import re

import pytest

from node import ActorFailedError, Entity, Settings, command
from node.testkit import World
from tests.docs.pages import page, section

PAGE = "docs/configuration.md"
UNITS = {"": 1, "KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30, "days": 86_400}
COMMIT = "node.storage.commits.transaction:COMMIT_BYTES_MAX"
MAPS = "node.storage.maps"
WORK = "node.storage.work"
QUEUE = "node.storage.commits.queue"
KEYS = "node.storage.receipts.known_keys"
# For each section: how an item begins, and the constants with which its value begins.
ROWS = {
    "State": {
        "One message's commit": COMMIT,
        "One entity's migration": f"{MAPS}.contents:START_BYTES_MAX",
        "Reminders": f"{WORK}.reminders:REMINDERS_MAX {WORK}.reminders:BYTES_MAX",
        "An idempotency key": "node.storage.receipts.keys:KEY_MAX",
        "A reminder's key": f"{WORK}.pending:KEY_MAX",
        "A reminder's key, or the id": "node.persistence.service:ID_MAX",
        "A snapshot": "node.storage.state.snapshots:SNAPSHOT_BYTES_MAX",
    },
    "Persistent actors of a member": {
        "Unconfirmed": (
            f"{QUEUE}:STREAM_CHANGES_MAX {QUEUE}:STREAM_BYTES_MAX {QUEUE}:PENDING_BYTES_MAX"
        ),
        "Outcomes": "node.actors.calls.outcomes:BYTES_MAX",
        "Keys": f"{KEYS}:LOADED_MAX {KEYS}:KEYS_MAX",
        "Concurrent": "node.persistence.service:RECOVERIES_MAX",
    },
    "Maps": {
        "Entries": f"{MAPS}.contents:ENTRIES_MAX",
        "Serialized": f"{MAPS}.contents:BYTES_MAX",
        "One message's commit": COMMIT,
        "One serialized key": f"{MAPS}.keys:KEY_BYTES_MAX",
    },
    "Jobs": {
        "Jobs": f"{WORK}.job.entry:JOBS_MAX",
        "Waiting jobs": f"{WORK}.job.queues:WAITING_MAX {WORK}.job.queues:WAITING_BYTES_MAX",
        "Failed jobs": f"{WORK}.job.entry:RESUMABLE_MAX {WORK}.job.entry:RESUMABLE_S",
        "A job's key": f"{WORK}.pending:KEY_MAX",
        "Steps of one": f"{WORK}.job.step_log:ENTRIES_MAX {WORK}.job.step_log:BYTES_MAX",
        "Steps of other": f"{WORK}.job.run_result:WATCHERS_MAX",
        "Threads": f"{WORK}.job.threads:THREADS_MAX",
        "Steps that hold": "node.services.limits.queue:TICKETS_MAX "
        "node.services.limits.ledger:ROWS_BYTES_MAX",
        "Waiting steps": "node.services.limits.queue:TENANT_WAITING_MAX",
        "The `tenant`": "node.services.limits.bounds:TEXT_MAX",
        "Outbox messages for": f"{WORK}.outbox:QUEUE_MESSAGES_MAX {WORK}.outbox:QUEUE_BYTES_MAX",
        "Outbox messages of": f"{WORK}.outbox:MESSAGES_MAX {WORK}.outbox:BYTES_MAX",
    },
    "Feeds": {
        "Items that a topic": "node.services.feeds.topics:KEEP",
        "Named": "node.services.feeds.host.publisher:NAMES_MAX",
        "A subscriber's": "node.services.feeds.declaration:NAME_MAX",
        "Items of": "node.services.feeds.host.kept:FEED_BYTES_MAX "
        "node.services.feeds.host.kept:MEMBER_BYTES_MAX",
        "Feeds": "node.services.feeds.subscriber.service:FEEDS_MAX",
        "Subscriptions": "node.services.feeds.host.service:SUBSCRIPTIONS_MAX",
    },
    "Messages": {
        "Items": "node.network.remote.codec:ITEMS_MAX",
        "Nesting": "node.serialization.fields:DEPTH_MAX",
        "The fields": "node.serialization.domain_errors:ENCODED_BYTES_MAX",
        "An actor's path": "node.serialization.payloads:PATH_MAX "
        "node.network.remote.codec:REF_BYTES_MAX",
        "A wire name": "node.serialization.messages:WIRE_NAME_MAX",
        "The description": "node.serialization.shape_format:SHAPE_BYTES_MAX",
    },
    "Actors": {
        "Stashed": "node.actors.flow.limits:STASH_MAX",
        "Levels": "node.actors.runtime:LEVELS_MAX",
        "Pending": "node.actors.call:PIPES_MAX",
        "Actors": "node.actors.routers:ROUTEES_MAX",
        "The state": "singleton.instance:STATE_BYTES_MAX",
    },
    "Sharding": {
        "An entity's id": "node.placement.entities.entity:ID_MAX",
        "The `shard_count`": "sharding.settings:SHARDS_MAX",
        "Entities in": "node.placement.entities.lifecycle:SHARD_ENTITIES_MAX",
        "Entities of": "node.placement.entities.lifecycle:MEMBER_ENTITIES_MAX",
        "Remembered": "node.entity_stores.store:IDS_MAX",
        "Stand-ins": "node.placement.stand_ins.instances:RUNNING_MAX",
        "Members": "node.placement.stand_ins.offers:DEPUTIES_MAX",
    },
    "Admission": {
        "Calls": "node.actors.overload.limit:BURST",
        "A member's": "node.network.remote.endpoint:ASKS_MAX",
    },
    "Clients": {"Client connections": "node.client.gateway:SESSIONS_MAX"},
    "Router": {"JSON": "node.web.costs:VALUES_MAX", "A `Decimal`": "node.web.costs:DIGITS_MAX"},
    "Projections": {
        "Entries": "node.services.projections.api:PAGE_SIZE_MAX",
        "Map": "node.services.projections.entities:PAGE_ENTRIES "
        "node.services.projections.entities:PAGE_BYTES",
    },
    "History": {
        "The arguments": "node.persistence.instance.history:CALL_BYTES_MAX",
        "States": "node.operations.states.periods:BYTES_MAX",
        "Differences": "node.operations.states.differences:SHOWN_MAX",
    },
    "Journal": {
        "The name": "node.journal.store:NAME_BYTES_MAX",
        "An entity's id": "node.journal.store:KEY_BYTES_MAX",
        "An event": "node.journal.store:DATA_BYTES_MAX",
    },
    "Leases": {
        "A lease's TTL": "lease.settings:MIN_TTL_S lease.record:MAX_TTL_S",
        "Leases of a member": "node.control.crash_guard.guard_file:LEASES_MAX",
    },
    "Cluster": {
        "Members under": "node.cli.supervisor:PROCESSES_MAX",
        "A size": "node.settings.model:COUNT_MAX",
        "Log lines": "node.base.log_writer:PENDING_BYTES_MAX",
    },
    "HTTP API": {
        "Open": "node.management.connections:CONNECTIONS_MAX",
        "A request's body": "node.management.messages:BODY_BYTES_MAX",
        "A request with": "node.management.connections:REQUEST_BYTES_MAX",
    },
}


def numbers(items, beginning=""):
    """The numbers in the values of the list items that begin so, in bytes or seconds."""
    values = re.findall(rf"(?m)^- {re.escape(beginning)}[^:\n]*: (.+)", items)
    found = re.findall(r"(\d+(?:[,.]\d+)*)(?: ([KMG]iB|days))?", " ".join(values))
    return [float(number.replace(",", "")) * UNITS[unit] for number, unit in found]


@pytest.mark.parametrize("heading", ROWS)
def test_the_values_are_those_of_the_code(heading):
    for beginning, names in ROWS[heading].items():
        constants = [pkgutil.resolve_name(name) for name in names.split()]
        assert numbers(section(PAGE, heading), beginning)[: len(constants)] == constants, beginning


def test_a_value_that_names_a_flag_is_its_default():
    items = re.findall(r"(?m)^(- .+?\(`--([a-z-]+)`\))", page(PAGE))
    assert "frame-bytes-max" in {flag for _, flag in items}
    for item, flag in items:
        assert numbers(item) == [getattr(Settings(), flag.replace("-", "_"))], item


class Notebook(Entity[str], name="notebook"):
    @command
    def append(self, text: str) -> int:
        self.state += text
        return len(self.state)


def test_an_oversized_state_is_refused_and_the_entity_goes_on(expect_warning):
    expect_warning("PersistError")
    with World(1, "a", setup=Notebook) as world:
        notebook = world.until_all_up().client().entities(Notebook)["ann"]
        with pytest.raises(ActorFailedError) as raised:
            world.run(notebook.append("x" * 2_000_000), node="client")
        assert raised.value.type_name == "PersistError"
        assert world.run(notebook.append("hello"), node="client") == 5
