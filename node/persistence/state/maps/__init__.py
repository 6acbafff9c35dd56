"""The durable map of a `DurableActor`: entries that are stored one by one beside its state."""
