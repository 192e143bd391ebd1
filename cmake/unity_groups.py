#!/usr/bin/env python3
"""Groups source files that can be compiled as one unit.

Reads one path per line and prints each file's group number, in the same order. No two files in a group define the same name at the top level of
an unnamed namespace, so each file may use its own short names. The only exception is an alias with identical text.
"""

import re
import sys

# A full group compiles in about 20 s, which is the rebuild time after a change to any of its files.
MAX_IN_GROUP = 21
MAX_TESTS_IN_GROUP = 8
UNNAMED = re.compile(r"^namespace \{\n(.*?)^\}  // namespace$", re.DOTALL | re.MULTILINE)
TYPE = re.compile(r"(?:template\s*<.*>\s*)?(?:struct|class|enum class|enum|union|concept)\s+(\w+)")
ALIAS = re.compile(r"(?:using|namespace)\s+(\w+)\s*=")
NAMED = re.compile(r"([A-Za-z_]\w*)\s*(?:\(|\{|=|\[|;)")
PLAIN_ENUM = re.compile(r"^enum\s+\w+[^{;]*\{(.*?)\}", re.DOTALL | re.MULTILINE)


def names(text: str) -> dict[str, str | None]:
    """Maps each name to its source line if that line may be repeated, otherwise to None."""
    found: dict[str, str | None] = {}
    for block in UNNAMED.findall(text):
        for values in PLAIN_ENUM.findall(block):
            found |= dict.fromkeys(re.findall(r"\b(k\w+)", values))
        for line in block.splitlines():
            if not line or not (line[0].isalpha() or line[0] == "[") or line.startswith(("static_assert", "TEST", "INSTANTIATE_TEST")):
                continue
            if match := TYPE.match(line) or ALIAS.match(line) or NAMED.search(line.replace("alignas(", "")):
                found[match[1]] = line if line.startswith("using ") and line.endswith(";") else None
    return found


def groups(paths: list[str], scale: int = 1) -> list[int]:
    """`scale` multiplies the sizes of the groups."""
    numbers: list[int] = []
    taken: list[dict[str, str | None]] = []
    for path in paths:
        with open(path, encoding="utf-8") as file:
            own = names(file.read())
        limit = scale * (MAX_TESTS_IN_GROUP if path.endswith("_test.cc") else MAX_IN_GROUP)
        fitting = (number for number, others in enumerate(taken)
                   if numbers.count(number) < limit and all(line is not None and others[name] == line for name, line in own.items() if name in others))
        numbers.append(next(fitting, len(taken)))
        if numbers[-1] == len(taken):
            taken.append({})
        taken[numbers[-1]] |= own
    return numbers


if __name__ == "__main__":
    print(*groups(sys.stdin.read().split()), sep="\n")
