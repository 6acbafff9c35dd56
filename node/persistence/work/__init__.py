"""Stored work: reminders, schedules, jobs and the outbox.

Start at `pending.py`, which drives the retries and backoffs that `life_cycle.py` decides. Work has
no effect before its commit is durable, and its row stays until a later commit ends it.
"""
