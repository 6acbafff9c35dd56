"""The production checklist, which `tenure check` and `/check` verify.

Start at `report.py`, which lists the checks. A check that lacks a fact is skipped, and never
passes. A trial of a store leaves nothing behind.
"""
