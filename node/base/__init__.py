"""Small modules about the process and its machine, which know nothing of actors or clusters.

Each stands alone. Start at `interpreter.py`, the only module that reads CPython's internals.
"""
