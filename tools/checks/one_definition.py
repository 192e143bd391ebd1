#!/usr/bin/env python3
"""Checks that each class name is defined only once per namespace. If two files define lockstep::X,
both compile and link without a warning, but one then runs the other's constructors and
destructors."""

import re
import sys

from common import finish, read, walk, without_comments

ANONYMOUS = re.compile(r"^namespace \{$.*?^\}  // namespace$", re.MULTILINE | re.DOTALL)
NAMESPACE = re.compile(r"^namespace ([\w:]+) \{", re.MULTILINE)
# Matches only at the start of a line: an indented definition is nested in a class.
DEFINITION = re.compile(r"^(?:struct|class|enum class|union) (?:alignas\([^)]*\) )?(\w+)(?: final)?(?: :[^;{]*)?\s*\{", re.MULTILINE)


def definitions(text):
    # Strip anonymous namespaces before comments: the comment after the closing brace marks their end.
    text = without_comments(ANONYMOUS.sub(lambda match: "\n" * match.group(0).count("\n"), text))
    spaces = [(match.start(), match.group(1)) for match in NAMESPACE.finditer(text)]
    for match in DEFINITION.finditer(text):
        around = [name for start, name in spaces if start < match.start()]
        if around:
            yield f"{around[-1]}::{match.group(1)}", text.count("\n", 0, match.start()) + 1


def check(root):
    findings, first = [], {}
    files = [p for p in walk(root) if p.startswith(("src/", "bench/", "testing/")) and p.endswith((".h", ".cc"))]
    # A class in testing/ must not clash with one in the product. Classes in different test folders
    # may share a name.
    for path in sorted(files, key=lambda p: (p.startswith("testing/"), p)):
        is_test = path.startswith("testing/")
        for name, line in definitions(read(root, path)):
            if name in first:
                findings.append(f"{path}:{line}: {name} is defined in {first[name]} too")
            elif not is_test:
                first[name] = path
    return findings, len(files)


if __name__ == "__main__":
    finish("one_definition", *check(sys.argv[1] if len(sys.argv) > 1 else "."))
