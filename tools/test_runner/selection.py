"""Translates the names on the command line into the targets to build and the tests to run."""

import re
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

from jobs import Job, script_files
from tiers import Tier, quick, suite_of

GTEST = re.compile(r"^TEST(?:_F|_P)?\(\s*(\w+),\s*(\w+)\)", re.MULTILINE)
LIBRARY = re.compile(r"^lockstep_library\(([\w/]+)(?: NAME (\w+))?", re.MULTILINE)


@dataclass
class Selection:
    executables: dict[str, set[str]] = field(default_factory=dict)  # the selected tests as "Suite.Name"; an empty set selects all
    scripts: list[Path] = field(default_factory=list)
    tier: Tier | None = None  # None: tests of any tier

    def needs_other_programs(self) -> bool:
        """Whether a selected test may start a program that the demo does not need."""
        return self.tier is not Tier.QUICK and (bool(self.scripts) or any(suite_of(name) != quick() for name in self.executables))

    def contains(self, job: Job) -> bool:
        if self.tier is not None:
            return suite_of(job.suite).tier_of(job.name) is self.tier
        tests = self.executables[job.suite]
        # A parameterised test is named Prefix/Suite.Name/Parameter.
        return not tests or any(part in tests for part in job.name.split("/"))


@cache
def library_names(root: Path) -> dict[Path, str]:
    return {root / "src" / folder: name or folder.replace("/", "_") for folder, name in LIBRARY.findall((root / "CMakeLists.txt").read_text())}


def executable_of(root: Path, source: Path) -> str:
    """src/gateway/sbe maps to gateway_sbe_test, and testing/system to system_test. A subfolder that is not a library belongs to its parent."""
    names = library_names(root)
    return next((names[folder] for folder in source.parents if folder in names), source.relative_to(root).parts[1]) + "_test"


def tests_in(source: Path) -> set[str]:
    return {f"{suite}.{name}" for suite, name in GTEST.findall(source.read_text())}


def select(root: Path, names: list[str]) -> Selection:
    """Selects everything for "all" or no name, and a tier for its name. Raises LookupError if a name matches no test."""
    sources = sorted([*root.glob("src/**/*_test.cc"), *root.glob("testing/*/*_test.cc")])
    scripts = script_files(root)
    executables = dict.fromkeys(executable_of(root, source) for source in sources)
    if not names or "all" in names:
        return Selection({name: set() for name in executables}, scripts)
    if tier := next((tier for tier in Tier if tier.value in names), None):
        if len(names) > 1:
            raise LookupError(f"'{tier.value}' is a whole tier of tests, and cannot be combined with other names")
        return Selection({name: set() for name in executables if suite_of(name).has(tier)}, [file for file in scripts if suite_of(file.name).has(tier)], tier)
    selection, whole = Selection(), set()
    for name in names:
        path = root / {"clients": "testing/clients", "pages": "web/test"}.get(name, name)
        if path.suffix in (".cc", ".h") and path.exists() and not path.name.endswith("_test.cc"):
            own = path.with_name(f"{path.stem}_test.cc")
            path = own if own.exists() else path.parent
        files = [file for file in scripts if file.is_relative_to(path) or name in (file.name, file.name.split(".")[0])]
        folders = {executable_of(root, source) for source in sources
                   if source.parent.is_relative_to(path) or executable_of(root, source) in (name, f"{name}_test")}
        tests = [(source, test) for source in sources for test in tests_in(source)
                 if source == path or (not files and not folders and (name in (source.name, source.stem) or name in test))]
        if not files and not folders and not tests:
            raise LookupError(f"no test matches '{name}'. Name a folder, a file, an executable such as system_test, clients, pages, or part of Suite.Test")
        selection.scripts += [file for file in files if file not in selection.scripts]
        whole |= folders
        for source, test in tests:
            selection.executables.setdefault(executable_of(root, source), set()).add(test)
    selection.executables |= {executable: set() for executable in whole}
    return selection
