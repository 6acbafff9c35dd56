"""Stores for the ids of remembered entities."""
