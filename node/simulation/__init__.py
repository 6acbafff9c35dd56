"""Seeded fault campaigns behind `python -m node simulate`."""
