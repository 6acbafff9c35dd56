"""The client through which views call the members."""

from django.conf import settings

from node import BlockingClient

client = BlockingClient.from_environment(seeds=settings.TENURE_SEEDS)  # connects at the first call
