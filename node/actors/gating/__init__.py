"""Suspend and cancel the coroutines of an actor that has no authority to run.

Start at `guard.py`, then `scope.py`. Without authority, a coroutine resumes only to be cancelled
and to clean up. The gate itself is `node.actors.authority`.
"""
