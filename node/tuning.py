"""Garbage collector and allocator tuning for a process that mainly runs actors.

The settings are process-wide, so the command line applies them and the library does not.
"""

from __future__ import annotations

import gc

from node.libc import linux_function

YOUNG_MAX = 10_000
YOUNG_ROUNDS = 20
OLD_ROUNDS = 20
KEPT_BYTES_MAX = 64 * 1024 * 1024
MAPPED_BYTES_MIN = 16 * 1024 * 1024

_M_TRIM_THRESHOLD, _M_MMAP_THRESHOLD = -1, -3  # from glibc's malloc.h


def tune_process() -> None:
    """Collect garbage less often and keep freed memory for reuse. Call it once, after loading.

    CPython looks for cycles every 700 container allocations, which can cost a busy member a quarter
    of its time. This raises the threshold to 10,000 and exempts existing objects.

    glibc returns freed blocks of 128 KiB or more to the kernel and faults them in again, which
    costs a third of the time of 1 MiB messages. This makes it keep up to 64 MiB. Other C libraries
    are not tuned.
    """
    gc.freeze()
    gc.set_threshold(YOUNG_MAX, YOUNG_ROUNDS, OLD_ROUNDS)
    mallopt = linux_function("mallopt")
    if mallopt is not None:  # musl has none
        mallopt(_M_TRIM_THRESHOLD, KEPT_BYTES_MAX)
        mallopt(_M_MMAP_THRESHOLD, MAPPED_BYTES_MIN)
