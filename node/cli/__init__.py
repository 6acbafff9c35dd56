"""The command line: `python -m node` and its subcommands."""

from node.aliases import old_names

__getattr__ = old_names(__name__)
