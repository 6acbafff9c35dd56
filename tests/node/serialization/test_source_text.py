"""A function's source text is its own, or None."""

import functools
import linecache

from node.serialization.source_text import source_text


def double(number):
    return 2 * number


def test_a_function_in_a_file_has_its_text_even_if_it_is_wrapped():
    generated = functools.wraps(double)(eval("lambda number: number"))
    for function in (double, functools.cache(double), generated):
        assert source_text(function) == "def double(number):\n    return 2 * number\n"


def test_a_generated_function_does_not_get_the_text_of_other_code(monkeypatch):
    command = "import app\n"
    monkeypatch.setitem(linecache.cache, "<string>", (len(command), None, [command], "<string>"))
    generated = eval("lambda number: number")
    assert source_text(generated) is None
    assert source_text(functools.cache(generated)) is None
