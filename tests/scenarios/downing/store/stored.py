"""A cluster under the strategy `store`, which fails its test if two instances overlap."""

from dataclasses import replace

from node.control.leases.membership_record import decode
from node.testkit.subject import Subject
from tests.scenarios.downing.changing import Changing

STORE = {"protection": "downing", "downing": "store", "lease": "sqlite:leases.db"}
DISCOVERED = {**STORE, "discovery": "lease"}
FOUNDER = {"found": True, "seeds": (), "discovery": "seeds"}
TICK_S = 0.25


class Stored(Changing):
    """`own_settings` has the settings in which single nodes differ."""

    def __init__(self, seed, nodes, settings=STORE, own_settings=None, **options):
        self.own_settings = own_settings or {}
        super().__init__(seed, nodes, settings, **options)
        self.record_name = f"{self.settings.cluster_name}/membership"

    def __exit__(self, *error):
        super().__exit__(*error)
        assert self.log.overlaps() == []

    def settings_of(self, where):
        return replace(super().settings_of(where), **self.own_settings.get(self[where].name, {}))

    def host(self, system):
        arguments = (self.log, "subject", TICK_S)
        system.cluster.singleton.start(type_name="subject", actor=Subject, args=arguments)

    def begin(self):
        self.settle()
        return self.now

    @property
    def names(self):
        return [node.name for node in self.running]

    @property
    def record(self):
        return decode(self.lease_store.store.peek(self.record_name))

    def cut_store(self, names):
        self.lease_store.cut_off |= set(names.split())

    def ready(self, name):
        return self[name].call(self.system(name).ready)

    def until_takeover(self, within_s):
        count = len(self.log.instances)
        self.run_until(lambda: len(self.log.instances) > count, within_s=within_s)

    def assert_whole(self, size):
        """The running members form one cluster of that size, and the singleton acts."""
        assert len(self.running) == size, self.downed
        assert {len(node.view.members) for node in self.running} == {size}
        assert set(self.record.members) == {node.view.self_id.uid for node in self.running}
        assert len(self.acting) == 1
