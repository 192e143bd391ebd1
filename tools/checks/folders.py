#!/usr/bin/env python3
"""Checks that every folder with source files has a short README.md: what the folder owns, what it
must not know, and where to start reading."""

import os
import sys

from common import finish, read, walk

SOURCE = (".cc", ".h", ".py", ".java", ".ts")
TOPS = ("src", "include", "testing", "bench", "tools", "schema", "deploy", "web", "java")
MIN_LINES, MAX_LINES = 3, 40


def check(root):
    files = [p for top in TOPS if os.path.isdir(os.path.join(root, top)) for p in walk(root, top)]
    folders = sorted({os.path.dirname(p) for p in files if p.endswith(SOURCE)})
    findings = []
    for folder in folders:
        readme = f"{folder}/README.md"
        if not os.path.isfile(os.path.join(root, readme)):
            findings.append(f"{readme}: missing")
            continue
        lines = len([l for l in read(root, readme).splitlines() if l.strip()])
        if not MIN_LINES <= lines <= MAX_LINES:
            findings.append(f"{readme}: {lines} lines; a folder's README has {MIN_LINES} to {MAX_LINES}")
    return findings, len(folders)


if __name__ == "__main__":
    finish("folders", *check(sys.argv[1] if len(sys.argv) > 1 else "."))
