"""Additions to the examples of docs/state.md."""

DAY_S = 86_400
OWED = """
    @node.query
    def owed(self) -> int:
        return self.state
"""
