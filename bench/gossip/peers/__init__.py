"""The member program of each implementation in the process experiments."""
