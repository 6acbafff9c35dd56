"""What docs/leader.md says of self-fencing."""

import threading

import pytest

from node import Settings, embed
from tests.docs.pages import load
from tests.support.waiting import until


@pytest.mark.slow
@pytest.mark.core
async def test_the_thread_of_the_example_ends_with_its_instance(tmp_path, capsys):
    lease = f"sqlite://{tmp_path}/leases.db"
    settings = Settings(port=0, found=True, shutdown_timeout_s=60, lease=lease)
    async with embed(settings, setup=load("docs/leader.md", "joined-thread").setup):
        await until(lambda: "polling in a thread" in capsys.readouterr().out)
        (thread,) = [each for each in threading.enumerate() if each.name.endswith("(poll)")]
    assert not thread.is_alive()
