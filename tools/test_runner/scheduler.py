"""Runs jobs in parallel. Tests with real processes mostly wait, so compute-bound tests use the cores in the meantime."""

import contextlib
import os
import queue
import re
import signal
import subprocess
import threading
import time
from collections.abc import Generator
from dataclasses import dataclass
from pathlib import Path

from jobs import RUN_ALONE, Job, Lane

GIB_PER_CLUSTER = 3
COMPUTE_NICENESS = 5
# The lanes that a worker takes jobs from, in order of preference. Workers help other lanes, but only the cluster lane's run clusters.
SOURCES = {Lane.CLUSTER: (Lane.CLUSTER, Lane.PROCESS, Lane.COMPUTE),
           Lane.PROCESS: (Lane.PROCESS, Lane.COMPUTE),
           Lane.COMPUTE: (Lane.COMPUTE, Lane.PROCESS)}


@dataclass
class Run:
    job: Job
    exit_code: int
    log: Path
    seconds: float = 0
    cpu_seconds: float = 0


def lane_widths() -> dict[Lane, int]:
    cores = int(os.environ.get("LOCKSTEP_JOBS") or len(os.sched_getaffinity(0)))
    memory_gib = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") >> 30
    # On average, a cluster test keeps 0.7 cores busy and any other test 0.4. Overloaded nodes would waste their time on elections.
    clusters = max(1, min(cores, memory_gib // GIB_PER_CLUSTER))
    return dict.fromkeys(Lane, max(1, clusters // 2)) | {Lane.CLUSTER: clusters}


def kill_group(leader: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(leader, signal.SIGKILL)


class Scheduler:
    """Starts each lane's jobs in the given order. Workers whose lane is empty help the other lanes."""

    def __init__(self, jobs: list[Job], logs: Path) -> None:
        self._waiting = list(jobs)
        self._logs = logs
        self._lock = threading.Lock()
        self._running: dict[int, tuple[Job, float]] = {}  # by process group, with the start time
        self._finished: queue.Queue[Run] = queue.Queue()
        self._left = len(jobs)

    def runs(self) -> Generator[Run | None]:
        """Yields each run as it finishes, and None after every second in which no run finishes."""
        threading.Thread(target=self._run_all, daemon=True).start()
        try:
            while self._left > 0:
                try:
                    yield self._finished.get(timeout=1)
                    self._left -= 1
                except queue.Empty:
                    yield None
        finally:
            with self._lock:
                self._waiting.clear()
                for leader in self._running:
                    kill_group(leader)

    def running(self) -> list[tuple[Job, float]]:
        """The jobs that are running, each with its seconds so far."""
        with self._lock:
            return [(job, time.monotonic() - started) for job, started in self._running.values()]

    def _run_all(self) -> None:
        workers = [threading.Thread(target=self._work, args=(lane,), daemon=True) for lane, width in lane_widths().items() for _ in range(width)]
        for worker in workers:
            worker.start()
        for worker in workers:
            worker.join()
        self._work(Lane.CLUSTER, is_alone=True)

    def _take(self, lane: Lane, is_alone: bool) -> Job | None:
        with self._lock:
            for wanted in SOURCES[lane]:
                for at, job in enumerate(self._waiting):
                    if job.lane is wanted and (is_alone or not job.name.startswith(RUN_ALONE)):
                        return self._waiting.pop(at)
        return None

    def _work(self, lane: Lane, is_alone: bool = False) -> None:
        while job := self._take(lane, is_alone):
            log = self._logs / (re.sub(r"[^\w.-]", "_", f"{job.suite}-{job.name}")[:200] + ".log")
            try:
                self._finished.put(Run(job, 0, log) if job.missing else self._run(job, log))
            except OSError as error:
                log.write_text(f"{error}\n")
                self._finished.put(Run(job, 1, log))

    def _run(self, job: Job, log: Path) -> Run:
        started = time.monotonic()
        with log.open("wb") as output, self._lock:
            # The job gets its own process group, so that the servers of a crashed or hung test can be killed too.
            process = subprocess.Popen(job.command, cwd=job.directory, env=os.environ | job.environment, stdin=subprocess.DEVNULL,
                                       stdout=output, stderr=output, process_group=0)
            self._running[process.pid] = (job, started)
        if job.lane is Lane.COMPUTE:
            # Servers wake up thousands of times while they wait, so lower the priority of compute jobs to keep a core available.
            os.setpriority(os.PRIO_PGRP, process.pid, os.nice(0) + COMPUTE_NICENESS)
        limit = threading.Timer(job.timeout_s, kill_group, [process.pid])
        limit.daemon = True
        limit.start()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        limit.cancel()
        with self._lock:
            kill_group(process.pid)
            del self._running[process.pid]
        return Run(job, process.returncode, log, time.monotonic() - started, usage.ru_utime + usage.ru_stime)
