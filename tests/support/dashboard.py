"""Reads the dashboard of real members, over HTTP or in a browser."""

import contextlib
import functools
import json
import re
import subprocess
import urllib.error
import urllib.request
from pathlib import Path

from bench.harness import programs
from bench.harness.ports import free_ports
from tests.processes import dashboard_app

WAIT_S = 90.0
SCRIPT = Path(dashboard_app.__file__).with_name("dashboard_text.mjs")


@functools.cache
def _opener():
    """Each new one loads the system's certificates, which is too slow for a poll."""
    return urllib.request.build_opener(urllib.request.ProxyHandler({}))


def get(member, path):
    """Return the response's headers and body, or None while the member does not serve."""
    try:
        with _opener().open(f"http://{member.http}{path}", timeout=WAIT_S) as response:
            return response.headers, response.read()
    except urllib.error.HTTPError as refusal:
        refusal.close()
        return None
    except OSError:
        return None


class TextPage:
    """The dashboard's scripts in Node.js, which has no layout."""

    def __init__(self, members, member, process):
        self.members = members
        self.member = member
        self.process = process

    def panels(self, **forms):
        """Submit a text to each named form, and return the text of each panel by its id."""
        print(json.dumps(forms), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def texts(self, selector):
        """Return the text of `#panel` or of `body`, as a browser's page does."""
        panels = self.panels()
        return list(panels.values()) if selector == "body" else [panels[selector.lstrip("#")]]

    def shows(self, panel, text):
        try:
            self.members.wait(f"{panel} shows {text}", lambda: text in self.panels()[panel], WAIT_S)
        except AssertionError as error:
            error.add_note(json.dumps(self.panels(), indent=2))
            raise

    def search(self, text):
        self.panels(search=text)
        self.shows("page", "Overview")
        return self.panels()["page"]


@contextlib.contextmanager
def text_page(members, member, *, data_from=None):
    """`data_from` is another member that gets the page's requests, as behind a load balancer."""
    urls = [f"http://{each.http}/" for each in (member, data_from or member)]
    command = [programs.find("node"), "--experimental-vm-modules", SCRIPT, *urls]
    pipe = subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, encoding="utf-8") as process:
        yield TextPage(members, member, process)


class Shop:
    """Members with leases, of which only `shop-3` serves HTTP, and a browser tab."""

    def __init__(self, members, page):
        self.members, self.page, self.ports = members, page, free_ports(5)
        members.poll_s = 0.2

    def start(self, name, *, app=f"{dashboard_app.__name__}:setup", ttl_s=6):
        lease = f"sqlite://{self.members.directory}/leases.db"
        flags = ["--cluster-name", "shop", "--protection", "downing+lease", "--lease", lease]
        flags += ["--down-after-s", "120", "--no-self-fencing"]  # a paused member stays listed
        member = self.members.start(
            name,
            port=self.ports[len(self.members.members)],
            seeds=self.ports[:2],
            app=app,
            http=name == "shop-3",
            arguments=[*flags, "--lease-ttl-s", str(ttl_s), "--acquire-retry-interval-s", "0.5"],
        )
        self.members.wait(f"{name} is up", lambda: member.address in member.up_members(), WAIT_S)
        return member

    def shows(self, selector, *words):
        """Wait for an element whose text has all the words, and return that text."""

        def found():
            texts = (" ".join(text.split()) for text in self.page.texts(selector))
            return next((text for text in texts if all(word in text for word in words)), None)

        try:
            return self.members.wait(f"{selector} shows {words}", found, WAIT_S)
        except AssertionError as error:
            error.add_note("\n".join(self.page.texts("body")))
            raise

    def token_at(self, host):
        row = self.shows("#singletons tr", "scheduler running " + host, "held, ")
        return int(re.search(r"left (\d+)", row)[1])
