"""Seeded fault campaigns behind `tenure simulate`."""
