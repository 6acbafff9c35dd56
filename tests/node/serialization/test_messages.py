"""`@message` and the registry of wire names."""

from __future__ import annotations

import dataclasses

import pytest

from node.errors import MessageError
from node.serialization.messages import message, message_class
from node.serialization.registry import Ask, answer_annotation, wire_name


@message("test.message.point")
class Point:
    x: int
    y: int = 0


def test_message_is_a_frozen_dataclass_with_slots() -> None:
    point = Point(1)
    assert point == Point(1, 0)
    assert hash(point) == hash(Point(1, 0))
    assert not hasattr(point, "__dict__")
    with pytest.raises(dataclasses.FrozenInstanceError):
        point.x = 2  # type: ignore[misc]


def test_wire_name_and_class_map_to_each_other() -> None:
    assert message_class("test.message.point") is Point
    assert wire_name(Point) == "test.message.point"
    assert message_class("test.message.nobody") is None
    assert wire_name(int) is None


def test_subclass_does_not_inherit_the_wire_name() -> None:
    class Derived(Point):
        pass

    assert wire_name(Derived) is None


def test_duplicate_wire_name_error_names_both_classes() -> None:
    with pytest.raises(MessageError, match=r"test_messages\.Point.*test_messages\..*Other"):

        @message("test.message.point")
        class Other:
            pass

    assert message_class("test.message.point") is Point


def test_same_class_imported_again_replaces_itself() -> None:
    def load() -> type:
        @message("test.message.reloaded")
        class Reloaded:
            x: int

        return Reloaded

    first, second = load(), load()
    assert message_class("test.message.reloaded") is second
    assert wire_name(first) == "test.message.reloaded"  # its instances can still be sent


@pytest.mark.parametrize("name", ["", " a", "a b", "é", "a" * 129, ".a", "a\n"])
def test_bad_name_is_refused(name: str) -> None:
    with pytest.raises(MessageError, match="wire name"):
        message(name)


def test_answer_type_is_found_through_bases() -> None:
    @message("test.message.base_ask")
    class Base(Ask[int]):
        pass

    class Derived(Base):
        pass

    assert answer_annotation(Derived) is int
    assert answer_annotation(Point) is None


def test_decorator_without_a_name_shows_the_usage() -> None:
    with pytest.raises(MessageError, match=r"write @message\('some\.name'\)"):

        @message  # type: ignore[arg-type]
        class Nameless:
            pass
