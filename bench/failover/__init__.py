"""The failover benchmark: each protection level against each fault."""
