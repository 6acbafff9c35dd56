"""The subject of the fault benchmarks, which SIGHUP freezes between the gate and a step's line."""

import asyncio
import math
import os
import signal

from bench.harness import subject
from bench.harness.step_writer import StepWriter
from node.actors.gating.authority import Gate

write = StepWriter.write


def freeze_and_write(self, kind, *work):
    StepWriter.write = write
    os.kill(os.getpid(), signal.SIGSTOP)
    write(self, kind, *work)


def setup(system):
    subject.setup(system)
    loop = asyncio.get_running_loop()
    loop.add_signal_handler(signal.SIGHUP, setattr, StepWriter, "write", freeze_and_write)


def with_open_gate(system):
    extend = Gate.extend
    Gate.extend = lambda self, until: extend(self, math.inf if until > self.clock() else until)
    setup(system)
