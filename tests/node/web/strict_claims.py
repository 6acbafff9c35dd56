"""The application of `claims.py` behind strict routers. It also runs under uvicorn."""

import contextlib
from typing import Annotated

from fastapi import Depends, FastAPI, Header

from node import Client
from node.web import router
from tests.node.web.claims import CALLS, Budget, Claim, anyone, current_user


async def reference(
    user: Annotated[str, Depends(current_user)], idempotency_key: Annotated[str, Header()]
) -> str:
    return f"{user}/{idempotency_key}"


def application(client, *more, user=current_user, **options):
    app, fill = FastAPI(**options), {"user": current_user, "reference": reference}
    app.include_router(router(client, Claim, expose=[*CALLS, *more], user=user, fill=fill))
    app.include_router(router(client, Budget, expose=[Budget.spend], public=True))
    return app


def served():
    """The factory for uvicorn. Its guard needs the cluster."""
    client = Client.from_environment(connect_timeout_s=120)

    async def user() -> str:
        return await client.entities(Claim)["ann"].own_id()

    @contextlib.asynccontextmanager
    async def lifespan(_app):
        async with client:
            yield

    app = application(client, Claim.news, user=user, lifespan=lifespan)
    app.get("/", include_in_schema=False)(anyone)  # the origin of the browser's page
    return app
