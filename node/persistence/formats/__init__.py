"""node.persistence.formats."""
