"""A minimal Debian chroot for installing packages. It shares the machine's kernel and loopback, and has no init system."""

import shutil
import subprocess

from local_processes import Process
from machine import SmallDisk


class BareDebian:
    """Needs root. The chroot lives in memory and disappears when this process exits."""

    def __init__(self, directory, release="bookworm"):
        self.disk = SmallDisk(directory / "debian", "3g")
        self.root = self.disk.path
        # apt in the chroot uses the host's sources, and so the same mirror.
        result = subprocess.run(["mmdebstrap", "--variant=minbase", "--mode=root", release, self.root], capture_output=True, text=True)
        assert result.returncode == 0, result.stderr[-2000:]
        # The chroot gets its own /proc and the few devices that mmdebstrap created; nothing is shared with the host.
        subprocess.run(["mount", "-t", "proc", "proc", self.root / "proc"], check=True)
        # Debian's standard way to stop packages from starting services.
        (self.root / "usr/sbin/policy-rc.d").write_text("#!/bin/sh\nexit 101\n")
        (self.root / "usr/sbin/policy-rc.d").chmod(0o755)

    def close(self):
        self.disk.unmount()

    def run(self, *command, **options):
        """Returns the output. Raises AssertionError if the command fails."""
        environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "DEBIAN_FRONTEND": "noninteractive", "LC_ALL": "C.UTF-8", "HOME": "/"}
        done = subprocess.run(["chroot", self.root, *(str(part) for part in command)], env=environment, text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL, **options)
        assert done.returncode == 0, f"{command}: exit code {done.returncode}\n{done.stdout[-3000:]}"
        return done.stdout

    def start(self, log, user, *command):
        """Starts a process as a user of the chroot."""
        return Process(log, "chroot", f"--userspec={self.id_of(user)}", self.root, *command)

    def id_of(self, user):
        return self.run("id", "-u", user).strip() + ":" + self.run("id", "-g", user).strip()

    def put(self, file, directory):
        """Copies a file into the chroot and returns its path there."""
        (self.root / directory.lstrip("/")).mkdir(parents=True, exist_ok=True)
        shutil.copy(file, self.root / directory.lstrip("/"))
        return f"{directory}/{file.name}"
