"""A type checker must reject exactly the lines that end with `# error`. This file is never run."""

import sqlite3
from contextlib import AbstractContextManager
from typing import Any, assert_type

import psycopg
from sqlalchemy import Engine
from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession, async_sessionmaker
from sqlalchemy.orm import Session, sessionmaker

from node import ActorSystem, BlockingClient, Client, Entity, Run, SqlOutbox, command


class Order(Entity[int], name="order"):
    @command
    def pay(self, cents: int) -> None: ...


def setup(system: ActorSystem) -> None:
    system.host(SqlOutbox)
    system.host(SqlOutbox, "sqlite:app.db")
    system.host(SqlOutbox, 7)  # error


async def send(
    client: Client,
    session: AsyncSession,
    direct: psycopg.AsyncConnection,
    small: sqlite3.Connection,
    engine: AsyncEngine,
    blocking: Session,
) -> None:
    pay = client.entities(Order)["7"].pay
    await client.send_in(session, pay.message(500))
    await client.send_in(direct, pay.message(500))
    await client.send_in(small, pay.message(500))
    await client.send_in(session, pay.message("500"))  # error
    await client.send_in(session, pay)  # error
    await client.send_in(engine, pay.message(500))  # error
    await client.send_in(blocking, pay.message(500))  # error
    client.send_in(session, pay.message(500))  # error


def send_blocking(
    client: BlockingClient, session: Session, engine: Engine, awaiting: AsyncSession
) -> None:
    pay = client.entities(Order)["7"].pay
    client.send_in(session, pay.message(500))
    client.send_in(engine, pay.message(500))  # error
    client.send_in(awaiting, pay.message(500))  # error


async def settle(session: AsyncSession, order_id: str) -> int:
    return len(order_id)


def settle_blocking(session: Session, order_id: str) -> int:
    return len(order_id)


def bill(connection: Any) -> str:
    return str(connection)


def atomic() -> AbstractContextManager[None]:
    raise NotImplementedError


async def steps(
    run: Run, sessions: async_sessionmaker[AsyncSession], blocking: sessionmaker[Session]
) -> None:
    assert_type(await run.transaction("a", sessions.begin, settle, "7"), int)
    assert_type(await run.transaction("b", blocking.begin, settle_blocking, order_id="7"), int)
    assert_type(await run.transaction("c", atomic, bill), str)
    await run.transaction("d", sessions.begin, settle, 7)  # error
    await run.transaction("e", blocking.begin, settle, "7")  # error
