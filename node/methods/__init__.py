"""Method calls: each declared method becomes a message class, and each call an ask."""
