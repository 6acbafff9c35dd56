"""Development settings. With PGDATABASE and libpq's other variables, the site uses PostgreSQL."""

import os
from pathlib import Path

BASE_DIR = Path(__file__).resolve().parent.parent
SECRET_KEY = "only for this example"
ALLOWED_HOSTS = ["127.0.0.1", "localhost"]
INSTALLED_APPS = ["billing"]
ROOT_URLCONF = "proj.urls"
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
TIME_ZONE = "Europe/Berlin"

TENURE_SEEDS = os.environ.get("TENURE_SEEDS", "127.0.0.1:25520").split(",")

SQLITE = {
    "ENGINE": "django.db.backends.sqlite3",
    "NAME": BASE_DIR / "db.sqlite3",
    "OPTIONS": {"transaction_mode": "IMMEDIATE", "timeout": 30},  # writers wait for each other
    "TEST": {"NAME": BASE_DIR / "test.sqlite3"},  # in memory, they would fail instead
}
POSTGRESQL = {
    "ENGINE": "django.db.backends.postgresql",
    "NAME": os.environ.get("PGDATABASE"),
    "OPTIONS": {"options": "-c idle_in_transaction_session_timeout=15s"},
}
DATABASES = {"default": POSTGRESQL if POSTGRESQL["NAME"] else SQLITE}

LOGGING = {"version": 1, "disable_existing_loggers": False}  # keeps tenure's loggers
