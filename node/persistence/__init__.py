"""Persistent actors: event sourcing on a journal, with fencing, receipts and reminders."""
