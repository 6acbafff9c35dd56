"""Leave the process without a free file descriptor."""

import contextlib
import os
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


@contextlib.contextmanager
def free_descriptors(count):
    """Take all descriptors but `count`."""
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    limit = max(map(int, os.listdir("/dev/fd"))) + 1 + count
    resource.setrlimit(resource.RLIMIT_NOFILE, (limit, limits[1]))
    with contextlib.ExitStack() as stack:
        stack.callback(resource.setrlimit, resource.RLIMIT_NOFILE, limits)
        taken = []
        with contextlib.suppress(OSError):
            while len(taken) < limit:
                taken.append(os.open(os.devnull, os.O_RDONLY))
        for descriptor in taken[:count]:
            os.close(descriptor)
        for descriptor in taken[count:]:
            stack.callback(os.close, descriptor)
        yield
