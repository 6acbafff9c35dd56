"""`ActorSystem`: assembles a member, starts it and shuts it down."""

from node.aliases import old_names

__getattr__ = old_names(__name__)
