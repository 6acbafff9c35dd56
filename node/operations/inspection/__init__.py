"""List and describe actors, for `tenure entities` and `tenure inspect`.

The member that serves a request sends *inquiries* to the members, and merges their replies into a
document of docs/http-api.md. Reading starts no entity and claims no stream. A reply's size and the
work between two awaits are bounded.

Start at `topics.py`. `inspector.py` sends the inquiries of `actor_inquiries.py`, and
`node.operations.responder` receives them.
"""
