"""Sharded entities: routing, buffering, lifecycle and passivation."""
