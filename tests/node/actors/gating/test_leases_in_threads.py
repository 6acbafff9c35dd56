"""What the manual says about a lease that a thread reads."""

import asyncio
import threading

from lease import Lease, LeaseSettings, MemoryStore
from node import Actor, ActorSystem
from tests.docs.pages import quoted
from tests.support.waiting import until


async def test_only_the_token_tells_a_thread_that_its_lease_was_acquired_again():
    lease = Lease(MemoryStore(), LeaseSettings(name="report", owner="me", ttl_s=600))
    advice = quoted("docs/blocking-code.md", r"lease\.check_alive\(\) and")
    assert await lease.acquire()
    names = {"lease": lease, "token": lease.token}
    assert await asyncio.to_thread(eval, advice, names)
    await lease.release()
    assert not await asyncio.to_thread(lease.check_alive)
    assert await lease.acquire()
    assert await asyncio.to_thread(lease.check_alive)
    assert not await asyncio.to_thread(eval, advice, names)
    await lease.close()


class Backend:
    def __init__(self):
        self.threads = set()

    async def acquire(self):
        return True

    def release(self):
        pass

    def check_alive(self):
        self.threads.add(threading.current_thread())
        return True

    def on_lost(self, handler):
        pass


class Leader(Actor):
    def __init__(self, authorities):
        authorities.append(self.context.authority)


async def test_held_asks_a_custom_backend_on_the_calling_thread():
    backend, authorities = Backend(), []
    async with ActorSystem(port=0, found=True) as system:
        start = system.cluster.singleton.start
        start(type_name="leader", actor=Leader, args=(authorities,), lease=backend)
        await until(lambda: authorities)
        assert backend.threads == {threading.current_thread()}
        assert await asyncio.to_thread(lambda: authorities[0].held)
        assert len(backend.threads) == 2
