"""Adapters of the libraries that the speed part measures. Each runs in its own environment."""
