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
_MODULES = ("commands", "elements", "finished", "freshness", "inspection", "requests", "work")
FILES = {
    "/": ("index.html", "text/html"),
    "/dashboard/script": ("dashboard.js", "text/javascript"),
    **{f"/dashboard/{name}": (f"{name}.js", "text/javascript") for name in _MODULES},
    "/dashboard/style": ("dashboard.css", "text/css"),
    "/dashboard/icon": ("icon.svg", "image/svg+xml"),
}


@functools.cache
def page_file(path: str) -> Answer:
    """Return the file that is served at `path`."""
    name, content_type = FILES[path]
    content = files("node.management").joinpath("static", name).read_bytes()
    return Answer(200, content, f"{content_type}; charset=utf-8")
