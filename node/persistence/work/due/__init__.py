"""node.persistence.work.due."""
