"""A deploy changes the class of a refusal that a running saga has got."""

import pytest

from node import AskTimeoutError, DomainError
from node.serialization.domain_errors import decode_error, encode_error
from node.testkit import World
from tests.node.persistence.tenants import Releases
from tests.scenarios.jobs.repeats.rig import ClosedError, cluster
from tests.support.marks import slow_after_first

SAGA = """
import asyncio

class CardError(DomainError, name="changed.card"):
    pass

class FullError(CardError, name="{name}"):
    limit: int
    {field}

class T(Entity[int], name="changed-refusal"):
    @command
    def add(self, points: int) -> int:
        if self.state + points > 1000:
            raise FullError(1000)
        self.state += points
        return self.state

    @command
    def begin(self) -> None:
        self.move.start("move")

    @job(drain_s=0)
    async def move(self, run: Run) -> None:
        ann, bob = (self.context.entities(T)[name] for name in ("ann", "bob"))
        await run.step("take", ann.add, -2000)
        try:
            await {give}
        except FullError:
            await run.step("tell", asyncio.sleep, 3)
            await run.step("undo", ann.add, 2000)
        except Exception:
            pass
"""
STEP = 'run.step("give", bob.add, 2000)'
CALL = 'bob.add.options(key=f"{run.key}/give")(2000)'
NAME = "changed.full"


@pytest.mark.parametrize(
    "case",
    [
        *slow_after_first([(STEP, NAME, "has: int"), (STEP, NAME, "has: int = 0")]),
        (STEP, "changed.other", ""),
        (CALL, NAME, "has: int"),
    ],
)
def test_a_saga_that_cannot_read_its_refusal_waits_for_a_rollback(case, tmp_path):
    """Covers I-962."""
    give, name, field = case

    def result():
        move = world.system().entities(releases.app.T)["x"].move
        return world.run(move.result("move", timeout_s=5))

    with World(seed=1, nodes="a") as world:
        releases = Releases(world, tmp_path)
        releases.deploy(old := SAGA.format(give=give, name=NAME, field=""))
        releases.call("x", "begin")
        world.run_for(s=1)
        releases.deploy(SAGA.format(give=give, name=name, field=field))
        if "=" not in field:
            with pytest.raises(AskTimeoutError, match=r"parked: the FullError"):
                result()
            releases.deploy(old)
        result()
        assert (releases.call("ann", "add", 0), world.failures) == (0, [])


@pytest.mark.parametrize("is_foreign", [False, True])
def test_only_a_plain_refusal_needs_no_class(is_foreign):
    form = encode_error(ClosedError())
    form[2].insert(0, "changed.of-another-service")
    error = decode_error(form) if is_foreign else DomainError("plain")

    def refuse():
        raise error

    with cluster(script=lambda actor, run: run.step("refuse", refuse)) as rig:
        rig.begin()
        rig.world.run_for(s=5)
        assert [type(each.error) for each in rig.ends] == ([] if is_foreign else [DomainError])
