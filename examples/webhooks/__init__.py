"""Deliver webhooks in order per endpoint, with a rate limit, retries over hours and a replay.

Run it with `tenure dev webhooks.actors`, in the directory that contains webhooks/.
"""
