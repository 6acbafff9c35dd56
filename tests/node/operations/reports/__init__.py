"""Reports, failover timing and the cluster overview."""
