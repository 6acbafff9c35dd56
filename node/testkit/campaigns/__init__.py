"""Seeded fault campaigns behind `tenure simulate`.

Start at `command.py`, then `partition.py`, `sharded.py` or `persistence.py`. A random seed
reproduces a run, and the checks must detect each injected bug, such as those of `sabotage.py`.
"""
