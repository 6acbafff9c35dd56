"""A query that an actor answers from memory."""

from node import Actor, Ask, message, on


@message("memory.glance", read_only=True, from_memory=True)
class Glance(Ask[object]):
    code: str = "self.state.balance"


class Glancing(Actor):
    @on(Glance)
    def glance(self, query):
        return eval(query.code, {"self": self})
