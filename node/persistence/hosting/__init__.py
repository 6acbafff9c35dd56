"""Decide whether this member may host a persistent type.

Start at `hosted_types.py`, or at `journal_choice.py` for whether this is the right journal. The
hosts of a type share one journal (`agreement.py`) in one database (`same_database.py`), one
deployment (`deployment.py`) and one version (`peer_versions.py`), and can commit (`fitness.py`).
"""
