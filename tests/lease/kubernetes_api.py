"""Read and write Lease objects without the store, and script an API server's replies."""

from __future__ import annotations

import ssl
from typing import Any

import aiohttp
from aiohttp import web

from tests.support.servers import apiserver, fake_apiserver

LEASES = f"/apis/coordination.k8s.io/v1/namespaces/{apiserver.NAMESPACE}/leases"


class Raw:
    """A plain HTTP client."""

    def __init__(self, url: str, token: str) -> None:
        self._url = url
        self._headers = {"Authorization": f"Bearer {token}"}

    async def __call__(self, method: str, name: str = "", body: Any = None, **query: Any) -> Any:
        context = ssl.create_default_context()
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        path = f"{self._url}{LEASES}{'/' + name if name else ''}"
        async with (
            aiohttp.ClientSession() as session,
            session.request(
                method, path, json=body, headers=self._headers, ssl=context, params=query
            ) as response,
        ):
            return response.status, await response.json()


def lease_object(name: str, **spec: Any) -> dict[str, Any]:
    return {
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "metadata": {"name": name},
        "spec": {"holderIdentity": "x", "leaseDurationSeconds": 3, **spec},
    }


def answering(status: int, body: str = "", **headers: str) -> fake_apiserver.Fault:
    return lambda request: web.Response(status=status, text=body, headers=headers)
