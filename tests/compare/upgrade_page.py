"""Write a section of docs/upgrading.md for each intended change, in the place for its risk."""

from tests.compare.intended import RISKS, read_changes
from tests.compat.release import ROOT

PAGE = ROOT / "docs" / "upgrading.md"
BEGIN = "<!-- begin {risk}: written by `python -m tests.compare.upgrade_page` -->\n"
END = "<!-- end -->\n"


def updated(page, changes):
    for risk in RISKS:
        begin = BEGIN.format(risk=risk)
        before, _, rest = page.partition(begin)
        _, end, after = rest.partition(END)
        if not end:
            raise ValueError(f"the page has no place for the sections: add the lines\n{begin}{END}")
        sections = "".join(_section(each) for each in changes if each.risk == risk)
        page = f"{before}{begin}\n{sections}{END}{after}"
    return page


def _section(change):
    return f"#### {change.heading}\n\n{change.what}\n{change.reason}\n\n{change.advice.strip()}\n\n"


if __name__ == "__main__":
    PAGE.write_text(updated(PAGE.read_text(), read_changes()))
