"""A process with its disk, and the ways to wait for one."""

import os
import shutil
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from local_processes import LOCKSTEP, TIMEOUT_S, Process
from signed_api import Rejected, Unavailable

PATIENCE_S = float(os.environ.get("LOCKSTEP_CONTINUITY_PATIENCE_S", TIMEOUT_S))
REFUSALS = (Rejected, Unavailable)


def insist(step: Callable[..., Any], *arguments: Any, **parameters: Any) -> Any:
    """Repeats the step while it is refused, and returns its result."""
    deadline, pause_s = time.monotonic() + PATIENCE_S, 0.05
    while True:
        try:
            return step(*arguments, **parameters)
        except REFUSALS as refusal:
            assert time.monotonic() < deadline, f"{step.__qualname__}{arguments} does not work: {refusal}"
        time.sleep(pause_s)
        pause_s = min(1.3 * pause_s, 0.5)


def require(condition: object, otherwise: object) -> None:
    if not condition:
        raise Unavailable(str(otherwise))


def lockstep(*arguments: object, environment: dict[str, str] | None = None, text: str = "") -> str:
    """Returns the command's output, or raises Unavailable with it."""
    done = subprocess.run([LOCKSTEP, *map(str, arguments)], env=os.environ | (environment or {}), input=text, capture_output=True, text=True, timeout=TIMEOUT_S)
    require(done.returncode == 0, done.stdout + done.stderr)
    return done.stdout


class Host:
    """`bundle` has the files that an installation puts on an empty disk.

    Threads: only the main thread, because a process ends with the thread that started it."""

    def __init__(self, disk: Path, *command: object, environment: dict[str, str] | None = None, bundle: Path | None = None) -> None:
        self.disk, self.command, self.environment, self.bundle = disk, command, environment, bundle
        self.process: Process | None = None
        self.empty()

    def start(self) -> None:
        self.process = self.process or Process(self.disk.with_suffix(".log"), *self.command, env=self.environment)

    def has_exited(self) -> bool:
        return self.process is not None and self.process.running.poll() is not None

    def kill(self) -> None:
        if self.process:
            self.process.kill()
        self.process = None

    def cut_off(self) -> None:
        """Peers see open connections that stay silent, and the process later acts on what it knew before."""
        if self.process:
            self.process.pause()

    def reconnect(self) -> None:
        if self.process:
            self.process.resume()

    def empty(self) -> None:
        self.kill()
        shutil.rmtree(self.disk, ignore_errors=True)
        if self.bundle:
            shutil.copytree(self.bundle, self.disk)
        self.disk.mkdir(exist_ok=True)

    def copy_disk(self) -> None:
        self.cut_off()
        os.waitid(os.P_PID, self.process.running.pid, os.WSTOPPED)
        subprocess.run(["cp", "-a", "--sparse=always", self.disk, self.disk.with_suffix(".copy")], check=True)
        self.reconnect()

    def roll_back(self, keeping: str | None = None) -> None:
        """The file `keeping` keeps its inode."""
        self.kill()
        if keeping:
            (self.disk / keeping).replace(self.disk.with_suffix(".copy") / keeping)
        shutil.rmtree(self.disk)
        self.disk.with_suffix(".copy").rename(self.disk)
