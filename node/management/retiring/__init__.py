"""A member's side of `tenure journal erase-type`. Start reading at `route.py`.

A member does the work, because the journal alone does not show whether a type is hosted, and only
a limit's ledger can free its permits.
"""
