"""The side of feeds that runs in a subscribing process, which is a member or a client."""
