"""What docs/leader.md and docs/production.md say of self-fencing."""

import threading
import tomllib

import pytest

from node import Settings, embed
from node.singletons.exit_timer import ExitTimer
from tests.docs.pages import block, load
from tests.support.waiting import until

pytestmark = pytest.mark.linux("self-fencing needs its timers")


def test_the_production_settings_accept_it():
    blocks = ("settings", "self-fencing")
    names = ("protection", "downing", "self_fencing")
    shown = tomllib.loads("".join(block("docs/production.md", each) for each in blocks))
    assert Settings(store="sqlite:leases.db", **{name: shown[name] for name in names}).self_fencing


@pytest.mark.slow
@pytest.mark.core
async def test_the_thread_of_the_example_ends_with_its_instance(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(ExitTimer, "set", lambda *_times: None)  # no timer may end pytest
    flags = {"protection": "downing+lease", "lease": f"sqlite://{tmp_path}/leases.db"}
    settings = Settings(port=0, found=True, self_fencing=True, shutdown_timeout_s=60, **flags)
    async with embed(settings, setup=load("docs/leader.md", "joined-thread").setup):
        await until(lambda: "polling in a thread" in capsys.readouterr().out)
        (thread,) = [each for each in threading.enumerate() if each.name.endswith("(poll)")]
    assert not thread.is_alive()
