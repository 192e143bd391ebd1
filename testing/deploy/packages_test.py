#!/usr/bin/env python3
"""Installs the packages from `./dev package` on a minimal Debian 12. A market must run, and upgrading or purging must preserve the data.

PACKAGES names the directory with the .deb files. The upgrade test needs the released program in ../shared and is skipped without it."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
import unittest
import urllib.request

from bare_debian import BareDebian
from local_market import signed
from local_processes import ROOT, free_ports, wait_until

PACKAGES = pathlib.Path(os.environ.get("PACKAGES", ROOT / "build/package"))
RELEASED = ROOT.parent / "shared/released/7efe502"
DATA = "/var/lib/lockstep"


QUERIES = ("account", "openOrders", "allOrders?symbol=BTCUSDT&orderId=0&limit=1000", "myTrades?symbol=BTCUSDT&fromId=0&limit=1000")


def unpack(archive, directory):
    subprocess.run(["tar", "--extract", "--use-compress-program", "zstd -d --long=27", "--file", archive, "--directory", directory, "--no-same-owner"], check=True)


def fetch_signed(address, query, key):
    """Returns the response to a signed query."""
    path, _, parameters = query.partition("?")
    with urllib.request.urlopen(signed(address, "GET", path, parameters, key), timeout=60) as response:
        value = json.load(response)
    if query == "account":
        del value["updateTime"]  # the time of the response
    return value


class Packages(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        if os.geteuid() != 0:
            raise unittest.SkipTest("only root can install packages")
        cls.directory = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="lockstep-packages-")))
        cls.debian = BareDebian(cls.directory)
        cls.addClassCleanup(cls.debian.close)
        cls.debian.run("apt-get", "update")

    def install(self, pattern):
        """Skips the recommended packages: a standalone exchange needs no Java."""
        package, = PACKAGES.glob(pattern)
        path = self.debian.put(package, "/packages")
        return self.debian.run("apt-get", "install", "--yes", "--no-install-recommends", "-o", "Dpkg::Options::=--force-confold", path)

    def start(self, user, *command):
        """Starts an exchange. Returns (process, address)."""
        port = free_ports(2)
        process = self.debian.start(self.directory / "exchange.log", user, *command, "--listen", f"127.0.0.1:{port}", "--sbe", f"127.0.0.1:{port + 1}")
        self.addCleanup(process.kill)
        wait_until(lambda: "ready http=" in process.log.read_text(), process.tail)
        process.log.write_text("")
        return process, f"127.0.0.1:{port}"

    def start_from_unit(self, unit):
        """Starts the exchange with the user and the command of a unit."""
        command = re.search(r"^ExecStart=(.*)$", unit, re.MULTILINE)[1]
        return self.start(re.search(r"^User=(.*)$", unit, re.MULTILINE)[1], *command.split())

    def install_manually(self):
        """Installs as the first release's instructions said: the program under /usr/local, and a unit and settings in /etc."""
        unpack(RELEASED / "program.tar.zst", self.directory)
        unpack(RELEASED / "data/exchange-stopped.tar.zst", self.directory)
        self.debian.run("apt-get", "install", "--yes", "--no-install-recommends", "librocksdb7.8", "libprometheus-cpp-core1.0", "libsodium23",
                        "libsqlite3-0", "libfmt9", "libtomlplusplus3", "libssl3", "libsimdjson14")
        self.debian.run("useradd", "--system", "--home-dir", DATA, "--shell", "/usr/sbin/nologin", "lockstep")
        for file in (self.directory / "program").iterdir():
            self.debian.put(file, "/usr/local/lib/lockstep")
        self.debian.run("ln", "-s", "../lib/lockstep/lockstep", "/usr/local/bin/lockstep")
        self.debian.put(self.directory / "exchange.toml", "/etc/lockstep")
        unit = (ROOT / "deploy/lockstep.service").read_text().replace("/usr/bin/lockstep", "/usr/local/bin/lockstep")
        (self.debian.root / "etc/systemd/system").mkdir(parents=True, exist_ok=True)
        (self.debian.root / "etc/systemd/system/lockstep.service").write_text(unit)
        shutil.move(self.directory / "data", self.debian.root / DATA.lstrip("/"))
        self.debian.run("chown", "-R", "lockstep:lockstep", DATA)
        return unit

    def responses(self, address):
        actors = json.loads((RELEASED / "expected/exchange-stopped.json").read_text())["actors"]
        return {(name, query): fetch_signed(address, query, actors[name]) for name in ("maker", "taker", "alice") for query in QUERIES}

    def digest(self, program):
        """Replays the data with the given program, and returns the digest and log position."""
        return re.search("digest .*", self.debian.run(program, "inspect", "digest", DATA))[0]

    def test_a_manual_installation_is_upgraded(self):
        """Must sort first by name: it needs a system that does not have the package's users yet."""
        if not RELEASED.is_dir():
            self.skipTest("the released program is not available")
        process, address = self.start_from_unit(self.install_manually())
        before = self.responses(address)
        self.assertGreater(len(before["maker", QUERIES[2]]), 10)
        self.assertEqual(process.stop(), 0)
        digest = self.digest("/usr/local/bin/lockstep")
        settings = (self.debian.root / "etc/lockstep/exchange.toml").read_text()

        self.assertIn("a manual installation overrides this package", self.install("lockstep_*.deb"))
        script = re.search(r"```sh\n(systemctl stop.*?)```", (ROOT / "deploy/README.md").read_text(), re.DOTALL)[1]
        cleanup = [line for line in script.splitlines() if line.startswith("rm ")]
        self.assertTrue(cleanup)
        self.debian.run("sh", "-e", "-c", "\n".join(cleanup))
        self.assertFalse((self.debian.root / "usr/local/bin/lockstep").is_symlink())
        self.assertEqual(self.digest("lockstep"), digest)
        self.assertEqual((self.debian.root / "etc/lockstep/exchange.toml").read_text(), settings, "an operator's settings are kept")
        process, address = self.start_from_unit((self.debian.root / "lib/systemd/system/lockstep.service").read_text())
        self.assertEqual(self.responses(address), before)
        self.assertEqual(process.stop(), 0)
        self.remove_and_purge()

    def remove_and_purge(self):
        def data():
            return sorted(path.relative_to(self.debian.root) for path in (self.debian.root / DATA.lstrip("/")).rglob("*"))

        before = data()
        self.assertGreater(len(before), 10)
        for action in ("remove", "purge"):
            self.debian.run("apt-get", action, "--yes", "lockstep")
            self.assertEqual(data(), before)
        self.assertFalse((self.debian.root / "etc/lockstep/exchange.toml").exists())

    def test_only_a_new_installation_is_strict(self):
        self.install("lockstep_*.deb")
        settings, environment = (self.debian.root / "etc/lockstep" / name for name in ("exchange.toml", "services.env"))
        shipped = settings.read_text()
        self.assertTrue(tomllib.loads(shipped)["operators"]["require_signed_routes"])
        self.assertIn("LOCKSTEP_REQUIRE_SIGNED_ROUTES=true", environment.read_text())

        # These are dpkg's steps when it replaces the unedited settings of release 0.3.
        environment.unlink()
        settings.write_text(shipped.replace("[operators]", "").replace("[customers]", "").replace("[timelines]", ""))
        self.debian.run("/var/lib/dpkg/info/lockstep.preinst", "upgrade", "0.1.0")
        settings.write_text(shipped)
        self.debian.run("/var/lib/dpkg/info/lockstep.postinst", "configure", "0.1.0")
        self.assertEqual(tomllib.loads(settings.read_text()), {name: part for name, part in tomllib.loads(shipped).items() if name not in ("operators", "customers", "timelines")})
        self.assertFalse(environment.exists())
        self.debian.run("apt-get", "purge", "--yes", "lockstep")

    def test_market_runs_without_a_checkout(self):
        self.install("lockstep_*.deb")
        commit = self.debian.run("dpkg-query", "--show", "--showformat=${Version}", "lockstep").strip().split(".")[-1]
        self.assertIn(f", commit {commit}", self.debian.run("lockstep", "--version"))
        self.assertIn("==== preact ", self.debian.run("cat", "/usr/share/doc/lockstep/web-ui-licences.txt"))
        self.debian.run("mkdir", "-m", "777", "-p", "/market")
        process, address = self.start("nobody", "lockstep", "exchange", "--dev", "--data", "/market/data")
        output = self.debian.run("lockstep", "bots", "--http", address, "--keys", "/market/data/dev-keys.json", "--seconds", "3")
        self.assertRegex(output, r" [1-9][0-9]* trades, ")
        self.assertEqual(process.stop(), 0)

    def test_sdk(self):
        output = self.install("liblockstep-dev_*.deb")
        self.assertNotIn("rror", output)
        for file in ("include/lockstep", "lib/liblockstep.a", "lib/cmake/Lockstep/LockstepConfig.cmake"):
            self.assertTrue((self.debian.root / "usr" / file).exists(), file)


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=2))
