"""Fault injection for tests: a small disk, a settable clock, and stalled threads."""

import ctypes
import errno
import os
import pathlib
import struct
import subprocess

from local_processes import ROOT, Process

CLONE_NEWNS = 0x20000
MS_REC, MS_PRIVATE = 0x4000, 0x40000
PTRACE_ATTACH, PTRACE_DETACH = 16, 17
WALL = 0x40000000  # waitpid flag: also wait for threads


class SmallDisk:
    """A tmpfs that only this process and its children see, and that disappears with them. Raises PermissionError if mounts are not allowed."""

    def __init__(self, path, size="256m"):
        self.path = path
        path.mkdir(parents=True)
        libc = ctypes.CDLL(None, use_errno=True)
        for step in (lambda: libc.unshare(CLONE_NEWNS),
                     lambda: libc.mount(None, b"/", None, MS_REC | MS_PRIVATE, None),
                     lambda: libc.mount(b"tmpfs", str(path).encode(), b"tmpfs", 0, f"size={size}".encode())):
            if step() != 0:
                raise PermissionError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
        self.ballast = path / "ballast"

    def unmount(self):
        """Unmounts the disk before the process exits, so that its directory can be removed."""
        subprocess.run(["umount", "--lazy", self.path], check=True)

    def free(self):
        state = os.statvfs(self.path)
        return state.f_bavail * state.f_frsize

    def consume(self, size):
        with open(self.ballast, "ab", buffering=0) as file:
            file.write(bytes(size))

    def fill(self, keep_free=0):
        """Fills the disk, leaving only `keep_free` bytes."""
        try:
            while True:  # a write that does not fit is truncated; the next one fails
                self.consume(max(4096, self.free()))
        except OSError as error:
            if error.errno != errno.ENOSPC:
                raise
        if keep_free:
            os.truncate(self.ballast, self.ballast.stat().st_size - keep_free)

    def release_space(self):
        self.ballast.unlink(missing_ok=True)


def node_exporter(log, address):
    """The exporter reads the mounts of process 1, so it runs as process 1 in its own PID namespace."""
    return Process(log, "unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "prometheus-node-exporter", f"--web.listen-address={address}",
                   "--collector.disable-defaults", "--collector.filesystem", "--collector.cpu", "--collector.meminfo", "--collector.diskstats")


class StoppedThread:
    """Stalls one thread of a process, as if its core were taken; the other threads keep running. Use an instance from one thread only."""

    def __init__(self, process, name):
        self.thread, = (int(task.name) for task in pathlib.Path(f"/proc/{process.running.pid}/task").iterdir() if (task / "comm").read_text().strip() == name)
        self._call(PTRACE_ATTACH)
        os.waitpid(self.thread, WALL)

    def resume(self):
        self._call(PTRACE_DETACH)

    def _call(self, request):
        if ctypes.CDLL(None, use_errno=True).ptrace(request, self.thread, None, None) != 0:
            raise PermissionError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def preloaded(directory, name):
    """Compiles a library from testing/support, and returns the environment variables that preload it."""
    subprocess.run(["cc", "-shared", "-fPIC", "-O2", "-o", directory / f"{name}.so", ROOT / f"testing/support/{name}.c"], check=True)
    return {"LD_PRELOAD": str(directory / f"{name}.so")}


class SettableClock:
    """Changes the wall clock of processes that start with `environment`; see testing/support/machine_clock.c."""

    def __init__(self, directory):
        self.file = directory / "clock"
        self.file.write_bytes(bytes(8))
        self.environment = {**preloaded(directory, "machine_clock"), "LOCKSTEP_TEST_CLOCK": str(self.file)}

    def set_ahead(self, seconds):
        with open(self.file, "r+b", buffering=0) as file:
            file.write(struct.pack("<q", int(seconds * 1e9)))


class Certificates:
    """A certificate that expires within a week, and its replacements."""

    def __init__(self, directory):
        directory.mkdir()
        self.chain, self.key, self.other_key = directory / "chain.pem", directory / "key.pem", directory / "other.pem"
        subprocess.run(["openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", self.key], check=True)
        subprocess.run(["openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", self.other_key], check=True)
        self._sign(self.key, days=7)

    def mix_up(self):
        """Installs a new certificate that does not match the key."""
        self._sign(self.other_key, days=365)

    def renew(self):
        self._sign(self.key, days=365)

    def _sign(self, key, days):
        new = self.chain.with_suffix(".new")
        subprocess.run(["openssl", "req", "-x509", "-new", "-key", key, "-days", str(days), "-subj", "/CN=127.0.0.1",
                        "-addext", "subjectAltName=IP:127.0.0.1", "-out", new], check=True, capture_output=True)
        new.replace(self.chain)
