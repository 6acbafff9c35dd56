"""Waits in C code that no signal ends. The fencer's alarm would cut a `sleep` short."""

import ctypes
import struct
import time


def wait_in_c(seconds):
    """Let other threads run, as a database driver does."""
    _wait(ctypes.CDLL(None), seconds)


def hold_the_gil(seconds):
    """Stop all threads, as a garbage collection does."""
    _wait(ctypes.PyDLL(None), seconds)


def _wait(libc, seconds):
    mutex, until_ns = ctypes.create_string_buffer(64), time.time_ns() + int(seconds * 1e9)
    libc.pthread_mutex_lock(mutex)
    libc.pthread_mutex_timedlock(mutex, struct.pack("ll", *divmod(until_ns, 10**9)))
