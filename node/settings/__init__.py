"""A member's settings, and loading them from flags, the environment and TOML."""

from node.aliases import old_names

__getattr__ = old_names(__name__)
