"""The control plane: the combined state machines and the driver that performs their effects.

Start at `core.py`, which is pure, then `driver.py`. The machines do not know each other, and get
their events only through the core.
"""
