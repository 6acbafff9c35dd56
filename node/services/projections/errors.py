"""The error of projections."""

from node.errors import TenureError


class ProjectionError(TenureError):
    """A projection cannot continue, be rebuilt or be removed, or its handler broke a rule."""
