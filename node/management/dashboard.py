"""The dashboard's static files, and the headers that confine what a browser does with them."""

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
# Read before the join: later, no descriptor may be free, or a deploy may have removed the files.
_STATIC = files("node.management") / "static"
_CONTENTS = {name: (_STATIC / name).read_bytes() for name, _ in FILES.values()}


def page_file(path: str) -> Answer:
    """Return the file that is served at `path`."""
    name, content_type = FILES[path]
    return Answer(200, _CONTENTS[name], f"{content_type}; charset=utf-8")
