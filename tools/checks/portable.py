#!/usr/bin/env python3
"""Checks that the repository contains nothing machine-specific: no absolute paths to a work tree or
home directory, and no host names of package registries or mirrors (apt, Maven and npm have their
own settings for those). The product must not wait on a clock that depends on the compiler's build."""

import re
import sys

from common import finish, read, walk

BINARY = (".png", ".webp", ".jpg", ".ico", ".gz", ".zst", ".bin", ".jar", ".woff2")
# The patterns are built from pieces so that this file does not match itself.
FORBIDDEN = [
    (re.compile(r"(?<![\w.$}])/(?:" + "|".join(["work", "home", "root", "Users"]) + r")/\w"), "absolute path"),
    (re.compile("|".join([
        r"pkg\." + "dev", r"artifact" + "registry", r"repo1?\." + r"maven\.", r"deb\." + r"debian\.org",
        r"registry\." + "npmjs", r"registry\." + "yarnpkg", r"files\." + "pythonhosted", r"proxy\." + r"golang\.org",
    ]), re.IGNORECASE), "host of a package registry"),
]
FORBIDDEN_IN_PRODUCT = [(re.compile(r"\bstd::(?:condition_variable|timed_mutex) \w+;"), "its timeouts may follow the wall clock; use base/threads/condition.h")]


def check(root):
    findings = []
    files = [p for p in walk(root) if not p.endswith(BINARY)]
    for path in files:
        is_product = path.startswith("src/") and "_test." not in path
        for number, line in enumerate(read(root, path).splitlines(), 1):
            for pattern, what in FORBIDDEN + (FORBIDDEN_IN_PRODUCT if is_product else []):
                match = pattern.search(line)
                if match:
                    findings.append(f"{path}:{number}: {what}: {match.group(0)}")
    return findings, len(files)


if __name__ == "__main__":
    finish("portable", *check(sys.argv[1] if len(sys.argv) > 1 else "."))
