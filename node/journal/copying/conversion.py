"""What changes between the rows of the source and those of its copy. It does no I/O."""

from collections.abc import Collection, Sequence

from node.journal.copying.tables import COLUMNS, Row


class Omission:
    """Leaves out the streams with these (type name, entity id), of any cluster.

    Pass it the tables in their order.
    """

    def __init__(self, names: Collection[tuple[bytes, bytes]]) -> None:
        self._names = names
        self._type_names: dict[int, bytes] = {}
        self._streams: set[int] = set()

    def apply(self, table: str, rows: list[Row]) -> list[Row]:
        """Return the rows to keep."""
        if table == "types":
            self._type_names.update((type_id, name) for type_id, _, name in rows)
        if table == "streams":
            for stream, type_id, entity_id, *_ in rows:
                if (self._type_names.get(type_id), entity_id) in self._names:
                    self._streams.add(stream)
        if table == "streams" or COLUMNS[table].startswith("stream "):
            return [row for row in rows if row[0] not in self._streams]
        return rows


class Renumbering:
    """Gives new positions to types that had their own, for a store where all share one sequence.

    One gap covers all old positions, so a reader that has one is sent back to 0. Pass it the tables
    in their order.
    """

    def __init__(self, bounds: Sequence[Row]) -> None:
        self._types = [type_id for type_id, _, _ in bounds]
        self._trimmed = sorted(type_id for type_id, _, floor in bounds if floor)
        self._start = max((newest for _, newest, _ in bounds), default=0) + 1
        self._used = len(self._trimmed)  # their floors come first

    def apply(self, table: str, rows: list[Row]) -> list[Row]:
        """Return the rows with their new positions."""
        match table:
            case "streams":  # an epoch is a recent clock, and so past any position that was lost
                self._start = max(self._start, *(row[3] for row in rows), 0)
            case "readers":
                return [(type_id, name, 0) for type_id, name, _ in rows]
            case "erasures" | "events":  # erasures come first, as the events that they erased did
                first = self._start + self._used + 1
                self._used += len(rows)
                return [(*row[:2], at, *row[3:]) for at, row in enumerate(rows, first)]
            case "gaps":
                return []
            case "bounds":
                floors = {type_id: at for at, type_id in enumerate(self._trimmed, self._start + 1)}
                return [(row[0], self._start + self._used, floors.get(row[0], 0)) for row in rows]
        return rows

    def gaps(self) -> list[Row]:
        """Return the rows that replace those of `gaps`."""
        return [(type_id, self._start, 0) for type_id in self._types]
