#!/usr/bin/env python3
"""Runs clang-tidy on all of our .cc files, one process per core, and caches which files are clean.

    tidy.py [--fix] [--build DIR] [--jobs N] [FILE…]

A file is checked again only if the file, a header that it includes directly (ours, or one generated
from the schema), the lint settings or its compile flags have changed; the cache key is a hash of
all of these. Indirect includes are ignored: they rarely change a finding, and any change in
src/base would invalidate the whole cache.

The static analyzer skips tests, where it would spend most of the run on gtest's macros. In other
files, its time per function is limited. misc-include-cleaner reports unused includes. A missing
include is not reported if another header provides the name, but --fix adds it.
"""

import argparse
import concurrent.futures
import hashlib
import json
import os
import re
import subprocess
import sys

from common import includes, read, without_comments

TIDY = "clang-tidy-19"
CLANG_HEADERS = "/usr/lib/llvm-19/include"
PLUGIN = "tools/checks/own_code.cc"
HEADERS = r"(^|/)(src|include|bench|testing)/.*"
# The analyzer reports RapidJSON's own allocators as leaks and double frees.
RAPIDJSON_CHECKS = "-clang-analyzer-cplusplus.NewDelete*,-clang-analyzer-cplusplus.PlacementNew,-clang-analyzer-unix.Malloc"
TEST_CHECKS = "-clang-analyzer-*,-performance-unnecessary-*,-bugprone-implicit-widening-of-multiplication-result"

# Debian's RapidJSON contains an unused template that does not compile. Without delayed parsing,
# clang reports it. Library assertions are disabled, as in a release build, because the analyzer would follow them.
DIALECT = ["-DNDEBUG", "-Wno-unknown-warning-option", "-fdelayed-template-parsing", "-Wno-delayed-template-parsing-in-cxx20",
           "-Xclang", "-analyzer-config", "-Xclang", "max-nodes=20000"]
# Ignored because another header provides the name. standard_headers.py reports the real omissions.
MISSING_INCLUDE = "is directly included [misc-include-cleaner"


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
        self.of, self.precompiled, jobs = {}, {}, []
        for entry in database:
            pch = re.search(r" -include (\S*/(\w+)\.dir/cmake_pch\.hxx)", entry["command"])
            entry["command"] = re.sub(r" -Winvalid-pch| -fpch-preprocess| -include \S*/cmake_pch.hxx", "", entry["command"])
            path = os.path.relpath(os.path.join(entry["directory"], entry["file"]), root)
            if path.endswith("/cmake_pch.hxx.cxx") and pch:
                jobs.append((pch[2], pch[1], entry))
            elif re.match(r"(src|bench|testing)/", path):
                self.of.setdefault(path, entry["command"].replace(root, "."))
                if pch:
                    self.precompiled[path] = os.path.join(self.folder, f"{pch[2]}.pch")
        with open(os.path.join(self.folder, "compile_commands.json"), "w", encoding="utf-8") as file:
            json.dump(database, file)
        if not jobs:
            print("tidy: this run will be slow: compile_commands.json lists no precompiled headers")
        for name, header, entry in jobs:
            self.precompile(name, header, entry)

    def precompile(self, name, header, entry):
        flags = re.findall(r" -(?:std=|D|O|m|isystem )\S+", entry["command"])
        target = os.path.join(self.folder, f"{name}.pch")
        command = f"clang++-19 {' '.join(DIALECT)} {''.join(flags)} -w -x c++-header {header} -o {target}"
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
            print(f"tidy: this run will be slow: {PLUGIN} cannot be built (are libclang-19-dev and llvm-19-dev installed?)")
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

    def of(self, path, flags):
        digest = hashlib.sha256(self.common + flags.encode())
        for one in sorted({path, *self.direct(path)}):
            # Each generated header includes all types, so ignore the includes: a new type would change every header.
            own = re.sub(r"^#include .*\n", "", self.text(one), flags=re.MULTILINE) if "/codecs/" in one else self.text(one)
            digest.update(one.encode() + b"\0" + own.encode() + b"\0")
        return digest.hexdigest()


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--root", default=".")
    parser.add_argument("--build", default="build/dev", help="the folder with compile_commands.json; must not be a unity build")
    parser.add_argument("--jobs", type=int, default=len(os.sched_getaffinity(0)))
    parser.add_argument("--progress", action="store_true", help="print [done/total] after each file")
    parser.add_argument("--fix", action="store_true", help="let clang-tidy fix what it can")
    parser.add_argument("files", nargs="*")
    args = parser.parse_args()
    root = os.path.abspath(args.root)

    commands = Commands(root, args.build)
    wanted = sorted(set(args.files) & set(commands.of) if args.files else commands.of)
    if not wanted:
        print("tidy: found nothing to check")
        return 1

    key = Key(root, args.build)
    cache = cache_folder()
    os.makedirs(cache, exist_ok=True)
    plugin = build_plugin(cache)
    todo = []
    for path in wanted:
        marker = os.path.join(cache, key.of(path, commands.of[path]))
        if args.fix or not os.path.exists(marker):
            todo.append((path, marker))

    def lint(item):
        path, marker = item
        command = [TIDY, *plugin, "-p", commands.folder, "--quiet", f"--header-filter={HEADERS}"]
        command += [f"--extra-arg={word}" for word in DIALECT]
        checks = ""
        if "rapidjson/" in key.text(path) or "protocol/text/json_reader.h" in key.text(path):
            checks = RAPIDJSON_CHECKS
        if path.endswith("_test.cc") or path.startswith("testing/"):
            checks = TEST_CHECKS
        if checks:
            command.append(f"--checks={checks}")
        if args.fix:
            command += ["--fix", "--fix-errors", "--format-style=file"]
        precompiled = [f"--extra-arg={word}" for word in ("-include-pch", commands.precompiled.get(path)) if path in commands.precompiled]
        done = subprocess.run(command + precompiled + [path], cwd=root, capture_output=True, text=True)
        # Retry without the precompiled header if it was built with different flags.
        if precompiled and re.search(r"PCH file|precompiled header", done.stdout + done.stderr):
            done = subprocess.run(command + [path], cwd=root, capture_output=True, text=True)
        findings = [line.replace(root + "/", "") for line in done.stdout.splitlines()
                    if re.match(r"[^/]\S+:\d+:\d+: (?:error|warning): ", line.replace(root + "/", "")) and MISSING_INCLUDE not in line]
        if done.returncode != 0 and not done.stdout.strip():
            findings.append(f"{path}: clang-tidy failed: {done.stderr.strip()[-2000:]}")
        if not findings:
            open(marker, "w", encoding="utf-8").close()
        return findings

    bad, reported = 0, set()
    # Run fixes serially, so that two files do not both edit a shared header.
    jobs = 1 if args.fix else args.jobs
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        for count, findings in enumerate(pool.map(lint, todo), 1):
            if args.progress:
                print(f"[{count}/{len(todo)}]", flush=True)
            bad += 1 if findings else 0
            for line in findings:
                # Report a finding in a header once, not for each file that includes the header.
                if line not in reported:
                    reported.add(line)
                    print(line.replace(",-warnings-as-errors", "").replace(": error: ", ": "))
    print(f"tidy: {len(wanted)} files, {len(wanted) - len(todo)} known to be clean, {bad} with findings")
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main())
