"""lease.connections."""
