"""Errors of persistent actors. Those of the store are in `node.journal.errors`."""

from node.errors import TenureError
from node.serialization.domain_errors import DomainError

ASYNC_QUERY = (
    "handles a message with read_only=True, so it must be a plain def that only reads self.state"
)


class PersistError(TenureError):
    """An entity broke a rule or exceeded a limit, such as awaiting after it changed its state.

    Only the host raises this. The caller gets an `ActorFailedError` with this `type_name`, and the
    command has not taken effect.
    """

    _is_over_limit = False


def over_limit(text: str) -> PersistError:
    """Return the refusal of a full actor. That is not restarted, which would only load it again."""
    error = PersistError(text)
    error._is_over_limit = True
    return error


class RecoveryError(TenureError):
    """A stream cannot be replayed: a record is damaged, or does not fit this version of the code.

    `stream` is the stream's name, and `seq` the event's sequence number if an event is the cause.

    The entity cannot start. Its caller gets an `ActorFailedError` with this `type_name`, and the
    command has not taken effect, unless an earlier host has handled a copy of it.
    """

    def __init__(self, stream: object, seq: int | None, why: str) -> None:
        at = "" if seq is None else f" at event {seq}"
        super().__init__(f"cannot read the stream {stream}{at}: {why}")
        self.stream = str(stream)
        self.seq = seq


class IdempotencyKeyError(TenureError):
    """An idempotency key is invalid, or was already used for a different call.

    Only the host raises this. The caller gets an `ActorFailedError` with this `type_name`, and the
    command has not taken effect, unless the text says that it did before::

        deposit = client.entities(Account)["ann"].deposit.options(key="form-7")
        await deposit(500)
        try:
            await deposit(600)
        except ActorFailedError as error:
            cause = error.type_name
        assert cause == "IdempotencyKeyError"
        assert await client.entities(Account)["ann"].balance() == 500
    """


class JobCancelledError(DomainError, name="tenure.job-cancelled"):
    """The job whose result was awaited has been cancelled or discarded.

    Its steps may have taken effect, and are not undone.
    """


class JobNotFoundError(DomainError, name="tenure.job-not-found"):
    """No job of this method has the key, and none has ended under it in the last 24 hours.

    A job that ended before that may have taken effect.
    """
