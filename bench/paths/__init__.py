"""The CPU time of common paths in one member, each as a ratio to a baseline of the same run."""
