"""How a member finds its cluster: seed addresses and the state directory."""
