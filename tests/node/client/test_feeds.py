"""A client key subscribes, on real sockets."""

from tests.node.client.keys import Files
from tests.node.client.support import LONG_S


async def test_a_client_key_publishes_and_subscribes_through_another_member(cluster, tmp_path):
    files = Files(tmp_path)
    host = await cluster.member(cluster_key=files.cluster)
    other = await cluster.member(cluster_key=files.cluster)
    client = await cluster.client(other, client_key=files.client)
    async with (
        host.cluster.topic("news").subscribe(timeout_s=LONG_S) as own,
        client.topic("news").subscribe(timeout_s=LONG_S) as news,
    ):
        await client.topic("news").send("hello", LONG_S)
        assert (await anext(news))[1] == (await anext(own))[1] == "hello"
