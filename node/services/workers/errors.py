"""The errors of worker processes."""

from node.errors import TenureError


class WorkerError(TenureError):
    """A worker process could not start, has died, or could not pass on its call's outcome.

    The call may have taken effect, in whole or in part. The pool stays usable.
    """


class WorkerTraceback(Exception):  # noqa: N818 - it is only ever the cause of an error
    """The text of a traceback in a worker process."""
