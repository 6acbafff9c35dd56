"""Show, repair and migrate stored states, for `tenure state` and `tenure migrate`.

Start at `state_desk.py`, which sends the inquiries of `state_inquiries.py`. `states.py` answers
them.
"""
