"""The flags of `downing="store"`, and damage to the record that it keeps."""

import contextlib
import sqlite3

from tests.support.waiting import PATIENCE_S

RECORD = "shop/membership"


def store_flags(url):
    return ["--protection=downing", "--downing=store", f"--lease={url}", "--cluster-name=shop"]


def damage_record(path):
    with contextlib.closing(sqlite3.connect(path, timeout=PATIENCE_S)) as connection, connection:
        connection.execute("UPDATE tenure_leases SET holder = '?' WHERE name = ?", [RECORD])
