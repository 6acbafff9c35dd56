"""Checks of `send_in` and `run.transaction` that each driver has to pass, on a real member."""

import asyncio
import contextlib

import pytest

from bench.harness.ports import free_port
from node import Settings, SqlOutbox, embed
from tests.support.sql_app import Book, Order
from tests.support.waiting import PATIENCE_S


@contextlib.asynccontextmanager
async def member(url=None, *, journal="memory:", hosts_reader=True, cluster="tenure"):
    """Yield a member whose entities reply."""

    def setup(system):
        system.host(Book)
        system.host(Order)
        if hosts_reader:
            system.host(SqlOutbox, url)

    port = free_port()
    settings = Settings(
        port=port,
        seeds=[f"127.0.0.1:{port}"],
        journal=journal,
        cluster_name=cluster,
        self_fencing=False,
    )
    async with embed(settings, setup=setup, on_end=None) as system:
        await system.entities(Book)["any"].values.options(timeout_s=PATIENCE_S)()
        yield system


async def send_async(sender, name, sql, begin, nested):
    """Commit 1, 2 and 3, among calls that are rolled back."""
    add = sender.entities(Book)[name].add.message
    with pytest.raises(KeyError):  # noqa: PT012
        async with begin():
            await sender.send_in(sql, add(90))
            raise KeyError
    async with begin():
        await sender.send_in(sql, add(1))
        with pytest.raises(KeyError):  # noqa: PT012
            async with nested():
                await sender.send_in(sql, add(91))
                raise KeyError
        async with nested():
            await sender.send_in(sql, add(2))
        await sender.send_in(sql, add(3))


def send_blocking(sender, name, sql, begin, nested):
    """Like `send_async`."""
    add = sender.entities(Book)[name].add.message
    with contextlib.suppress(KeyError), begin():
        sender.send_in(sql, add(90))
        raise KeyError
    with begin():
        sender.send_in(sql, add(1))
        with contextlib.suppress(KeyError), nested():
            sender.send_in(sql, add(91))
            raise KeyError
        with nested():
            sender.send_in(sql, add(2))
        sender.send_in(sql, add(3))


async def values_of(system, name, count=3):
    """Return an entity's values once it has `count`."""
    async with asyncio.timeout(PATIENCE_S):
        while len(values := await system.entities(Book)[name].values()) < count:
            await asyncio.sleep(0.01)
    return values
