"""The running persistent actor. `node.storage` has what it stores, and `node.jobs` its jobs.

Start at `actor.py` (the API), then `instance/` (one actor) and `service.py` (one member). Each
message is one atomic commit, and none of its output leaves before that commit is durable.
"""
