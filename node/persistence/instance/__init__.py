"""One running persistent actor: its `PersistentExecutor`, and the parts that share it.

Start at `executor.py`. `start.py` recovers an instance, `admission.py` lets a message start, and
`running.py` runs and commits it. No message sees the changes of a handler that has failed.
"""
