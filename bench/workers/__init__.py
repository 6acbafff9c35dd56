"""Worker processes: what they cost, and whether one ever acts beside its actor's successor."""
