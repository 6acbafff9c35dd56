"""The lease store of simulated clusters."""

# A world replaces the store, so nothing connects to this address. An SQLite URL would not do,
# because `Settings` requires its directory to be writable.
STORE_URL = "etcd://127.0.0.1:1"
