"""Projections: singletons that pass a type's events to a handler, and store their position.

Start at `runner.py`; `tables.py` is the built-in projection into SQL tables. With a store, a page
is committed only together with its position (`positions.py`).
"""
