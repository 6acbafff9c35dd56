"""Local health awareness (Lifeguard, 2018, section IV-A) and an estimate of packet loss."""

LOSS_WEIGHT = 0.1
LOSS_USUAL = 0.1
LOSS_PATIENCE = 6.0
STARTS_AT = 3


class LocalHealth:
    """A `score` from 0 (healthy) to `score_max`. Each point lengthens probes by one interval.

    It starts at `STARTS_AT`, because a new process is busy joining, perhaps on a busy host. `loss`
    is the moving share of answered round-robin probes whose ack was late or indirect. It stays near
    0 in a healthy network, even if single members fail.
    """

    def __init__(self, score_max: int) -> None:
        self.score = min(STARTS_AT, score_max)
        self.loss = 0.0
        self._score_max = score_max

    @property
    def factor(self) -> int:
        """The multiplier of the probe interval and the ack timeout."""
        return self.score + 1

    @property
    def is_good(self) -> bool:
        """True if this node is healthy enough to quarantine others."""
        return self.score <= 1

    def better(self) -> None:
        """Record a successful probe."""
        self.score = max(0, self.score - 1)

    def worse(self, by: int = 1) -> None:
        """Record missed nacks, a delay of our own, or an accusation that we had to refute."""
        self.score = min(self._score_max, self.score + by)

    def answered(self, in_time: bool) -> None:
        """Update `loss` with a round-robin probe that was answered."""
        self.loss += LOSS_WEIGHT * ((not in_time) - self.loss)

    @property
    def patience(self) -> float:
        """The multiplier of suspicion timeouts: a lossy network also delays refutations."""
        return 1.0 + LOSS_PATIENCE * max(0.0, self.loss - LOSS_USUAL)
