#!/usr/bin/env python3
"""Checks that the programs use nothing of glibc and Linux that the release archive's older headers lack: old_glibc.py SYSROOT [ROOT]

Building the archive takes many minutes. This check takes seconds: it lists the functions and constants that only this machine's headers
declare, and looks for them in our sources. It does not notice a change in another library, or in the compiler."""

import os
import re
import subprocess
import sys

from common import finish, includes, read, walk, without_comments

SHIPPED = ("src", "include", "bench", "testing/launch")
SYSTEM_FOLDERS = ("arpa/", "asm/", "linux/", "net/", "netinet/", "sys/")
CONSTANT = re.compile(r"\b[A-Z][A-Z0-9]*_\w+|\b[A-Z][A-Z0-9]+\b")
FUNCTION = re.compile(r"(?<![\w.])(?<!->)([a-z]\w*)\s*\(")
DEFINED = re.compile(r"^#define (\w+)", re.MULTILINE)


def names_in(text: str) -> set[str]:
    return {*CONSTANT.findall(text), *FUNCTION.findall(text)}


def declared_by(headers: set[str], *options: str) -> set[str]:
    source = "".join(f"#include <{header}>\n" for header in sorted({"stddef.h", *headers}))
    command = ["c++", *options, "-x", "c", "-D_GNU_SOURCE", "-E", "-dD", "-P", "-"]
    return names_in(subprocess.run(command, input=source, stdout=subprocess.PIPE, text=True, check=True).stdout)


def c_header(name: str) -> str:
    """<cstdlib> stands for <stdlib.h>."""
    return re.sub(r"^c(\w+)$", r"\1.h", name)


def check(sysroot: str, root: str) -> tuple[list[str], int]:
    def is_in_sysroot(name: str) -> bool:
        return os.path.isfile(os.path.join(sysroot, "usr/include", c_header(name)))

    texts = {path: without_comments(read(root, path)) for path in walk(root, *SHIPPED) if path.endswith((".h", ".cc")) and not path.endswith("_test.cc")}
    included = {path: includes(text) for path, text in texts.items()}
    headers = {c_header(name) for names in included.values() for _, name, is_quoted in names if not is_quoted and is_in_sysroot(name)}
    too_new = declared_by(headers) - declared_by(headers, f"--sysroot={sysroot}")
    findings = []
    for path, text in texts.items():
        findings += [f"{path}:{line}: the archive's system headers lack <{name}>" for line, name, is_quoted in included[path]
                     if not is_quoted and name.startswith(SYSTEM_FOLDERS) and not is_in_sysroot(name)]
        missing = names_in(text) & too_new
        # A file may bring its own definition, as base/os/linux_numbers.h does.
        for own in (text, *(texts.get(f"src/{name}", "") for _, name, _ in included[path])) if missing else ():
            missing -= set(DEFINED.findall(own))
        for number, line in enumerate(text.splitlines() if missing else (), 1):
            findings += [f"{path}:{number}: the archive's system headers lack {name}; see src/base/os/linux_numbers.h" for name in sorted(names_in(line) & missing)]
    return findings, len(texts)


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    finish("old-glibc", *check(sys.argv[1], sys.argv[2] if len(sys.argv) > 2 else "."))
