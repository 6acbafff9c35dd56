"""Adapters of the libraries that `database` measures. Each runs in its own environment."""
