"""Messages between processes.

`transport/` has the frames and keys, `zeromq/` the sockets, and `remote/` the messages of actors on
them. Start at `remote/endpoint.py`. Who is a member is decided in `node.control`.
"""
