#!/usr/bin/env python3
"""Builds the exchange of deploy/layout.toml as docs/operate/production.md says, with the real package on booted hosts, and changes it under load.

PACKAGES names the directory with the .deb files. LOCKSTEP_LAYOUT_FULL adds a cluster and rotates every secret.
It also slows the heartbeats, unless LOCKSTEP_SHIPPED_TIMEOUTS is set."""

import os
import re
import shutil
import subprocess
import sys
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from edge_trader import EdgeTrader, Load
from local_processes import ROOT, wait_until
from production_site import CREATE, INSTALL, PASSWORD, TRADE, Site, commands, prepare_site

IS_FULL = "LOCKSTEP_LAYOUT_FULL" in os.environ
WHOLE = "The whole exchange"
MAX_WAIT_S = 5
# At the shipped rate, the heartbeats of twelve nodes and their tunnels can fill two cores, and orders then wait for elections.
SLOW_HEARTBEATS = "settings.cluster = { heartbeat_timeout_ms = 1000, heartbeat_interval_ms = 100, election_timeout_ms = 200 }\n"
TIMEOUTS = SLOW_HEARTBEATS if IS_FULL and "LOCKSTEP_SHIPPED_TIMEOUTS" not in os.environ else ""
setUpModule = prepare_site


class ChangingSite(Site):
    """A subclass names its EDGE, and the MARKETS of its load."""

    def edit(self, old, new):
        path = self.operator.path("layout.toml")
        self.assertIn(old, path.read_text())
        path.write_text(path.read_text().replace(old, new))

    def new_host(self, number):
        host = self.boot(number)
        self.operator.run(f"scp lockstep_*.deb root@{host.address}:")
        self.install(host, slice(1))
        return host

    def apply(self):
        planned = self.operator.run("lockstep cluster plan layout.toml")
        done = self.operator.attempt("lockstep cluster apply layout.toml", seconds=3600)
        self.applied = done.stdout
        print(done.stdout, flush=True)
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertEqual(*(re.findall(r"^ *\d+\. \S+", output, re.MULTILINE) for output in (planned, done.stdout)))
        self.assertEqual(self.operator.run("lockstep cluster plan layout.toml"), "The exchange is as layout.toml describes it.\n")

    def admin(self, words):
        return self.operator.run(f"env $(cat cluster/service-keys/setup) lockstep --ca cluster/ca.pem admin --http https://192.0.2.1:8060 {words}")

    def open_accounts(self, assets):
        self.buyer, self.seller = (EdgeTrader(self.EDGE, self.operator.path("cluster/ca.pem"), name) for name in ("alice", "bob"))
        deposits = [(trader, asset) for trader in (self.buyer, self.seller) for asset in assets]
        for number, (trader, asset) in enumerate(deposits, 1):
            self.admin(f"deposit {trader.account} {asset} {10**7 if asset == 'USDT' else 100} --source 1 --number {number}")

    def rotate_auth_keys(self, hosts):
        """Follows "Rotate the master key" in docs/operate/auth.md, on the hosts of the Auth service."""
        auth = "env $(cat /etc/lockstep/auth-home.env) lockstep auth --data /var/lib/lockstep-auth"
        self.operator.run("lockstep auth feed-secret master.key.next")
        for host in hosts:
            self.operator.run(f"scp master.key.next root@{host.address}:/var/lib/lockstep-auth")
            host.run("chown lockstep-auth /var/lib/lockstep-auth/master.key.next")
        for host in hosts:
            host.run("systemctl restart lockstep-auth")
            self.log_in(hosts[0])
        for host in hosts:
            host.run(f"{auth} rotate-master-key")
        self.operator.run("for key in cluster/*/auth-master.key; do cp master.key.next $key; done")
        hosts[0].run(f"{auth} rotate-token-key")

    def apply_under_load(self, what, change=None, max_wait_s=MAX_WAIT_S):
        for trader in (self.buyer, self.seller):
            trader.log_in()
        began = time.monotonic()
        with Load(self.buyer, self.seller, dict.fromkeys(self.MARKETS, 60000)) as load:
            (change or self.apply)()
        orders, longest_s = sum(map(len, load.acknowledged.values())), max(load.longest_s.values())
        print(f"{what}: {time.monotonic() - began:.0f} s, {orders} orders, longest wait {longest_s:.2f} s", flush=True)
        self.assertEqual((load.failures, load.lost_orders()), ([], []))
        with self.subTest(what):
            self.assertLess(longest_s, max_wait_s, load.longest_s)


class WholeExchange(ChangingSite):
    EDGE = "192.0.2.10:8000"
    MARKETS = (("/api/v3", "BTCUSDT"), ("/api/v3", "ETHUSDT"), ("/fapi/v1", "BTCUSDT"))

    def build(self):
        self.assertLessEqual(len(commands(WHOLE) + commands(WHOLE, 1)), 5)
        self.assertLessEqual(len(commands(INSTALL)), 2)
        self.hosts = {host.number: host for host in (*self.members, self.fourth, *map(self.boot, range(5, 11)))}
        # These hosts reach no other venue.
        layout = re.sub(r'source = "[^"]*"', 'source = "file:/etc/prices.csv"', (ROOT / "deploy/layout.toml").read_text())
        self.operator.path("layout.toml").write_text(layout.replace("members = ", f"{TIMEOUTS}members = "))
        self.operate(commands(WHOLE))
        for host in self.hosts.values():
            host.run("cat >/etc/prices.csv", "time,price\n1777636800,60000\n1777736800,60000\n")
        with ThreadPoolExecutor(3) as pool:
            list(pool.map(self.install, self.hosts.values()))
        output = self.operate(commands(WHOLE, 1))
        self.assertEqual(re.findall(rf"settled on cluster (\w), through https://{self.EDGE}", output), ["A", "B", "C"])

    def log_in_with_a_browser(self):
        chromium = shutil.which("chromium-headless-shell") or shutil.which("chromium")
        subprocess.run(["node", ROOT / "web/test/log_in.ts", f"https://{self.EDGE}", "alice", PASSWORD], env=os.environ | {"CHROMIUM": chromium}, check=True)

    def secrets(self):
        return [self.hosts[number].run("cd /etc/lockstep; wg show lockstep public-key; sha256sum key.pem feed.secret backup.key").splitlines() for number in (1, 4, 9)]

    def test_it_is_built_and_changed_while_it_trades(self):
        self.build()
        self.open_accounts(("USDT", "BTC", "ETH"))
        for trader in (self.buyer, self.seller):
            trader.call("POST", "/sapi/v1/asset/transfer", type="MAIN_UMFUTURE", asset="USDT", amount=10**6)
        self.log_in_with_a_browser()
        for api, symbol in self.MARKETS:
            self.seller.order(symbol, "SELL", 60000, "0.001", api)
            self.assertEqual(self.buyer.order(symbol, "BUY", 60000, "0.001", api)["status"], "FILLED")

        self.new_host(50)
        self.hosts.pop(5).destroy()
        self.edit("192.0.2.5", "192.0.2.50")
        self.apply_under_load("a dead host is replaced")
        if not IS_FULL:
            return

        fees = "lockstep --ca cluster/ca.pem admin --http https://192.0.2.1:8060 --keys cluster/keys.json symbol fees BTCUSDT --taker-fee 0.001"
        self.edit("\nedges = ", "\nseparate_duties = false\nedges = ")
        self.apply()
        self.operator.run(fees)
        self.edit("separate_duties = false", "separate_duties = true")
        self.apply_under_load("duties are separated")
        self.assertIn("-9022", self.operator.attempt(fees).stdout)

        before = self.secrets()
        self.operator.run("cp cluster/service-keys/coordinator old-key")
        old_key = "env $(cat old-key) lockstep --ca cluster/ca.pem admin --http https://192.0.2.1:8060 symbol list --cluster A"
        self.operator.run(old_key)
        for name in ("certificates", "wireguard", "feed", "services", "backup"):
            self.edit(f"{name} = 1", f"{name} = 2")
            self.apply_under_load(f"{name}: rotated")
            self.assertGreaterEqual(self.applied.count("steps down first"), 3 if name == "wireguard" else 0)
        self.assertEqual([line for old, new in zip(before, self.secrets(), strict=True) for line in old if line in new], [])
        self.assertIn("-2015", self.operator.attempt(old_key).stdout)

        for number in (11, 12, 13):
            self.new_host(number)
        self.edit('cluster = "B"', 'cluster = "D"')
        self.edit('name = "C"', f'name = "D"\n{TIMEOUTS}members = ["192.0.2.11", "192.0.2.12", "192.0.2.13"]\n[[clusters]]\nname = "C"')
        self.apply_under_load("a cluster is added, and ETHUSDT migrates to it")
        self.assertRegex(self.request(self.members[0], "/coordinator/v1/map", 8060), r'"ETHUSDT"[^}]*"cluster":"D"')
        self.assertEqual(self.operator.run("lockstep cluster smoke-test").count("settled"), 4)


class TakenOver(ChangingSite):
    EDGE = "192.0.2.2:8000"
    MARKETS = (("/api/v3", "BTCUSDT"),)

    def test_a_cluster_from_options_gains_a_standby_an_edge_and_a_backup(self):
        self.operate(commands(CREATE))
        for host in self.members:
            self.install(host)
        self.operate(commands(TRADE))
        self.operator.run("lockstep cluster describe >layout.toml")
        self.apply()

        # One member cannot resolve the standby's name until later.
        self.fourth.destroy()
        standby, late = self.new_host(4), self.members[2]
        name = "echo 192.0.2.4 standby.test >>/etc/hosts"
        for host in (standby, self.operator, *self.members[:2]):
            host.run(name)
        late.run("install -d -o lockstep /srv/backup")
        self.edit("[[clusters]]", 'edges = ["192.0.2.2"]\n[[clusters]]\nstandby = "standby.test"\nbackup.store = "/srv/backup"')
        self.members[1].run("echo '# edited' >>/etc/lockstep/node.toml")
        self.assertIn("node.toml was edited here", self.operator.run("lockstep cluster apply layout.toml", code=1))
        self.members[1].run("rm /etc/lockstep/node.toml")
        self.apply()

        self.assertIn("through https://192.0.2.2:8000", self.operator.run("lockstep cluster smoke-test"))
        self.assertIn("BTCUSDT", self.request(self.members[1], "/api/v3/exchangeInfo", 8000))
        wait_until(lambda: late.attempt("lockstep cluster store verify /srv/backup --config /etc/lockstep/node.toml").returncode == 0, late.journal)
        self.assertIn("encrypted", late.run("lockstep cluster store verify /srv/backup", code=2))

        standby.power_off()
        late.power_off()
        late.boot()
        wait_until(lambda: self.try_request(late, "/healthz"), late.journal)
        late.run(name)
        wait_until(lambda: "192.0.2.4:9099" in late.run("wg show lockstep endpoints"), late.journal)
        if not IS_FULL:
            return

        standby.boot()
        wait_until(lambda: "settled" in self.operator.attempt("lockstep cluster smoke-test").stdout, standby.journal)
        self.open_accounts(("USDT", "BTC"))
        self.apply_under_load("the master key and the token key are rotated", lambda: self.rotate_auth_keys([*self.members, standby]))
        (successor := self.new_host(50)).run(name)
        self.members[0].destroy()
        self.edit("192.0.2.1", "192.0.2.50")
        self.edit("[[clusters]]", "[secrets]\ncertificates = 2\nwireguard = 2\nfeed = 2\nservices = 2\nbackup = 2\n[[clusters]]")
        self.apply_under_load("a dead host of the home cluster is replaced, and every secret rotated")
        self.assertIn("settled", self.operator.run("lockstep cluster smoke-test"))
        self.log_in(successor)
        late.run("lockstep cluster store verify /srv/backup --config /etc/lockstep/node.toml")
        self.assertIn("a newer one", late.run("umask 77; tail -c 32 /etc/lockstep/backup.key >old; lockstep cluster store verify /srv/backup --key old", code=2))


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=2))
