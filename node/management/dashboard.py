"""The dashboard's static files, and the headers that confine what a browser does with them."""

from __future__ import annotations

import functools
from importlib.resources import files

from node.management.messages import Answer

SECURITY_HEADERS = {
    # Trusted Types make the browser refuse any string that a script tries to insert as markup.
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
        "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
        "require-trusted-types-for 'script'; trusted-types 'none'"
    ),
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
}
_FILES = {
    "/": ("index.html", "text/html"),
    "/dashboard/script": ("dashboard.js", "text/javascript"),
    "/dashboard/elements": ("elements.js", "text/javascript"),
    "/dashboard/inspection": ("inspection.js", "text/javascript"),
    "/dashboard/work": ("work.js", "text/javascript"),
    "/dashboard/style": ("dashboard.css", "text/css"),
    "/dashboard/icon": ("icon.svg", "image/svg+xml"),
}


@functools.cache
def page_file(path: str) -> Answer:
    """Return the file that is served at `path`."""
    name, content_type = _FILES[path]
    content = files("node.management").joinpath("static", name).read_bytes()
    return Answer(200, content, f"{content_type}; charset=utf-8")
