"""The ZeroMQ implementation of `Transport`.

Start at `transport.py`, then `links.py` (sending) and `listener.py` (receiving). No address leaves
loopback without keys or `insecure`. Only `sharing.py` lets another thread use a socket.
"""
