"""Copy a stopped cluster's journal between stores, row by row and without decoding its data.

Start at `copier.py`, or at `sqlite_files.py` for backups. Only what `tables.py` lists is copied, so
a new table of the journal needs a row there.
"""
