"""Processes that a test starts on free ports of 127.0.0.1, and stops by process id."""

import json
import os
import pathlib
import random
import signal
import socket
import subprocess
import time
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parents[2]
LOCKSTEP = os.environ.get("LOCKSTEP", str(ROOT / "build/release/lockstep"))
TIMEOUT_S = 240  # long enough for a busy machine

_reservations = []


def free_ports(count):
    """Returns the first of `count` consecutive ports. They stay reserved until this process exits.
    testing/launch/local_port.h explains the range and the reservation."""
    for _ in range(1000):
        first = random.randrange(10100, 31000 - count, 10)
        reservations, probes = [], []
        try:
            for port in range(first, first + count, 10):
                reservations.append(socket.socket(socket.AF_UNIX))
                reservations[-1].bind(f"\0lockstep-ports-{port // 10}".ljust(108, "-"))
            for port in range(first, first + count):
                for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM):
                    probes.append(socket.socket(socket.AF_INET, kind))
                    probes[-1].bind(("127.0.0.1", port))
            _reservations.extend(reservations)
            return first
        except OSError:
            probes += reservations
        finally:
            for one in probes:
                one.close()
    raise RuntimeError("there are no free ports on 127.0.0.1")


def wait_until(condition, what, seconds=TIMEOUT_S):
    """Waits for a change that another process causes, and returns the condition's value."""
    deadline = time.monotonic() + seconds
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out after {seconds} s waiting for: {what() if callable(what) else what}")
        time.sleep(0.05)
    return value


def fetch(url):
    """Returns the response body, or None if the request fails."""
    try:
        with urllib.request.urlopen(url, timeout=5) as response:
            return response.read().decode()
    except OSError:
        return None


def fetch_json(url):
    text = fetch(url)
    return None if text is None else json.loads(text)


class Process:
    """A child process whose output goes to a file. The child is killed when this process exits for any reason."""

    def __init__(self, log, *command, env=None):
        self.log, self.command, self.env = pathlib.Path(log), ["setpriv", "--pdeathsig", "KILL", *(str(part) for part in command)], env
        self.running = None
        self.start()

    def start(self):
        with open(self.log, "ab") as output:
            self.running = subprocess.Popen(self.command, stdout=output, stderr=output, stdin=subprocess.DEVNULL, env=dict(os.environ, **(self.env or {})))

    def kill(self):
        """Simulates a crash. Does nothing if the process has exited."""
        if self.running.poll() is None:
            self.running.kill()
        self.running.wait()

    def stop(self):
        if self.running.poll() is None:
            self.running.terminate()
        return self.running.wait(timeout=60)

    def pause(self):
        self.running.send_signal(signal.SIGSTOP)

    def resume(self):
        self.running.send_signal(signal.SIGCONT)

    def tail(self):
        return f"{self.log.name}:\n" + "\n".join(self.log.read_text(errors="replace").splitlines()[-15:])
