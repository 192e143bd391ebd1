#!/usr/bin/env python3
"""Loses a site under load, and follows docs/recover/second-site.md on booted hosts: only its commands run, and only its lines go into the layout file.

PACKAGES names the directory with the .deb files."""

import json
import re
import subprocess
import sys
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from edge_trader import Load
from layout_test import WHOLE, ChangingSite
from local_processes import ROOT, wait_until
from production_site import commands, prepare_site

PAGE = (ROOT / "docs/recover/second-site.md").read_text()
FIRST, GROWN, WITH_STANDBY, BACK = re.findall(r"```toml\n(.*?)```", PAGE, re.DOTALL)
PROMOTE, RECONCILE, (PLAN, APPLY) = (block.replace("\\\n", "").splitlines() for block in re.findall(r"```sh\n(.*?)```", PAGE, re.DOTALL))
TARGET_PAUSE_S = 15
LAYOUT = """edges = ["192.0.2.10"]
internal_addresses = ["192.0.2.254"]
[[markets]]
base = "BTC"
quote = "USDT"
price_scale = 2
quantity_scale = 5
[[clusters]]
name = "A"
"""
setUpModule = prepare_site


class SecondSite(ChangingSite):
    EDGE = "192.0.2.10:8000"
    MARKETS = (("/api/v3", "BTCUSDT"),)

    def build(self):
        self.hosts = {host.number: host for host in (*self.members, self.fourth, self.boot(10))}
        self.write_layout(FIRST)
        self.operate(commands(WHOLE))
        with ThreadPoolExecutor(3) as pool:
            list(pool.map(self.install, self.hosts.values()))
        self.operate(commands(WHOLE, 1))
        self.open_accounts(("USDT", "BTC"))
        self.hosts |= {number: self.new_host(number) for number in (5, 6)}

    def write_layout(self, hosts):
        self.operator.path("layout.toml").write_text(LAYOUT + hosts)

    def status(self, number):
        return json.loads(self.try_request(self.hosts[number], "/cluster/v1/status") or "{}")

    def timeline(self, members):
        (timeline, is_unreconciled), = {(status["timeline"], status["unreconciled"]) for status in map(self.status, members)}
        self.assertFalse(is_unreconciled)
        return timeline

    def interrupt_apply(self, at):
        """Kills `apply` a moment after it has begun the first step that matches."""
        with subprocess.Popen(["nsenter", "--all", f"--target={self.operator.pid}", "sh", "-c", f"cd /root; echo $$; exec setsid {APPLY}"],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as running:
            group, lines = running.stdout.readline().strip(), []
            self.assertTrue(any(lines.append(line) or re.search(at, line) for line in running.stdout), "".join(lines))
            time.sleep(1)
            self.operator.run(f"kill -KILL -- -{group}")
            print("".join(lines) + "     interrupted", flush=True)

    def change(self, what, hosts, interruptions=()):
        def apply():
            self.operator.run(PLAN)
            for step in interruptions:
                self.interrupt_apply(step)
            done = self.operator.attempt(APPLY, seconds=1800)
            print(done.stdout, flush=True)
            self.assertEqual(done.returncode, 0, self.fourth.journal())
            self.assertEqual(self.operator.run(PLAN), "The exchange is as layout.toml describes it.\n")

        self.write_layout(hosts)
        self.apply_under_load(what, apply, TARGET_PAUSE_S)

    def lose_the_site(self):
        with Load(self.buyer, self.seller, dict.fromkeys(self.MARKETS, 60000)) as load:
            orders, = load.acknowledged.values()
            wait_until(lambda: len(orders) > 10, self.fourth.journal)
            for host in self.members:
                host.power_off()
            self.write_layout(GROWN)
            self.assertIn("has no leader", self.operator.run(f"{APPLY} --wait 0", code=1))
            self.assertIn("MISSING", self.operate(PROMOTE))
            self.operate(RECONCILE)
        print(f"the site is lost: longest wait {max(load.longest_s.values()):.2f} s", flush=True)
        self.assertEqual(load.failures, [])
        # A lost order leaves its counterpart open, and later loads expect an empty book.
        for trader in (self.buyer, self.seller):
            if trader.call("GET", "/api/v3/openOrders", symbol="BTCUSDT"):
                trader.call("DELETE", "/api/v3/openOrders", symbol="BTCUSDT")
        self.write_layout(FIRST)
        self.assertIn("192.0.2.4 has been promoted", self.operator.run(APPLY, code=2))

    def test_a_cluster_goes_to_the_second_site_and_back(self):
        self.build()
        self.lose_the_site()
        timeline = self.timeline([4])
        self.assertNotEqual(timeline, 0)

        self.change("growing", GROWN)
        self.assertEqual(self.timeline([4, 5, 6]), timeline)

        self.write_layout(GROWN + "[secrets]\nfeed = 2\n")
        self.assertIn("could no longer fence 192.0.2.1", self.operator.run(APPLY, code=1))
        self.write_layout(GROWN)

        for host in self.members:
            host.boot()
        for host in self.members:
            wait_until(lambda host=host: host.attempt("test -e /var/lib/lockstep/fence").returncode == 0, host.journal)
        self.change("a standby is added", WITH_STANDBY)
        self.hosts[1].run("test -e /var/lib/lockstep/former-0/archive")

        self.change("moving back", BACK)
        self.assertEqual(self.timeline([1, 2, 3]), timeline)

        self.change("a drill without a loss, which is interrupted", GROWN + 'standby = "192.0.2.3"\n',
                    ["promote the standby", "install as member 1", "install as the standby", "cluster set", "become member 0", "leave the exchange"])
        self.assertEqual(self.timeline([4, 5, 6]), timeline)

        self.hosts[4].power_off()
        self.buyer.log_in()
        self.assertIn("settled", self.operator.run("lockstep cluster smoke-test"))


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=2))
