#!/usr/bin/env python3
"""A user without root unpacks the archive of `./dev package` on a minimal Debian, and runs both demos. PACKAGES names the archive's directory."""

import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request

from bare_debian import BareDebian
from local_market import signed
from local_processes import LOCKSTEP, ROOT, free_ports, wait_until

PACKAGES = pathlib.Path(os.environ.get("PACKAGES", ROOT / "build/package"))
FOLDER = "/tmp/a folder"


class Debian12(unittest.TestCase):
    release = "bookworm"

    @classmethod
    def setUpClass(cls):
        archive = next(PACKAGES.glob("lockstep-*-linux-x86_64.tar.gz"), None)
        if os.geteuid() != 0 or archive is None:
            raise unittest.SkipTest("only root can create a bare system" if archive else "there is no archive: ./dev package archive")
        cls.directory = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="lockstep-archive-")))
        cls.debian = BareDebian(cls.directory, cls.release)
        cls.addClassCleanup(cls.debian.close)
        cls.as_user = ["chroot", f"--userspec={cls.debian.id_of('nobody')}", cls.debian.root, "env", "-i", "PATH=/usr/bin:/bin"]
        unpack = 'mkdir "$1" && tar xf "$2" -C "$1" --strip-components=1'
        subprocess.run([*cls.as_user, "sh", "-c", unpack, "sh", FOLDER, cls.debian.put(archive, "/tmp")], check=True)

    def start_demo(self, *options, environment=()):
        """Returns the process and a function that reads its output, once the demo runs."""
        log = self.directory / "demo.log"
        with log.open("w") as output:
            demo = subprocess.Popen([*self.as_user, "env", "-C", FOLDER, *environment, "./lockstep", "demo", *map(str, options)],
                                    stdin=subprocess.PIPE, stdout=output, stderr=output, bufsize=0)
        self.enterContext(demo)
        self.addCleanup(demo.terminate)
        wait_until(lambda: demo.poll() is not None or "Press Ctrl-C" in log.read_text(), log.read_text)
        self.assertIsNone(demo.poll(), log.read_text())
        return demo, log.read_text

    def buy(self, address, keys):
        key = json.loads((self.debian.root / FOLDER.lstrip("/") / "lockstep-demo" / keys).read_text())["taker"]
        order = signed(address, "POST", "order", "symbol=BTCUSDT&side=BUY&type=MARKET&quantity=0.001", key)
        with urllib.request.urlopen(order, timeout=60) as response:
            self.assertEqual(json.load(response)["status"], "FILLED")

    def test_the_system_has_no_tools(self):
        self.assertEqual(self.debian.run("sh", "-c", "for name in java python3 cc c++ curl openssl; do command -v $name; done; true"), "")

    def test_the_demo_fills_a_signed_order(self):
        started = time.monotonic()
        demo, output = self.start_demo("--port", 0, "--sbe-port", 0, "--fix-order-port", 0, "--fix-market-port", 0)
        address = re.search(r"trade in your browser +http://(\S+)", output())[1]
        self.buy(address, "dev-keys.json")
        print(f"{self.release}: an order was filled {time.monotonic() - started:.1f} s after the start")
        with urllib.request.urlopen(f"http://{address}/", timeout=60) as page:
            self.assertIn(b"<script", page.read())
        demo.terminate()
        self.assertEqual(demo.wait(timeout=120), 0, output())

    def test_the_cluster_demo_survives_the_kill(self):
        port = free_ports(170)
        demo, output = self.start_demo("--cluster", "--port", port, environment=["JAVA_HOME=/nonexistent"])
        demo.stdin.write(b"k")
        wait_until(lambda: demo.poll() is not None or " is back" in output(), output)
        self.assertRegex(output(), r"(\d{3}) of \1 acknowledged orders survived, and 0 executed twice")
        print(self.release, output()[output().index("kill -9 of"):])
        self.buy(f"127.0.0.1:{port}", "keys/dev-keys.json")
        demo.terminate()
        self.assertEqual(demo.wait(timeout=120), 0, output())


class Debian13(Debian12):
    release = "trixie"


class Licences(unittest.TestCase):
    def test_the_archive_has_the_web_uis_notices_and_offers_the_source_of_its_java(self):
        archive = next(PACKAGES.glob("lockstep-*-linux-x86_64.tar.gz"), None)
        if archive is None:
            self.skipTest("there is no archive: ./dev package archive")
        directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="lockstep-archive-")))
        subprocess.run(["tar", "xf", archive, "-C", directory, "--strip-components=1", "--wildcards", "*/licences", "*/java/release"], check=True)
        for name in json.loads((ROOT / "web/package.json").read_text())["dependencies"]:
            self.assertIn(f"==== {name} ", (directory / "licences/web-ui.txt").read_text())
        version = re.search(r'JAVA_VERSION="([\d.]+)', (directory / "java/release").read_text())[1]
        self.assertIn(f"openjdk-{version}", (directory / "licences/SOURCE.txt").read_text())
        recipes = "".join(path.read_text() for path in directory.glob("licences/openjdk-*/recipe/*.yaml"))
        self.assertIn("github.com/openjdk/jdk", recipes)


class OtherBuilds(unittest.TestCase):
    def test_the_archive_and_this_systems_build_open_each_others_data(self):
        """Each has its own RocksDB."""
        archive = next(PACKAGES.glob("lockstep-*-linux-x86_64.tar.gz"), None)
        if archive is None or not os.path.exists(LOCKSTEP):
            self.skipTest("the test needs both builds: ./dev package")
        directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="lockstep-archive-")))
        subprocess.run(["tar", "xf", archive, "-C", directory, "--strip-components=1"], check=True)
        ports = [f"--{name}=0" for name in ("port", "sbe-port", "fix-order-port", "fix-market-port")]
        # A start writes the rows of the previous run into table files.
        for program in (directory / "lockstep", directory / "lockstep", LOCKSTEP, LOCKSTEP, directory / "lockstep"):
            done = subprocess.run([program, "demo", "--keep", "--data", directory / "data", "--seconds=3", *ports], capture_output=True, text=True, timeout=240)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertNotIn("history", (directory / "data/exchange.log").read_text())


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=2))
