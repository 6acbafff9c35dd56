"""Message registration, field checks and the msgpack representation."""
