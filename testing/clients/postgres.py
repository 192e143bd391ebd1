"""A PostgreSQL server in a temporary directory, and examples/postgres on it."""

import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

import psutil
import psycopg
import pytest
from exchange import ROOT, wait_until
from local_processes import free_ports

EXAMPLE = ROOT / "examples/postgres"
UNPRIVILEGED = 65534  # PostgreSQL refuses to run as root


def find_programs():
    on_path = shutil.which("initdb")
    found = [*pathlib.Path("/usr/lib/postgresql").glob("*/bin/initdb"), *ROOT.glob("build/programs/postgresql/bin/initdb"), *([on_path] if on_path else [])]
    if not found:
        pytest.skip("PostgreSQL is not installed")
    return pathlib.Path(found[0]).parent


class Postgres:
    def __init__(self, primary=None):
        """With `primary`, this is a standby that has a copy of its data, and gets nothing more."""
        self.programs = find_programs()
        self.directory = tempfile.TemporaryDirectory(prefix="lockstep-postgres-")
        self.data = pathlib.Path(self.directory.name)
        self.user = {"user": UNPRIVILEGED, "group": UNPRIVILEGED, "extra_groups": []} if os.geteuid() == 0 else {}
        if self.user:
            os.chown(self.data, UNPRIVILEGED, UNPRIVILEGED)
        self.port = free_ports(1)
        self.url = f"postgresql://test@127.0.0.1:{self.port}/postgres"
        self.followers = {}
        if primary:
            self.run("pg_basebackup", "--no-sync", "--checkpoint=fast", "--dbname", primary.url, "--pgdata", "db")
            (self.data / "db/standby.signal").touch()
        else:
            self.run("initdb", "--no-sync", "--auth=trust", "--username=test", "--locale=C", "--encoding=UTF8", "db")
        self.start()

    def run(self, program, *arguments):
        subprocess.run([self.programs / program, *arguments], cwd=self.data, check=True, capture_output=True, **self.user)

    def configure(self, **settings):
        with psycopg.connect(self.url, autocommit=True) as database:
            for name, value in settings.items():
                database.execute(f"ALTER SYSTEM SET {name} = '{value}'")
            database.execute("SELECT pg_reload_conf()")

    def start(self):
        with open(self.data / "postgres.log", "ab") as log:
            self.server = subprocess.Popen([self.programs / "postgres", "-D", "db", "-h", "127.0.0.1", "-p", str(self.port), "-k", "",
                                            "-c", "dynamic_shared_memory_type=mmap"], cwd=self.data, stdout=log, stderr=log, **self.user)

        def accepts():
            assert self.server.poll() is None, self.tail()
            return self.rows("SELECT 1")

        wait_until(accepts)

    def kill(self):
        server = psutil.Process(self.server.pid)
        server.suspend()  # so that it starts no further process
        processes = [*server.children(), server]
        for process in processes:
            process.kill()
        self.server.wait()
        wait_until(lambda: not any(process.is_running() and process.status() != psutil.STATUS_ZOMBIE for process in processes[:-1]))

    def rows(self, query):
        """Returns no rows while the server or the tables are missing."""
        try:
            with psycopg.connect(self.url) as database:
                return database.execute(query).fetchall()
        except (psycopg.OperationalError, psycopg.errors.UndefinedTable):
            return []

    def follow(self, cluster, nodes, keys, *options):
        """Starts the example, after killing the one that runs for this cluster."""
        if cluster in self.followers:
            self.followers[cluster].kill()
            self.followers[cluster].wait()
        environment = os.environ | {"LOCKSTEP_API_KEY": keys["apiKey"], "LOCKSTEP_API_SECRET": keys["apiSecret"]}
        with open(self.data / f"follow-{cluster}.log", "ab") as log:
            self.followers[cluster] = subprocess.Popen([sys.executable, EXAMPLE / "follow.py", "--database", self.url, "--cluster", cluster, *options, *nodes],
                                                       env=environment, stdout=log, stderr=log)
        return self.followers[cluster]

    def position(self, cluster):
        assert self.followers[cluster].poll() is None, self.tail()
        return max((int(cursor.split("-")[0]) for name, cursor in self.rows("SELECT * FROM cursors WHERE cursor <> 'oldest'") if name == cluster), default=-1)

    def tail(self):
        return "\n".join(f"{path.name}:\n" + "\n".join(path.read_text().splitlines()[-10:]) for path in sorted(self.data.glob("*.log")))

    def stop(self):
        print(self.tail())
        for follower in self.followers.values():
            follower.kill()
            follower.wait()
        self.server.send_signal(3)  # an immediate shutdown, which frees the shared memory
        self.server.wait()
        self.directory.cleanup()
