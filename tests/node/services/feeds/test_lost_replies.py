"""What a lost reply to a poll carried still arrives, although nothing more is published."""

import pytest

from tests.node.services.feeds.rooms import Room, Say, Type, chat


@pytest.mark.parametrize(
    ("feed", "publish"), [(Room.lines, Say), (Room.marks, Type)], ids=["durable", "non-durable"]
)
def test_a_client_gets_the_items_that_were_lost_with_its_gateway(feed, publish):
    with chat() as room:
        world = room.world
        room.say("start", node="a")
        host = room.host()
        gateway = room.other()
        (spare,) = set(room.members) - {host, gateway}
        world.add_process("web2")
        world.cut("web2", from_=[host, spare], rejects=True)
        listener = room.listen("web2", feed)
        world.run_for(s=0.5)
        before = len(listener.got)
        world.heal("web2", from_=spare)
        world.pause(gateway, s=10)
        room.ask(publish(["lost"]), node=host)
        world.run_for(s=0.1)
        assert len(listener.got) == before
        world.crash(gateway)
        assert listener.until(before + 1, within_s=20)[before:] == ["lost"]
