"""The two kinds of state: how each is recovered, checked and stored."""
