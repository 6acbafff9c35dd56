"""Clients, which call singletons and entities without being members, and the members' gateway."""
