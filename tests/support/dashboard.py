"""Reads the dashboard of real members, over HTTP or in a browser."""

import re
import urllib.request

from bench.harness.ports import free_ports
from tests.processes import dashboard_app

WAIT_S = 90.0


def get(member, path):
    """Return the response's headers and body, or None while the member does not serve."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(f"http://{member.http}{path}", timeout=WAIT_S) as response:
            return response.headers, response.read()
    except OSError:
        return None


class Shop:
    """Members with leases, of which only `shop-3` serves HTTP, and a browser tab."""

    def __init__(self, members, page):
        self.members, self.page, self.ports = members, page, free_ports(5)
        members.poll_s = 0.2

    def start(self, name):
        lease = f"sqlite://{self.members.directory}/leases.db"
        flags = ["--cluster-name", "shop", "--protection", "downing+lease", "--lease", lease]
        flags += ["--down-after-s", "120"]  # a paused member stays in the table
        member = self.members.start(
            name,
            port=self.ports[len(self.members.members)],
            seeds=self.ports[:2],
            app=f"{dashboard_app.__name__}:setup",
            http=name == "shop-3",
            arguments=[*flags, "--lease-ttl-s", "6", "--acquire-retry-interval-s", "0.5"],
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
