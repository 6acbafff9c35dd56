"""Cluster singletons: elect a host and confirm that no other instance runs. Start at `machine`."""
