"""The exceptions that tenure raises."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from gossip.membership import NodeId


class TenureError(Exception):
    """Base class of tenure's errors."""

    def __reduce__(self) -> tuple[object, ...]:
        # By default, pickle calls the constructor with the message, which a subclass may not take.
        return type(self).__new__, (type(self), *self.args), {**vars(self), "args": self.args}


class SettingsError(TenureError, ValueError):
    """A setting is invalid. The message gives the setting, its value and how to fix it."""


class AddressInUseError(TenureError):
    """Another process is using the port."""


class JoinRefusedError(TenureError):
    """The cluster refused the join. The message gives both values of a setting that differs."""


class MemberEndedError(TenureError, RuntimeError):
    """This member has left or was downed, and cannot join again. The message gives the reason."""


class MessageError(TenureError, TypeError):
    """A message class or field value cannot be serialized."""


class AskTimeoutError(TenureError, TimeoutError):
    """No reply arrived within `timeout_s`."""


class ActorFailedError(TenureError):
    """The actor raised while handling the ask. `type_name` and `text` describe the exception."""

    def __init__(self, type_name: str, text: str) -> None:
        super().__init__(f"{type_name}: {text}")
        self.type_name = type_name
        self.text = text


class UnhandledMessageError(TenureError):
    """The actor has no handler for this message type and no `receive`."""


class DeadActorError(TenureError):
    """The actor has stopped, or none exists at this path."""


class HostLostError(DeadActorError):
    """A member was lost while the ask was in flight on it, so the ask may have taken effect.

    An ask with an idempotency key raises this only after it has lost two members.
    """

    # For internal use: the member, and False if a client has only lost its connection to it.
    member: NodeId | None = None
    is_confirmed = True
    _has_closed = False  # the member closed that connection, as a process does when it ends

    @classmethod
    def of(cls, member: NodeId, text: str, *, is_confirmed: bool = True) -> HostLostError:
        """Return the error for one member. For internal use."""
        error = cls(text)
        error.member = member
        error.is_confirmed = is_confirmed
        return error


RETRY_ADVICE = "retry only if the operation is idempotent or fenced"
MAY_BE_DONE = (
    "the actor lost authority while handling this message, which may have been partly or fully "
    f"processed; {RETRY_ADVICE}"
)


class AuthorityLostError(TenureError):
    """The actor lost authority while handling the message, which may have been partly or fully
    processed. Retry only if the operation is idempotent or fenced."""


class AuthorityLost(BaseException):
    """The actor may no longer act. Let this exception propagate; it is not a failure of the actor.

    `Authority.check` raises it. When authority does not return in time, waiting coroutines are
    cancelled with an exception that is both an `AuthorityLost` and an `asyncio.CancelledError`.
    """


class AuthorityTooShortError(TenureError):
    """The work did not start: authority would expire too soon, or cannot be confirmed now. Retry,
    or split the work into shorter parts.
    """


class MailboxFullError(TenureError):
    """A bounded mailbox is full. An ask raises it; a tell does so if the mailbox is set to fail."""


class LinkFullError(TenureError):
    """Too many bytes or asks are pending for the peer. The message was not sent."""


class OverloadedError(AskTimeoutError, LinkFullError):
    """No host has admitted the call, so it was not handled and never will be.

    It is raised at the call's timeout, or at once inside `fail_fast`.
    """


class SendTimeoutError(TenureError, TimeoutError):
    """`send` found no capacity within `timeout_s`. The message was not sent."""


class WrongProcessError(TenureError, RuntimeError):
    """A system was used in a child process that was forked after the system started."""


class WrongThreadError(TenureError, RuntimeError):
    """A reference was used outside the thread of its system's event loop."""


class BootstrapRefusedError(TenureError):
    """`cluster.bootstrap()` was called on a member that has a cluster or is about to join one."""


class NoSeedError(TenureError):
    """Raised by release 0.1 if no seed name resolved. The lookup is now repeated instead."""


class ConnectError(TenureError, ConnectionError):
    """A client found no member in time, or was refused. The message gives each address's reason."""


class UnknownTypeError(TenureError, LookupError):
    """No member has started the singleton or sharded type that a client called."""


class EntityStoreUnavailableError(TenureError):
    """The entity store is down or too slow, or its reply was lost. A failed update may have been
    applied, or may be applied later: retry it.
    """


class EntityStoreFullError(TenureError):
    """The shard is at its limit of remembered entities, and the update was not applied. Use more
    shards or remember fewer entities.
    """
