"""`tenure journal erase-type` against a simulated cluster."""

import asyncio
import json
from unittest import mock

import pytest

from node import DurableMap, Entity, Limit, Run, Singleton, command, job, query
from node.cli import admin, journal
from node.journal.store import Name
from node.management.retiring import route
from node.persistence.hosting import deployment
from node.persistence.hosting.catalog import Catalog
from node.services.limits.bounds import DECLARED
from node.services.limits.ledger import Ledger
from node.testkit import World
from tests.support.work_commands import Operator

pytestmark = [pytest.mark.slow, pytest.mark.core, pytest.mark.virtual_time]


class Old(Entity[int], name="retired"):
    notes = DurableMap[str, int]()

    @command
    def add(self) -> int:
        self.state += 1
        self.notes[str(self.state)] = 1
        return self.state

    @command
    def delete(self) -> None:
        self.erase()

    @command
    def remind(self) -> None:
        self.reminders.every("add", 30, self.add.message())

    @command
    def begin(self, duration_s: float, key: str = "") -> None:
        self.work.start("work", duration_s, key)

    @job
    async def work(self, run: Run, duration_s: float, key: str) -> None:
        limited = run.limited(Limit("retiring", running=1), key=key)
        await limited.step("work", asyncio.sleep, duration_s)
        await run.step("add", run.commit, self.add.message())

    @command
    def follow(self, of_old: bool) -> None:
        self.wait.start("wait", of_old)

    @job
    async def wait(self, run: Run, of_old: bool) -> None:
        await run.result("result", self.context.entities(Old if of_old else Kept)["x"].work, "work")

    @command
    def send(self) -> None:
        other = self.context.entities(Old)["x"]
        self.outbox.send(other, other.add.message())

    @query
    def contents(self) -> tuple[int, int]:
        return self.state, len(self.notes)


class Kept(Old, name="retired-not"):
    pass


class Single(Singleton[int], name="retired-single"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


@pytest.fixture
def world(monkeypatch):
    monkeypatch.setattr(route, "PAGE_STREAMS", 2)
    monkeypatch.setattr(route, "BATCH_STREAMS", 2)
    monkeypatch.setattr(admin, "PAGE_RETRY_S", 0)
    with World(seed=1, nodes="a b", setup=[Old, Kept, Single]) as made:
        made.until_all_up()
        for each in "12345":
            made.run(entity(made, Old, each).add())
        made.run(entity(made, Kept, "1").add())
        yield made
    DECLARED.pop("retiring", None)


@pytest.fixture
def tenure(world, tmp_path, monkeypatch, capsys):
    def run(line, code=0, token=True):
        operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
        if line.startswith("work"):
            return operator.run(*line.split())
        environ = {"TENURE_HTTP": "127.0.0.1:1"}
        environ |= {"TENURE_HTTP_TOKEN_FILE": str(operator.token_file)} if token else {}
        assert journal.main(line.split(), environ) == code, capsys.readouterr()
        return "".join(capsys.readouterr())

    return run


def entity(world, cls, entity_id):
    return world.system().entities(cls)[entity_id]


def heads(world, type_name="retired"):
    return world.run(world.journal.streams(None, type_name))


def stored(world, type_name="retired"):
    return sum(head.seq > head.erased for head in heads(world, type_name))


def counts(output):
    found = json.JSONDecoder().raw_decode(output)[0]
    return found["streams"], found["with_work"], found["limited_steps"]


def test_only_a_confirmed_command_erases_and_only_its_type(world, tenure, monkeypatch, tmp_path):
    world.run(entity(world, Old, "1").remind())
    world.run(entity(world, Old, "2").delete.options(key="leaves a receipt")())
    world.deploy([Kept])
    world.run(world.journal.claim([Name(world.settings.cluster_name, "retired", b"only read")]))
    world.run(world.journal.claim([Name(world.settings.cluster_name, "failing/retired", b"1")]))
    before = heads(world)
    assert counts(tenure("erase-type retired --dry-run --yes")) == (6, 1, 0)
    assert "pass --yes" in tenure("erase-type retired", code=2)
    assert "token" in tenure("erase-type retired --yes", code=1, token=False)
    assert "invalid type" in tenure("erase-type retired/1 --yes", code=2)
    assert "on demand" in tenure("erase-type tenure.limits --yes", code=1)
    for name in ("retire", "retire_", "retired%", "retired*", "RETIRED"):
        assert "has no type" in tenure(f"erase-type {name} --yes", code=66)
    for flag in (f"--journal sqlite://{tmp_path}/copy.db", "--cluster-name staging"):
        assert "the member would erase in" in tenure(f"erase-type retired --yes {flag}", code=2)
    assert heads(world) == before
    monkeypatch.setattr("node.cli.erase_type.PROGRESS_EVERY_S", 0)
    assert "4 of 6 streams erased" in tenure("erase-type retired --yes")
    assert counts(tenure("erase-type retired --yes")) == (0, 0, 0)
    assert not heads(world, "failing/retired")
    world.deploy([Old, Kept])
    world.run_for(s=31)
    assert world.run(entity(world, Old, "1").contents()) == (0, 0)
    assert world.run(entity(world, Kept, "1").contents()) == (1, 1)


def test_the_warning_names_the_command_which_ends_it(world, tenure, caplog):
    world.run(entity(world, Old, "1").remind())
    world.deploy([Kept])
    world.skip(200)
    assert "tenure journal erase-type" in caplog.text
    tenure("erase-type retired --yes")
    world.skip(200)
    assert world.system().journal_state()["unhosted"] == {}


def test_a_singleton_is_erased_by_members_that_host_nothing(world, tenure):
    world.run(world.system().singleton(Single).add())
    assert "is still hosted" in tenure("erase-type retired-single --yes", code=1)
    world.deploy(lambda system: None)
    assert counts(tenure("erase-type retired-single --yes")) == (1, 0, 0)
    assert (stored(world, "retired-single"), stored(world)) == (0, 5)


def test_a_member_that_still_waits_to_host_the_type_is_a_host(world, tenure):
    world.deploy([Kept])
    world.journal_faults("b").unavailable = True
    world["b"].call(world.system("b").host, Old)
    assert f"hosted by {world['b'].address}" in tenure("erase-type retired --yes", code=1)
    assert stored(world) == 5


def test_nothing_is_erased_while_a_member_is_silent(world, tenure):
    world.deploy([Kept])
    world.crash("b", silent=True)
    assert "cannot tell whether" in tenure("erase-type retired --yes --timeout-s 0.001", code=1)
    assert stored(world) == 5


def test_the_journal_of_another_deployment_is_refused(world, tenure):
    world.deploy(lambda system: None)
    catalog = Catalog(world.journal, world.settings.cluster_name, world.system().runtime.rng)
    world.run(deployment.adopt(catalog, "another store", None))
    assert "belongs to a deployment" in tenure("erase-type retired --yes", code=1)
    assert stored(world) == 5


def test_spawned_actors_are_refused_whether_they_run_or_not(world, tenure):
    ref = world.spawn(Single, persistence_id="spawned/1", node="b")
    world.run(ref.ask(Single.add.message()), node="b")
    assert "is still hosted" in tenure("erase-type spawned --yes", code=1)
    world.deploy([Kept])
    assert "of a spawned actor" in tenure("erase-type spawned --yes", code=1)
    assert stored(world, "spawned") == 1


def test_a_new_host_stops_the_command_and_a_repeat_finishes_it(world, tenure, monkeypatch):
    def roll_back(progress):
        if "erased" in progress:
            world["b"].call(world.system("b").host, Old)

    world.deploy([Kept])
    with monkeypatch.context() as patch:
        patch.setattr("node.cli.erase_type.PROGRESS_EVERY_S", 0)
        patch.setattr("node.cli.erase_type.note", roll_back)
        assert "is still hosted" in tenure("erase-type retired --yes", code=1)
    assert stored(world) == 3
    world.deploy([Kept])
    assert counts(tenure("erase-type retired --yes")) == (3, 0, 0)
    assert stored(world) == 0


@pytest.mark.parametrize("key", ["", "shop"])
def test_permits_pass_to_the_steps_of_other_types(world, tenure, key):
    for cls, name, duration_s in ((Old, "1", 1e6), (Old, "2", 1e6), (Kept, "x", 0.0)):
        world.run(entity(world, cls, name).begin(duration_s, key))
        world.run_for(s=2)
    world.deploy([Kept])
    assert counts(tenure("erase-type retired --dry-run")) == (5, 2, 2)
    world.run_for(s=45)
    assert world.run(entity(world, Kept, "x").contents()) == (0, 0)
    tenure("erase-type retired --yes")
    world.run_for(s=2)
    assert world.run(entity(world, Kept, "x").contents()) == (1, 1)


def test_permits_are_freed_although_the_limit_was_deleted_too(world, tenure):
    world.run(entity(world, Old, "1").begin(1e6))
    world.run_for(s=2)
    with mock.patch.dict(DECLARED, clear=True):
        world.deploy([Kept])
        assert counts(tenure("erase-type retired --yes")) == (5, 1, 1)
    assert world.run(entity(world, Ledger, "retiring").status()).running == 0


def test_the_work_that_other_types_have_for_it_can_be_ended(world, tenure):
    world.run(entity(world, Old, "x").begin(1e6, "old"))
    world.run(entity(world, Kept, "x").begin(40.0, "kept"))
    world.run(entity(world, Old, "1").follow(False))
    world.run(entity(world, Kept, "1").follow(True))
    world.run_for(s=2)
    world.deploy([Kept])
    world.run(entity(world, Kept, "2").send())
    tenure("erase-type retired --yes")
    world.run_for(s=110)
    assert world.run(entity(world, Kept, "x").contents()) == (1, 1)
    listed = tenure("work list --json") + tenure("work list --status waiting --json")
    items = [json.loads(line) for line in listed.splitlines()]
    actions = {"outbox": "cancel --force", "job": "cancel", "watcher": "discard"}
    assert {item["kind"] for item in items} == actions.keys()
    for item in items:
        tenure(f"work {actions[item['kind']]} {item['name']} {item['item']}")
    assert "retired-not/" not in tenure("work list") + tenure("work list --status waiting")


def test_a_member_that_still_waits_to_host_a_singleton_is_a_host(world, tenure):
    world.run(world.system().singleton(Single).add())
    world.deploy([Kept])
    world.journal_faults("b").unavailable = True
    world["b"].call(world.system("b").host, Single)
    assert "is still hosted" in tenure("erase-type retired-single --yes", code=1)
    assert stored(world, "retired-single") == 1


def test_a_type_with_the_same_ending_keeps_its_permit(world, tenure):
    world.run(entity(world, Old, "1").begin(1e6))
    world.run_for(s=2)
    world.run(world.journal.claim([Name(world.settings.cluster_name, "tired", b"1")]))
    assert counts(tenure("erase-type tired --yes")) == (1, 0, 0)
    assert stored(world) == 5


def test_a_step_that_runs_out_of_time_skips_no_stream(world, tenure, monkeypatch):
    monkeypatch.setattr(route, "PAGE_STREAMS", 4)
    monkeypatch.setattr(route, "STEP_S", 0)
    world.deploy([Kept])
    assert counts(tenure("erase-type retired --yes")) == (5, 0, 0)
    assert stored(world) == 0
