"""Actor messaging and death watch between members.

Start at `endpoint.py` for sending and `inbound.py` for receiving; `codec.py` has the format. A
message that cannot be sent fails its ask, or becomes a dead letter.
"""
