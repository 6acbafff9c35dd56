"""An application whose actors act all the time, and stall when a test orders it.

`SUBJECTS` names its actors. Each acts in a task, and in a handler that every member calls. All
members append to one file, with the time of the clock that they share. The latest release runs this
module too. As a program, it embeds a member in a thread.
"""

import asyncio
import contextlib
import itertools
import json
import logging
import os
import subprocess
import sys
import threading
import time
from functools import partial
from pathlib import Path

from node import Actor, embed, message, on
from tests.support.c_calls import hold_the_gil, wait_in_c

TICK_S, CALL_S = 0.2, 0.4
LIFE_S = 3600  # of every loop
CHILD = """
import os, sys, time
events, line, life_s = sys.argv[1:]
end = time.monotonic() + float(life_s)
with open(events, "ab", buffering=0) as file:
    while time.monotonic() < end and not os.path.exists(events + ".closed"):
        file.write(f"{time.clock_gettime(time.CLOCK_BOOTTIME)} {line}\\n".encode())
        time.sleep(0.05)
"""
_numbers = itertools.count()
_tasks = []


def place(name):
    return Path(os.environ["DIRECTORY"], name)


def line(kind, subject, instance, detail="-"):
    return f"{kind} {os.environ['MEMBER']} {subject} {instance} {detail}"


def log(kind, subject="-", instance="-", detail="-"):
    text = line(kind, subject, instance, detail)
    with place("events").open("ab", buffering=0) as file:
        file.write(f"{time.clock_gettime(time.CLOCK_BOOTTIME)} {text}\n".encode())


def take_order(subject, where):
    """Return the ordered stall as a function of `act`, or None."""
    path = place(f"order-{os.environ['MEMBER']}-{subject.replace('/', '-')}-{where}")
    if not path.exists():
        return None
    how, seconds = json.loads(path.read_text())
    if how != "hang":  # which every instance on this member does, as on a dead mount
        path.unlink()

    def stall(act):
        log("began", subject)
        STALLS[how](act, seconds)
        log("ended", subject)

    return stall


def rounds(seconds):
    end = time.monotonic() + seconds
    return iter(lambda: time.monotonic() < end, False)


def work(act, seconds):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        act()
        time.sleep(TICK_S / 4)


def stubborn(act, seconds):
    for _ in rounds(seconds):
        with contextlib.suppress(BaseException):
            work(act, TICK_S)


def call(_act, seconds):
    wait_in_c(seconds)


def gil(act, seconds):
    hold_the_gil(seconds)
    work(act, 0.3)


def gil_in_turns(act, seconds):
    for _ in rounds(seconds):
        hold_the_gil(1)
        act()


def fork(act, seconds):
    for _ in rounds(seconds):
        if not (pid := os.fork()):
            wait_in_c(TICK_S)
            os._exit(0)
        os.waitpid(pid, 0)
        act()


STALLS = {each.__name__: each for each in (work, stubborn, call, gil, gil_in_turns, fork)}
STALLS["hang"] = call


@message("stalling.poke")
class Poke:
    sender: str


class Plain(Actor):
    def __init__(self, entity_id=None, type_name=None):
        self.subject = f"{type_name}/{entity_id}" if type_name else entity_id
        self.instance = f"{os.environ['MEMBER']}#{next(_numbers)}"
        self.child = None
        if stall := take_order(self.subject, "constructor"):
            stall(partial(self.act, "constructor"))

    def act(self, where, detail="-"):
        log(where, self.subject, self.instance, detail)

    def pre_start(self):
        self.context.create_task(self.drive(), supervised=True)

    @on(Poke)
    async def poke(self, poke):
        self.act("handler", poke.sender)
        if stall := take_order(self.subject, "handler"):
            stall(partial(self.act, "handler"))

    async def drive(self):
        for _ in rounds(LIFE_S):
            self.act("task")
            if stall := take_order(self.subject, "task"):
                stall(partial(self.act, "task"))
            if stall := take_order(self.subject, "callback"):
                asyncio.get_running_loop().call_later(0, stall, partial(self.act, "callback"))
            if stall := take_order(self.subject, "thread"):
                await asyncio.to_thread(stall, partial(self.act, "thread"))
            for where in ("child", "daemon"):
                if take_order(self.subject, where):
                    self.start_child(where)
            await asyncio.sleep(TICK_S)

    def start_child(self, where):
        arguments = [place("events"), line(where, self.subject, self.instance), str(LIFE_S)]
        command = [sys.executable, "-S", "-c", CHILD, *arguments]
        self.child = subprocess.Popen(command, start_new_session=where == "daemon")
        log("began", self.subject)


class Tidy(Plain):
    def post_stop(self, _reason):
        if self.child:
            self.child.kill()
        self.act("post_stop")


def host(cluster, subjects):
    """Return the refs of `leader`, `unleased`, and of entities such as `plain/0` and `tidy/0`."""
    refs = []
    for name, group in itertools.groupby(sorted(subjects), lambda each: each.partition("/")[0]):
        ids = [each.partition("/")[2] for each in group]
        if name in ("leader", "unleased"):
            options = {"lease": False} if name == "unleased" else {}
            start = partial(cluster.singleton.start, type_name=name, actor=Plain, args=(name,))
            refs.append(start(**options))
        else:
            actor = {"plain": Plain, "tidy": Tidy}[name]
            region = cluster.sharding.start(
                type_name=name, actor=actor, args=(name,), shard_count=len(ids)
            )
            refs += [region[each] for each in ids]
    return refs


async def serve(cluster, refs):
    """Call the actors, and report the member's view. This code belongs to no actor."""
    for _ in rounds(LIFE_S):
        await asyncio.sleep(CALL_S)
        for ref in refs:
            ref.tell(Poke(os.environ["MEMBER"]))
        view = cluster.view
        is_calm = view and not (view.unreachable or view.suspects)
        is_up = is_calm and all(each.status.name == "UP" for each in view.members)
        log("view", detail=len(view.members) if is_up else 0)
        if is_up and view.agreed:
            log("agreed")
        for each in view.unreachable if view else ():
            log("unreachable", each.host)
        if stall := take_order("-", "route"):
            stall(lambda: None)


def setup(system):
    log("loaded", detail=Path(sys.modules["node"].__file__).parents[1])
    refs = host(system.cluster, os.environ["SUBJECTS"].split())
    _tasks.append(asyncio.ensure_future(serve(system.cluster, refs)))


async def run_embedded():
    async with embed(setup=setup):
        await asyncio.sleep(LIFE_S)


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO)
    thread = threading.Thread(target=asyncio.run, args=(run_embedded(),))
    thread.start()
    thread.join()
