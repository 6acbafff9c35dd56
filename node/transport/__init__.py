"""Connections between members: framing, handshake, outboxes and keys."""
