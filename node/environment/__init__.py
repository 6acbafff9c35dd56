"""A member's external dependencies: clock, randomness, transport and stores."""

from node.aliases import old_names

__getattr__ = old_names(__name__)
