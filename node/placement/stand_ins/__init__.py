"""Let another member answer for a persistent singleton or entity while its host is silent.

A stand-in claims the stream like any instance, so the journal alone keeps it safe. A wrong choice
in this package costs one recovery. The placement of shards and singletons knows nothing of it.

Start at `service.py`, then `lookout.py` and `diversion.py`.
"""
