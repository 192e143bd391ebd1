#!/usr/bin/env python3
"""Runs tests that are already built. The last line prints the totals; the exit code is 1 if any test failed."""

import argparse
import json
import shutil
import signal
import sys
import time
from contextlib import closing
from pathlib import Path

from jobs import Job, Lane, ctest_jobs, join_shared_suites, script_jobs
from results import Results, results_of
from scheduler import Run, Scheduler, lane_widths
from selection import select
from tiers import Tier

ROOT = Path(__file__).resolve().parents[2]
FAILURE_TAIL_LINES = 80
# Estimates for jobs that have not yet run in this checkout.
DEFAULT_SECONDS = {Lane.CLUSTER: 9.0, Lane.PROCESS: 1.0, Lane.COMPUTE: 0.1}
DEFAULT_FILE_SECONDS = 20.0


class Durations:
    """How long each job took last time. Durations set the job order and the time estimate, but never which jobs run."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._known = json.loads(path.read_text()) if path.exists() else {}

    def expected(self, job: Job) -> float:
        default = DEFAULT_FILE_SECONDS * job.file_count if job.report else DEFAULT_SECONDS[job.lane]
        return float(self._known.get(f"{job.suite} {job.name}", {}).get("seconds", default))

    def record(self, run: Run) -> None:
        self._known[f"{run.job.suite} {run.job.name}"] = {"seconds": round(run.seconds, 2), "cpu_seconds": round(run.cpu_seconds, 2)}

    def save(self) -> None:
        self._path.write_text(json.dumps(self._known, indent=0))


def minutes(seconds: float) -> str:
    return f"{int(seconds) // 60} min {int(seconds) % 60} s" if seconds >= 60 else f"{seconds:.0f} s"


def time_left(seconds: float) -> str:
    """The estimate runs out if the last jobs take longer than expected."""
    return f"about {minutes(seconds)} left" if seconds >= 1 else "waiting for the last tests"


def print_failure(run: Run) -> None:
    print("\033[K" * sys.stdout.isatty() + f"== FAILED: {run.job.name} (exit code {run.exit_code}); {run.log.relative_to(ROOT)}")
    for line in run.log.read_text(errors="replace").splitlines()[-FAILURE_TAIL_LINES:]:
        print(f"   {line[:400]}")


def run_all(jobs: list[Job], logs: Path, durations: Durations) -> Results:
    expected = {id(job): durations.expected(job) for job in jobs}
    scheduler = Scheduler(sorted(jobs, key=lambda job: -expected[id(job)]), logs)
    pause, end = (1, "\033[K\r") if sys.stdout.isatty() else (20, "\n")
    total, started = Results(), time.monotonic()
    shown, work, work_done = started, sum(expected.values()), 0.0
    with closing(scheduler.runs()) as runs:
        for run in runs:
            if run:
                results = results_of(run)
                total.add(results)
                work_done += expected[id(run.job)]
                durations.record(run)
                if results.failed:
                    print_failure(run)
            now = time.monotonic()
            if now - shown >= pause:
                shown = now
                # The longest jobs start first, so nothing may finish for minutes.
                done = work_done + sum(min(seconds, expected[id(job)]) for job, seconds in scheduler.running())
                # Estimate the rate from the worker count at first, and from measured progress once there is enough of it.
                rate = done / (now - started) if done > work / 4 else sum(lane_widths().values())
                print(f"   {100 * done / work:3.0f} %, {time_left((work - done) / rate)}: {total.count()}", end=end)
    durations.save()
    print("\033[K" * sys.stdout.isatty() + f"   tested in {minutes(time.monotonic() - started)}")
    return total


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--preset", default="release")
    parser.add_argument("--needs", action="store_true", help="only print the executables and script files that the names select, and 'programs' if they start other programs")
    parser.add_argument("names", nargs="*")
    args = parser.parse_args()
    try:
        selection = select(ROOT, args.names)
    except LookupError as error:
        print(f"dev: {error.args[0]}", file=sys.stderr)
        return 2
    if args.needs:
        print(*selection.executables, *(file.relative_to(ROOT) for file in selection.scripts), *["programs"] * selection.needs_other_programs(), sep="\n")
        return 0

    build, logs = ROOT / "build" / args.preset, ROOT / "build/logs" / f"tests-{args.preset}"
    shutil.rmtree(logs, ignore_errors=True)
    logs.mkdir(parents=True)
    jobs = join_shared_suites([job for job in ctest_jobs(build, set(selection.executables)) if selection.contains(job)])
    jobs += script_jobs(ROOT, selection.scripts, logs, lane_widths(), selection.tier)
    total = run_all(jobs, logs, Durations(build / "test-durations.json"))
    total.failed += [f"{name} has no test to run" for name in selection.executables if not any(job.suite == name for job in jobs)]
    for line in [*total.skip_report(), *(f"failed: {name}" for name in total.failed)]:
        print(f"   {line}")
    if selection.tier is Tier.QUICK:
        print("   Not run: more clusters, faults, the JVM's and etcd's tests, third-party clients, the web UI, and the long random runs.")
        print("   `./dev test rest` runs those that CI runs, and `./dev test all` runs everything.")
    elif selection.tier is Tier.REST:
        print("   Not run: most tests of clusters. `./dev test soak` runs those.")
    print(total.count())
    return 1 if total.failed else 0


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
