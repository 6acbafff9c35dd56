"""The stored form of events, states and receipts, and the migrations between their versions.

Start at `records.py`, or at `state_forms.py`, which applies the migrations of `upgrades.py` for all
readers. What any release has stored stays readable.
"""
