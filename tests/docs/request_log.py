"""Install the web application of the manual's request log."""

import shutil
from pathlib import Path

from examples.restore import request_log
from examples.restore import resend as script
from tests.docs.pages import block

PAGE, BACKUPS = "docs/fastapi.md", "docs/journal-stores.md"


def web_source(routes=""):
    """Return the tutorial's `web.py` with the log, and with other `routes` if they are given."""
    tutorial = "".join(block(PAGE, "web").splitlines(keepends=True)[:-1])
    if routes:
        tutorial = tutorial.replace("from carts import Cart\n", "")
    return tutorial + routes + block(PAGE, "log")


def install_web(routes):
    Path("web.py").write_text(web_source(routes))
    for module in (request_log, script):
        shutil.copy(module.__file__, ".")
