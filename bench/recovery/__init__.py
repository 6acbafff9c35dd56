"""Recovery from a fault with many entity types and little CPU."""
