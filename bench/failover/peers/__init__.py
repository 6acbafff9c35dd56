"""Standalone scripts that measure other libraries for `python -m bench failover --peers`.

`SCRIPT ROUNDS` prints a JSON list of the seconds from killing an actor's process to its next reply.
"""
