"""Helpers shared by all checks: they list our files, strip comments and strings from C++ source, and
report findings."""

import os
import re
import sys

EXCLUDED = {".git", "build", ".cache", "node_modules", "__pycache__"}


def walk(root, *tops):
    """Returns the sorted paths, relative to root, of all files under `tops` (default: the whole
    checkout). An entry of `tops` may also be a single file."""
    found = [os.path.normpath(top) for top in tops if os.path.isfile(os.path.join(root, top))]
    for top in tops or ("",):
        for folder, folders, files in os.walk(os.path.join(root, top)):
            folders[:] = sorted(f for f in folders if f not in EXCLUDED)
            found += [os.path.relpath(os.path.join(folder, f), root) for f in files if f not in EXCLUDED]
    return sorted(found)


def read(root, path):
    with open(os.path.join(root, path), encoding="utf-8", errors="replace") as file:
        return file.read()


_CODE = re.compile(
    r"""//[^\n]*|/\*.*?\*/|R"(?P<d>[^(\s]*)\(.*?\)(?P=d)"|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])+'""",
    re.DOTALL,
)


def without_comments(text):
    """Blanks out comments and the content of literals, and keeps line numbers and include lines."""

    def blank(match):
        piece = match.group(0)
        line_start = text.rfind("\n", 0, match.start()) + 1
        if text[line_start:match.start()].lstrip().startswith("#"):
            if piece.startswith('"'):
                return piece
        # A digit separator (1'000'000) looks like the start of a character literal.
        if piece.startswith("'") and match.start() and text[match.start() - 1].isalnum():
            return piece
        return "\n" * piece.count("\n") + " "

    return _CODE.sub(blank, text)


_INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]', re.MULTILINE)


def includes(text):
    """Returns (line, name, is_quoted) for each include."""
    return [
        (text.count("\n", 0, m.start(2)) + 1, m.group(2), m.group(1) == '"')
        for m in _INCLUDE.finditer(text)
    ]


def finish(name, findings, checked):
    """Prints the findings and exits with 1 if there are any. A check that read no files also fails."""
    for finding in findings:
        print(finding)
    if not checked:
        print(f"{name}: found nothing to check")
        sys.exit(1)
    if findings:
        print(f"{name}: {len(findings)} finding(s)")
        sys.exit(1)
