"""A sustained load on a large journal, and the ceilings that more members do not raise."""
