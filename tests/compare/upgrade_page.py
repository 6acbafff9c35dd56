"""Write the table of changed behaviour in docs/upgrading.md from the intended differences."""

from tests.compare.intended import read_changes
from tests.compat.release import ROOT

PAGE = ROOT / "docs" / "upgrading.md"
BEGIN = "<!-- begin: written by `python -m tests.compare.upgrade_page` -->\n"
END = "<!-- end -->\n"


def updated(page, changes):
    before, _, rest = page.partition(BEGIN)
    _, end, after = rest.partition(END)
    if not end:
        raise ValueError(f"the page has no place for the table: add the lines\n{BEGIN}{END}")
    return before + BEGIN + _table(changes) + END + after


def _table(changes):
    if not changes:
        return ""
    rows = [("Changed behaviour", "Why", "What to do"), ("---",) * 3]
    rows += [(each.what, each.reason, each.advice) for each in changes]
    return "\n" + "".join(f"| {' | '.join(map(_cell, row))} |\n" for row in rows) + "\n"


def _cell(text):
    return " ".join(text.split()).replace("|", r"\|")


if __name__ == "__main__":
    PAGE.write_text(updated(PAGE.read_text(), read_changes()))
