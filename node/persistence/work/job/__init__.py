"""node.persistence.work.job."""
