"""The side of feeds that runs where the actor does: publishing, storage and presence."""
