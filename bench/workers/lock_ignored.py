"""`python -m bench.workers.lock_ignored TRIGGER ARGUMENTS...`: `tenure` with a planted bug.

Whenever the file `TRIGGER` appears, one attempt to lock a guard file succeeds without the lock.
A guard that always ignored the lock would delete each file before it names a lease or a peer.
"""

from __future__ import annotations

import fcntl
import sys
from pathlib import Path

from node.cli import main


def ignore_lock(trigger: Path) -> None:
    real_flock = fcntl.flock

    def flock(descriptor: int, operation: int) -> None:
        try:
            real_flock(descriptor, operation)
        except BlockingIOError:
            if not trigger.exists():
                raise
            trigger.unlink(missing_ok=True)

    vars(fcntl)["flock"] = flock


if __name__ == "__main__":
    ignore_lock(Path(sys.argv.pop(1)))
    sys.exit(main())
