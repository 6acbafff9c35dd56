"""Applications that use a `BlockingClient` inside a server.

`SEED` is a member's address. `STORE`, the URL of the cluster's store, replaces it.
"""

import os

from node import BlockingClient
from tests.node.client.app import Add, Wait

LONG_S = 120.0

if "STORE" in os.environ:
    client = BlockingClient(store=os.environ["STORE"], connect_timeout_s=LONG_S)
else:
    client = BlockingClient(seeds=[os.environ["SEED"]])
counter = client.singleton("counter")


def wsgi(environ, start_response):
    start_response("200 OK", [])
    return [str(counter.ask(Add(1), LONG_S)).encode()]


def django_site():
    from django.conf import settings
    from django.core.wsgi import get_wsgi_application
    from django.db import connection
    from django.http import HttpResponse
    from django.urls import path

    def ask_and_query(request):
        total = counter.ask(Add(1), LONG_S)
        return HttpResponse(str(connection.cursor().execute("select %s", [total]).fetchone()[0]))

    def wait(request):
        os.write(2, b"waiting\n")
        return HttpResponse(client.entities("till")["slow"].ask(Wait(LONG_S), 2 * LONG_S))

    database = {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}
    settings.configure(ROOT_URLCONF=__name__, ALLOWED_HOSTS=["*"], DATABASES={"default": database})
    globals()["urlpatterns"] = [path("", ask_and_query), path("wait", wait)]
    return get_wsgi_application()


def celery_app(folder):
    import celery

    app = celery.Celery(broker="filesystem://")
    folders = ("data_folder_in", "data_folder_out", "control_folder")
    app.conf.broker_transport_options = dict.fromkeys(folders, folder) | {"polling_interval": 0.05}
    app.conf.worker_prefetch_multiplier = 0

    @app.task(name="add")
    def add():
        counter.tell(Add(1), LONG_S)

    return app


if "ASK_AT_IMPORT" in os.environ:
    counter.ask(Add(0), LONG_S)
if "BROKER" in os.environ:
    app = celery_app(os.environ["BROKER"])
