"""Open the tables in the database that a URL names."""

from lease.connections.redaction import redact_error
from lease.connections.url_typos import check_separators
from lease.urls import shown, sqlite_path, store_kind
from node.storage.sql.postgresql import PostgresqlTables
from node.storage.sql.sqlite import SqliteTables
from node.storage.sql.tables import Tables


def tables_at(url: str, cluster: str) -> Tables:
    """Return a cluster's tables, without connecting. Raises ValueError, which has no password."""
    try:
        check_separators(url)
        match store_kind(url.partition(":")[0]):
            case "postgresql":
                return PostgresqlTables(url, cluster)
            case "sqlite":
                return SqliteTables(sqlite_path(url), cluster)
        raise ValueError(
            f"invalid database URL {shown(url)}: expected sqlite:relative/file, "
            f"sqlite:///absolute/file or postgresql://host/database"
        )
    except ValueError as error:
        redact_error(error, url)
        raise
