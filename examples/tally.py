"""The entity of the README. `tenure dev examples.tally` runs it on three members."""

from node import Client, Entity, command


class Tally(Entity[int], name="tally"):  # one instance per id, somewhere in the cluster
    @command
    def add(self, amount: int) -> int:
        self.state += amount
        return self.state  # sent when the new state is durable


async def vote(client: Client) -> int:
    return await client.entities(Tally)["yes"].add(1)  # counts once, even through a crash
