"""Golden bytes of the data lane. Other versions read them: change them only with the protocol."""

from __future__ import annotations

import msgpack
import pytest

from node.actors.calls.ask import WITHDRAWN, LocalAsk
from node.errors import DeadActorError
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.serialization.schema import answer_schema
from tests.support.runtimes import A, Add, B, Collector, Greet


@message("golden.echo")
class Echo(Ask[Greet]):
    pass


def packed(values):
    return b"".join(map(msgpack.packb, values))


class Call(LocalAsk):
    """An ask with everything that a method call has."""

    ticket = 9

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.trace = b"trace"
        self.request = REQUEST


def call(pair):
    ask = Call(pair.loop.create_future(), answer_schema(Add))
    ask.life_s = 3.0
    ask.late_at = pair.loop.time() + 1.5
    pair.to_far("/user/x").dispatch(Add(2), ask)
    return ask


def tells(pair):
    pair.to_far("/user/x").tell(Greet("ann"))
    pair.to_far("/user/x").tell(Greet("ann"), pair.runtime.spawn(Collector, [], name="c"))


def asks(pair):
    assert pair.run(pair.to_far("/user/x").ask(Add(2))) == 2
    assert pair.run(pair.to_far("/user/x").ask(Echo())) == Greet("bob")


def failure(pair):
    with pytest.raises(DeadActorError):
        pair.run(pair.to_far("/user/y").ask(Add(2)))


def withdrawn_call(pair):
    ask = call(pair)
    ask.late_at = WITHDRAWN
    pair.runtime.remote.forget(ask)


def general_form(pair):
    pair.link(A, B).takes_short = pair.link(B, A).takes_short = False
    call(pair)
    pair.run(pair.to_far("/user/x").send(Greet("ann")))


def credit(pair):
    pair.run(pair.to_far("/user/x").send(Greet("ann")))


def notices(pair):
    backlogs = pair.runtime.remote.backlog_notices
    backlogs.peers = lambda: [B]
    backlogs.announce("/sharding/cart", 3)
    pair.settle()
    backlogs.withdraw("/sharding/cart", 3)
    pair.settle()
    pair.runtime.admission.notify(B, 7, 0.75)


REQUEST = bytes(range(20))
GREET = b"\x93\x01\x00\x91\x95\xa5class\xa5Greet\xaatest.greet\x91\x92\xa4name\xa3str\x80"
ADD = b"\x93\x01\x00\x91\x95\xa5class\xa3Add\xa8test.add\x91\x92\xa6amount\xa3int\x80"
ECHO = b"\x93\x01\x00\x91\x95\xa5class\xa4Echo\xabgolden.echo\x90\x80"
INT = b"\x93\x01\xa3int\x90"
SENDER = msgpack.ExtType(1, msgpack.packb(["10.0.0.1", 25520, 11, "/user/c", 1]))
CALLER = msgpack.ExtType(1, msgpack.packb(["10.0.0.1", 25520, 11, "/temp", 0]))
TO_GREET = [22, 0, GREET, True], [19, 0, "/user/x", 0], [20, 1, "test.greet", 0]
TO_ADD = [22, 0, ADD, True], [19, 0, "/user/x", 0], [20, 1, "test.add", 0]
EXTRAS = {0: 3.0, 1: b"trace", 4: REQUEST, 5: 9}
CONVERSATIONS = {
    tells: [
        (A, *TO_GREET, [16, 0, 1, ["ann"]]),
        (A, [21, 2, SENDER], [16, 0, 1, ["ann"], 2]),
    ],
    asks: [
        (A, *TO_ADD, [17, 0, 1, [2], 1, 5.0]),
        (B, [18, 1, 2]),
        (A, [22, 1, ECHO, True], [20, 2, "golden.echo", 1], [17, 0, 2, [], 2, 5.0]),
        (B, [22, 0, GREET, True], [18, 2, ["bob"], 0]),
    ],
    failure: [
        (A, TO_ADD[0], [19, 0, "/user/y", 0], TO_ADD[2], [17, 0, 1, [2], 1, 5.0]),
        (B, [3, "/temp", 0, None, 1, "", [3, "", "/user/y: there is no actor at this path"], 0]),
    ],
    withdrawn_call: [
        (A, *TO_ADD, [17, 0, 1, [2], 1, 3.0, b"trace", REQUEST, 9]),
        (A, [28, REQUEST, None]),
        (B, [18, 1, 2]),
    ],
    general_form: [
        (A, [22, 0, ADD, True], [1, "/user/x", 0, CALLER, 1, "test.add", [2], 0, 0, EXTRAS]),
        (A, [22, 1, GREET, True], [0, "/user/x", 0, None, 0, "test.greet", ["ann"], 0, 1, {2: 2}]),
        (B, [22, 0, INT, True], [2, "/temp", 0, None, 1, "", [2], 0, 0]),
        (B, [24, [2], 0]),
    ],
    credit: [
        (A, *TO_GREET, [23, 0, 1, ["ann"], 1]),
        (B, [24, [1], 0]),
    ],
    notices: [
        (A, [27, {"/sharding/cart": [3]}, None]),
        (A, [27, {}, None]),
        (A, [29, float("inf"), True, 7, 0.75]),
    ],
}
