"""Method calls in an open loop, against real members on PostgreSQL."""
