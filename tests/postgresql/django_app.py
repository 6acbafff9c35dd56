"""Jobs, steps and handlers that query with Django. No retry hides a failure."""

import asyncio
import gc
import multiprocessing
import os
import sys
import threading

from node import DomainError, Entity, Run, command, job


def query(fails: bool = False) -> None:
    from django.db import connection

    with connection.cursor() as cursor:
        cursor.execute("SELECT 1")
    if fails:
        raise DomainError("refused after the query")


def fork_between_queries() -> None:
    """Fork a child with its own connection, and then one that inherits this thread's."""
    child = multiprocessing.get_context("fork").Process(target=query)
    child.start()
    child.join()
    query()
    if not (pid := os.fork()):
        # The thread of an executor would wait for further work, and keep the child alive.
        threading.Timer(0.5, os._exit, [0]).start()
        sys.exit(0)
    os.waitpid(pid, 0)
    query()


class Querier(Entity[None], name="django-querier"):
    @command
    def submit(self, count: int) -> None:
        for number in range(count):
            self.blocking.start(str(number), number % 2 == 1)

    @job(attempts=1, running_max=8)
    def blocking(self, run: Run, fails: bool) -> None:
        query(fails)

    @command
    async def begin(self) -> None:
        await asyncio.to_thread(query)
        self.stepping.enqueue("steps")

    @job(attempts=1)
    async def stepping(self, run: Run) -> None:
        await run.step("query", asyncio.to_thread, query)

    @command
    async def fork(self) -> None:
        await asyncio.to_thread(fork_between_queries)
        self.forking.start("fork")

    @job(attempts=1)
    def forking(self, run: Run) -> None:
        fork_between_queries()


def setup(system):
    import django
    from django.conf import settings

    is_pooled = os.environ["POOL"] == "pool"
    database = {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": "app",
        "CONN_HEALTH_CHECKS": True,
        "CONN_MAX_AGE": 0 if is_pooled else None,
        "OPTIONS": {"application_name": "django", "pool": is_pooled and {"min_size": 2}},
    }
    settings.configure(DATABASES={"default": database})
    django.setup()
    gc.disable()  # a collection would close the leaked connections
    system.host(Querier)
