"""Joins source files into units for tidy.py, because half of clang-tidy's time on a single file goes into parsing its headers."""

import os
import re
import runpy
from collections import defaultdict
from collections.abc import Callable, Hashable
from pathlib import Path

COMPILE_ERROR = "[clang-diagnostic-error]"

unity_groups = runpy.run_path(str(Path(__file__).resolve().parents[2] / "cmake/unity_groups.py"))["groups"]


def units_of(root: str, paths: list[str], settings_of: Callable[[str], Hashable], scale: int) -> list[list[str]]:
    """The files of a unit have the same settings, and no private name in common. At `scale` 1, a unit is as large as one of the build."""
    alike = defaultdict(list)
    for path in paths:
        alike[settings_of(path)].append(path)
    units = defaultdict(list)
    for settings, files in alike.items():
        for path, number in zip(files, unity_groups([os.path.join(root, path) for path in files], scale), strict=True):
            units[settings, number].append(path)
    return list(units.values())


class JoinedFile:
    """The texts of a unit in one file. Including them would not do: the analyzer and several checks look only at the main file."""

    def __init__(self, path: str, texts: dict[str, str]) -> None:
        self.path = path
        lines = [(source, line) for source, text in texts.items() for line in text.split("\n")]
        self._source_of_line = [source for source, _ in lines]
        Path(path).write_text("\n".join(line for _, line in lines), encoding="utf-8")

    def suspects(self, findings: list[str]) -> list[str]:
        """The files to lint again alone, since a finding may exist only because they were joined."""
        found: set[str] = set()
        for finding in findings:
            lines = re.findall(re.escape(os.path.basename(self.path)) + r":(\d+):", finding)
            # After a compile error, the analyzer has not run at all.
            if not lines or COMPILE_ERROR in finding:
                return sorted(set(self._source_of_line))
            found |= {self._source_of_line[int(line) - 1] for line in lines}
        return sorted(found)
