"""A host with an installed program and a one-member cluster. If the tests run as root, its services run as an unprivileged user."""

import os
import pathlib
import shutil
import subprocess
import tempfile

import pytest
from local_node import addresses, remove_drivers, write_settings
from local_processes import LOCKSTEP, TIMEOUT_S, Process, fetch, free_ports, wait_until

IS_ROOT = os.geteuid() == 0
USER, GROUP = (64900, 64900) if IS_ROOT else (os.geteuid(), os.getegid())
AS_USER = ["setpriv", f"--reuid={USER}", f"--regid={GROUP}", "--clear-groups", "--pdeathsig=KILL"] if IS_ROOT else []
needs_root = pytest.mark.skipif(not IS_ROOT, reason="only root can act as two users")


def run(*command, code=0, **options):
    """Checks a command's exit code, unless `code` is None, and returns its output."""
    done = subprocess.run([str(part) for part in command], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=TIMEOUT_S, **options)
    assert code in (None, done.returncode), done.stdout
    return done.stdout


class ServiceHost:
    def __init__(self):
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix="lockstep-host-"))
        os.chown(self.directory, USER, GROUP)
        # The user may have no access to the checkout.
        for name in ("lockstep", "lockstep-aeron.jar", "aeron-all.jar"):
            shutil.copy(pathlib.Path(LOCKSTEP).with_name(name), self.directory)
            (self.directory / name).chmod(0o755)
        self.program = self.directory / "lockstep"
        self.data = self.directory / "olga's data"  # printed commands must quote it
        self.keys = self.data / "dev-keys.json"
        self.settings = self.directory / "node.toml"
        self.port = free_ports(10)
        self.address = f"127.0.0.1:{self.port}"
        remove_drivers(self.port)  # the user could not replace what an aborted test of root's has left
        self.processes = []
        self.configure(self.address)

    def configure(self, rest):
        write_settings(self.settings, self.port, self.data, members=[addresses(self.port, rest=rest)])
        self.settings.chmod(0o644)

    def lockstep(self, *arguments, **options):
        """Runs a command as the operator, whose new files are private."""
        return run(self.program, *arguments, umask=0o077, **options)

    def serve(self, *arguments, path="/healthz", env=None):
        """Starts a service, and waits until it serves `path`."""
        process = Process(self.directory / f"{len(self.processes)}.log", *AS_USER, self.program, *arguments, env=env)
        self.processes.append(process)
        wait_until(lambda: process.running.poll() is not None or fetch(f"http://{self.address}{path}"), process.tail)
        if process.running.poll() is not None and IS_ROOT and "no Java" in process.tail():
            pytest.skip("Java is installed for root only")
        assert process.running.poll() is None, process.tail()
        return process

    def start_node(self, env=None):
        return self.serve("node", "--dev", "--config", self.settings, path="/api/v3/exchangeInfo?symbol=BTCUSDT", env=env)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for process in self.processes:
            process.kill()
        remove_drivers(self.port)
        shutil.rmtree(self.directory)
