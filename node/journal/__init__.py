"""Storage for persistent actors: the journal contract and its stores. It handles bytes only.

Start at `store.py`, the contract, which `conformance.py` tests. A stream has one history,
because the journal refuses every commit with an earlier epoch than its latest claim.
"""
