"""An actor with a durable map, shared by the tests of maps."""

from dataclasses import dataclass, field

from node import Ask, DurableMap, message, on
from tests.node.persistence.instance.glances import Glancing
from tests.node.persistence.wallets import Holder


@dataclass
class Line:
    text: str
    tags: list[str] = field(default_factory=list)


@message("notebook.do", idempotency_key="key")
class Do(Ask[None]):
    code: str
    key: str | None = None


@message("notebook.see", read_only=True)
class See(Ask[object]):
    code: str = "[self.state, {key: line.text for key, line in self.lines.items()}]"


class Blank(Holder[int], Glancing):
    line = Line

    @on(Do)
    def do(self, command):
        exec(command.code, {"self": self, "Line": self.line})

    @on(See)
    def see(self, query):
        return eval(query.code, {"self": self})


def notebook(key=int, value=Line):
    return type("Notebook", (Blank,), {"lines": DurableMap[key, value](), "line": value})


Notebook = notebook()
FILL = Do("self.lines.update({1: Line('a'), 2: Line('b')})")
FILLED = [0, {1: "a", 2: "b"}]


@dataclass
class Untagged:
    text: str
