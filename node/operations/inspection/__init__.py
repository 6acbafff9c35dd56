"""List, describe and repair actors and their stored work, for the HTTP API.

The member that serves a request sends *inquiries* to the members, and merges their replies into a
document of docs/http-api.md. Reading starts no entity and claims no stream. A reply's size and the
work between two awaits are bounded.

Start at `topics.py`, then follow one row. `responder.py` receives every inquiry.

    Subject      Sender         Requests and replies  What replies
    Actors       inspector.py   actor_inquiries.py    responder.py, stored.py, work.py
    Stored work  work_desk.py   work_inquiries.py     troubles.py, commanding.py
    States       state_desk.py  state_inquiries.py    states.py
"""
