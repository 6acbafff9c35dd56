"""The partition benchmark: downing with real members that are isolated, paused or killed."""
