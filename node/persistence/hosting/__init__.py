"""node.persistence.hosting."""
