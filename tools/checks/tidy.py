#!/usr/bin/env python3
"""Runs clang-tidy on all of our .cc files, one process per core, and caches which files are clean.

    tidy.py [--analyzer] [--fix] [--each] [--build DIR] [--jobs N] [FILE|FOLDER…]

Files are linted in units of several (tidy_units.py). A unit does not show an include that only
another of its files needs. With --each, --fix or named files, each file is linted alone.

A unit is checked again only if a file, a header that it includes directly (ours, or one generated
from the schema), the lint settings or its compile flags have changed; the cache key is a hash of
all of these. Indirect includes are ignored: they rarely change a finding, and any change in
src/base would invalidate the whole cache.

The static analyzer takes longer than all other checks together, so it runs only with --analyzer, and
then alone. It skips tests, where it would spend most of the run on gtest's macros. In other
files, its time per function is limited.

misc-include-cleaner reports unused includes. A missing
include is not reported if another header provides the name, but --fix adds it.
"""

import argparse
import concurrent.futures
import hashlib
import itertools
import json
import os
import re
import shlex
import subprocess
import sys

from common import includes, read, without_comments
from tidy_units import COMPILE_ERROR, JoinedFile, units_of

TIDY = "clang-tidy-22"
CLANG_HEADERS = "/usr/lib/llvm-22/include"
PLUGIN = "tools/checks/own_code.cc"
HEADERS = r"(^|/)(src|include|bench|testing)/.*"
# Each unit parses its headers again, so the linter's are larger than the build's.
UNIT_SCALE = 3
# The analyzer reports RapidJSON's own allocators as leaks and double frees.
RAPIDJSON_CHECKS = ",-clang-analyzer-cplusplus.NewDelete*,-clang-analyzer-cplusplus.PlacementNew,-clang-analyzer-unix.Malloc"
LINT_CHECKS = "-clang-analyzer-*"
ANALYZER_CHECKS = "-bugprone-*,-clang-diagnostic-*,-performance-*,-misc-*,-readability-*"
TEST_CHECKS = ",-performance-unnecessary-*,-bugprone-implicit-widening-of-multiplication-result,-bugprone-command-processor"

# Clang reads the standard library of the GCC that builds the release, as in cmake/clang.cmake.
GCC_DIRECTORY = os.path.dirname(subprocess.run(["g++", "-print-libgcc-file-name"], capture_output=True, text=True, check=True).stdout)
# Library assertions are disabled, as in a release build, because the analyzer would follow them.
# The analyzer does not run after an error, so warnings stay warnings.
DIALECT = [f"--gcc-install-dir={GCC_DIRECTORY}", "-DNDEBUG", "-Wno-error", "-Wno-unknown-warning-option",
           "-Xclang", "-analyzer-config", "-Xclang", "max-nodes=20000"]
# Ignored because another header provides the name. standard_headers.py reports the real omissions.
MISSING_INCLUDE = "is directly included [misc-include-cleaner"


def is_test(path: str) -> bool:
    return path.endswith("_test.cc") or path.startswith("testing/")


def cache_folder():
    base = os.environ.get("XDG_CACHE_HOME") or os.path.join(os.path.expanduser("~"), ".cache")
    return os.path.join(base, "lockstep-tidy")


class Commands:
    """Each file's compile flags, and the standard headers precompiled for clang in BUILD/tidy."""

    def __init__(self, root, build):
        self.folder = os.path.join(root, build, "tidy")
        os.makedirs(self.folder, exist_ok=True)
        with open(os.path.join(root, build, "compile_commands.json"), encoding="utf-8") as file:
            database = json.load(file)
        self.flags, self.target, self.precompiled, jobs = {}, {}, {}, []
        for entry in database:
            pch = re.search(r" -include (\S*/(\w+)\.dir/cmake_pch\.hxx)", entry["command"])
            entry["command"] = re.sub(r" -Winvalid-pch| -fpch-preprocess| -include \S*/cmake_pch.hxx", "", entry["command"])
            path = os.path.relpath(os.path.join(entry["directory"], entry["file"]), root)
            if path.endswith("/cmake_pch.hxx.cxx") and pch:
                jobs.append((pch[2], pch[1], entry))
            elif re.match(r"(src|bench|testing)/", path) and path not in self.flags:
                self.flags[path] = re.sub(r"^\S+| -[oc] \S+", "", entry["command"])
                self.target[path] = "".join(re.findall(r" -o CMakeFiles/([^/]+)", entry["command"]))
                self.precompiled[path] = os.path.join(self.folder, f"{pch[2] if pch else 'lockstep_headers'}.pch")
        if not jobs:
            self.precompiled = {}
            print("tidy: this run will be slow: compile_commands.json lists no precompiled headers")
        for name, header, entry in jobs:
            self.precompile(name, header, entry)

    def precompile(self, name, header, entry):
        flags = re.findall(r" -(?:std=|D|O|m|isystem )\S+", entry["command"])
        target = os.path.join(self.folder, f"{name}.pch")
        command = f"clang++-22 {' '.join(DIALECT)} {''.join(flags)} -w -fpch-instantiate-templates -x c++-header {header} -o {target}"
        done = subprocess.run(command, shell=True, cwd=entry["directory"], capture_output=True, text=True)
        if done.returncode != 0:
            print(f"tidy: this run will be slow: the standard headers cannot be precompiled: {done.stderr.strip()[-500:]}")
            self.precompiled = {}


def build_plugin(cache):
    """Builds the plugin, which makes clang-tidy three times as fast. The findings are the same
    without it."""
    source = os.path.join(os.path.dirname(os.path.abspath(__file__)), "own_code.cc")
    with open(source, "rb") as file:
        library = os.path.join(cache, f"own_code-{hashlib.sha256(file.read()).hexdigest()[:16]}.so")
    if not os.path.exists(library):
        unfinished = f"{library}.{os.getpid()}"
        done = subprocess.run(["g++", "-std=c++17", "-O1", "-fPIC", "-shared", "-fno-rtti", "-isystem", CLANG_HEADERS,
                               source, "-o", unfinished], capture_output=True, text=True)
        if done.returncode != 0:
            print(f"tidy: this run will be slow: {PLUGIN} cannot be built (are libclang-22-dev and llvm-22-dev installed?)")
            return []
        os.replace(unfinished, library)
    return [f"-load={library}"]


class Key:
    """Computes a hash of everything that the result for a file depends on."""

    def __init__(self, root, build):
        self.root = root
        self.folders = ("src", "include", "", os.path.join(build, "codecs"))
        self.texts = {}
        common = hashlib.sha256()
        common.update(subprocess.run([TIDY, "--version"], capture_output=True, check=True).stdout)
        for path in (".clang-tidy", "tools/checks/tidy.py", PLUGIN):
            full = os.path.join(root, path)
            if os.path.isfile(full):
                common.update(open(full, "rb").read())
        self.common = common.digest()

    def text(self, path):
        if path not in self.texts:
            self.texts[path] = read(self.root, path)
        return self.texts[path]

    def direct(self, path):
        found = []
        for _, name, _ in includes(without_comments(self.text(path))):
            for folder in (*self.folders, os.path.dirname(path)):
                candidate = os.path.normpath(os.path.join(folder, name))
                if os.path.isfile(os.path.join(self.root, candidate)):
                    found.append(candidate)
                    break
        return found

    def of(self, unit, flags):
        digest = hashlib.sha256(self.common + flags.replace(self.root, ".").encode())
        for one in sorted({*unit, *(header for path in unit for header in self.direct(path))}):
            # Each generated header includes all types, so ignore the includes: a new type would change every header.
            own = re.sub(r"^#include .*\n", "", self.text(one), flags=re.MULTILINE) if "/codecs/" in one else self.text(one)
            digest.update(one.encode() + b"\0" + own.encode() + b"\0")
        return digest.hexdigest()


class Linter:
    def __init__(self, root: str, build: str, fixes: bool, analyzes: bool) -> None:
        self.root = root
        self.analyzes = analyzes
        self.commands = Commands(root, build)
        self.key = Key(root, build)
        os.makedirs(cache_folder(), exist_ok=True)
        self.options = [*build_plugin(cache_folder()), "--quiet", f"--config-file={root}/.clang-tidy", f"--header-filter={HEADERS}"]
        if fixes:
            self.options += ["--fix", "--fix-errors", "--format-style=file"]

    def checks_of(self, path: str) -> str:
        if not self.analyzes:
            return LINT_CHECKS + (TEST_CHECKS if is_test(path) else "")
        return ANALYZER_CHECKS + (RAPIDJSON_CHECKS if re.search(r"rapidjson/|protocol/text/json_reader\.h", self.key.text(path)) else "")

    def settings_of(self, path: str) -> tuple[str, ...]:
        # The analyzer's time goes into functions, not headers, so larger units would gain it little.
        part = self.commands.target[path] if self.analyzes else "/".join(os.path.dirname(path).split("/")[:2])
        return part, self.commands.flags[path], self.checks_of(path)

    def marker_of(self, unit: list[str]) -> str:
        """The file whose existence says that the unit is clean."""
        return os.path.join(cache_folder(), self.key.of(unit, self.commands.flags[unit[0]] + self.checks_of(unit[0])))

    def lint(self, unit: list[str]) -> dict[str, list[str]]:
        """Returns the findings of each file that has any."""
        suspects = unit
        if len(unit) > 1:
            joined = JoinedFile(os.path.join(self.commands.folder, unit[0].replace("/", "-")), {path: self.key.text(path) for path in unit})
            suspects = joined.suspects(self.run(joined.path, like=unit[0]))
        findings = {path: found for path in suspects if (found := self.run(os.path.join(self.root, path), like=path))}
        if not findings:
            open(self.marker_of(unit), "w", encoding="utf-8").close()
        return findings

    def run(self, path: str, like: str) -> list[str]:
        """Lints `path` with the settings of `like`. Each finding comes with its notes, on further lines."""
        command = [TIDY, *self.options, f"--checks={self.checks_of(like)}", path, "--", *shlex.split(self.commands.flags[like]), *DIALECT]
        precompiled = ["-include-pch", self.commands.precompiled[like]] if like in self.commands.precompiled else []
        done = subprocess.run(command + precompiled, cwd=self.root, capture_output=True, text=True)
        # Retry without the precompiled header if it was built with different flags.
        if precompiled and re.search(r"PCH file|precompiled (header|file)", done.stdout + done.stderr):
            done = subprocess.run(command, cwd=self.root, capture_output=True, text=True)
        diagnostics = re.split(r"^(?=\S+:\d+:\d+: (?:error|warning): )", done.stdout.replace(self.root + "/", ""), flags=re.MULTILINE)
        findings = [text for text in diagnostics if COMPILE_ERROR in text or (re.match(r"[^/]\S+:\d+:", text) and MISSING_INCLUDE not in text)]
        if done.returncode < 0 or (done.returncode != 0 and not done.stdout.strip()):
            findings.append(f"{like}: clang-tidy failed: {' '.join(done.stderr.split())[-2000:]}")
        return findings


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--root", default=".")
    parser.add_argument("--build", default="build/dev", help="the folder with compile_commands.json; must not be a unity build")
    parser.add_argument("--jobs", type=int, default=len(os.sched_getaffinity(0)))
    parser.add_argument("--progress", action="store_true", help="print [done/total] after each file")
    parser.add_argument("--analyzer", action="store_true", help="run the static analyzer instead of the other checks")
    parser.add_argument("--fix", action="store_true", help="let clang-tidy fix what it can")
    parser.add_argument("--each", action="store_true", help="lint each file alone, which takes about twice as long")
    parser.add_argument("files", nargs="*")
    args = parser.parse_args()
    root = os.path.abspath(args.root)

    linter = Linter(root, args.build, args.fix, args.analyzer)
    folders = tuple(f"{name}/" for name in args.files)
    wanted = sorted(path for path in linter.commands.flags if not args.files or path in args.files or path.startswith(folders))
    if not wanted:
        print("tidy: found nothing to check")
        return 1

    wanted = [path for path in wanted if not (args.analyzer and is_test(path))]
    alone = args.each or args.fix or set(args.files) & set(wanted)
    units = [[path] for path in wanted] if alone else units_of(root, wanted, linter.settings_of, 1 if args.analyzer else UNIT_SCALE)
    todo = [unit for unit in units if args.fix or not os.path.exists(linter.marker_of(unit))]

    bad, reported = 0, set()
    # Run fixes serially, so that two files do not both edit a shared header.
    jobs = 1 if args.fix else args.jobs
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        for count, findings in enumerate(pool.map(linter.lint, todo), 1):
            if args.progress:
                print(f"[{count}/{len(todo)}]", flush=True)
            bad += len(findings)
            for finding in itertools.chain(*findings.values()):
                line = finding.splitlines()[0]
                # Report a finding in a header once, not for each file that includes the header.
                if line not in reported:
                    reported.add(line)
                    print(line.replace(",-warnings-as-errors", "").replace(": error: ", ": "))
    print(f"tidy: {len(wanted)} files, {len(wanted) - sum(map(len, todo))} known to be clean, {bad} with findings")
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main())
