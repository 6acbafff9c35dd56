"""The stored forms of results and exceptions. All are part of the journal's format.

Start at `results.py` or `exceptions.py`. Both store the names of classes, so a class of tenure that
moves needs a row in `first_modules.py`.
"""
