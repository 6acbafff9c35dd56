"""What the members host, for `tenure --app proj.member`."""

import os
from urllib.parse import quote

import django
from django.db import connection

from node import SqlOutbox

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "proj.settings")
django.setup()  # must precede the import of any model

from billing.actors import Billing, Forecast, Nightly, Statement  # noqa: E402

ACTORS = [Billing, Forecast, Nightly, Statement]


def setup(system):
    for actor in ACTORS:
        system.host(actor)
    system.host(SqlOutbox, database_url())  # for `send_in` and `run.transaction`


def database_url():  # in a test, that of the test database
    db = connection.settings_dict
    if connection.vendor == "sqlite":
        return f"sqlite:{db['NAME']}"
    given = [key for key in ("HOST", "PORT", "USER", "PASSWORD") if db[key]]
    query = "&".join(f"{key.lower()}={quote(str(db[key]))}" for key in given)
    return f"postgresql:///{quote(db['NAME'])}?{query}"
