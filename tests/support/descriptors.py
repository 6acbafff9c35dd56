"""Leave the process without a free file descriptor."""

import contextlib
import resource


@contextlib.contextmanager
def no_free_descriptor():
    """The limit covers only the standard streams. With 0, libzmq's `poll` would abort."""
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (3, limits[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, limits)
