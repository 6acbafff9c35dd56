"""What the members host, for `tenure --app proj.member`."""

import os

import django

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "proj.settings")
django.setup()  # must precede the import of any model

from billing.actors import Billing, Forecast, Nightly, Relay, Statement  # noqa: E402

__all__ = ["Billing", "Forecast", "Nightly", "Relay", "Statement"]  # the members host these
