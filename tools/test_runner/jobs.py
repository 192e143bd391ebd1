"""A job is one process that runs tests: a CTest test, a group of pytest files, or one file for Node's test runner."""

import json
import re
import shutil
import subprocess
from dataclasses import dataclass, field, replace
from enum import Enum
from pathlib import Path

from tiers import Tier, suite_of

TIMEOUT_S = 1800
TIMEOUT_PER_FURTHER_FILE_S = 60
PYTEST_JOBS_PER_WORKER = 3
BROWSERS = ("chromium-headless-shell", "chromium")
# Six or nine nodes under load. Beside another cluster on two cores, all of them can end up in endless elections.
RUN_ALONE = ("MarketMigrationTest.", "test_cluster_demo.py")
# The tests of such a suite run in one process, so that they can share a cluster.
SHARED_SUITE = re.compile(r"Shared\w*ClusterTest(?=\.)")


class Lane(Enum):
    """Each lane has a fixed number of workers."""

    CLUSTER = "cluster"  # several nodes, each with its own JVM
    PROCESS = "process"  # a server and its clients, which mostly wait for each other
    COMPUTE = "compute"  # everything happens in the test's own process


@dataclass
class Job:
    suite: str  # the executable, "clients" or "pages"
    name: str
    command: list[str]
    directory: Path
    lane: Lane
    environment: dict[str, str] = field(default_factory=dict)
    report: Path | None = None  # JUnit XML, if the job runs several tests
    file_count: int = 1
    test_count: int = 1  # of a job without a report
    missing: str = ""  # why this machine cannot run the job

    @property
    def timeout_s(self) -> int:
        return TIMEOUT_S + TIMEOUT_PER_FURTHER_FILE_S * (self.file_count - 1)


def ctest_jobs(build: Path, executables: set[str]) -> list[Job]:
    """A test's CTest label is its lane (cmake/tests.cmake)."""
    listed = subprocess.run(["ctest", "--test-dir", str(build), "--show-only=json-v1"], stdout=subprocess.PIPE, text=True, check=True)
    jobs = []
    for test in json.loads(listed.stdout)["tests"]:
        properties = {entry["name"]: entry["value"] for entry in test.get("properties", [])}
        if "command" not in test or properties.get("DISABLED"):
            continue
        suite = Path(test["command"][0]).name
        if suite in executables:
            environment = dict(setting.split("=", 1) for setting in properties.get("ENVIRONMENT", []))
            jobs.append(Job(suite, test["name"].split("  # ")[0], test["command"], build, Lane(properties["LABELS"][0]), environment))
    return jobs


def join_shared_suites(jobs: list[Job]) -> list[Job]:
    groups: dict[tuple[str, str], list[Job]] = {}
    for job in jobs:
        shared = SHARED_SUITE.match(job.name)
        groups.setdefault((job.suite, shared[0] if shared else job.name), []).append(job)
    return [group[0] if len(group) == 1 else
            replace(group[0], name=name, test_count=len(group), command=[group[0].command[0], "--gtest_filter=" + ":".join(job.name for job in group)])
            for (_, name), group in groups.items()]


def script_files(root: Path) -> list[Path]:
    return sorted([*root.glob("testing/clients/test_*.py"), *root.glob("testing/clients/*.test.mjs"), *root.glob("web/test/*.test.ts")])


def lane_of(file: Path) -> Lane:
    return Lane.CLUSTER if re.search(r"\b((Fix)?Clusters?|BundledExchange|Founders)\b", file.read_text()) else Lane.PROCESS


def needs_browser(file: Path) -> bool:
    return bool(re.search(r'from "\./browser\.ts"|^from browser import', file.read_text(), re.MULTILINE))


def pytest_arguments(file: Path, tier: Tier | None) -> list[str]:
    """Selects the file's tests of the tier, or all of them."""
    suite = suite_of(file.name)
    if tier is None:
        return [str(file)]
    if tier is suite.tier:
        return [str(file), *(f"--deselect={file.name}::{test}" for test in suite.exceptions)]
    return [f"{file}::{test}" for test in suite.exceptions]


def script_job(root: Path, files: list[Path], reports: Path, tier: Tier | None) -> Job:
    """If there are several files, they must all be pytest files in the same lane."""
    file, lane = files[0], lane_of(files[0])
    name = file.name + (f" and {len(files) - 1} more" if len(files) > 1 else "")
    report = reports / f"{file.name}.xml"
    node_options = ["--test", "--test-force-exit", "--test-reporter=junit", f"--test-reporter-destination={report}",
                    "--test-reporter=spec", "--test-reporter-destination=stdout"]
    if file.suffix == ".py":
        chosen = [argument for one in files for argument in pytest_arguments(one, tier)]
        command = [str(root / "build/clients/python/bin/python"), "-m", "pytest", "-q", "--junitxml", str(report), *chosen]
        job = Job("clients", name, command, root, lane, report=report, file_count=len(files))
    elif file.suffix == ".mjs":
        job = Job("clients", name, ["node", *node_options, file.name], root / "build/clients/node", lane, report=report)
    else:
        job = Job("pages", name, ["node", *node_options, str(file)], root / "web", lane, report=report)
    if needs_browser(file):
        browser = next(filter(None, map(shutil.which, BROWSERS)), None)
        job.environment, job.missing = ({"CHROMIUM": browser}, "") if browser else ({}, "Chromium is not on the PATH")
    return job


def script_jobs(root: Path, files: list[Path], reports: Path, widths: dict[Lane, int], tier: Tier | None = None) -> list[Job]:
    """Pytest takes two seconds to import the clients, so its files are grouped into just enough processes to keep each lane busy."""
    shared = [file for file in files if file.suffix == ".py" and not needs_browser(file) and not file.name.startswith(RUN_ALONE)]
    groups = [[file] for file in files if file not in shared]
    for lane, width in widths.items():
        of_lane = [file for file in shared if lane_of(file) is lane]
        count = min(len(of_lane), PYTEST_JOBS_PER_WORKER * width)
        groups += [of_lane[first::count] for first in range(count)]
    return [script_job(root, group, reports, tier) for group in groups]
