"""A simulated cluster of tenants, with an operator who runs `tenure state`."""

import json

from tests.node.persistence.tenants import Releases
from tests.support.work_commands import Operator


class StateEditor(Releases):
    def __init__(self, world, tmp_path, *fixtures):
        super().__init__(world, tmp_path)
        self.fixtures = tmp_path, *fixtures

    def deploy(self, source):
        super().deploy(source)
        self.run = Operator(self.world, "a", *self.fixtures).run

    def get(self, name):
        return json.JSONDecoder().raw_decode(self.run("state", "get", f"migrated/{name}"))[0]

    def set(self, name, document, *arguments, **options):
        path = self.path.with_name("state.json")
        path.write_bytes(document if type(document) is bytes else json.dumps(document).encode())
        return self.run("state", "set", f"migrated/{name}", str(path), *arguments, **options)
