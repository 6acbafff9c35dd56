"""Copy a stopped cluster's journal between stores, row by row and without decoding its data."""
