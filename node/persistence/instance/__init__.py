"""node.persistence.instance."""
