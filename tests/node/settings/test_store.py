"""`store` supplies discovery, the lease store and, for PostgreSQL, the journal."""

import tempfile
from dataclasses import replace

import pytest

from node import Settings, SettingsError
from node.settings.loader import load_settings

POSTGRESQL = "postgresql://app:s3cret@db.example/app"
SQLITE = f"sqlite://{tempfile.gettempdir()}/tenure-store.db"  # the directory must be writable


def supplied(settings):
    return settings.discovery, settings.lease, settings.journal


def test_store_supplies_the_settings_that_are_not_set():
    assert supplied(Settings(port=1, store=POSTGRESQL)) == ("lease", POSTGRESQL, POSTGRESQL)
    assert supplied(Settings(port=1, store=SQLITE)) == ("lease", SQLITE, "sqlite:journal.db")
    assert Settings(store=SQLITE, protection="downing+lease").leases_singletons
    assert "s3cret" not in repr(Settings(store=POSTGRESQL))


def test_explicit_settings_win_even_if_they_equal_the_default():
    flags = {"discovery": "seeds", "lease": SQLITE, "journal": "sqlite:journal.db"}
    assert supplied(load_settings(flags, {"TENURE_STORE": POSTGRESQL})) == tuple(flags.values())


def test_replacing_the_store_replaces_what_it_supplied():
    assert replace(Settings(store=POSTGRESQL), store=SQLITE) == Settings(store=SQLITE)
    assert replace(Settings(), store=POSTGRESQL) == Settings(store=POSTGRESQL)


@pytest.mark.parametrize(
    ("values", "text"),
    [
        ({"store": ""}, "store=''"),
        ({"store": "memory:"}, "store='memory:'"),
        ({"store": "mysql://app:s3cret@db/app"}, "store='mysql://"),
        ({"discovery": "dns"}, "discovery='dns'"),
        ({"discovery": "lease"}, "needs a lease store"),
        ({"min_contacts": 0}, "min_contacts=0"),
        ({"min_contacts": 2, "store": SQLITE}, "min_contacts=2"),
    ],
)
def test_invalid_values_are_named(values, text):
    with pytest.raises(SettingsError, match=text) as raised:
        Settings(**values)
    assert "s3cret" not in str(raised.value)
