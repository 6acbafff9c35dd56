"""The limits that the features' pages state are those of the code."""

import pkgutil
import re

import pytest

from node import ActorFailedError, Entity, Settings, command
from node.testkit import World
from tests.docs.pages import section
from tests.style.sources import ROOT

UNITS = {"": 1, "KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30, "days": 86_400}
COMMIT = "node.storage.commits.transaction:COMMIT_BYTES_MAX"
MAPS = "node.storage.maps"
WORK = "node.storage.work"
QUEUE = "node.storage.commits.queue"
KEYS = "node.storage.receipts.known_keys"
JOBS = "node.jobs"
STEPS = f"{JOBS}.steps.log:ENTRIES_MAX {JOBS}.steps.log:BYTES_MAX"
# For each page and section: the text before a limit, and the constants of the numbers that follow.
LIMITS = {
    "state: Changing the state": {"A commit has": COMMIT},
    "state: Reminders": {
        "an entity may have": f"{WORK}.reminders:REMINDERS_MAX {WORK}.reminders:BYTES_MAX",
        "with keys of": f"{WORK}.pending:KEY_MAX",
    },
    "state: Large state": {
        "A map holds": f"{MAPS}.contents:ENTRIES_MAX {MAPS}.contents:BYTES_MAX",
        "A serialized key": f"{MAPS}.keys:KEY_BYTES_MAX",
    },
    "state: Streams": {"with an id of": "node.persistence.service:ID_MAX"},
    "stored-data: Migrating a state": {"That commit": f"{MAPS}.contents:START_BYTES_MAX"},
    "retries: Choosing a key": {"A key has": "node.storage.receipts.keys:KEY_MAX"},
    "persistence: Snapshots": {"or exceeds": "node.storage.state.snapshots:SNAPSHOT_BYTES_MAX"},
    "jobs: Rules": {
        "A job stores": f"{STEPS} {COMMIT}",
        "one job per key": f"{JOBS}.entry:JOBS_MAX {WORK}.pending:KEY_MAX",
    },
    "jobs: Resuming a failed job": {
        "only its latest": f"{JOBS}.entry:RESUMABLE_MAX {JOBS}.entry:RESUMABLE_S"
    },
    "jobs: Blocking code": {"one of the member's": f"{JOBS}.threads:THREADS_MAX"},
    "jobs: Job queues": {
        "A queue holds": f"{JOBS}.queues:WAITING_MAX {JOBS}.queues:WAITING_BYTES_MAX"
    },
    "jobs: The outbox": {
        "An outbox holds": f"{WORK}.outbox:QUEUE_MESSAGES_MAX {WORK}.outbox:QUEUE_BYTES_MAX "
        f"{WORK}.outbox:MESSAGES_MAX {WORK}.outbox:BYTES_MAX"
    },
    "steps: Stored steps": {"A job stores": f"{STEPS} {WORK}.pending:KEY_MAX {COMMIT}"},
    "steps: Awaiting a job": {"Up to": f"{JOBS}.awaiting.run_result:WATCHERS_MAX"},
    "steps: Limited steps": {
        "One limit or key": "node.services.limits.queue:TICKETS_MAX "
        "node.services.limits.ledger:ROWS_BYTES_MAX node.services.limits.queue:TENANT_WAITING_MAX",
        "A tenant or key": "node.services.limits.bounds:TEXT_MAX",
    },
    "configuration: Persistent actors of a member": {
        "- Unconfirmed": (
            f"{QUEUE}:STREAM_CHANGES_MAX {QUEUE}:STREAM_BYTES_MAX {QUEUE}:PENDING_BYTES_MAX"
        ),
        "- Outcomes": "node.actors.calls.outcomes:BYTES_MAX",
        "- Keys": f"{KEYS}:LOADED_MAX {KEYS}:KEYS_MAX",
        "- Concurrent": "node.persistence.service:RECOVERIES_MAX",
    },
    "feeds: Limits": {
        "- Items that a topic": "node.services.feeds.topics:KEEP",
        "- Named": "node.services.feeds.host.publisher:NAMES_MAX",
        "- A subscriber's": "node.services.feeds.declaration:NAME_MAX",
        "- Items of": "node.services.feeds.host.kept:FEED_BYTES_MAX "
        "node.services.feeds.host.kept:MEMBER_BYTES_MAX",
        "- Feeds": "node.services.feeds.subscriber.service:FEEDS_MAX",
        "- Subscriptions": "node.services.feeds.host.service:SUBSCRIPTIONS_MAX",
    },
    "configuration: Messages": {
        "- Items": "node.network.remote.codec:ITEMS_MAX",
        "- Nesting": "node.serialization.fields:DEPTH_MAX",
        "- The fields": "node.serialization.domain_errors:ENCODED_BYTES_MAX",
        "- An actor's path": "node.serialization.payloads:PATH_MAX "
        "node.network.remote.codec:REF_BYTES_MAX",
        "- A wire name": "node.serialization.messages:WIRE_NAME_MAX",
        "- The description": "node.serialization.shape_format:SHAPE_BYTES_MAX",
        "- A member's pending": "node.network.remote.endpoint:ASKS_MAX",
    },
    "actors: Limits": {
        "- Stashed": "node.actors.flow.limits:STASH_MAX",
        "- Levels": "node.actors.runtime:LEVELS_MAX",
        "- Pending": "node.actors.call:PIPES_MAX",
        "- Actors": "node.actors.routers:ROUTEES_MAX",
    },
    "leader: State hand-over": {"can pass": "singleton.instance:STATE_BYTES_MAX"},
    "sharding: Example": {"string of 1 to": "node.placement.entities.entity:ID_MAX"},
    "sharding: Remembered entities": {"A shard remembers": "node.entity_stores.store:IDS_MAX"},
    "sharding: Scale": {
        "- The `shard_count`": "sharding.settings:SHARDS_MAX",
        "- Entities in": "node.placement.entities.lifecycle:SHARD_ENTITIES_MAX",
        "- Entities of": "node.placement.entities.lifecycle:MEMBER_ENTITIES_MAX",
    },
    "sharding: Limits of admission": {"causes timeouts": "node.actors.overload.limit:BURST"},
    "faster-failover: Limits of stand-ins": {
        "A member runs": "node.placement.stand_ins.instances:RUNNING_MAX "
        "node.placement.stand_ins.offers:DEPUTIES_MAX"
    },
    "faster-failover: Limits of the guard": {
        "the member's first": "node.control.crash_guard.guard_file:LEASES_MAX"
    },
    "client: Limits": {"- Client connections": "node.client.gateway:SESSIONS_MAX"},
    "fastapi: Routes": {"- JSON": "node.web.costs:VALUES_MAX"},
    "fastapi: JSON": {"a float's range": "node.web.costs:DIGITS_MAX"},
    "projections: Limits": {
        "- Entries": "node.services.projections.api:PAGE_SIZE_MAX",
        "- Map": "node.services.projections.entities:PAGE_ENTRIES "
        "node.services.projections.entities:PAGE_BYTES",
    },
    "stored-data: History and repair": {
        "- The arguments": "node.persistence.instance.history:CALL_BYTES_MAX",
        "- States": "node.operations.states.periods:BYTES_MAX",
        "- Differences": "node.operations.states.differences:SHOWN_MAX",
    },
    "custom-stores: A journal": {
        "- The name": "node.journal.store:NAME_BYTES_MAX",
        "- An entity's id": "node.journal.store:KEY_BYTES_MAX",
        "- An event": "node.journal.store:DATA_BYTES_MAX",
    },
    "leases: Timings": {"whose range": "lease.settings:MIN_TTL_S lease.record:MAX_TTL_S"},
    "configuration: Cluster": {
        "- Members under": "node.cli.supervisor:PROCESSES_MAX",
        "- A size": "node.settings.model:COUNT_MAX",
    },
    "monitoring: Logs": {"The member queues": "node.base.log_writer:PENDING_BYTES_MAX"},
    "http-api: Limits": {
        "- Open": "node.management.connections:CONNECTIONS_MAX",
        "- A request's body": "node.management.messages:BODY_BYTES_MAX",
        "- A request with": "node.management.connections:REQUEST_BYTES_MAX",
    },
}


def numbers(text, after):
    """The numbers that follow `after` in its line, in bytes or seconds."""
    (rest,) = re.findall(rf"{re.escape(after)}(.*)", text)
    found = re.findall(r"(\d+(?:[,.]\d+)*)(?: ([KMG]iB|days))?", rest)
    return [float(number.replace(",", "")) * UNITS[unit] for number, unit in found]


@pytest.mark.parametrize("place", LIMITS)
def test_the_values_are_those_of_the_code(place):
    name, heading = place.split(": ")
    text = section(f"docs/{name}.md", heading)
    for after, names in LIMITS[place].items():
        constants = [pkgutil.resolve_name(name) for name in names.split()]
        assert numbers(text, after)[: len(constants)] == constants, after


def test_a_value_that_names_a_flag_is_its_default():
    text = "".join(path.read_text() for path in ROOT.glob("docs/*.md"))
    values = re.findall(r"(\d[\d,]*(?: [KMG]iB)?) \(`--([a-z-]+)`\)", text)
    flags = {"frame-bytes-max", "pending-bytes-max", "send-window-bytes", "buffer-size"}
    assert flags <= {flag for _, flag in values}
    for value, flag in values:
        assert numbers(f"is {value}", "is") == [getattr(Settings(), flag.replace("-", "_"))], flag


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
