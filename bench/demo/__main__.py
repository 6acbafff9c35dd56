"""Entry point of `python -m bench.demo`."""

import signal
import sys

from bench.demo.singleton import main

if __name__ == "__main__":
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda number, frame: sys.exit(128 + number))
    sys.exit(main())
