"""`system.cluster`: membership and administration."""

from node.aliases import old_names

__getattr__ = old_names(__name__)
