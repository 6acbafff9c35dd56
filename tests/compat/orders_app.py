"""`python -m tests.compat.orders_app SEED KEY:ITEM:NOTE...` posts orders, and prints the replies.

The note is filled from a header. A refusal prints its status. The members run this module too.
"""

import asyncio
import sys
from typing import Annotated

from node import Client, Entity, command


class Orders(Entity[int], name="compat-orders", shard_count=1):
    @command
    def add(self, item: str, note: str) -> int:
        self.state += 1
        return self.state


async def main(seed, *orders):
    import httpx
    from fastapi import FastAPI, Header

    from node.web import router

    async def user():
        return "ann"

    async def note(x_note: Annotated[str, Header()]):
        return x_note

    app, client = FastAPI(), Client(seeds=[seed], connect_timeout_s=120)
    app.include_router(router(client, Orders, expose=[Orders.add], user=user, fill={"note": note}))
    http = httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://app")
    async with client, http:
        for key, item, text in (each.split(":") for each in orders):
            headers = {"idempotency-key": key, "x-note": text}
            response = await http.post("/compat-orders/x/add", json={"item": item}, headers=headers)
            print(response.text if response.is_success else response.status_code)  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
