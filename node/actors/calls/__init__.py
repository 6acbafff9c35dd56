"""node.actors.calls."""
