"""Actor messaging and death watch between members."""

from node.aliases import old_names

__getattr__ = old_names(__name__)
