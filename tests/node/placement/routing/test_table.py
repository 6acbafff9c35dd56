"""Messages that wait for a host, which singletons and shards hold alike."""

import dataclasses

import pytest

from node.errors import DeadActorError
from tests.scenarios.flow.jobs import KINDS, Job, Jobs

pytestmark = pytest.mark.parametrize("kind", KINDS)


class Hostless(Jobs):
    """Only "b" may host, and it has not started. `ref` belongs to "a"."""

    def __init__(self, kind):
        super().__init__("a b", absent="b", role="b", buffer_size=3)
        self.ref = self.one["a"] if kind == "singleton" else self.many["a"]["one"]
        self.recipient = self.ref.path[1:]

    def settings_of(self, where):
        return dataclasses.replace(super().settings_of(where), roles=(self[where].name,))

    def tell(self, numbers):
        self["a"].call(lambda: [self.ref.tell(Job(number)) for number in numbers])


def test_full_buffer_drops_the_newest_and_warns_once_per_episode(kind, caplog):
    """I-55, I-58, I-118."""
    with Hostless(kind) as world:
        for episode, first in enumerate((0, 10), 1):
            world.tell(range(first, first + 5))
            with pytest.raises(DeadActorError, match="the buffer is full"):
                world.run(world.ref.ask(Job(first + 5)), node="a", within_s=0.001)
            assert caplog.text.count("'s buffer is full") == episode
            world.start("b")
            world.run_until(lambda last=first + 2: last in world.done["one", ""])
            world.leave("b")
            world.run_for(s=2)
        assert world.done["one", ""] == [0, 1, 2, 10, 11, 12]
        assert [letter.message.number for letter in world.dead_letters] == [3, 4, 5, 13, 14, 15]
        assert {letter.recipient for letter in world.dead_letters} == {world.recipient}
        assert world.lost() == {"BUFFER_FULL": 6}


def test_leave_fails_waiting_asks_and_makes_tells_dead_letters(kind):
    """Otherwise an actor that waits for such an ask would delay the shutdown."""
    with Hostless(kind) as world:
        asking = world.begin("a", world.ref.ask(Job(), 60))
        world.tell([1])
        world.run_for(s=1)
        assert not asking.done()
        world.leave("a")
        assert isinstance(asking.exception(), DeadActorError)
        assert "no other member took over" in str(asking.exception())
        assert world.lost() == {"SHUTDOWN": 1}
