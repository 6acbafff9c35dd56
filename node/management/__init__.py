"""The HTTP API and the Prometheus metrics."""

from node.aliases import old_names

__getattr__ = old_names(__name__)
