"""List and describe entities without starting them or claiming their streams.

Start at `inspector.py`, which sends inquiries from the member that serves HTTP, then
`responder.py`. A reply's size and the work between two awaits are bounded.
"""
