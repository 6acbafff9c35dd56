"""Storage for persistent actors: the journal contract and its stores. It handles bytes only."""
