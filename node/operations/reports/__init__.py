"""What members record about themselves, and how one member collects that from all of them.

Start at `report.py`, then `overview.py`, which merges the reports. A report's size is bounded, and
none is sent unless a member asks for it.
"""
