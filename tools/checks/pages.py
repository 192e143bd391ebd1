#!/usr/bin/env python3
"""Checks Markdown files: no long lines outside tables, and every link and every named file exists.
Also checks that each page and heading exists that a message, a setting or a comment names."""

import os
import re
import sys

from common import finish, read, walk

LONGEST_LINE = 160
FENCED = re.compile(r"^( *)```.*?^\1```", re.DOTALL | re.MULTILINE)
LINK = re.compile(r"\]\(([^)\s]+)\)")
# A file's path from the root of the checkout.
NAMED = re.compile(r"(?<![\w/.~-])((?:bench|deploy|docs|examples|include|schema|src|testing|tools)/[\w./-]+\.[a-z]+)\b")
NAMED_PAGE = re.compile(r"(?<![\w.-])docs/[\w./-]+\.(?:md|yaml)(?:#[\w-]+)?")
# This file names missing pages on purpose.
PLANTED = "tools/checks/planted_test.py"


def blank(match):
    return re.sub(r"[^\n]", "", match[0])


def anchors(page):
    """Returns the anchors of a page's headings."""
    headings = re.findall(r"^#+ +(.*?) *$", FENCED.sub(blank, page), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def broken_link(root, path, target):
    """Returns the problem with a link on the page `path`, or None."""
    if re.match(r"[a-z]+:", target):
        return None
    file, _, anchor = target.partition("#")
    file = os.path.normpath(os.path.join(os.path.dirname(path), file)) if file else path
    if not os.path.exists(os.path.join(root, file)):
        return f"{file} does not exist"
    if anchor and file.endswith(".md") and anchor not in anchors(read(root, file)):
        return f"{file} has no heading #{anchor}"
    return None


def check(root):
    findings = []
    pages = [path for path in walk(root) if path.endswith(".md")]
    for path in pages:
        text = read(root, path)
        for number, line in enumerate(text.splitlines(), 1):
            if len(line) > LONGEST_LINE and not line.lstrip().startswith("|"):
                findings.append(f"{path}:{number}: {len(line)} characters, at most {LONGEST_LINE} outside tables")
        for number, line in enumerate(FENCED.sub(blank, text).splitlines(), 1):
            problems = [broken_link(root, path, target) for target in LINK.findall(line)]
            problems += [f"{name} does not exist" for name in NAMED.findall(line) if not os.path.exists(os.path.join(root, name))]
            findings += [f"{path}:{number}: {problem}" for problem in problems if problem]
    for path in walk(root):
        if not path.endswith(".md") and path != PLANTED:
            findings += [f"{path}: {problem}" for name in NAMED_PAGE.findall(read(root, path)) if (problem := broken_link(root, "README.md", name))]
    return findings, len(pages)


if __name__ == "__main__":
    finish("pages", *check(sys.argv[1] if len(sys.argv) > 1 else "."))
