"""The ZeroMQ implementation of `Transport`."""
