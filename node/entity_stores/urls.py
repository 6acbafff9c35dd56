"""Create an entity store from its URL."""

from lease.connections.url_typos import check_separators
from lease.urls import etcd_place, sqlite_path, store_kind
from node.entity_stores.store import EntityStore, MemoryEntityStore
from node.settings.model import refused_store

SETTING = "remember_entities"
"""The setting that URL errors name by default."""

_KNOWN = (
    "memory: (this process only), sqlite:///absolute/file or sqlite:relative/file, "
    "postgresql://host/database, etcd://host:port[,host:port…]/prefix"
)


def entity_store_of(url: str, *, key: str = SETTING) -> EntityStore:
    """Return the store for `url`, without connecting.

    `memory:` creates a new, empty store each time. `sqlite:`, `postgresql:` and `etcd:` URLs are
    the same as for leases (`lease.urls`), and both may share a file, schema or prefix. Raises
    `SettingsError`, naming `key`, if the URL is invalid.
    """
    try:
        return _store_of(url)
    except ValueError as error:
        raise refused_store(url, error, key) from error


def _store_of(url: str) -> EntityStore:
    check_separators(url)
    scheme, colon, rest = url.partition(":")
    if not colon or (scheme == "etcd" and not rest.startswith("//")):
        raise ValueError(f"not an entity store URL: expected {_KNOWN}")
    match store_kind(scheme):
        case "memory":
            if rest:
                raise ValueError("memory: takes no name; pass the store object to share it")
            return MemoryEntityStore()
        case "sqlite":
            from node.entity_stores.sqlite import SqliteEntityStore

            return SqliteEntityStore(sqlite_path(url))
        case "postgresql":
            from node.entity_stores.postgresql import PostgresqlEntityStore

            return PostgresqlEntityStore(url)
        case "etcd":
            from node.entity_stores.etcd import EtcdEntityStore  # most nodes need no HTTP client

            return etcd_place(url).open(EtcdEntityStore)
    raise ValueError(f"unknown entity store {scheme!r}: expected {_KNOWN}")
