"""Key files for clients, and the refusal of a client that cannot connect."""

from __future__ import annotations

from node import Client
from node.cli import entry
from tests.node.network.zeromq.secure_stage import OLD
from tests.support.waiting import until


class Files:
    """A cluster key file and its client key file."""

    def __init__(self, folder):
        self.cluster, self.client = folder / "cluster.key", folder / "client.key"
        self.cluster.touch(0o600)
        self.write(OLD)
        assert self.keygen(self.client) == 0

    def write(self, *secrets):
        self.cluster.write_text("\n".join(secrets) + "\n")

    def keygen(self, target):
        return entry.main(["keygen", f"--cluster-key={self.cluster}", f"--client-key={target}"])


async def refusal(seed, **settings):
    """The text of the `ConnectError`, as soon as the client has heard from `seed`."""
    client = Client(seeds=[seed], **settings)
    await client.open(wait=False)
    try:
        await until(lambda: seed in client.ready()[1] and "no reply" not in client.ready()[1])
        return client.ready()[1]
    finally:
        await client.close()


def trust(directory, *lines):
    (directory / "trusted").write_text("\n".join(lines) + "\n")
