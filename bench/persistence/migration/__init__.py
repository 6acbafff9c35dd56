"""`tenure migrate` under load and through a crash."""
