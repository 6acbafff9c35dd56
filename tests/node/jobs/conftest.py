"""A world with one local system."""

from tests.node.persistence.conftest import world

__all__ = ["world"]
