"""Connections between members: framing, handshake, outboxes and keys.

Start at `interface.py`, which `node.network.zeromq` and the simulator implement; `wire.py` has the
format. A frame's size is limited before it is read, and an invalid frame affects nothing else.
"""
