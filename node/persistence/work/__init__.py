"""The operations that concern every kind of stored work, and so have to know them all.

Start at `handles.py`, which handlers use, or at `commands.py`, which operators use. `rows.py` lists
the kinds. Jobs are in `node.jobs`, and the other kinds in `node.storage.work`.
"""
