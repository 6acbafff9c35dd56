"""Idempotency keys and the stored outcomes of keyed messages."""
