"""Resolve the seeds to addresses, and keep following those that are DNS names.

A process without a cluster needs the current addresses to decide on a bootstrap. A member needs
them to find a seed that has returned at a new address.
"""

import asyncio
import logging
import socket
from collections.abc import Callable, Sequence

from gossip.events import Address, SeedsResolved
from lease.connections.resolver import look_up
from node.base.addresses import is_dns_name, without_brackets
from node.errors import SettingsError
from node.settings.model import split_seed

logger = logging.getLogger(__name__)

LOOKING_INTERVAL_S = 0.5
MEMBER_INTERVAL_S = 2.0


class SeedResolver:
    """Looks up the seeds of the process that is bound to the numeric address `own_host`."""

    def __init__(self, seeds: Sequence[str], own_host: str) -> None:
        self._seeds = {seed: split_seed(seed) for seed in seeds}
        self._own_host = own_host
        self._addresses: dict[str, list[Address]] = {seed: [] for seed in seeds}
        self._errors: dict[str, str] = {}

    @property
    def has_names(self) -> bool:
        """True if the addresses of a seed can change."""
        return any(is_dns_name(host) for host, _ in self._seeds.values())

    async def start(self) -> SeedsResolved:
        """Look up all seeds for the first time. `follow` retries those that fail."""
        resolved = await self._look_up_all()
        self._log_failures(logging.WARNING, ())
        return resolved

    async def follow(
        self, report: Callable[[SeedsResolved], None], is_member: Callable[[], bool]
    ) -> None:
        """Repeat the lookups and report each result, until the task is cancelled."""
        while True:
            await asyncio.sleep(MEMBER_INTERVAL_S if is_member() else LOOKING_INTERVAL_S)
            failed_before = tuple(self._errors)
            report(await self._look_up_all())
            # A name that disappears is normal for a member, for example in a rolling update.
            self._log_failures(logging.INFO if is_member() else logging.WARNING, failed_before)

    async def _look_up_all(self) -> SeedsResolved:
        await asyncio.gather(*map(self._look_up, self._seeds))
        addresses = (address for found in self._addresses.values() for address in found)
        return SeedsResolved(tuple(dict.fromkeys(addresses)), tuple(sorted(self._errors)))

    async def _look_up(self, seed: str) -> None:
        """A name that fails keeps its last addresses: the name service may be at fault."""
        host, port = self._seeds[seed]
        try:
            numbers = await resolve(host)
        except (OSError, UnicodeError) as error:
            self._errors[seed] = str(error)
            return
        self._errors.pop(seed, None)
        # A member listens on one address, so the other half of a dual-stack name never replies.
        same_family = [number for number in numbers if (":" in number) == (":" in self._own_host)]
        self._addresses[seed] = [(number, port) for number in sorted(same_family or numbers)]

    def _log_failures(self, level: int, known: Sequence[str]) -> None:
        for seed, error in self._errors.items():
            if seed not in known:
                logger.log(
                    level,
                    "a seed name does not resolve; the lookup is repeated",
                    extra={"seed": seed, "error": error},
                )


async def resolve(host: str) -> list[str]:
    """Return all numeric addresses of a host in canonical form, IPv4 first.

    Raises OSError or UnicodeError if there is none.
    """
    for family in (socket.AF_INET, socket.AF_INET6):
        try:
            return [socket.inet_ntop(family, socket.inet_pton(family, host))]
        except OSError:
            continue
    answers = await look_up(host, None)
    if not answers:
        raise OSError("the name has no address")
    ordered = sorted(answers, key=lambda answer: answer[0] != socket.AF_INET)
    return list(dict.fromkeys(str(answer[4][0]) for answer in ordered))


async def own_address(host: str) -> str:
    """Return the numeric address to bind for the `host` setting. Raises `SettingsError`."""
    try:
        return (await resolve(without_brackets(host)))[0]
    except (OSError, UnicodeError) as error:
        raise SettingsError(
            f"host={host!r} does not resolve ({error}): use an address of this machine"
        ) from error
