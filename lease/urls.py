"""Create a lease store from its URL."""

import os
import time
from collections.abc import Callable, Collection
from dataclasses import dataclass, fields
from urllib.parse import parse_qsl, unquote

from lease.connections.credentials import SecretFile, TlsFiles
from lease.connections.paths import expand_home
from lease.connections.postgresql_dsn import is_postgresql
from lease.connections.redaction import redact_error, redact_url
from lease.connections.shortages import is_shortage
from lease.connections.url_typos import check_separators
from lease.memory import MemoryStore
from lease.sqlite import SqliteStore
from lease.store import LeaseStore

_KNOWN = (
    "memory: (this process only), sqlite:///absolute/file or sqlite:relative/file, "
    "postgresql://host/database, etcd://host:port[,host:port…], kubernetes://namespace"
)
_ETCD_PARAMETERS = (
    "ca_file",
    "cert_file",
    "key_file",
    "known_as",
    "password_file",
    "prefix",
    "tls",
)
_KUBERNETES_PARAMETERS = ("ca_file", "context", "kubeconfig", "server", "token_file")


@dataclass(frozen=True, slots=True, repr=False)
class EtcdPlace:
    """A parsed `etcd:` URL. It has no repr, because it contains the password."""

    endpoints: tuple[str, ...]
    prefix: str
    user: str | None
    password: str | SecretFile | None
    ssl_context: TlsFiles | None
    known_as: str | None = None

    def open[T](self, store_class: Callable[..., T]) -> T:
        """Create a lease or entity store. The fields are named like its arguments."""
        return store_class(**{field.name: getattr(self, field.name) for field in fields(self)})


def from_url(url: str) -> LeaseStore:
    """Return the store for `url`, without connecting. Raises ValueError if `url` is invalid.

    `memory:` creates a new, empty store each time: pass the object around to share it.
    `postgresql://` and `postgres://` are libpq connection URIs, with the extra parameter `schema=`.
    `sqlite:///x` and `sqlite:////x` are the same absolute file, `sqlite:x` is relative to the
    working directory.
    `etcd://[user[:password]@]host:port[,host:port…][/prefix]` takes `prefix=`, `known_as=`,
    `password_file=`, and for TLS `ca_file=`, `cert_file=` with `key_file=`, or `tls=true` for the
    system's CAs. `kubernetes://namespace` works in a pod; elsewhere it needs `server=`,
    `token_file=` and `ca_file=`, or `kubeconfig=` and optionally `context=`.
    """
    try:
        return _store_of(url)
    except ValueError as error:
        redact_error(error, url)
        raise


def _store_of(url: str) -> LeaseStore:
    check_separators(url)
    scheme, colon, rest = url.partition(":")
    if not colon:
        raise ValueError(f"{shown(url)} is not a lease store URL: expected {_KNOWN}")
    match store_kind(scheme):
        case "memory":
            if rest:
                raise ValueError(
                    f"{shown(url)}: memory: takes no name; pass the store object to share it"
                )
            return MemoryStore(wall_clock=time.time)
        case "sqlite":
            return SqliteStore(sqlite_path(url))
        case "postgresql":
            return _postgresql(url)
        case "etcd":
            from lease.etcd import EtcdStore  # most processes need no HTTP client

            return etcd_place(url).open(EtcdStore)
        case "kubernetes":
            return _kubernetes(url, rest)
    raise ValueError(f"unknown lease store {scheme!r}: expected {_KNOWN}")


def store_kind(scheme: str) -> str:
    """Return `postgresql` for its aliases, such as `postgresql+asyncpg`, or else `scheme`."""
    return "postgresql" if is_postgresql(scheme) else scheme


def sqlite_path(url: str) -> str:
    """Return the path in an `sqlite:` URL. Raises ValueError if it is missing or ambiguous."""
    rest = url.partition(":")[2]
    if "?" in rest or "#" in rest:
        raise ValueError(f"{shown(url)}: sqlite takes a file and no parameters")
    path = rest
    if rest.startswith("//"):
        if not rest.startswith("///"):
            raise ValueError(
                f"{url!r} names a host: write sqlite:///{rest[2:]} for the absolute file, "
                f"or sqlite:{rest[2:]} for the relative one"
            )
        path = "/" + rest.lstrip("/")
        if rest.startswith(("///./", "///../", "///~/")):
            raise ValueError(
                f"{url!r} is ambiguous, because three slashes start an absolute path here: write "
                f"sqlite:{rest[3:]} for that path, or sqlite:///{os.path.normpath(path)} for the "
                "absolute one"
            )
    if path.lstrip("/") == ":memory:" and not rest.startswith("////"):
        raise ValueError(
            f"{url!r} is ambiguous, because sqlite: always names a file here: write memory: for a "
            f"store in memory, or sqlite:///{os.path.abspath(path)} for a file of that name"
        )
    if not path.strip("/"):
        raise ValueError(f"{url!r} names no file: write sqlite:///var/lib/app/leases.db")
    return expand_home(path)


def etcd_place(url: str) -> EtcdPlace:
    """Parse an `etcd:` URL (see `from_url`). Raises ValueError if it is invalid."""
    what = shown(url)
    authority, parameters = _parts(what, url.partition(":")[2], _ETCD_PARAMETERS)
    credentials, at, hosts = authority.rpartition("@")
    hosts, _, path = hosts.partition("/")
    if path := unquote(path.strip("/")):
        if "prefix" in parameters:
            raise ValueError(f"{what}: the prefix is given twice, as path and parameter: keep one")
        parameters["prefix"] = path
    if any(sign in credentials for sign in "@,/"):
        raise ValueError(
            f"{what}: write user and password once, before all endpoints, and encode @ , / in "
            "them as %40, %2C and %2F"
        )
    user, colon, password = credentials.partition(":")
    given: str | SecretFile | None = unquote(password) if colon else None
    file = parameters.get("password_file")
    if file is not None:
        if given is not None:
            raise ValueError(f"{what}: pass the password or a password_file, not both")
        given = _secret_file(what, "password_file", file)
    if bool(at and user) is not (given is not None):
        raise ValueError(
            f"{what}: user and password go together: write etcd://user:password@host:port, or "
            "etcd://user@host:port?password_file=/run/secrets/etcd"
        )
    context = _tls(what, parameters)
    scheme = "http" if context is None else "https"
    endpoints = []
    for host in hosts.split(","):
        name, _, port = host.rpartition(":")
        if not name or not port.isdecimal() or not 1 <= int(port) <= 65535:
            raise ValueError(
                f"{what}: {host!r} is not host:port; write etcd://10.0.0.1:2379,10.0.0.2:2379"
            )
        endpoints.append(f"{scheme}://{host}")
    return EtcdPlace(
        endpoints=tuple(endpoints),
        prefix=parameters.get("prefix", "tenure"),
        user=unquote(user) if at else None,
        password=given,
        ssl_context=context,
        known_as=parameters.get("known_as"),
    )


def _postgresql(url: str) -> LeaseStore:
    from lease.postgresql import PostgresqlStore

    try:
        return PostgresqlStore(url)
    except ValueError as error:
        raise ValueError(f"{shown(url)}: {error}") from None


def _tls(what: str, parameters: dict[str, str]) -> TlsFiles | None:
    ca, certificate, key = (parameters.get(f"{part}_file") for part in ("ca", "cert", "key"))
    tls = parameters.get("tls", "")
    if tls not in ("", "true", "false"):
        raise ValueError(f"{what}: tls={tls!r} must be true or false")
    if (certificate is None) is not (key is None):
        raise ValueError(f"{what}: cert_file and key_file go together: pass both or neither")
    if ca is None and certificate is None and tls != "true":
        return None
    if tls == "false":
        raise ValueError(f"{what}: tls=false and files for TLS contradict each other: drop one")
    try:
        return TlsFiles(ca, certificate, key)
    except OSError as error:  # includes ssl.SSLError
        if is_shortage(error):
            raise
        raise ValueError(f"{what}: the files for TLS cannot be used: {error}") from error


def _kubernetes(url: str, rest: str) -> LeaseStore:
    what = shown(url)
    namespace, parameters = _parts(what, rest, _KUBERNETES_PARAMETERS)
    if not namespace and "kubeconfig" not in parameters:
        raise ValueError(f"{what} names no namespace: write kubernetes://my-namespace")
    from lease.kubernetes import KubernetesStore  # most processes need no HTTP client

    try:
        return KubernetesStore(
            namespace,
            server=parameters.get("server"),
            token_file=parameters.get("token_file"),
            ca_file=parameters.get("ca_file"),
            kubeconfig=parameters.get("kubeconfig"),
            context=parameters.get("context"),
        )
    except ValueError as error:
        raise ValueError(f"{what}: {error}") from error


def _parts(what: str, rest: str, known: Collection[str]) -> tuple[str, dict[str, str]]:
    """Return the part after `//` and the parameters."""
    place, _, query = rest.partition("?")
    if not place.startswith("//") or "#" in rest:
        raise ValueError(f"{what} is not a lease store URL: expected {_KNOWN}")
    parameters: dict[str, str] = {}
    for name, value in parse_qsl(query, keep_blank_values=True):
        if name not in known:
            # Anything but an identifier may be part of a password.
            named = f" {name!r}" if name.isidentifier() and "@" not in rest else ""
            raise ValueError(f"{what}: unknown parameter{named}: expected {', '.join(known)}")
        if name in parameters:
            raise ValueError(f"{what}: {name} is given twice: keep one")
        if not value:
            raise ValueError(f"{what}: {name} is empty: set a value or omit it")
        parameters[name] = value
    return place[2:].rstrip("/"), parameters


def _secret_file(what: str, name: str, file: str) -> SecretFile:
    secret = SecretFile(file)
    try:
        secret.read()
    except OSError as error:
        if is_shortage(error):
            raise
        raise ValueError(f"{what}: {name}={file!r} cannot be read: {error}") from error
    return secret


def shown(url: str) -> str:
    """Return the URL quoted and redacted, for messages and logs."""
    return repr(redact_url(url))
