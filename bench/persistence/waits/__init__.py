"""Jobs that wait: their cost at rest, their wake-ups and their replays."""
