"""The program that must run only once. It knows nothing of its lock, and handles no signal."""

from __future__ import annotations

import time

from bench.failover.contest import acts

if __name__ == "__main__":
    recorder = acts.Recorder()
    while True:
        recorder.act()
        time.sleep(acts.TICK_S)
