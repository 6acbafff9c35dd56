"""A durable shopping cart per customer. Run it with `tenure dev cart`."""

from node import Entity, command, query


class Cart(Entity[dict[str, int]], name="cart"):
    @command
    def add(self, item: str, count: int = 1) -> int:
        self.state[item] = self.state.get(item, 0) + count
        return self.state[item]

    @query
    def items(self) -> dict[str, int]:
        return self.state
