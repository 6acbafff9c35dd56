"""The ask latency of a client, as a ratio to a member's."""
