"""The statement behind `send_in`."""

from node.actors.calls.addressed import check_work
from node.client.permissions import forbidden_in, refusal_of
from node.errors import MessageError
from node.serialization.messages import READ_ONLY
from node.storage.sql.drivers import Statement
from node.storage.sql.tables import CALL_BYTES_MAX, Dialect, table_name

# Most clients never need it, and it loads the journal's contract.
lazy from node.storage.formats import records


def insertion(cluster: str, message: object) -> tuple[Statement, str, str, bytes, bytes]:
    """Return the statement that stores a call, and its values. Raises `MessageError`."""
    path = getattr(message, "_tenure_recipient", "")
    check_work(message, path)
    if not path:
        raise MessageError(
            f"invalid message of type {type(message).__name__}: expected one from the proxy of "
            f"its recipient, as in orders['7'].pay.message(500)"
        )
    if type(message) in READ_ONLY:
        raise MessageError(
            f"{type(message).__name__} is a query, and a transaction gets no reply: send a "
            f"command, or call the query directly"
        )
    if name := forbidden_in(message):
        raise MessageError(refusal_of(name)[1])
    kind, data = records.encode_message(message)
    if (size := len((path + kind.name).encode()) + len(kind.shape) + len(data)) > CALL_BYTES_MAX:
        raise MessageError(
            f"the call has {size} bytes, and the limit is {CALL_BYTES_MAX}: store the data in "
            f"your own table, and pass its id"
        )

    def statement(dialect: Dialect) -> str:
        table = table_name(dialect, cluster, "outbox")
        return f"INSERT INTO {table} (recipient, name, shape, data) VALUES (%s, %s, %s, %s)"

    return statement, path, kind.name, kind.shape, data
