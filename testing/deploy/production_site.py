"""Booted hosts and an operator's machine, on which a test runs the commands of docs/operate/production.md."""

import contextlib
import json
import os
import pathlib
import re
import shlex
import shutil
import ssl
import tempfile
import unittest
import urllib.request

from bare_debian import BareDebian
from booted_hosts import Host, Switch, own_cgroup, prepare_image
from local_processes import ROOT, wait_until
from machine import SmallDisk

PACKAGES = pathlib.Path(os.environ.get("PACKAGES", ROOT / "build/package"))
PASSWORD = "correct horse battery"
CREATE, INSTALL, TRADE = "1. Create the bundles", "2. Install each host", "3. Open a market and trade"


def commands(heading, block=0):
    """Returns a block of commands after a heading of the page."""
    after = (ROOT / "docs/operate/production.md").read_text().split(f"# {heading}\n")[1]
    return re.findall(r"```sh\n(.*?)```", after, re.DOTALL)[block].splitlines()


def prepare_site():
    if os.geteuid() != 0 or own_cgroup() is None or not os.path.exists("/dev/net/tun") or not shutil.which("tcpdump"):
        raise unittest.SkipTest("the hosts need root, cgroup v2, /dev/net/tun and tcpdump")
    directory = pathlib.Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="lockstep-production-")))
    Site.package, = PACKAGES.glob("lockstep_*.deb")
    debian = BareDebian(directory)
    unittest.addModuleCleanup(debian.close)
    prepare_image(debian, Site.package)
    disks = SmallDisk(directory / "hosts", "12g")
    unittest.addModuleCleanup(disks.unmount)
    Site.image, Site.directory, Site.switch = debian.root, disks.path, Switch()


class Site(unittest.TestCase):
    """The operator's machine, three hosts for members, and a fourth host."""

    @classmethod
    def boot(cls, number):
        host = Host(cls.image, cls.directory, cls.switch, number)
        cls.addClassCleanup(host.destroy)
        host.boot()
        return host

    @classmethod
    def setUpClass(cls):
        *cls.members, cls.fourth, cls.operator = map(cls.boot, (1, 2, 3, 4, 100))
        shutil.copy(cls.package, cls.operator.path("."))

    @classmethod
    def operate(cls, lines):
        return "".join(cls.operator.run(line, PASSWORD + "\n") for line in lines)

    @classmethod
    def install(cls, host, lines=slice(None)):
        return "".join(cls.operator.run(f"ssh root@{host.address} {shlex.quote(line.replace('192.0.2.1', host.address))}") for line in commands(INSTALL)[lines])

    def copy_bundle(self, host, to):
        self.operator.run(f"scp -r lockstep_*.deb cluster/{host.address} root@{to.address}:")

    def request(self, host, path, port=8080, body=None, token=None):
        """Sends a request as a client that trusts only the cluster's CA."""
        tls = ssl.create_default_context(cafile=self.operator.path("cluster/ca.pem"))
        tls.verify_flags |= ssl.VERIFY_X509_STRICT
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls))
        request = urllib.request.Request(f"https://{host.address}:{port}{path}", body and body.encode(), {"Authorization": f"Bearer {token}"} if token else {})
        with opener.open(request, timeout=30) as response:
            return response.read().decode()

    def try_request(self, *arguments, **options):
        with contextlib.suppress(OSError):
            return self.request(*arguments, **options)

    def log_in(self, host):
        wait_until(lambda: self.try_request(host, "/healthz", 8070), host.journal)
        wait_until(lambda: self.try_request(host, "/auth/v1/login", 8070, json.dumps({"name": "olga", "password": PASSWORD})), host.journal)

    def trades(self, host):
        return len(json.loads(self.try_request(host, "/api/v3/trades?symbol=ZTESTAZTESTB") or "[]"))

    def trade(self, hosts):
        """Makes a trade, waits until all `hosts` have it, and returns its client order ids."""
        before = max(wait_until(lambda host=host: self.trades(host), host.journal) for host in hosts)
        output = self.operator.run("lockstep cluster smoke-test")
        for host in hosts:
            wait_until(lambda host=host: self.trades(host) > before, host.journal)
        return [found.encode() for found in re.findall(r"clientOrderId=(\S+)", output)]
