"""What a caller has been told survives restarts and releases, and a broken release is reported."""

import pytest

from node import ActorFailedError
from node.testkit import World, WorldError
from tests.node.persistence.tenants import EUROS, Releases

APP = """
@dataclass
class Account:
    {}

class T(Entity[Account], name="acknowledged"):
    lines = DurableMap[int, list[Account]]()

    @command
    def do(self, code: str) -> str:
        exec(code)
        return repr(self.state)

    @query
    def see(self, code: str) -> str:
        return str(eval(code))
"""
USED = "used: int = 0"
TOKEN = f"{USED}; token: UUID = field(default_factory=uuid4)"


@pytest.fixture
def releases(tmp_path):
    with World(seed=1, nodes="a") as world:
        yield Releases(world, tmp_path)


@pytest.mark.parametrize("place", ["self.state", "self.lines[2][0]"])
def test_a_new_random_field_keeps_its_first_value(releases, place):
    releases.deploy(APP.format(USED))
    releases.call("a", "do", "self.lines.update({1: [], 2: [Account()]})")
    seen = set()
    for _ in range(2):
        releases.deploy(APP.format(TOKEN))
        seen |= {releases.call("a", "see", f"{place}.token") for _ in range(2)}
    assert len(seen) == 1


@pytest.mark.slow
@pytest.mark.parametrize("place", ["self.state", "self.lines[8][0]"])
@pytest.mark.parametrize(
    ("new", "method"),
    [
        ("day: int = field(default_factory=lambda: DAY)", "see"),
        ("day: int = 0\n    def __post_init__(self): self.day = self.day or DAY", "do"),
    ],
)
def test_a_field_that_varies_slowly_keeps_its_first_value(
    releases, monkeypatch, place, new, method
):
    monkeypatch.setattr("node.storage.state.rewriting.START_BYTES_MAX", 400)  # several commits
    releases.deploy(APP.format(USED))
    releases.call("a", "do", "self.lines.update({n: [Account()] for n in range(9)})")
    for day in (1, 2):
        releases.deploy(f"DAY = {day}" + APP.format(f"{USED}; {new}"))
        releases.call("a", method, place)
    assert releases.call("a", "see", f"{place}.day") == "1"


@pytest.mark.slow
def test_reading_old_entries_exceeds_no_limit_and_allows_a_rollback_and_an_erasure(releases):
    text = "text: str = ''"
    releases.deploy(APP.format(text))
    for name in "ab":
        for key in range(3):
            releases.call(name, "do", f"self.lines[{key}] = [Account('x' * 600_000)]")
    releases.deploy(APP.format(f"{text}; {USED}"))
    releases.call("a", "do", "dict(self.lines)")
    releases.call("b", "do", "dict(self.lines); self.erase()")
    releases.deploy(APP.format(text))
    releases.call("b", "do", "pass")
    assert [releases.call(name, "see", "len(dict(self.lines))") for name in "ab"] == ["3", "0"]


def test_storing_work_creates_a_missing_entity(releases):
    releases.deploy(APP.format(USED).replace("repr(self.state)", "''"))
    releases.call("a", "do", "assert not self.exists; self.reminders.cancel('r')")
    releases.call(
        "a", "do", "assert not self.exists; self.reminders.once('r', 9, self.do.message(''))"
    )
    assert releases.stored("a") == (1, 1)


def test_a_new_constant_field_allows_a_rollback(releases):
    releases.deploy(APP.format(USED))
    releases.call("a", "do", "self.state.used = 1")
    before = releases.stored("a")
    releases.deploy(APP.format(f"{USED}; tags: list[str] = field(default_factory=list)"))
    releases.call("a", "see", "self.state")
    assert releases.stored("a") == before
    releases.call("a", "do", "pass")
    releases.deploy(APP.format(USED))
    assert releases.call("a", "see", "self.state.used") == "1"


def test_a_backfill_stores_what_a_hook_has_derived(releases):
    hook = "def __post_init__(self): self.cents = self.cents or self.used * 100"
    releases.deploy(APP.format(USED))
    releases.call("a", "do", "self.state.used = 3")
    releases.deploy(APP.format(f"{USED}; cents: int = 0\n    {hook}"))
    releases.call("a", "do", "self.state.cents = 300")
    releases.deploy(APP.format("cents: int = 0; __former_fields__ = {'used': None}"))
    assert releases.call("a", "see", "self.state.cents") == "300"


@pytest.mark.parametrize("fields", [USED, TOKEN])
def test_a_command_stores_the_initial_state_once(releases, fields):
    releases.deploy(APP.format(fields))
    releases.call("a", "see", "self.state")
    with pytest.raises(ActorFailedError):
        releases.call("a", "do", "1 / 0")
    assert releases.stored("a") is None
    acknowledged = releases.call("a", "do", "self.state.used = 0")
    releases.call("a", "do", "pass")
    assert releases.stored("a") == (1, 1)
    releases.deploy(APP.format(fields.replace("= 0", "= 5")))
    assert releases.call("a", "see", "self.state") == acknowledged


def test_a_models_cache_does_not_outlast_its_message(releases):
    model = """
import functools, pydantic
class Cart(pydantic.BaseModel):
    prices: list[int] = []
    @functools.cached_property
    def total(self): return sum(self.prices)
"""
    releases.deploy(model + APP.format("cart: Cart = field(default_factory=Cart)"))
    releases.call("a", "do", "self.state.cart.total; self.state.cart.prices += [1] * 2000")
    assert releases.call("a", "see", "self.state.cart.total") == "2000"
    releases.call("a", "do", "c = self.state.cart; c.prices.append(1); assert c.total == 2001")


@pytest.mark.parametrize(
    ("fields", "error"),
    [
        ("z: complex = 0j", "Account.z"),
        ("z: int", "no initial value; give each field a default"),
        ("z: str = None", "Account.z"),
    ],
)
def test_a_state_that_cannot_be_stored_is_not_ready(releases, fields, error):
    with pytest.raises(WorldError, match=f"T.state cannot be stored: .*{error}"):
        releases.deploy(APP.format(fields).replace("list[Account]", "int"))


@pytest.mark.slow
def test_due_work_of_a_renamed_type_is_reported_until_it_is_gone(releases, caplog):
    world = releases.world
    releases.deploy(EUROS)
    releases.call("a", "open")
    releases.deploy(EUROS.replace('"migrated"', '"renamed"'))
    releases.call("a", "open")
    world.skip(s=3600)
    world.run_for(s=200)
    assert world.system().journal_state()["unhosted"] == {"migrated": 1}
    assert [each.type for each in caplog.records if "no member hosts" in each.msg] == ["migrated"]
    world.run(world.system().journal.erase("migrated", "a"))
    world.run_for(s=100)
    assert world.system().journal_state()["unhosted"] == {}
