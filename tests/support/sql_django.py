"""Try Django's connection, in a process of its own. The arguments are a URL and its settings."""

import asyncio
import json
import sys

import django
import pytest
from django.conf import settings
from django.db import connection, transaction

from node import BlockingClient
from tests.support.sql_app import Book, billed
from tests.support.sql_drivers import member, send_blocking, values_of


def write(sql, text: str) -> int:
    with sql.cursor() as cursor:
        cursor.execute("INSERT INTO invoices VALUES (%s)", [text])
        return cursor.execute("SELECT count(*) FROM invoices").fetchone()[0]


def send(client):
    with connection.cursor() as cursor:
        cursor.execute("CREATE TABLE invoices (text text)")
    with pytest.raises(TypeError, match="autocommit"):
        client.send_in(connection, client.entities(Book)["django"].add.message(92))
    send_blocking(client, "django", connection, transaction.atomic, transaction.atomic)


async def main(url, cluster):
    async with member(url, cluster=cluster) as system:
        await asyncio.to_thread(send, BlockingClient(seeds=["127.0.0.1:1"], cluster_name=cluster))
        step = await billed(
            system, lambda run: run.transaction("a", transaction.atomic, write, "%")
        )
        sys.stdout.write(f"{await values_of(system, 'django')} {step}\n")


if __name__ == "__main__":
    settings.configure(DATABASES={"default": json.loads(sys.argv[3])})
    django.setup()
    asyncio.run(main(*sys.argv[1:3]))
