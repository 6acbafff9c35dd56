"""Clients, which call singletons and entities without being members, and the members' gateway."""

from node.aliases import old_names

__getattr__ = old_names(__name__)
