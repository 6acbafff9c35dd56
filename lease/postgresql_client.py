"""One asyncpg connection that calls the procedures of a `Schema`, for every PostgreSQL store.

The client connects on demand, finds the primary among several hosts and creates missing tables. It
keeps no session state, so it works through a pooler in transaction mode.

A request that times out or is cancelled closes the socket. PostgreSQL's cancel request is never
used: it hangs on a silent server, and it ends the wait for a synchronous standby with success.
"""

from __future__ import annotations

import asyncio
import importlib
import json
import math
import random
import ssl
from collections.abc import Callable
from typing import Any
from urllib.parse import urlencode

from lease.host_clock import boot_time_s
from lease.postgresql_dsn import Dsn
from lease.postgresql_schema import Schema

RECONNECT_INTERVAL_S = 0.1
REJECTED_INTERVAL_S = 1.0
"""The longest wait after a server rejects a login, which costs it a process each time."""
CLOSE_TIMEOUT_S = 1.0
IDLE_MAX_S = 60.0
"""A connection unused for this long is replaced, because a firewall may have dropped it."""

_MISSING = ("42883", "42P01", "3F000")  # undefined procedure, table, schema
_REJECTED = ("28", "3D", "53")  # error classes: credentials, database name, too many connections
_READ_ONLY = "25006"
_NO_PRIVILEGE = "42501"


class PostgresqlClient:
    """Runs one call at a time. `unavailable` builds the exception to raise from a reason.

    `classify` may return another exception for an SQLSTATE and reason. If it returns one for a
    missing table, the table is not created. Raises ValueError if asyncpg is not installed.
    """

    def __init__(
        self,
        dsn: Dsn,
        schema: Schema,
        unavailable: Callable[[str], Exception],
        classify: Callable[[str | None, str], Exception | None] = lambda state, reason: None,
    ) -> None:
        try:
            self._asyncpg = importlib.import_module("asyncpg")
        except ImportError:
            raise ValueError(
                "a PostgreSQL store needs asyncpg: run pip install 'tenure[postgresql]'"
            ) from None
        self.requests = 0
        self._dsn = dsn
        self._schema = schema
        self._unavailable = unavailable
        self._classify = classify
        self._lock = asyncio.Lock()
        self._connection: Any = None
        self._connecting: asyncio.Task[str | None] | None = None
        self._statements: dict[str, Any] = {}
        self._warning: str | None = None
        self._host = 0  # the index of the host to try first
        self._used_at = -math.inf
        self._connect_at = -math.inf
        self._closed = False

    async def connect(self) -> None:
        """Connect if necessary. The attempt continues if the caller is cancelled."""
        if self._closed:
            raise self._unavailable("it was closed by this process")
        if self._connection is not None and not self._connection.is_closed():
            if boot_time_s() - self._used_at < IDLE_MAX_S:
                return
            self._disconnect()
        if self._connecting is None or self._connecting.done():
            self._connecting = asyncio.create_task(self._connect())
        attempt = self._connecting
        await asyncio.wait([attempt])
        failure = "it was closed by this process" if attempt.cancelled() else attempt.result()
        if failure is not None:
            raise self._unavailable(failure)

    async def call(self, procedure: str, *arguments: object, timeout_s: float) -> Any:
        """Call a procedure and return its decoded reply. After an error the outcome is unknown."""
        query = self._schema.call(self._dsn.schema, procedure, len(arguments))
        try:
            async with asyncio.timeout(timeout_s), self._lock:
                await self.connect()
                return await self._call(query, arguments)
        except TimeoutError:
            raise self._unavailable(f"no reply within {timeout_s:g} s") from None

    async def close(self) -> None:
        """Close the connection. Calls in progress and later calls fail."""
        self._closed = True
        self._disconnect()
        if self._connecting is not None and not self._connecting.done():
            # asyncpg closes a cancelled TLS handshake gracefully, which can outlast the event loop.
            try:
                await asyncio.wait([self._connecting], timeout=CLOSE_TIMEOUT_S)
            finally:
                self._connecting.cancel()
                self._disconnect()
            await asyncio.wait([self._connecting])
        await asyncio.sleep(0)  # the transport closes its socket in the next iteration

    async def _call(self, query: str, arguments: tuple[object, ...]) -> Any:
        connection = self._connection
        if connection is None or self._closed:
            raise self._unavailable("the connection was closed")
        self.requests += 1
        self._used_at = boot_time_s()
        try:
            try:
                reply = await self._execute(connection, query, arguments)
            except self._asyncpg.PostgresError as error:
                if error.sqlstate not in _MISSING or self._classify(error.sqlstate, str(error)):
                    raise
                await connection.execute(self._schema.script(self._dsn.schema))
                reply = await self._execute(connection, query, arguments)
        except asyncio.CancelledError:
            self._disconnect(try_next_host=True)
            raise
        except Exception as error:  # noqa: BLE001 - asyncpg's errors have no common base class
            state = getattr(error, "sqlstate", None)
            is_lost = state in (None, _READ_ONLY) or connection.is_closed()
            if is_lost or connection.is_in_transaction():
                self._disconnect(try_next_host=is_lost)
            reason = _describe(error)
            if state == _NO_PRIVILEGE:
                reason += (
                    f"; role {self._dsn.user!r} needs CREATE on schema {self._dsn.schema!r} until "
                    "the tenure tables exist, then the grants listed in docs/postgresql.md"
                )
            raise self._classify(state, reason) or self._unavailable(reason) from None
        if self._warning is not None:
            raise self._unavailable(f"the commit may not be replicated: {self._warning}")
        return json.loads(reply) if isinstance(reply, str) else reply

    async def _execute(self, connection: Any, query: str, arguments: tuple[object, ...]) -> Any:
        self._warning = None
        statements = self._statements
        if query not in statements:
            # asyncpg parses an unnamed statement again with each execution, in the same round
            # trip. The server therefore does not have to remember it.
            statements[query] = await connection.prepare(query, name="")
        return await statements[query].fetchval(*arguments)

    def _on_notice(self, connection: object, message: Any) -> None:
        if connection is self._connection and message.severity_en == "WARNING":
            self._warning = message.message

    def _disconnect(self, *, try_next_host: bool = False) -> None:
        if self._connection is not None:
            self._connection.terminate()
            self._connection = None
            self._host += try_next_host

    async def _connect(self) -> str | None:
        """Try each host once. Returns None on success, otherwise the reasons."""
        self._disconnect()
        await asyncio.sleep(max(0.0, self._connect_at - boot_time_s()))
        self._connect_at = boot_time_s() + RECONNECT_INTERVAL_S
        hosts, failures = self._dsn.hosts, []
        for _ in hosts:
            if self._closed:
                return "it was closed by this process"
            host, port = hosts[self._host % len(hosts)]
            try:
                connection = await self._open(host, port)
            except TimeoutError:
                reason = f"no reply within {self._dsn.connect_timeout_s:g} s"
            except self._asyncpg.TargetServerAttributeNotMatched:
                reason = "the server is a standby or read-only"
            except Exception as error:  # noqa: BLE001 - asyncpg's errors have no common base class
                reason = _describe(error)
                if str(getattr(error, "sqlstate", "")).startswith(_REJECTED):
                    self._connect_at = boot_time_s() + random.uniform(0.5, 1) * REJECTED_INTERVAL_S
            else:
                connection.add_log_listener(self._on_notice)
                self._connection, self._statements = connection, {}
                self._used_at = boot_time_s()
                return None
            failures.append(f"{host}:{port}: {reason}")
            self._host += 1
        return f"cannot connect to {'; '.join(failures)}"

    async def _open(self, host: str, port: int) -> Any:
        """Certificates and the password file are read for each connection, so they can rotate."""
        given = self._dsn.parameters
        tls = {name: value for name, value in given.items() if name.startswith("ssl")}
        settings = {"application_name": given.get("application_name", "tenure")}
        if "options" in given:
            settings["options"] = given["options"]
        return await self._asyncpg.connect(
            f"postgresql://?{urlencode(tls)}",
            host=host,
            port=port,
            user=self._dsn.user,
            database=self._dsn.database,
            password=self._dsn.password(host, port) or "",
            ssl=_system_context(tls) if tls.get("sslrootcert") == "system" else None,
            server_settings=settings,
            target_session_attrs="read-write",
            statement_cache_size=0,
            timeout=self._dsn.connect_timeout_s,
        )


def _system_context(tls: dict[str, str]) -> ssl.SSLContext:
    """Build the context for `sslrootcert=system`, which asyncpg would take for a file name."""
    context = ssl.create_default_context()
    context.set_alpn_protocols(["postgresql"])
    if "sslcert" in tls:
        context.load_cert_chain(tls["sslcert"], tls.get("sslkey"), tls.get("sslpassword", ""))
    if "sslcrl" in tls:
        context.load_verify_locations(tls["sslcrl"])
        context.verify_flags |= ssl.VERIFY_CRL_CHECK_CHAIN
    if tls.get("ssl_min_protocol_version") == "TLSv1.3":
        context.minimum_version = ssl.TLSVersion.TLSv1_3
    if tls.get("ssl_max_protocol_version") == "TLSv1.2":
        context.maximum_version = ssl.TLSVersion.TLSv1_2
    return context


def _describe(error: Exception) -> str:
    first_line = str(error).partition("\n")[0]
    return f"{type(error).__name__}: {first_line}"
