"""A command for `python -m lease acquire`: `logging_program.py LOG [drop-root]`.

It logs its pid, whether another copy runs in the same folder, and each signal, which it survives.
It exits with 5 once the file `LOG.end` has content.
"""

import fcntl
import os
import signal
import sys
import time


def main(path, *options):
    log = os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT)
    end = os.open(f"{path}.end", os.O_RDONLY)
    folder = os.open(os.path.dirname(path), os.O_RDONLY)
    try:
        fcntl.flock(folder, fcntl.LOCK_EX | fcntl.LOCK_NB)
        company = "alone"
    except BlockingIOError:
        company = "beside-another"
    if "drop-root" in options:
        os.setuid(65534)
    for name in ("SIGTERM", "SIGINT", "SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2"):
        signal.signal(
            signal.Signals[name], lambda *_, name=name: os.write(log, f"{name} ".encode())
        )
    os.write(log, f"{os.getpid()} {company} ".encode())
    give_up_at = time.monotonic() + 300
    while time.monotonic() < give_up_at:
        if os.fstat(end).st_size:
            return 5
        time.sleep(0.05)
    return 6


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
