#!/usr/bin/env python3
"""Keeps the classes of src/ small enough to read, by limiting their functions."""

import re
import sys
from collections.abc import Iterator

from common import finish, read, walk, without_comments

MAX_FUNCTIONS = 42
CLASS = re.compile(r"(?<!enum )\b(?:class|struct) (?:alignas\([^)]*\) )?([\w:]+)(?: final)?(?:\s*:[^;{]*)?\s*\{")
LITERAL = re.compile(r'"(?:\\.|[^"\\\n])*"|(?<!\w)\'(?:\\.|[^\'\\\n])+\'')
NOT_A_FUNCTION = re.compile(r"= (?:delete|default)|\b(?:using|static_assert|friend|struct|class|enum)\b")


def members(text: str, start: int) -> Iterator[str]:
    """Yields the declarations of the class whose body begins at `start`, without anything in braces."""
    depth, member = 0, ""
    for character in text[start:]:
        depth += (character == "{") - (character == "}")
        if depth < 0:
            return
        if depth == 0 and character in ";}":
            yield member
            member = ""
        elif depth == 0:
            member += character


def is_function(member: str) -> bool:
    declaration = re.sub(r"template <[^>]*>|alignas\([^)]*\)|operator[^\s(]+", "", member)
    while (shorter := re.sub(r"<[^<>]*>", "", declaration)) != declaration:
        declaration = shorter
    head, parenthesis, _ = declaration.partition("(")
    return bool(parenthesis) and "=" not in head and not NOT_A_FUNCTION.search(declaration)


def check(root: str) -> tuple[list[str], int]:
    files = [path for path in walk(root, "src") if path.endswith((".h", ".cc")) and not path.endswith(("_test.cc", "_test.h"))]
    findings = []
    for path in files:
        text = LITERAL.sub('""', without_comments(read(root, path)))
        for match in CLASS.finditer(text):
            count = sum(map(is_function, members(text, match.end())))
            if count > MAX_FUNCTIONS:
                line = text.count("\n", 0, match.start()) + 1
                findings.append(f"{path}:{line}: {match[1]} has {count} functions, at most {MAX_FUNCTIONS}")
    return findings, len(files)


if __name__ == "__main__":
    finish("sizes", *check(sys.argv[1] if len(sys.argv) > 1 else "."))
