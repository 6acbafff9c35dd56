"""Real members of `stalling_app` with default timings, each on an emulated host. Requires root.

The checks use only what the actors did, and exit codes.
"""

import itertools
import json
import signal
import socket
import sys
from contextlib import ExitStack, contextmanager
from typing import NamedTuple

from bench.harness.etcd import EtcdServer
from bench.harness.facts import boottime_s
from bench.harness.namespaces import Hosts
from bench.harness.processes import Process, ProcessGroup, Tail, spawn
from node.network.transport.cluster_key import generate_file
from tests.compat import release
from tests.support import stalling_app
from tests.support.servers.apiserver import ApiServer
from tests.support.servers.postgresql import Postgresql

PORTS = range(25520, 25522)  # of the control lane and the data lane
ACTS = ("constructor", "handler", "task", "callback", "thread", "child")
TIMEOUT_S = 120.0
CALM_S = 2.0


class Event(NamedTuple):
    at_s: float
    kind: str
    member: str
    subject: str
    instance: str
    detail: str


def late_acts(events, kinds=ACTS):
    """Return what instances did after a later instance of their subject had begun to act."""
    newest, seen, late = {}, set(), []
    for each in sorted(event for event in events if event.kind in kinds):
        if each.instance not in seen:
            seen.add(each.instance)
            newest[each.subject] = each.instance
        elif newest[each.subject] != each.instance:
            late.append(each)
    return late


class StallingCluster(ProcessGroup):
    """Members are known by the number of their host. The store has a host of its own.

    `store` is the kind of lease store, or None for seeds. `settings` go to every member.
    """

    poll_s = 0.1

    def __init__(
        self, directory, size=3, *, store="sqlite", subjects="plain/0", key=False, **settings
    ):
        super().__init__(directory)
        self.size, self.subjects, self.events, self.members = size, subjects.split(), [], {}
        self.hosts = Hosts(size + 2)  # with one for a newcomer
        self.stack = ExitStack()  # a fault that is entered here lasts until the end
        self._store, self._key, self._settings = store, key, settings
        self._tail = Tail(directory / "events")

    def __enter__(self):
        with self.stack as stack:
            stack.enter_context(self.hosts)
            if self._store:
                self._settings["store"] = self._start_store()
            else:
                self._settings["seeds"] = f"{self.hosts.addresses[0]}:{PORTS[0]}"
            if self._key:
                generate_file(self.directory / "key")
                self._settings["cluster_key"] = self.directory / "key"
            else:
                self._settings["insecure"] = "true"
            self.stack = stack.pop_all()
        return self

    def _start_store(self):
        address, enter = self.hosts.addresses[-1], self.stack.enter_context
        with self.hosts.inside(-1):
            if self._store == "postgresql":
                return enter(Postgresql(tcp=True, address=address)).url("schema=stalls")
            if self._store == "kubernetes":
                api = ApiServer(self.directory, address)
                self.stack.callback(api.stop)
                return api.start().store_url(api.token_file("member", api.service_token()))
            if self._store == "etcd":
                etcd = EtcdServer(self.directory, "etcd", 2379, 2380, address=address)
                self.stack.callback(etcd.kill)
                etcd.start([etcd], ["--unsafe-no-fsync"])
                etcd.wait()
                return f"etcd://{address}:2379"
        return f"sqlite://{self.directory}/store.db"

    def close(self):
        with self.stack:
            (self.directory / "events.closed").touch()  # ends the actors' subprocesses
            print(self.logs())  # noqa: T201 - pytest shows it on failure
            super().close()

    # Members

    def start(self, number, *, source=release.ROOT, embedded=False):
        """Start a member, with the code in `source`."""
        name = f"m{number}.{len(self.processes)}"
        settings = self._settings | {
            "cluster_name": "stalls",
            "name": name,
            "host": self.hosts.addresses[number],
            "port": PORTS[0],
            "data_port": PORTS[1],
            "state_dir": self.directory / f"state-{number}",
        }
        variables = {f"TENURE_{key.upper()}": str(value) for key, value in settings.items()}
        variables |= {"MEMBER": name, "DIRECTORY": str(self.directory)}
        variables |= {"SUBJECTS": " ".join(self.subjects), **release.environment(source)}
        app = stalling_app.__name__
        program = [app] if embedded else ["node", "--app", f"{app}:setup"]
        command = [*self.hosts.prefix(number), sys.executable, "-m", *program]
        log = self.directory / f"{name}.log"
        self.members[number] = Process(name, spawn(command, log, **variables), log)
        self.processes.append(self.members[number])

    def form(self, *, source=release.ROOT, embedded=False):
        """Start all members. The first hosts the singletons, and each entity that is alone."""
        self.start(0, source=source, embedded=embedded)
        self.until_served()
        for number in range(1, self.size):
            self.start(number, source=source)
        self.until_calm()

    def others(self, number):
        return [each for each in range(self.size) if each != number]

    def running(self):
        return {each.name: number for number, each in self.members.items() if each.running}

    def exits(self):
        """Return the exit code of each host's latest member, if it has ended."""
        codes = {number: each.process.poll() for number, each in self.members.items()}
        return {number: code for number, code in codes.items() if code is not None}

    def until_exit(self, number):
        return self.wait_end(self.members[number], TIMEOUT_S)

    # What the actors did

    def poll(self):
        for at_s, *fields in map(str.split, self._tail.read()):
            self.events.append(Event(float(at_s), *fields))

    def since(self, at_s, *kinds):
        """Return the events of these kinds. The file is in order, except for a paused writer."""
        self.poll()
        start = len(self.events)
        while start and max(e.at_s for e in self.events[max(0, start - 50) : start]) >= at_s:
            start = max(0, start - 50)
        return [each for each in self.events[start:] if each.at_s >= at_s and each.kind in kinds]

    def until(self, what, condition):
        return self.wait(what, condition, TIMEOUT_S)

    def host_of(self, subject):
        acts = [each for each in self.since(boottime_s() - 30, "task") if each.subject == subject]
        return self.running()[acts[-1].member]

    def until_served(self):
        """Wait until every subject handles a new message from every running member."""
        since_s = boottime_s()

        def is_served():
            assert self.running(), "no member is left"
            served = {(each.subject, each.detail) for each in self.since(since_s, "handler")}
            return served >= set(itertools.product(self.subjects, self.running()))

        self.until("every subject serves every member", is_served)

    def is_calm(self):
        """Return whether the running members have agreed for `CALM_S`, and are the only ones."""
        names, views = self.running(), self.since(boottime_s() - CALM_S - 1, "view")
        views = [each for each in views if each.member in names]
        early = {each.member for each in views if each.at_s < boottime_s() - CALM_S}
        late = {each.member for each in views if each.at_s > boottime_s() - 1}
        # The leader announces an agreement once, so a member behind a failed link never shows it.
        agreed = self.since(boottime_s() - CALM_S - 1, "agreed")
        has_agreed = any(e.member in names and e.at_s < boottime_s() - CALM_S for e in agreed)
        sizes = {each.detail for each in views}
        return has_agreed and early == late == set(names) and sizes == {str(len(names))}

    def until_calm(self):
        """Wait until no fault has further effects, and all is served."""
        self.wait_until(boottime_s() + CALM_S)
        self.until("the members agree", self.is_calm)
        self.until_served()

    def until_successor(self, number, since_s, subject=None):
        """Return when the subject first acted on another host than this."""
        name, subject = self.members[number].name, subject or self.subjects[0]

        def found():
            acts = self.since(since_s, *ACTS)
            return [each for each in acts if each.subject == subject and each.member != name]

        return self.until(f"a successor of {subject}", found)[0].at_s

    def late_acts(self, kinds=ACTS):
        self.poll()
        return late_acts(self.events, kinds)

    # Faults

    def order(self, number, where, how="work", seconds=0, subject=None):
        """Order a stall of `stalling_app.STALLS`. The code of a `route` belongs to no actor."""
        subject = "-" if where == "route" else subject or self.subjects[0]
        name = f"order-{self.members[number].name}-{subject.replace('/', '-')}-{where}"
        (self.directory / "order").write_text(json.dumps([how, seconds]))
        (self.directory / "order").rename(self.directory / name)

    def stall(self, number, *order, **options):
        """Give an order, and wait until the stall has begun."""
        since_s, name = boottime_s(), self.members[number].name
        self.order(number, *order, **options)
        self.until("the stall", lambda: name in {e.member for e in self.since(since_s, "began")})

    def until_resumed(self, since_s):
        """Wait until each stall has ended, or its process has."""

        def have_ended():
            latest = {each.member: each.kind for each in self.since(since_s, "began", "ended")}
            return all(latest.get(name) != "began" for name in self.running())

        self.until("the end of the stalls", have_ended)

    def hold(self, fault, seconds):
        with fault:
            self.wait_until(boottime_s() + seconds)

    @contextmanager
    def paused(self, *numbers):
        for number in numbers:
            self.members[number].signal(signal.SIGSTOP)
        yield
        for number in numbers:
            self.members[number].signal(signal.SIGCONT)

    @contextmanager
    def cut(self, *links):
        """Drop the packets of each `(source, target)`."""
        for link in links:
            self.hosts.cut(*link)
        yield
        for link in links:
            self.hosts.heal(*link)

    def links(self, number):
        return [link for each in self.others(number) for link in ((number, each), (each, number))]

    def isolated(self, number):
        """The member still reaches the store."""
        return self.cut(*self.links(number))

    @contextmanager
    def unplugged(self, number):
        self.hosts.plug(number, connected=False)
        yield
        self.hosts.plug(number, connected=True)

    @contextmanager
    def firewalled(self, *links):
        """Drop the connections that each source makes to its target."""
        with ExitStack() as stack:
            for link in links:
                stack.enter_context(self.hosts.firewall(*link, PORTS))
            yield

    def undialable(self, number):
        return self.firewalled(*((each, number) for each in self.others(number)))

    @contextmanager
    def refused(self, number):
        with ExitStack() as stack:
            for link in self.links(number):
                stack.enter_context(self.hosts.intercept(*link))
            yield

    @contextmanager
    def behind_a_mesh(self, number):
        """A proxy beside each member accepts the connections, and passes nothing on."""
        with self.refused(number), ExitStack() as stack:
            for (source, target), port in itertools.product(self.links(number), PORTS):
                with self.hosts.inside(source):
                    address = (self.hosts.addresses[target], port)
                    stack.enter_context(socket.create_server(address, backlog=1000))
            yield
