"""A member's external dependencies: clock, randomness, transport and stores.

Start at `interface.py`; `real.py` implements it for production. What a member takes from here can
be simulated, so that a random seed reproduces its run.
"""
