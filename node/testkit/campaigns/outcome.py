"""What a simulation reports about one seed."""

from dataclasses import dataclass, field


@dataclass(slots=True)
class Run:
    """The outcome of one seed."""

    seed: int
    kind: str
    nodes: int
    violations: list[str] = field(default_factory=list)
    covered: set[str] = field(default_factory=set)
    takeovers_s: list[float] = field(default_factory=list)  # from the first fault
    acts_s: float | None = None  # from the last fault until one instance acted
    well_s: float | None = None  # and until the views had converged too
    is_empty: bool = False  # the strategy downed every member
