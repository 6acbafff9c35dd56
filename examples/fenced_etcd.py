"""A fenced write to the etcd that stores the lease: only the current holder can make it.

etcd compares the fencing token in the writing transaction, so no other state is needed.
"""

from __future__ import annotations

import base64

import aiohttp

from lease.etcd import EtcdStore


async def put(url: str, store: EtcdStore, name: str, token: int, key: str, value: str) -> bool:
    """Put `key` if `token` still holds the lease `name`. Return False otherwise.

    `url` is the endpoint of `store`, such as http://127.0.0.1:2379.
    """
    put = {"key": _base64(key), "value": _base64(value)}
    transaction = {
        "compare": [store.fence_compare(name, token)],
        "success": [{"request_put": put}],
    }
    async with (
        aiohttp.ClientSession(raise_for_status=True) as session,
        session.post(f"{url}/v3/kv/txn", json=transaction) as answer,
    ):
        return bool((await answer.json()).get("succeeded", False))


def _base64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
