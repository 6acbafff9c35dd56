"""Deliver webhooks in order per endpoint, with a rate limit, retries over hours and a replay.

Run it with `python -m node --processes 3 --app examples.webhooks.actors:setup`.
"""
