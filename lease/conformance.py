"""The contract of a lease store as pytest tests. Subclass it and implement `make_store`.

    class TestMyStore(LeaseStoreContract):
        async def make_store(self) -> LeaseStore:
            return MyStore(self.folder / "leases")

Some tests exercise the store alone. The others run whole leases under lost and late replies,
pauses, and clocks that jump or drift. They run in real time and need pytest and pytest-asyncio.
Some start `python -m lease.conformance` as a child process.

`LeaseBackendContract` has the scenarios for a four-method backend.
"""

import asyncio
import contextlib
import importlib
import json
import math
import os
import secrets
import signal
import sys
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from pathlib import Path
from typing import ClassVar

import pytest
import pytest_asyncio

from lease.backend_conformance import LeaseBackendContract as LeaseBackendContract
from lease.connections.redaction import redact_text
from lease.errors import LeaseUnavailableError, WriteConflict
from lease.events import LeaseGranted, LeaseLost, LeaseRenewed
from lease.host_clock import boot_time_s
from lease.lease import Lease
from lease.machine import LOSSES
from lease.record import LeaseRecord
from lease.settings import LeaseSettings
from lease.store import LeaseStore

STEP_S = 0.002
PATIENCE_S = 60.0
STEADY_TTL_S = 10.0
"""The ttl of a lease whose expiry no test waits for. It outlasts the stalls of a busy machine."""
ATTEMPTS = 5
"""A test of timing must succeed once in this many attempts, because a stall can spoil any one."""


class FaultyStore(LeaseStore):
    """A store behind a faulty connection. A write may be applied although its reply is lost."""

    def __init__(self, store: LeaseStore) -> None:
        self.store = store
        self.down = False  # every request fails at once
        self.silent = False  # requests hang and never arrive
        self.lost_answers = 0  # how many more writes are applied but lose their reply
        self.retry_after_s: float | None = None  # the hint of a request that fails
        self.requests = 0
        self.late_s = 0.0  # delay added to replies

    @property
    def identity(self) -> str:
        """The wrapped store's identity."""
        return self.store.identity

    async def read(self, name: str) -> LeaseRecord | None:
        """Read, subject to faults."""
        await self._inject_faults()
        found = await self.store.read(name)
        await asyncio.sleep(self.late_s)
        return found

    async def look(self, name: str) -> LeaseRecord | None:
        """Look, subject to faults."""
        await self._inject_faults()
        found = await self.store.look(name)
        await asyncio.sleep(self.late_s)
        return found

    async def write(self, record: LeaseRecord, *, if_version: str | None) -> LeaseRecord:
        """Write, subject to faults."""
        await self._inject_faults()
        stored = await self.store.write(record, if_version=if_version)
        if self.lost_answers > 0:
            self.lost_answers -= 1
            raise LeaseUnavailableError("the connection broke after the request was sent")
        await asyncio.sleep(self.late_s)
        return stored

    async def changed(self, name: str, version: str) -> LeaseRecord | None:
        """Watch, subject to faults."""
        await self._inject_faults()
        record = await self.store.changed(name, version)
        return None if self.down or self.silent else record

    def remaining_s(self, record: LeaseRecord) -> float | None:
        """Delegate to the wrapped store."""
        return self.store.remaining_s(record)

    async def _inject_faults(self) -> None:
        self.requests += 1
        if self.down:
            raise LeaseUnavailableError(
                "the connection is refused", retry_after_s=self.retry_after_s
            )
        while self.silent:  # noqa: ASYNC110  # tests set the flag directly
            await asyncio.sleep(0.01)


class Clock:
    """A clock that runs at `rate` times the true one. Set `ahead_s` to make it jump."""

    def __init__(self, true: Callable[[], float], rate: float = 1.0) -> None:
        self._true = true
        self._begun = true()
        self._rate = rate
        self.ahead_s = 0.0

    def __call__(self) -> float:
        """Return the current reading."""
        return self._begun + (self._true() - self._begun) * self._rate + self.ahead_s


class Contender:
    """A lease with its own connection, clocks and list of losses."""

    def __init__(self, store: LeaseStore, settings: LeaseSettings, rate: float = 1.0) -> None:
        self.connection = FaultyStore(store)
        self.clock = Clock(boot_time_s, rate)
        self.wall_clock = Clock(time.time)
        self.lost: list[LeaseLost] = []
        self.lease = Lease(self.connection, settings, clock=self.clock, wall_clock=self.wall_clock)
        self.lease.on_lost(self.lost.append)

    async def hold(self) -> int:
        """Acquire the lease as soon as it is free, and return the token."""
        async with asyncio.timeout(PATIENCE_S):
            while True:
                with contextlib.suppress(LeaseUnavailableError):
                    if await self.lease.acquire():
                        break
                await asyncio.sleep(0.01)
        assert self.lease.check_alive()
        assert self.lease.token is not None
        return self.lease.token


@pytest.mark.asyncio
class LeaseStoreContract:
    """Implement `make_store`. The other hooks enable the tests that need them.

    `folder` is empty when a test begins, and the same for all processes of one test.
    """

    folder: Path
    ttl_s: ClassVar[float] = 1.5
    """The ttl of the leases that expire in these tests. Raise it for a slow store."""
    in_other_processes: ClassVar[bool] = True
    """False if the store cannot be shared between processes."""
    racers: ClassVar[int] = 20
    race_rounds: ClassVar[int] = 200

    async def make_store(self) -> LeaseStore:
        """Return a new store object for the same records. Also called in child processes, so
        configure it from `folder` or the environment.
        """
        raise NotImplementedError("a lease store's contract needs make_store")

    async def restart_server(self) -> None:
        """Restart the store's server and return when it responds."""
        pytest.skip("restart_server is not implemented")

    async def delete_record(self, name: str) -> None:
        """Delete the record, as an operator might."""
        pytest.skip("delete_record is not implemented")

    async def damage_record(self, name: str) -> None:
        """Overwrite the record with garbage."""
        pytest.skip("damage_record is not implemented")

    async def edit_metadata(self, name: str) -> None:
        """Change something about the record that is not part of the lease, such as a label."""
        pytest.skip("edit_metadata is not implemented")

    async def back_up(self) -> None:
        """Do, in this process, what a backup or cleanup job does to the store."""
        pytest.skip("back_up is not implemented")

    # -- helpers

    @pytest_asyncio.fixture(autouse=True)
    async def _prepared(self, tmp_path: Path) -> AsyncIterator[None]:
        self.folder = tmp_path
        self.name = f"contract-{secrets.token_hex(6)}"
        self._stores: list[LeaseStore] = []
        self._contenders: list[Contender] = []
        self._processes: list[asyncio.subprocess.Process] = []
        yield
        for process in self._processes:
            if process.returncode is None:
                process.kill()
            await process.wait()
        for contender in self._contenders:
            contender.connection.silent = contender.connection.down = False
            await contender.lease.close()
        for store in self._stores:
            await store.close()

    async def _store(self) -> LeaseStore:
        store = await self.make_store()
        self._stores.append(store)
        return store

    async def _contender(
        self, owner: str, *, ttl_s: float | None = None, renewal_s: float = 0.0, rate: float = 1.0
    ) -> Contender:
        """Return a contender whose lease expires soon, so that a stall may cost it the lease."""
        settings = LeaseSettings(
            name=self.name, owner=owner, ttl_s=ttl_s or self.ttl_s, renewal_s=renewal_s,
            acquire_retry_interval_s=0.5,
        )  # fmt: skip
        contender = Contender(await self._store(), settings, rate)
        self._contenders.append(contender)
        return contender

    async def _steady(
        self, owner: str, *, ttl_s: float = STEADY_TTL_S, rate: float = 1.0
    ) -> Contender:
        """Return a contender that renews just as often, but keeps its lease through a stall."""
        ttl_s = max(ttl_s, self.ttl_s * 2)
        return await self._contender(owner, ttl_s=ttl_s, renewal_s=self.ttl_s / 3, rate=rate)

    async def _renewed(self, holder: Contender, times: int) -> None:
        """Wait for further renewals, or for a loss."""
        await self._counted(holder, "renewals", times)

    async def _counted(self, holder: Contender, counter: str, times: int) -> None:
        goal = holder.lease.counts[counter] + times
        await self._until(lambda: bool(holder.lost) or holder.lease.counts[counter] >= goal)

    def _new_record(self, number: int, **fields: object) -> LeaseRecord:
        plain: dict[str, object] = {
            "name": self.name,
            "holder": "o#n",
            "token": None,
            "ttl_s": 15.0,
            "write_id": f"w{number}",
        }
        return LeaseRecord(**{**plain, **fields})  # type: ignore[arg-type]

    async def _until(self, true: Callable[[], bool]) -> None:
        async with asyncio.timeout(PATIENCE_S):
            while not true():  # noqa: ASYNC110  # there is no event to wait for
                await asyncio.sleep(STEP_S)

    # -- the store alone

    async def test_what_was_written_is_read(self) -> None:
        """A record is absent at first, and visible to other clients once written."""
        store, other = await self._store(), await self._store()
        assert await store.read(self.name) is None
        written = await store.write(self._new_record(1), if_version=None)
        found = await other.read(self.name)
        assert found is not None
        assert (found.holder, found.ttl_s, found.write_id) == ("o#n", 15.0, "w1")
        assert (found.token, found.version) == (written.token, written.version)
        assert found.version
        assert isinstance(found.token, int)
        assert found.token > 0
        if found.acquired_at_wall_s is not None:
            assert abs(found.acquired_at_wall_s - time.time()) < 60.0

    async def test_a_look_shows_what_a_read_shows_and_changes_nothing(self) -> None:
        """`look` returns the same record as `read`, and has no side effect."""
        store, other = await self._store(), await self._store()
        assert await store.look(self.name) is None
        written = await store.write(self._new_record(1), if_version=None)
        looked = await other.look(self.name)
        assert looked is not None
        assert (looked.holder, looked.token, looked.version) == (
            "o#n",
            written.token,
            written.version,
        )
        again = self._new_record(2, token=written.token)
        assert (await store.write(again, if_version=written.version)).version != written.version

    async def test_a_write_on_another_version_changes_nothing(self) -> None:
        """The conflict carries the current record."""
        store = await self._store()
        first = await store.write(self._new_record(1), if_version=None)
        with pytest.raises(WriteConflict) as absent_expected:
            await store.write(self._new_record(2), if_version=None)
        assert _same(absent_expected.value.current, first)
        second = await store.write(self._new_record(3, token=first.token), if_version=first.version)
        with pytest.raises(WriteConflict) as older_expected:
            await store.write(self._new_record(4), if_version=first.version)
        assert _same(older_expected.value.current, second)
        assert _same(await store.read(self.name), second)

    async def test_there_is_nothing_to_replace(self) -> None:
        """A conditional write must not recreate a deleted record."""
        store = await self._store()
        other = await store.write(self._new_record(1, name=f"{self.name}-other"), if_version=None)
        with pytest.raises(WriteConflict) as conflict:
            await store.write(self._new_record(1), if_version=other.version)
        assert conflict.value.current is None
        assert await store.read(self.name) is None

    async def test_a_renewal_keeps_token_and_time_of_acquisition(self) -> None:
        """A renewal changes the version."""
        store = await self._store()
        first = await store.write(self._new_record(1), if_version=None)
        second = await store.write(self._new_record(2, token=first.token), if_version=first.version)
        assert second.token == first.token
        assert second.version != first.version
        assert second.acquired_at_wall_s == first.acquired_at_wall_s

    async def test_tokens_grow_over_release_and_takeover(self) -> None:
        """Fencing tokens are unique and increasing."""
        store = await self._store()
        tokens = []
        record = await store.write(self._new_record(0), if_version=None)
        for number in range(1, 4):
            tokens.append(record.token)
            free = await store.write(
                self._new_record(number, token=record.token, holder=""), if_version=record.version
            )
            record = await store.write(self._new_record(10 + number), if_version=free.version)
            tokens.append(record.token)
            record = await store.write(self._new_record(20 + number), if_version=record.version)
        tokens.append(record.token)
        numbers = [token for token in tokens if token is not None]
        assert len(numbers) == len(tokens)
        assert numbers == sorted(set(numbers))

    async def test_no_version_ever_returns(self) -> None:
        """Even an identical write gets a new version."""
        store = await self._store()
        seen: set[str] = set()
        version = None
        for number in range(10):
            record = await store.write(self._new_record(number // 2, token=1), if_version=version)
            version = record.version
            assert version not in seen
            seen.add(version)

    async def test_names_are_apart_whatever_they_are(self) -> None:
        """Names are opaque: case and special characters are preserved."""
        store = await self._store()
        names = [
            self.name,
            f"{self.name}/downing",
            f"{self.name}-downing",
            self.name.upper(),
            f"{self.name} ä☃",
            f"{self.name}'; --",
            f"{self.name}..x",
            f"{self.name}%",
            "x" * 250 + self.name[-6:],
        ]
        for index, name in enumerate(names):
            assert await store.read(name) is None, name
            await store.write(
                self._new_record(index, name=name, holder=f"h{index}"), if_version=None
            )
        for index, name in enumerate(names):
            found = await store.read(name)
            assert found is not None, name
            assert (found.name, found.holder) == (name, f"h{index}")

    async def test_a_change_is_told(self) -> None:
        """`changed` also returns for a change made before the call."""
        store = await self._store()
        first = await store.write(self._new_record(1), if_version=None)
        watch = asyncio.create_task(store.changed(self.name, first.version))
        done, _ = await asyncio.wait([watch], timeout=0.2)
        assert not done
        await store.write(self._new_record(2, token=first.token), if_version=first.version)
        await asyncio.wait_for(watch, PATIENCE_S)
        await asyncio.wait_for(store.changed(self.name, first.version), PATIENCE_S)

    async def test_a_watch_can_be_given_up(self) -> None:
        """The store keeps working after a watch is cancelled."""
        store = await self._store()
        first = await store.write(self._new_record(1), if_version=None)
        for pause_s in (0.0, 0.1):
            watch = asyncio.create_task(store.changed(self.name, first.version))
            await asyncio.sleep(pause_s)
            watch.cancel()
            with pytest.raises(asyncio.CancelledError):
                await watch
        await store.write(self._new_record(2, token=first.token), if_version=first.version)

    async def test_the_age_of_a_record_is_told_or_unknown(self) -> None:
        """`remaining_s` never exceeds the ttl."""
        store = await self._store()
        record = await store.write(self._new_record(1), if_version=None)
        left_s = store.remaining_s(record)
        assert left_s is None or 0.0 < left_s <= 15.0

    async def test_what_is_hostile_is_kept_and_read(self) -> None:
        """A record with invalid fields can be read and is not free."""
        store = await self._store()
        for index, ttl_s in enumerate((math.inf, math.nan, 0.0, -1.0, 1e12)):
            hostile = self._new_record(
                0, name=f"{self.name}-{index}", holder="x" * 1000, ttl_s=ttl_s,
                write_id="'; DROP TABLE --\u2028",
            )  # fmt: skip
            try:
                await store.write(hostile, if_version=None)
            except LeaseUnavailableError:
                continue  # a store may refuse to write it
            found = await store.read(hostile.name)
            assert found is not None
            assert found.write_id == hostile.write_id
            assert not found.free

    async def test_many_at_once_have_one_winner(self) -> None:
        """The second contender learns who holds the lease."""
        store = await self._store()
        answers = await asyncio.gather(
            *(store.write(self._new_record(number), if_version=None) for number in range(20)),
            return_exceptions=True,
        )
        won = [answer for answer in answers if isinstance(answer, LeaseRecord)]
        lost = [answer for answer in answers if isinstance(answer, WriteConflict)]
        assert len(won) == 1
        assert len(lost) == 19
        assert all(_same(conflict.current, won[0]) for conflict in lost)

    # -- whole leases

    async def test_two_at_once_have_one_holder(self) -> None:
        """Of two simultaneous attempts, exactly one acquires the lease."""
        a, b = await self._steady("a"), await self._steady("b")
        answers = await asyncio.gather(a.lease.acquire(), b.lease.acquire(), return_exceptions=True)
        assert answers.count(True) == 1, answers
        assert [a.lease.check_alive(), b.lease.check_alive()].count(True) == 1

    async def test_held_it_is_renewed_and_proven(self) -> None:
        """Renewals extend a lease, and acquiring it again keeps its token."""
        a = await self._steady("a", ttl_s=STEADY_TTL_S * 3)  # request timeouts grow with the ttl
        token = await a.hold()
        for _ in range(2):
            until = a.lease.valid_until
            await self._renewed(a, 1)
            assert a.lease.valid_until > until
            assert a.lease.check_alive()
            assert await a.lease.acquire()
        assert a.lease.token == token
        assert not a.lost

    async def test_a_renewed_lease_outlasts_its_ttl(self) -> None:
        """The store neither drops the record nor reports it as expired to a contender."""
        for _ in range(ATTEMPTS):
            a, b = await self._contender("a"), await self._steady("b")
            await a.hold()
            b.lease.want()
            await self._renewed(a, 4)
            _assert_not_displaced(a)
            assert not (b.lease.check_alive() and a.lease.check_alive())
            if a.lease.check_alive() and not a.lost:
                return
            await _withdraw(b, a)
        raise AssertionError(
            f"a lease with ttl_s={self.ttl_s} expired in each of {ATTEMPTS} attempts although its "
            f"holder kept renewing it: {a.lost}. Raise ttl_s if the store is only slow"
        )

    async def test_both_sides_of_a_partition_try_to_renew(self) -> None:
        """A holder that cannot reach the store stops before its successor starts."""
        for fault in ("down", "silent"):
            a, b = await self._contender("a"), await self._steady("b")
            first = await a.hold()
            setattr(a.connection, fault, True)
            second = await b.hold()
            assert not a.lease.check_alive()
            assert second > first
            setattr(a.connection, fault, False)
            await self._until(lambda a=a: bool(a.lost))  # type: ignore[misc]
            with contextlib.suppress(LeaseUnavailableError):
                assert not await a.lease.acquire()
            assert b.lease.check_alive()
            assert (len(a.lost), len(b.lost)) == (1, 0)
            await b.lease.release()

    async def test_after_a_crash_the_ttl_frees_it(self) -> None:
        """A successor waits until a crashed holder's lease expires, and no longer."""
        limit_s = self.ttl_s + max(1.0, self.ttl_s / 2)  # a store may round up to whole seconds
        waits_s = []
        for _ in range(ATTEMPTS):
            a, b = await self._contender("a"), await self._steady("b")
            first = await a.hold()
            b.lease.watch()
            await asyncio.sleep(self.ttl_s / 2)
            await self._renewed(a, 1)  # so that almost the whole ttl is left
            until = a.lease.valid_until
            await a.lease.close()
            crashed_at = boot_time_s()
            assert await b.hold() > first
            assert boot_time_s() >= until
            waits_s.append(boot_time_s() - crashed_at)
            if waits_s[-1] <= limit_s:
                return
            await _withdraw(b)
        raise AssertionError(
            f"a successor waited at least {min(waits_s):.2f} s for a lease with ttl_s="
            f"{self.ttl_s}, expected at most {limit_s:g} s. Raise ttl_s if the store is only slow"
        )

    async def test_released_it_is_free_at_once(self) -> None:
        """A release is not reported as a loss."""
        a, b = await self._steady("a"), await self._steady("b")
        first = await a.hold()
        waiting = asyncio.create_task(b.hold())
        await asyncio.sleep(0.1)
        await a.lease.release()
        assert not a.lease.check_alive()
        assert a.lease.token is None
        assert await waiting > first
        assert not a.lost
        await a.lease.release()
        assert b.lease.check_alive()

    async def test_a_lost_answer_of_an_acquire_leaves_nothing_behind(self) -> None:
        """The write was applied, but the contender does not know it."""
        a, b = await self._contender("a"), await self._steady("b")
        a.connection.lost_answers = 1
        with pytest.raises(LeaseUnavailableError):
            await a.lease.acquire()
        assert not a.lease.check_alive()
        assert await b.hold()
        assert not a.lease.check_alive()

    async def test_a_lost_answer_of_a_renewal_costs_nothing(self) -> None:
        """A holder recognizes its own unconfirmed write."""
        a = await self._steady("a")
        token = await a.hold()
        for _ in range(3):
            a.connection.lost_answers = 1
            await self._until(lambda: a.connection.lost_answers == 0)
            assert a.lease.check_alive()
        await self._renewed(a, 2)
        assert a.lease.check_alive()
        assert a.lease.token == token
        assert not a.lost

    async def test_a_lost_answer_of_a_release_is_read_back(self) -> None:
        """The release returns, and another contender can acquire the lease."""
        a, b = await self._steady("a"), await self._steady("b")
        await a.hold()
        a.connection.lost_answers = 1
        await asyncio.wait_for(a.lease.release(), PATIENCE_S)
        await b.hold()

    async def test_an_answer_later_than_the_ttl_is_worth_nothing(self) -> None:
        """A write counts from when it was sent."""
        a = await self._contender("a")
        a.connection.late_s = self.ttl_s * 1.2
        with pytest.raises(LeaseUnavailableError):
            await a.lease.acquire()
        assert not a.lease.check_alive()
        a.connection.late_s = 0.0
        await a.hold()

    async def test_a_short_outage_costs_nothing(self) -> None:
        """Failed renewals are retried."""
        a = await self._steady("a")
        token = await a.hold()
        for fault, effect in (("down", "failures"), ("silent", "timeouts")):
            setattr(a.connection, fault, True)
            await self._counted(a, effect, 1)
            assert a.lease.check_alive()
            setattr(a.connection, fault, False)
            await self._renewed(a, 1)
            assert a.lease.check_alive()
        assert a.lease.token == token
        assert not a.lost

    async def test_a_long_outage_ends_it_once(self) -> None:
        """A lost lease is acquired again only on request."""
        a = await self._contender("a")
        first = await a.hold()
        a.connection.down = True
        await self._until(lambda: bool(a.lost))
        assert not a.lease.check_alive()
        with pytest.raises(LeaseUnavailableError):
            await a.lease.acquire()
        a.connection.down = False
        await asyncio.sleep(self.ttl_s / 2)
        assert not a.lease.check_alive()
        assert await a.hold() > first
        assert len(a.lost) == 1

    async def test_wall_clocks_may_jump(self) -> None:
        """Expiry ignores wall clocks. A forward jump may mean a frozen VM, so it suspends the lease
        until a renewal confirms it.
        """
        a, b = await self._steady("a"), await self._steady("b")
        token = await a.hold()
        for jump_s in (3600.0, -3600.0):
            for each in (a, b):
                each.wall_clock.ahead_s += jump_s
            assert a.lease.check_alive() is (jump_s < 0)
            with contextlib.suppress(LeaseUnavailableError):
                assert not await b.lease.acquire()
            await self._until(a.lease.check_alive)
        assert a.lease.token == token
        assert not a.lost

    async def test_the_holders_boot_clock_jumps(self) -> None:
        """The holder loses the lease at once, and contenders still wait for the ttl."""
        a, b = await self._contender("a"), await self._steady("b")
        first = await a.hold()
        until = a.lease.valid_until
        a.clock.ahead_s = 3600.0
        assert not a.lease.check_alive()
        assert await b.hold() > first
        assert boot_time_s() >= until - self.ttl_s / 2
        await self._until(lambda: len(a.lost) == 1)
        assert not a.lease.check_alive()

    async def test_clocks_may_run_one_percent_off(self) -> None:
        """The safety margin covers clock drift."""
        for rates in ((0.99, 1.01), (1.01, 0.99)):
            a = await self._contender("a", rate=rates[0])
            b = await self._steady("b", rate=rates[1])
            first = await a.hold()
            b.lease.watch()
            await asyncio.sleep(self.ttl_s / 2)
            a.connection.silent = True
            assert await b.hold() > first
            assert not a.lease.check_alive()
            await b.lease.release()

    async def test_a_challenger_with_a_smaller_ttl_steals_nothing(self) -> None:
        """Contenders respect the ttl in the record, not their own."""
        a = await self._contender("a", ttl_s=self.ttl_s * 2)
        b = await self._contender("b", ttl_s=self.ttl_s / 3)
        first = await a.hold()
        b.lease.watch()
        await asyncio.sleep(self.ttl_s)
        a.connection.down = True
        until = a.lease.valid_until
        _assert_not_displaced(a)
        assert await b.hold() > first
        assert boot_time_s() >= until
        assert not a.lease.check_alive()

    async def test_who_held_it_before_does_not_touch_the_successor(self) -> None:
        """A former holder's release leaves its successor's lease intact."""
        a, b = await self._contender("a"), await self._steady("b")
        await a.hold()
        a.connection.silent = True
        token = await b.hold()
        a.connection.silent = False
        await a.lease.release()
        await asyncio.sleep(self.ttl_s)
        assert b.lease.check_alive()
        assert b.lease.token == token
        found = await (await self._store()).read(self.name) if self.in_other_processes else None
        assert found is None or found.holder == b.lease.holder

    async def test_the_same_owner_restarted_is_another_holder(self) -> None:
        """The previous process may still be running."""
        a, again = await self._steady("same"), await self._steady("same")
        first = await a.hold()
        again.lease.watch()
        await self._renewed(a, 1)
        with contextlib.suppress(LeaseUnavailableError):
            assert not await again.lease.acquire()
        assert a.lease.check_alive()
        await a.lease.release()
        crashed = await self._contender("same")
        second = await crashed.hold()
        await crashed.lease.close()
        assert await again.hold() > second > first

    async def test_tokens_grow_over_everything(self) -> None:
        """Tokens increase across release, expiry and store objects."""
        tokens = []
        for ending in ("release", "crash", "release", "crash", "release"):
            one = await (self._steady if ending == "release" else self._contender)("one")
            tokens.append(await one.hold())
            if ending == "release":
                await one.lease.release()
            else:
                await one.lease.close()
        assert tokens == sorted(set(tokens))

    async def test_a_restart_of_the_store_is_survived(self) -> None:
        """Records and token order survive a restart."""
        a = await self._steady("a")
        first = await a.hold()
        await a.lease.release()
        await self.restart_server()
        second = await a.hold()
        assert second > first
        await self.restart_server()
        b = await self._steady("b")
        await asyncio.wait([asyncio.create_task(b.hold())], timeout=self.ttl_s / 2)
        assert [a.lease.check_alive(), b.lease.check_alive()].count(True) <= 1

    async def test_a_record_deleted_by_hand_ends_the_holding(self) -> None:
        """The next token is still greater."""
        a, b = await self._steady("a"), await self._steady("b")
        first = await a.hold()
        await self.delete_record(self.name)
        await self._until(lambda: len(a.lost) == 1)
        assert not a.lease.check_alive()
        assert await b.hold() > first
        await asyncio.sleep(self.ttl_s / 2)
        assert not a.lease.check_alive()
        assert b.lease.check_alive()

    async def test_a_damaged_record_is_not_free(self) -> None:
        """Garbage counts as a holder."""
        store = await self._store()
        await store.write(self._new_record(1), if_version=None)
        await self.damage_record(self.name)
        with contextlib.suppress(LeaseUnavailableError):
            found = await store.read(self.name)
            assert found is not None
            assert not found.free
        a = await self._contender("a")
        with contextlib.suppress(LeaseUnavailableError, TimeoutError):
            async with asyncio.timeout(self.ttl_s):
                assert not await a.lease.acquire()
        assert not a.lease.check_alive()

    async def _assert_undisturbed_by(self, disturb: Callable[[], Awaitable[None]]) -> None:
        a, b = await self._steady("a"), await self._steady("b")
        token = await a.hold()
        await disturb()
        b.lease.want()
        await self._renewed(a, 2)
        assert (a.lost, a.lease.token, b.lease.token) == ([], token, None)

    async def test_a_metadata_edit_does_not_end_a_holding(self) -> None:
        """Another tool labels the record."""
        await self._assert_undisturbed_by(lambda: self.edit_metadata(self.name))

    async def test_a_backup_leaves_one_holder(self) -> None:
        """The holder's own process takes the backup."""
        await self._assert_undisturbed_by(self.back_up)

    # -- load

    async def test_renewals_get_through_beside_a_busy_event_loop(self) -> None:
        """The loop polls every millisecond, as under actor load, which starves other threads."""
        a = await self._steady("a")
        await a.hold()
        give_up_at = boot_time_s() + PATIENCE_S
        while not a.lost and a.lease.counts["renewals"] < 2 and boot_time_s() < give_up_at:
            turn_ends_at = boot_time_s() + 0.001
            while boot_time_s() < turn_ends_at:
                pass
            await asyncio.sleep(0)
        assert a.lease.check_alive()
        assert a.lease.counts["renewals"] >= 2

    async def test_renewals_do_not_queue_behind_watches(self) -> None:
        """There are more watches than a connection pool has connections."""
        a = await self._steady("a")
        store = a.connection.store
        records = [
            await store.write(
                self._new_record(n, name=f"{self.name}-{n}", ttl_s=600.0), if_version=None
            )
            for n in range(120)
        ]
        await a.hold()
        watches = [asyncio.create_task(store.changed(each.name, each.version)) for each in records]
        try:
            await self._renewed(a, 2)
            assert a.lease.check_alive()
        finally:
            for watch in watches:
                watch.cancel()
            await asyncio.gather(*watches, return_exceptions=True)

    async def test_many_first_requests_at_once_all_succeed(self) -> None:
        """They share one connection setup and one login."""
        store = await self._store()
        leases = [
            Lease(store, LeaseSettings(name=f"{self.name}-{n}", owner="a", ttl_s=60.0))
            for n in range(64)
        ]
        try:
            for lease in leases:
                lease.want()
            await self._until(lambda: all(lease.check_alive() for lease in leases))
            assert sum(lease.counts["failures"] for lease in leases) < len(leases)
        finally:
            for lease in leases:
                await lease.close()

    async def test_retry_after_is_honoured(self) -> None:
        """A contender sends nothing until the time is up, and then acquires the lease."""
        a = await self._contender("a")
        a.connection.down = True
        a.connection.retry_after_s = 0.8
        began_at = boot_time_s()
        a.lease.want()
        await self._until(lambda: a.connection.requests == 1)
        a.connection.down = False
        await self._until(lambda: a.connection.requests > 1)
        assert boot_time_s() - began_at >= 0.8
        await self._until(a.lease.check_alive)

    async def test_a_record_delivered_by_a_watch_is_the_stored_one(self) -> None:
        """Delivering the record is optional. Standbys time a takeover by one that is delivered."""
        store, other = await self._store(), await self._store()
        last = await other.write(self._new_record(1), if_version=None)
        for number in range(2, 5):
            watch = asyncio.create_task(store.changed(self.name, last.version))
            await asyncio.wait([watch], timeout=0.05)
            renewal = self._new_record(number, token=last.token)
            last = await other.write(renewal, if_version=last.version)
            delivered = await asyncio.wait_for(watch, PATIENCE_S)
            assert delivered is None or (_same(delivered, last) and delivered.ttl_s == last.ttl_s)

    async def test_identity_and_repr_contain_no_credentials(self) -> None:
        """The identity is sent to other members and appears in logs and HTTP responses."""
        store = await self._store()
        for text in (store.identity, repr(store), str(store)):
            assert redact_text(text) == text

    # -- other processes

    async def _start(self, *words: str) -> asyncio.subprocess.Process:
        if not self.in_other_processes:
            pytest.skip("the store cannot be shared between processes")
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join(p or "." for p in sys.path)}
        process = await asyncio.create_subprocess_exec(
            sys.executable, "-m", "lease.conformance", type(self).__module__,
            type(self).__qualname__, str(self.folder), self.name, *words,
            stdin=asyncio.subprocess.PIPE, stdout=asyncio.subprocess.PIPE, env=environment,
        )  # fmt: skip
        self._processes.append(process)
        return process

    async def test_a_stopped_process_does_nothing_when_it_goes_on(self) -> None:
        """The holder gets SIGSTOP for longer than the ttl, and then SIGCONT."""
        holder = await self._start("hold")
        assert await _line(holder) == "held"
        b = await self._steady("b")
        token = await b.hold()
        taken_at = boot_time_s()
        holder.send_signal(signal.SIGCONT)
        line = await _line(holder)
        assert line.startswith("lost"), line
        steps = [float(line) for line in (self.folder / "steps").read_text().split()]
        assert steps
        assert max(steps) < taken_at
        assert b.lease.token == token

    async def test_processes_that_race_have_one_winner_each_round(self) -> None:
        """Tokens are distinct and increase from round to round."""
        rounds = self.race_rounds
        racers = [await self._start("race", str(n), str(rounds)) for n in range(self.racers)]
        for racer in racers:
            assert await _line(racer) == "ready"
        for racer in racers:
            assert racer.stdin is not None
            racer.stdin.write(b"go\n")
        won: dict[int, int] = {}
        outputs = await asyncio.gather(*(racer.communicate() for racer in racers))
        assert [racer.returncode for racer in racers] == [0] * self.racers
        for out, _ in outputs:
            for line in out.decode().splitlines():
                one = json.loads(line)
                assert one["round"] not in won, "a round had two winners"
                won[one["round"]] = one["token"]
        assert sorted(won) == list(range(rounds))
        tokens = [won[number] for number in range(rounds)]
        assert tokens == sorted(set(tokens))


def _same(found: LeaseRecord | None, written: LeaseRecord) -> bool:
    return found is not None and (
        (found.holder, found.token, found.version, found.write_id)
        == (written.holder, written.token, written.version, written.write_id)
    )


def _assert_not_displaced(holder: Contender) -> None:
    """A short lease may expire while the machine stalls, but nothing else may end it."""
    others = [kind for kind in LOSSES if kind != "deadline"]
    assert not any(holder.lease.counts[f"lost: {kind}"] for kind in others), holder.lost


async def _withdraw(*contenders: Contender) -> None:
    """Leave the lease to the contenders of the next attempt."""
    for contender in contenders:
        with contextlib.suppress(LeaseUnavailableError):
            await contender.lease.release()
        await contender.lease.close()


async def _line(process: asyncio.subprocess.Process) -> str:
    assert process.stdout is not None
    # The racers all import the test's module at once, which is slow on a few busy cores.
    line = await asyncio.wait_for(process.stdout.readline(), 3 * PATIENCE_S)
    return line.decode().strip()


def _print_line(text: str) -> None:
    sys.stdout.write(text + "\n")
    sys.stdout.flush()


async def _race(lease: Lease, folder: Path, rounds: int) -> None:
    """Compete for rounds, which are counted in a file that only the holder touches."""
    counter = folder / "round"
    _print_line("ready")
    await asyncio.get_running_loop().run_in_executor(None, sys.stdin.readline)
    while True:
        won = False
        with contextlib.suppress(LeaseUnavailableError):
            won = await lease.acquire()
        if not won:
            await asyncio.sleep(0.005)
            continue
        assert lease.check_alive()
        done = int(counter.read_text()) if counter.exists() else 0
        if done < rounds:
            counter.write_text(str(done + 1))
            _print_line(json.dumps({"round": done, "token": lease.token}))
        await lease.release()
        if done >= rounds:
            return
        await asyncio.sleep(0.005)


async def _hold(lease: Lease, folder: Path) -> None:
    """Record steps while the lease is held, pause at the first renewal, then report the loss."""
    lost: list[LeaseLost] = []
    lease.on_lost(lost.append)

    def step() -> None:
        began_at = boot_time_s()  # before the check, which a pause may follow
        if lease.check_alive():
            steps.write(f"{began_at}\n")
            steps.flush()

    def follow(event: object) -> None:
        if isinstance(event, LeaseGranted):
            step()
            _print_line("held")
        elif isinstance(event, LeaseRenewed) and lease.counts["renewals"] == 1:
            # No request is in flight now. A process paused inside one may keep a file locked.
            os.kill(os.getpid(), signal.SIGSTOP)

    with (folder / "steps").open("w") as steps:
        lease.follow(follow)
        lease.want()
        while not lost:
            step()
            await asyncio.sleep(STEP_S)
    _print_line(f"lost: {lost[0].why}")
    # Stay for the SIGCONT, also if a stall has ended the lease before the pause.
    await asyncio.get_running_loop().run_in_executor(None, sys.stdin.readline)


async def _main(words: list[str]) -> None:
    module, contract_name, folder, name, what, *rest = words
    contract: LeaseStoreContract = getattr(importlib.import_module(module), contract_name)()
    contract.folder = Path(folder)
    store = await contract.make_store()
    ttl_s = 15.0 if what == "race" else contract.ttl_s
    settings = LeaseSettings(name=name, owner=what, ttl_s=ttl_s, acquire_retry_interval_s=0.5)
    lease = Lease(store, settings)
    task: Awaitable[None] = (
        _race(lease, Path(folder), int(rest[1])) if what == "race" else _hold(lease, Path(folder))
    )
    await task
    await lease.close()
    await store.close()


if __name__ == "__main__":
    asyncio.run(_main(sys.argv[1:]))
