"""Transactions, and the group commit that makes them durable."""
