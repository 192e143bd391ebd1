"""Counts the results of finished jobs. A job that exits with an error, or runs no test, counts as a failure."""

import re
from collections import Counter
from dataclasses import dataclass, field
from xml.etree import ElementTree

from scheduler import Run

# GoogleTest prints the skip reason on the line after the location of GTEST_SKIP.
SKIP_REASON = re.compile(r": Skipped\n(.+)")


@dataclass
class Results:
    passed: int = 0
    failed: list[str] = field(default_factory=list)
    skipped: list[tuple[str, str]] = field(default_factory=list)  # test and reason

    def add(self, other: Results) -> None:
        self.passed += other.passed
        self.failed += other.failed
        self.skipped += other.skipped

    def count(self) -> str:
        return f"{self.passed} passed, {len(self.failed)} failed" + (f", {len(self.skipped)} skipped" if self.skipped else "")

    def skip_report(self) -> list[str]:
        lines = []
        for reason, count in Counter(reason for _, reason in self.skipped).most_common():
            lines.append(f"{count} skipped: {reason}")
            lines += [f"   {test}" for test, why in self.skipped if why == reason]
        return lines


def parse_gtest(run: Run) -> Results:
    output = run.log.read_text(errors="replace")
    if passed := re.search(r"^\[  PASSED  \] ([1-9]\d*)", output, re.MULTILINE):
        return Results(passed=min(int(passed[1]), run.job.test_count))
    if "[  SKIPPED ]" in output:
        reason = SKIP_REASON.search(output)
        return Results(skipped=[(run.job.name, reason[1] if reason else "no reason given")])
    return Results()


def parse_junit(run: Run) -> Results:
    results = Results()
    try:
        cases = list(ElementTree.parse(str(run.job.report)).iter("testcase"))
    except (OSError, ElementTree.ParseError):
        return results
    for case in cases:
        # Pytest reports the test's module as the class name; Node's runner reports only "test".
        module = case.get("classname", "")
        name = f"{module if module.startswith('test_') else run.job.name}: {case.get('name')}"
        skipped = case.find("skipped")
        if case.find("failure") is not None or case.find("error") is not None:
            results.failed.append(name)
        elif skipped is not None:
            results.skipped.append((name, skipped.get("message", "")))
        else:
            results.passed += 1
    return results


def results_of(run: Run) -> Results:
    if run.job.missing:
        return Results(skipped=[(run.job.name, run.job.missing)])
    if run.job.report is None:
        results = parse_gtest(run) if run.exit_code == 0 else Results()
    else:
        results = parse_junit(run)
    if not results.failed and (run.exit_code != 0 or results == Results()):
        results.failed.append(run.job.name)
    return results
