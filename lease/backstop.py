"""The *backstop*: a process that kills the command of `python -m lease acquire` when `acquire`
cannot, because it is dead or paused.

It runs as a script without `site`, in a session of its own. Its input has a line with the command's
process group, and one with each new deadline. It is not the command's parent, so the command keeps
its terminal, signals and exit code. If the backstop ends first, `acquire` kills the command.
"""

import math
import os
import select
import signal
import sys
import time

LOOK_S = 0.25  # the timeout of `select` does not count a system suspend, but the deadline does


def main(clock: int) -> None:
    """Kill the group at its deadline on `clock`, or when the input ends."""
    # systemd sends a service's signals to all of its processes.
    signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
    os.write(1, b"ready")
    told = {b"group": 0.0, b"deadline": math.inf}
    while True:
        left_s = told[b"deadline"] - time.clock_gettime(clock)
        wait_s = min(max(0.0, left_s), LOOK_S) if told[b"group"] else None
        if select.select([0], [], [], wait_s)[0]:
            if not (lines := os.read(0, 1 << 20).splitlines()):  # a pipe keeps short writes whole
                break
            told.update((name, float(value)) for name, value in map(bytes.split, lines))
        elif left_s <= 0:
            break
    if told[b"group"]:
        os.killpg(int(told[b"group"]), signal.SIGKILL)


if __name__ == "__main__":
    main(int(sys.argv[1]))
