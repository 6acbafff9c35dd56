"""Check the outcome of a failed link between two members."""

from __future__ import annotations

from node import TenureError
from tests.scenarios.downing.replaced import DowningWithStore
from tests.scenarios.subject import Entry


def ordered(names, strategy="keep-majority"):
    """A cluster whose members joined in this order, so that the first one hosts."""
    first, *rest = names.split()
    world = DowningWithStore(" ".join(sorted([first, *rest])), strategy, absent=" ".join(rest))
    for name in rest:
        world.join(name)
    assert world.ready() == first
    return world


def is_answered(world, name):
    """Ask the singleton from this member."""
    try:
        world.run(world.refs[name].ask(Entry(), 2.0), node=name)
    except TimeoutError, TenureError:
        return False
    return True


def check_downed(world, name):
    world.until_gone(name, within_s=40)
    assert world.codes(name) == {10}
    world.check_recovers(within_s=20)
    assert world.living == " ".join(node.name for node in world.nodes if node.name != name)
    assert all(is_answered(world, each) for each in world.living.split())
