#!/usr/bin/env python3
"""Checks the external symbols of each engine object file against an allowlist, and reports
floating-point instructions.

    purity_objects.py LIBRARY.a [ALLOWED.txt]

ALLOWED.txt contains lines of `object-pattern symbol-pattern` (shell patterns for demangled names; #
starts a comment). A symbol that another object of the same library defines is always allowed. An
unused line is also a finding, which keeps the list minimal. The list is written for x86-64, so
unused lines are reported only on that architecture.

To check a library for another architecture, set NM, OBJCOPY and OBJDUMP to its tools.
"""

import fnmatch
import os
import re
import subprocess
import sys
import tempfile

from common import finish

# Scalar and packed floating-point arithmetic, conversions and comparisons of SSE/AVX, and all of
# x87. Moves, shuffles and bit operations such as "ps" and "pd" are not included, because compilers
# use them to copy and clear integers.
X86_FLOAT = re.compile(
    r"^v?(?:add|sub|mul|div|sqrt|min|max|round|rcp|rsqrt|hadd|hsub|addsub|dp|u?comi|cmp\w*)[sp][sd]$"
    r"|^v?f(?:n?m(?:add|sub)\w*)$|^v?cvt\w+$|^f(?:add|sub|mul|div|ld|ild|st|ist|com|ucom|sqrt|abs|chs|xch|sin|cos|ptan|patan|yl2x|2xm1|prem|rndint|scale)\w*$")
# On arm64 all such instructions start with "f" or convert to floating point. fmov only copies bits.
ARM_FLOAT = re.compile(r"^f(?!mov$)\w+$|^[su]cvtf$")
FLOAT_OF_FORMAT = {"elf64-x86-64": X86_FLOAT, "elf64-littleaarch64": ARM_FLOAT}
# On arm64, long double arithmetic calls compiler runtime functions such as __addtf3.
FLOAT_FUNCTION = re.compile(r"^__[a-z]+tf[a-z]*\d?$")


def run(tool, *arguments):
    return subprocess.run([os.environ.get(tool.upper(), tool), *arguments], check=True, capture_output=True, text=True).stdout


def plain(library, folder):
    """Returns a copy of the library without link-time optimisation sections, which nm would
    otherwise read instead of the machine code."""
    copy = os.path.join(folder, os.path.basename(library))
    run("objcopy", "--wildcard", "-R", ".gnu.lto_*", "-R", ".gnu.debuglto_*", library, copy)
    return copy


def members(library):
    """Returns object name → (undefined, defined) demangled symbols."""
    objects, current = {}, None
    for line in run("nm", "-C", "--format=posix", library).splitlines():
        header = re.match(r"^.*\[(.+)\]:$", line)
        if header:
            current = objects.setdefault(header.group(1), (set(), set()))
            continue
        # Fields: name, type and, for defined symbols, value and size. Demangled names may contain
        # spaces.
        parts = re.match(r"^(.*?) ([A-Za-z])(?: [0-9a-f]+(?: [0-9a-f]*)?)?\s*$", line)
        if parts and current is not None:
            name, kind = parts.groups()
            current[0 if kind in "Uwv" else 1].add(name)
    return objects


def format_of(library: str) -> str:
    """Returns objdump's name for the architecture of the first object, or "" if there is no object."""
    found = re.search(r"file format (\S+)", run("objdump", "-f", library))
    return found[1] if found else ""


def float_instructions(library, file_format):
    if file_format not in FLOAT_OF_FORMAT:
        return [f"{os.path.basename(library)}: holds no machine code of x86-64 or arm64"]
    findings, where, function, instructions = [], "", "", 0
    for line in run("objdump", "-d", "-C", "--no-show-raw-insn", library).splitlines():
        if line.endswith(f"file format {file_format}"):
            where = line.split(":")[0]
        elif line.endswith(">:"):
            function = line.split("<", 1)[1][:-2]
        else:
            parts = line.split("\t")
            if len(parts) >= 2:
                instructions += 1
                words = parts[1].split()
                if words and FLOAT_OF_FORMAT[file_format].match(words[0]):
                    findings.append(f"{where}: floating point: {words[0]} in {function}")
    if not instructions:
        findings.append(f"{os.path.basename(library)}: holds no machine code to check")
    return findings


def allowed_list(path):
    rules = []
    with open(path, encoding="utf-8") as file:
        for number, line in enumerate(file, 1):
            line = line.split("#")[0].strip()
            if line:
                pattern, symbol = line.split(None, 1)
                rules.append((number, pattern, symbol))
    return rules


def matches(symbol, pattern):
    # Brackets are part of C++ names such as operator new[], not sets of characters.
    return fnmatch.fnmatchcase(symbol, pattern.replace("[", "[[]"))


def check(library, allowed_path):
    with tempfile.TemporaryDirectory() as folder:
        return check_plain(plain(library, folder), allowed_path)


def check_plain(library, allowed_path):
    objects = members(library)
    rules = allowed_list(allowed_path)
    inside = set().union(*(defined for _, defined in objects.values())) if objects else set()
    used, findings = set(), []
    for name, (undefined, _) in sorted(objects.items()):
        for symbol in sorted(undefined - inside):
            hits = [number for number, pattern, rule in rules
                    if fnmatch.fnmatchcase(name, pattern) and matches(symbol, rule)]
            used.update(hits)
            if FLOAT_FUNCTION.match(symbol):
                findings.append(f"{name}: floating point: function {symbol}")
            elif not hits:
                findings.append(f"{os.path.basename(library)}[{name}]: needs {symbol}")
    file_format = format_of(library)
    for number, pattern, rule in rules:
        if number not in used and file_format == "elf64-x86-64":
            findings.append(f"{allowed_path}:{number}: unused allowlist entry: {pattern} {rule}")
    findings += float_instructions(library, file_format)
    return findings, len(objects)


if __name__ == "__main__":
    here = os.path.dirname(os.path.abspath(__file__))
    finish("purity_objects", *check(
        sys.argv[1], sys.argv[2] if len(sys.argv) > 2 else os.path.join(here, "engine_symbols.txt")))
