"""The parameters of a PostgreSQL URL.

A parameter that the client cannot honour is never dropped in silence: the error names it.
"""

import re
from collections.abc import Mapping

# Every accepted parameter, and the environment variable that supplies its default.
VARIABLES = {
    "application_name": "PGAPPNAME",
    "channel_binding": "PGCHANNELBINDING",
    "client_encoding": "",
    "connect_timeout": "PGCONNECT_TIMEOUT",
    "dbname": "PGDATABASE",
    "gssencmode": "PGGSSENCMODE",
    "host": "PGHOST",
    "options": "PGOPTIONS",
    "passfile": "PGPASSFILE",
    "password": "PGPASSWORD",
    "password_file": "",
    "port": "PGPORT",
    "schema": "",
    "service": "PGSERVICE",
    "ssl_max_protocol_version": "PGSSLMAXPROTOCOLVERSION",
    "ssl_min_protocol_version": "PGSSLMINPROTOCOLVERSION",
    "sslcert": "PGSSLCERT",
    "sslcertmode": "PGSSLCERTMODE",
    "sslcrl": "PGSSLCRL",
    "sslkey": "PGSSLKEY",
    "sslmode": "PGSSLMODE",
    "sslnegotiation": "PGSSLNEGOTIATION",
    "sslpassword": "",
    "sslrootcert": "PGSSLROOTCERT",
    "target_session_attrs": "PGTARGETSESSIONATTRS",
    "user": "PGUSER",
}
# Accepted without effect. The stores' own request timeouts detect a dead connection.
IGNORED = (
    *("keepalives", "keepalives_count", "keepalives_idle", "keepalives_interval"),
    *("fallback_application_name", "tcp_user_timeout"),
    # These configure the pools and caches of Prisma, SQLAlchemy and asyncpg.
    *("pgbouncer", "connection_limit", "pool_timeout"),
    *("prepared_statement_cache_size", "statement_cache_size"),
)
_TLS_VERSIONS = ("TLSv1.2", "TLSv1.3")
CHOICES = {
    "channel_binding": ("disable", "prefer"),
    "gssencmode": ("disable", "prefer"),
    "ssl_max_protocol_version": _TLS_VERSIONS,
    "ssl_min_protocol_version": _TLS_VERSIONS,
    "sslcertmode": ("allow", "disable"),
    "sslmode": ("disable", "allow", "prefer", "require", "verify-ca", "verify-full"),
    "sslnegotiation": ("postgres", "direct"),
    "target_session_attrs": ("any", "primary", "read-write"),
}
LIBPQ_ONLY = (
    *("hostaddr", "load_balance_hosts", "replication", "require_auth", "requirepeer"),
    *("sslcompression", "sslcrldir", "sslkeylogfile", "sslsni"),
    *("gssdelegation", "gsslib", "krbsrvname", "max_protocol_version", "min_protocol_version"),
)
KNOWN = frozenset((*VARIABLES, *IGNORED, *LIBPQ_ONLY, "ssl", "requiressl"))

_LIBPQ_ONLY_VALUES = {
    "channel_binding": "require",
    "client_encoding": r"(?i)(?!(?:utf-?8|unicode|auto)$).+",
    "connect_timeout": r"-\d+",
    "gssencmode": "require",
    "ssl_max_protocol_version": r"TLSv1(\.1)?",
    "ssl_min_protocol_version": r"TLSv1(\.1)?",
    "sslcertmode": "require",
    "target_session_attrs": "read-only|standby|prefer-standby",
} | dict.fromkeys(LIBPQ_ONLY, ".+")
# These guard against a server in the middle, as a verified certificate does.
_GUARDS = ("channel_binding", "gssencmode", "require_auth")


def refuse_keywords(text: str) -> None:
    """Raise ValueError if `text` has libpq's form `host=db dbname=app`."""
    first = re.match(r"\s*(\w+)\s*=", text)
    if first is not None and first[1] in KNOWN:
        raise ValueError(
            "expected a URL, not PostgreSQL's keyword form: write "
            "postgresql://user:password@host:port/database"
        )


def refuse_unsupported(given: Mapping[str, str], resolved: Mapping[str, str]) -> None:
    """Raise ValueError if a parameter needs libpq.

    `given` are the values in the URL. `resolved` adds those of the service and the environment.
    """
    patterns = _LIBPQ_ONLY_VALUES.items()
    names = [name for name, pattern in patterns if re.fullmatch(pattern, resolved.get(name, ""))]
    notes = [_why_unsupported(name, is_given=name in given) for name in names]
    if any(name in _GUARDS for name in names):
        notes.append("to rule out a server in the middle, use sslmode=verify-full instead")
    if notes:
        raise ValueError("; ".join(notes))


def _why_unsupported(name: str, *, is_given: bool) -> str:
    if name in LIBPQ_ONLY:
        remedy = "give that address as the host" if name == "hostaddr" else "remove it"
        return f"unsupported parameter {name!r}, which the client cannot honour: {remedy}"
    sources = " or ".join(filter(None, (VARIABLES[name], "the service")))
    source = "" if is_given else f" (remove it from {sources})"
    expected = CHOICES.get(name) or ["utf8" if name == "client_encoding" else "seconds"]
    return f"unsupported value of {name}{source}, expected {', '.join(expected)}"
