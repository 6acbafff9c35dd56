"""Quote the values in a command that an error, a log or a report suggests.

An id may be an end user's text, so a pasted suggestion must pass it on unchanged and run nothing.
"""

import os
import shlex


def shell_word(value: object) -> str:
    """Quote `value` as one word, which `printable` leaves as it is."""
    text = str(value)
    if text.isprintable():
        return shlex.quote(text)
    # These escapes are POSIX since 2024. A shell without them still sees one quoted word.
    return "$'" + "".join(map(_escaped, text)) + "'"


def shell_option(flag: str, value: object) -> str:
    """Return `--flag VALUE`, or `--flag=VALUE` if a parser would take the value for a flag."""
    return f"{flag}{'=' if str(value).startswith('-') else ' '}{shell_word(value)}"


def shell_command(program: str, *arguments: object, **options: object) -> str:
    """Return a command line. `program` is not quoted, and the option `True` is a switch.

    `shell_command("tenure work cancel", "a b", schedule="-x", all=True)` returns
    `tenure work cancel 'a b' --schedule=-x --all`.
    """
    words = [shell_word(argument) for argument in arguments]
    flags = []
    for name, value in options.items():
        flag = "--" + name.replace("_", "-")
        flags.append(flag if value is True else shell_option(flag, value))
    if any(str(argument).startswith("-") for argument in arguments):
        return " ".join([program, *flags, "--", *words])
    return " ".join([program, *words, *flags])


def _escaped(character: str) -> str:
    if character.isprintable() and character not in "'\\":
        return character
    try:
        encoded = os.fsencode(character)
    except UnicodeError:  # no argument can hold it
        encoded = b"?"
    return "".join(f"\\{byte:03o}" for byte in encoded)
