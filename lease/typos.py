"""The "did you mean" of every error message."""

from collections.abc import Iterable


def nearest(word: str, known: Iterable[str]) -> str | None:
    """Return the known word most similar to `word`, or None."""
    import difflib  # only errors need it

    return next(iter(difflib.get_close_matches(word, list(known), n=1, cutoff=0.5)), None)
