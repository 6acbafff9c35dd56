"""The four scenarios that every `LeaseBackend` must pass, as pytest tests.

    class TestMyBackend(LeaseBackendContract):
        async def make_backend(self, owner: str) -> LeaseBackend:
            return MyBackend(self.name, owner, ttl_s=self.ttl_s)

        async def disconnect(self, backend: LeaseBackend) -> None:
            ...  # make its requests fail from now on

The tests run in real time and need pytest and pytest-asyncio. Two of them start
`python -m lease.backend_conformance`, which imports the test class, so define it at module level.
"""

import asyncio
import contextlib
import importlib
import inspect
import os
import secrets
import signal
import sys
from collections.abc import AsyncIterator, Callable
from pathlib import Path
from typing import ClassVar

import pytest
import pytest_asyncio

from lease.backend import LeaseBackend, why_no_backend
from lease.host_clock import boot_time_s

STEP_S = 0.005
START_S = 60.0


@pytest.mark.asyncio
class LeaseBackendContract:
    """Implement `make_backend` and `disconnect`. No scenario is skipped.

    `name` is unique to a test. `folder` is empty when a test begins. Both are the same in all of
    the test's processes.
    """

    folder: Path
    name: str
    ttl_s: ClassVar[float] = 2.0
    """The time after which the backend's server frees a lease that is not renewed."""

    async def make_backend(self, owner: str) -> LeaseBackend:
        """Return a new contender for the lease `self.name`. Also called in child processes."""
        raise NotImplementedError("implement make_backend")

    async def disconnect(self, backend: LeaseBackend) -> None:
        """Make the requests of this one contender fail or hang from now on."""
        raise NotImplementedError("implement disconnect")

    async def close_backend(self, backend: LeaseBackend) -> None:
        """Free the contender's resources after a test. By default this releases the lease."""
        await _result(backend.release())

    @pytest_asyncio.fixture(autouse=True)
    async def _prepared(self, tmp_path: Path) -> AsyncIterator[None]:
        self.folder = tmp_path
        self.name = f"contract-{secrets.token_hex(6)}"
        self._backends: list[LeaseBackend] = []
        self._processes: list[asyncio.subprocess.Process] = []
        yield
        for process in self._processes:
            if process.returncode is None:
                process.kill()
            await process.communicate()
        for backend in self._backends:
            with contextlib.suppress(Exception):  # it may be disconnected
                await asyncio.wait_for(self.close_backend(backend), self.ttl_s)

    async def _backend(self, owner: str) -> LeaseBackend:
        backend = await self.make_backend(owner)
        assert why_no_backend(backend) is None, why_no_backend(backend)
        self._backends.append(backend)
        return backend

    async def _hold(self, backend: LeaseBackend) -> None:
        give_up_at = boot_time_s() + 5 * self.ttl_s
        while not await asyncio.wait_for(_result(backend.acquire()), 5 * self.ttl_s):
            assert boot_time_s() < give_up_at, "the lease was not freed by its ttl"
            await asyncio.sleep(self.ttl_s / 50)
        assert backend.check_alive(), "check_alive is False after a successful acquire"

    async def _holder_process(self) -> asyncio.subprocess.Process:
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join(p or "." for p in sys.path)}
        process = await asyncio.create_subprocess_exec(
            sys.executable, "-m", "lease.backend_conformance", type(self).__module__,
            type(self).__qualname__, str(self.folder), self.name,
            stdout=asyncio.subprocess.PIPE, env=environment,
        )  # fmt: skip
        self._processes.append(process)
        assert process.stdout is not None
        line = await asyncio.wait_for(process.stdout.readline(), START_S)
        assert line == b"held\n", "the child process did not acquire the lease"
        return process

    async def test_concurrent_acquires_have_one_winner(self) -> None:
        """The winner can confirm its lease, and its release frees it without an `on_lost`."""
        pair = [await self._backend("a"), await self._backend("b")]
        losses: list[object] = []
        for backend in pair:
            await _result(backend.on_lost(_recorder(losses)))
        for _ in range(5):
            won = await asyncio.gather(*(_result(backend.acquire()) for backend in pair))
            assert sorted(map(bool, won)) == [False, True]
            assert [bool(backend.check_alive()) for backend in pair] == list(map(bool, won))
            winner, loser = pair if won[0] else reversed(pair)
            await _result(loser.release())
            assert not await _result(loser.acquire()), "release freed another holder's lease"
            assert await _result(winner.acquire())
            await _result(winner.release())
            assert not winner.check_alive()
        assert losses == []

    async def test_partitioned_holder_stops_before_its_successor_starts(self) -> None:
        """The holder renews while it is connected, and is notified once of its loss."""
        holder, other = await self._backend("a"), await self._backend("b")
        losses: list[object] = []
        await _result(holder.on_lost(_recorder(losses)))
        await self._hold(holder)
        await asyncio.sleep(self.ttl_s * 1.2)
        assert holder.check_alive(), "the lease was not renewed"
        assert not await _result(other.acquire())
        await self.disconnect(holder)
        await self._hold(other)
        assert not holder.check_alive(), "two contenders hold the lease"
        await asyncio.sleep(self.ttl_s)
        assert not holder.check_alive()
        assert other.check_alive()
        assert len(losses) == 1, f"on_lost was called {len(losses)} times"

    async def test_ttl_frees_the_lease_of_a_crashed_holder(self) -> None:
        """The holder gets SIGKILL, so it sends no release."""
        holder, other = await self._holder_process(), await self._backend("b")
        assert not await _result(other.acquire())
        holder.kill()
        await self._hold(other)

    async def test_paused_holder_does_not_act_when_it_resumes(self) -> None:
        """The holder gets SIGSTOP for longer than the ttl, and then SIGCONT."""
        holder, other = await self._holder_process(), await self._backend("b")
        holder.send_signal(signal.SIGSTOP)
        await self._hold(other)
        taken_at = boot_time_s()
        holder.send_signal(signal.SIGCONT)
        assert holder.stdout is not None
        line = await asyncio.wait_for(holder.stdout.readline(), START_S)
        last_step_at, losses = line.split()
        assert float(last_step_at) < taken_at, "check_alive was True after the pause"
        assert int(losses) == 1, f"on_lost was called {int(losses)} times"
        assert other.check_alive()


def _recorder(losses: list[object]) -> Callable[..., None]:
    return lambda *details, **_: losses.append(details)


async def _result(value: object) -> object:
    return await value if inspect.isawaitable(value) else value


async def _hold_until_lost(module: str, class_name: str, folder: str, name: str) -> None:
    """Act while `check_alive` allows it, then print the time of the last step and the losses."""
    contract: LeaseBackendContract = getattr(importlib.import_module(module), class_name)()
    contract.folder = Path(folder)
    contract.name = name
    backend = await contract.make_backend("child")
    losses: list[object] = []
    await _result(backend.on_lost(_recorder(losses)))
    assert await _result(backend.acquire())
    last_step_at = boot_time_s()

    give_up_at = last_step_at + 10 * contract.ttl_s

    def step(*signal_details: object) -> bool:
        nonlocal last_step_at, give_up_at
        now = boot_time_s()
        if signal_details:
            give_up_at = now
        if is_alive := backend.check_alive():
            last_step_at = now
        return is_alive

    # A signal handler runs before any of the backend's timers, as an actor's next step may.
    signal.signal(signal.SIGCONT, step)
    os.write(1, b"held\n")
    while step() and boot_time_s() < give_up_at:  # noqa: ASYNC110 - polling is the point
        await asyncio.sleep(STEP_S)
    await asyncio.sleep(contract.ttl_s / 2)
    step()
    os.write(1, f"{last_step_at} {len(losses)}\n".encode())


if __name__ == "__main__":
    asyncio.run(_hold_until_lost(*sys.argv[1:]))
