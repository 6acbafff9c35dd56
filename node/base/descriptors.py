"""Divide the process's file descriptors, so that no kind of connection can take them all."""

import resource


def share_of_descriptors(divisor: int, at_most: int) -> int:
    """Return the limit on open files divided by `divisor`, but no more than `at_most`."""
    limit = resource.getrlimit(resource.RLIMIT_NOFILE)[0]
    return at_most if limit < 0 else min(at_most, limit // divisor)
