"""Log in to one PostgreSQL host: at each of its addresses, with or without TLS."""

import asyncio
import contextlib
import importlib
import ipaddress
import ssl
from typing import Any

from lease.connections.postgresql_dsn import Dsn
from lease.connections.postgresql_tls import sslmode_of, tls_context
from lease.connections.resolver import look_up, numeric_host

_BAD_CREDENTIALS = ("28", "08P01")  # PgBouncer uses the second, also for its other errors
_WRONG_PASSWORD = "28P01"
_WAY_REFUSED = ("28", "08", "XX")  # a proxy may close the connection, or report an internal error
_USES_TLS = {"disable": (False,), "allow": (False, True), "prefer": (True, False)}
# FOR UPDATE locks nothing here. It keeps a proxy from sending the query to a standby.
_IF_WRITABLE = "SELECT 1 WHERE current_setting('transaction_read_only') = 'off' FOR UPDATE"


class ReadOnlyServerError(Exception):
    """The login has succeeded, but the server accepts no writes."""


def sqlstate_of(error: BaseException) -> str:
    """Return the code of a server's error; empty for any other."""
    return getattr(error, "sqlstate", None) or ""


def is_about_credentials(error: BaseException) -> bool:
    """Return whether a server has refused the role, its password or its way of connecting."""
    return sqlstate_of(error).startswith(_BAD_CREDENTIALS)


async def log_in(dsn: Dsn, host: str, port: int, head_start_s: float) -> Any:
    """Return an asyncpg connection to the first address of `host` that accepts writes.

    The next address is tried when one fails, or has had `head_start_s`. Whole logins compete,
    because a proxy may accept a connection and then stay silent.
    """
    async with asyncio.timeout(dsn.connect_timeout_s):
        waiting = await _addresses(host, port)
    attempts: list[asyncio.Task[Any]] = []
    errors: list[BaseException] = []
    try:
        while waiting or attempts:
            if waiting:
                attempts.append(asyncio.create_task(_writable(dsn, host, waiting.pop(0), port)))
            timeout_s = head_start_s if waiting else None
            await asyncio.wait(attempts, timeout=timeout_s, return_when=asyncio.FIRST_COMPLETED)
            for attempt in [each for each in attempts if each.done()]:
                attempts.remove(attempt)
                error = attempt.exception()
                if error is None or sqlstate_of(error) == _WRONG_PASSWORD:
                    return attempt.result()
                errors.append(error)
    finally:
        for attempt in attempts:
            attempt.add_done_callback(_discard)
            attempt.cancel()
    # A server's reply explains more than the network's error at another address.
    replies = (it for it in errors if isinstance(it, ssl.SSLError) or not isinstance(it, OSError))
    raise next(replies, errors[0])


def _discard(attempt: asyncio.Task[Any]) -> None:
    if not attempt.cancelled() and attempt.exception() is None:
        attempt.result().terminate()


async def _addresses(host: str, port: int) -> list[str]:
    with contextlib.suppress(ValueError):
        return [host if host.startswith("/") else str(ipaddress.ip_address(host))]
    found = await look_up(host, port)
    return list(dict.fromkeys(numeric_host(address) for *_, address in found))


async def _writable(dsn: Dsn, host: str, address: str, port: int) -> Any:
    """Log in, and ask the server whether it accepts writes.

    The status that comes with a login may be outdated: PgBouncer repeats that of its first one.
    """
    connection = await _log_in_at(dsn, host, address, port)
    try:
        async with asyncio.timeout(dsn.connect_timeout_s):
            status = await connection.execute(_IF_WRITABLE)
    except BaseException:
        connection.terminate()
        raise
    if status == "SELECT 0":  # the number of rows
        connection.terminate()
        raise ReadOnlyServerError
    return connection


async def _log_in_at(dsn: Dsn, host: str, address: str, port: int) -> Any:
    """As in libpq, only `allow` and `prefer` try a second way, and a Unix socket has no TLS."""
    mode = "disable" if host.startswith("/") else sslmode_of(dsn.parameters)
    ways = [tls_context(host, dsn.parameters) if it else None for it in _USES_TLS.get(mode, [True])]
    password = dsn.password(host, port) or ""
    async with asyncio.timeout(dsn.connect_timeout_s):
        try:
            return await _connect(dsn, address, port, password, ways[0])
        except Exception as error:
            if len(ways) == 1 or not _may_depend_on_tls(error):
                raise
            first = error
        try:
            return await _connect(dsn, address, port, password, ways[1])
        except Exception as error:
            # The refusal of the second way must not hide why the first has failed.
            is_closed_way = _may_depend_on_tls(error) and sqlstate_of(error) != _WRONG_PASSWORD
            if is_closed_way and is_about_credentials(first):
                raise first from None
            raise


def _may_depend_on_tls(error: Exception) -> bool:
    """asyncpg raises ConnectionError if the server has no TLS."""
    if isinstance(error, ConnectionRefusedError):
        return False
    is_refused = sqlstate_of(error).startswith(_WAY_REFUSED)
    return is_refused or isinstance(error, ConnectionError | ssl.SSLError)


async def _connect(
    dsn: Dsn, address: str, port: int, password: str, tls: ssl.SSLContext | None
) -> Any:
    settings = {"application_name": dsn.parameters.get("application_name", "tenure")}
    if "options" in dsn.parameters:
        settings["options"] = dsn.parameters["options"]
    return await importlib.import_module("asyncpg").connect(
        host=address,
        port=port,
        user=dsn.user,
        database=dsn.database,
        password=password,
        ssl=tls or False,
        direct_tls=tls is not None and dsn.parameters.get("sslnegotiation") == "direct",
        server_settings=settings,
        target_session_attrs="any",  # the default would come from the environment
        statement_cache_size=0,
        timeout=dsn.connect_timeout_s,
    )
