"""The HTTP API, the dashboard, Prometheus metrics and tracing.

Start at `routes.py` or `metrics.py`. Every POST route is authorized by `auth.py`, and application
data is shown only with the token.
"""

from node.aliases import old_names

__getattr__ = old_names(__name__)
