"""The sharding benchmark: entity overhead, rolling restarts, crashes and lease loss."""
