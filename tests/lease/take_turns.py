"""Acquire and release one lease 20 times, and print each holding."""

import asyncio
import contextlib
import json
import sys
import time
from pathlib import Path

import lease
from lease import Lease, LeaseSettings, LeaseUnavailableError, from_url


async def main(url):
    store = from_url(url)
    held = Lease(store, LeaseSettings(name="turns", owner="member", ttl_s=10.0))
    source = str(Path(lease.__file__).parents[1])
    sys.stdout.write(json.dumps({"source": source, "identity": store.identity}) + "\n")
    sys.stdout.flush()
    sys.stdin.readline()
    turns = []
    async with asyncio.timeout(100):
        while len(turns) < 20:
            with contextlib.suppress(LeaseUnavailableError):
                if await held.acquire():
                    began, token = time.monotonic(), held.token
                    await asyncio.sleep(0.01)
                    turns.append((began, time.monotonic(), token))
                    await held.release()
            await asyncio.sleep(0.02)
    await held.close()
    await store.close()
    sys.stdout.write(json.dumps(turns))


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1]))
