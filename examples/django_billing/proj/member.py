"""What the members host, for `tenure --app proj.member`."""

import os

import django

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "proj.settings")
django.setup()

from billing.actors import Billing, Nightly, Relay, Statement  # noqa: E402 - needs django.setup()

__all__ = ["Billing", "Nightly", "Relay", "Statement"]  # the members host these
