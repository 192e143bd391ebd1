#!/usr/bin/env python3
"""Injects the faults that deploy/alerts.yml covers. Each alert must reach Alertmanager's receiver, and must resolve after the repair."""

import json
import os
import pathlib
import re
import shutil
import socket
import sqlite3
import sys
import tempfile
import threading
import unittest
import urllib.request

from local_market import MEMBERS, Cluster, Exchange, lockstep, signed
from local_processes import LOCKSTEP, Process, fetch, free_ports, wait_until
from machine import Certificates, SettableClock, SmallDisk, StoppedThread, node_exporter, preloaded
from monitoring import Monitoring


class Alerts(unittest.TestCase):
    monitoring = None

    @classmethod
    def make_directory(cls):
        return pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="lockstep-alerts-")))

    @classmethod
    def watch(cls, *arguments, **options):
        cls.monitoring = Monitoring(*arguments, **options)
        cls.addClassCleanup(cls.monitoring.stop)

    def fires(self, alerts, cause, repair):
        """`alerts` names the alerts that `cause` must trigger and `repair` must resolve."""
        # Prometheus sees no increase in a counter that it first scrapes after the fault.
        wait_until(self.monitoring.has_seen_all, "Prometheus has scraped every target")
        for alert in alerts:
            wait_until(lambda alert=alert: not self.monitoring.firing(alert), f"{alert} is silent before the fault")
        self.monitoring.receiver.notifications.clear()
        try:
            cause()
            labels = {alert: self.monitoring.await_notification("firing", alert) for alert in alerts}
        finally:  # the next test needs a healthy machine
            repair()
        for alert in alerts:
            self.monitoring.await_notification("resolved", alert, **{name: labels[alert][name] for name in labels[alert] if name in ("instance", "cluster")})


class ClusterAlerts(Alerts):
    @classmethod
    def setUpClass(cls):
        directory = cls.make_directory()
        cls.clock = SettableClock(directory)
        cls.cluster = Cluster(directory / "cluster", environment={2: cls.clock.environment})
        cls.addClassCleanup(cls.cluster.stop)
        cls.cluster.await_ready()
        cls.watch(directory, {"A": cls.cluster.http})

    def setUp(self):
        self.cluster.await_ready()
        self.leader = self.cluster.leader()
        self.followers = [self.cluster.nodes[member] for member in MEMBERS if member != self.leader]

    def test_a_killed_node(self):
        self.fires(["LockstepDown", "LockstepNoSpareMember"], self.followers[0].kill, self.followers[0].start)

    def test_a_node_that_stalls(self):
        """The repair restarts the node. If it only resumed, it could pass /healthz and then exit on Aeron's driver timeout, during the next test."""
        node = self.followers[0]
        self.fires(["LockstepDown"], node.pause, lambda: (node.kill(), node.start()))

    def test_a_lost_majority(self):
        self.fires(["LockstepMarketStopped"], lambda: [node.kill() for node in self.followers], lambda: [node.start() for node in self.followers])

    def test_a_clock_that_is_ahead(self):
        self.fires(["LockstepClockOff"], lambda: self.clock.set_ahead(0.5), lambda: self.clock.set_ahead(0))

    def test_leader_churn(self):
        def newest_term():
            """Returns the term as Prometheus sees it: several changes between two scrapes would count as one."""
            return max((term for _, term in self.monitoring.query("lockstep_cluster_term")), default=-1)

        def step_down():
            term = newest_term()
            wait_until(lambda: lockstep("cluster", "--node", self.cluster.http[0], "--keys", self.cluster.keys, "step-down")[0] == 0, self.cluster.tail)
            wait_until(lambda: newest_term() > term, self.cluster.tail)
            return self.monitoring.firing("LockstepElections")

        self.fires(["LockstepElections"], lambda: wait_until(step_down, self.cluster.tail), self.cluster.await_ready)

    def test_a_lost_log(self):
        """The node cannot heal until a majority of the other nodes agrees on a leader."""
        waiting, lost = self.followers

        def lose_log():
            waiting.kill()
            lost.kill()
            shutil.rmtree(self.cluster.directory / f"node{self.cluster.nodes.index(lost)}/archive")
            lost.start()

        self.fires(["LockstepHealing"], lose_log, waiting.start)
        self.monitoring.await_notification("firing", "LockstepHealed")
        self.monitoring.await_notification("resolved", "LockstepHealed")

    def test_closed_ports(self):
        """The other members cannot reach the node's UDP ports."""
        member = self.cluster.nodes.index(self.followers[0])
        settings = self.cluster.directory / f"node{member}.toml"
        original = settings.read_text()

        def restart_with(text):
            self.followers[0].stop()
            settings.write_text(text)
            self.followers[0].start()

        wrong = re.sub(rf'(id = {member}\nhost = "127.0.0.1"\nport = )\d+', rf"\g<1>{free_ports(6)}", original)
        self.fires(["LockstepCutOff"], lambda: restart_with(wrong), lambda: restart_with(original))

    def test_small_socket_buffers(self):
        node = self.followers[0]
        original_env = node.env

        def restart_with(environment):
            node.stop()
            node.env = environment
            node.start()

        small = preloaded(self.cluster.directory, "small_sockets")
        self.fires(["LockstepSocketBuffers"], lambda: restart_with({**(original_env or {}), **small}), lambda: restart_with(original_env))

    def test_a_node_that_lags(self):
        """One follower's engine stalls while the cluster keeps trading."""
        stopped = []
        bots = []

        def stop_engine():
            stopped.append(StoppedThread(self.followers[0], "engine"))
            bots.append(Process(self.cluster.directory / "load.log", LOCKSTEP, "bench", "sbe", "--sbe", self.cluster.binary[self.leader], "--keys", self.cluster.keys,
                                "--rates", "20000", "--seconds", "600"))

        self.fires(["LockstepNodeBehind"], stop_engine, lambda: (bots[0].kill(), stopped[0].resume()))

    def test_no_snapshots(self):
        def take_snapshot():
            return lockstep("cluster", "--node", self.cluster.http[0], "--keys", self.cluster.keys, "snapshot")[0] == 0

        wait_until(take_snapshot, self.cluster.tail)
        self.fires(["LockstepNoSnapshots"], lambda: None, lambda: wait_until(take_snapshot, self.cluster.tail))


class ExchangeAlerts(Alerts):
    @classmethod
    def setUpClass(cls):
        directory = cls.make_directory()
        try:
            cls.disk = SmallDisk(directory / "disk")
            cls.history_disk = SmallDisk(directory / "disk/exchange/data/history")
        except PermissionError as error:
            raise unittest.SkipTest(f"this system allows no mounts: {error}") from error
        cls.addClassCleanup(cls.disk.unmount)
        cls.addClassCleanup(cls.history_disk.unmount)
        cls.clock = SettableClock(directory)
        cls.certificates = Certificates(directory / "tls")
        cls.tape = directory / "tape.csv"
        cls.tape.write_text("".join(f"{at},A,{at},B,1000000,10,0\n" for at in range(1, 50_001)))
        exporter = f"127.0.0.1:{free_ports(1)}"
        cls.on_disk = Exchange(cls.disk.path / "exchange", settings="[journal]\nsegment_mib = 1\n")
        cls.small = Exchange(directory / "small", settings="[engine]\nmax_assets = 8\n", environment=cls.clock.environment)
        # On this exchange, the engine or a reader can stall without stopping the process.
        cls.tolerant = Exchange(directory / "tolerant", settings="[rings]\nstall_limit_ms = 600000\n\n[snapshot]\ninterval_seconds = 10\n")
        cls.secure = Exchange(directory / "secure", "--tls-cert", cls.certificates.chain, "--tls-key", cls.certificates.key)
        for process in (node_exporter(directory / "exporter.log", exporter), cls.on_disk.process, cls.small.process, cls.tolerant.process, cls.secure.process):
            cls.addClassCleanup(process.kill)
        cls.on_disk.await_ready()
        cls.small.await_ready()
        cls.tolerant.await_ready()
        cls.watch(directory, {"disk": [cls.on_disk.address], "small": [cls.small.address], "tolerant": [cls.tolerant.address], "secure": [cls.secure.address]}, machines=[exporter],
                  secure=["secure"], authority=cls.certificates.chain)

    def replay(self):
        return lockstep("replay", "--format", "lobster-flow", "--symbol", "AAPL", "--sbe", self.on_disk.binary, "--keys", self.on_disk.keys, self.tape)

    def test_a_full_log_disk(self):
        def fill():
            self.disk.fill(keep_free=200_000)  # enough space for the audit log, but not for a log segment
            self.assertIn("STORAGE_FAILED", self.replay()[1])

        self.fires(["LockstepDiskFull", "LockstepStorageFailed"], fill, self.disk.release_space)

    def test_a_full_audit_log_disk(self):
        def does_not_fit():
            self.disk.fill()  # refill, because a failed snapshot releases space
            return self.on_disk.admin("halt", "--symbol", "BTCUSDT")[0] != 0

        def repair():
            self.disk.release_space()
            wait_until(lambda: self.on_disk.admin("resume", "--symbol", "BTCUSDT")[0] == 0, self.on_disk.process.tail)

        self.fires(["LockstepAuditProblem"], lambda: wait_until(does_not_fit, "the audit log is full"), repair)

    def test_a_full_history_disk(self):
        def fill():
            for log in self.history_disk.path.glob("*.log"):
                os.truncate(log, log.stat().st_size)  # releases the space that the store preallocated past the end of the file
            self.history_disk.fill()
            self.replay()

        self.fires(["LockstepHistoryProblem"], fill, self.history_disk.release_space)

    def test_a_disk_that_fills(self):
        def fill_slowly():
            self.disk.consume(self.disk.free() * 2 // 3)
            wait_until(lambda: self.disk.consume(10_000) or self.monitoring.firing("LockstepDiskFills"), "the alert detects the filling disk")

        self.fires(["LockstepDiskFills"], fill_slowly, self.disk.release_space)

    def test_a_pool_that_fills(self):
        def restart_with_more():
            self.small.settings.write_text("[engine]\nmax_assets = 64\n")
            self.small.process.stop()
            self.small.process.start()

        def create_assets():
            for name in ("AAA", "BBB", "CCC", "DDD"):
                self.assertEqual(self.small.admin("asset", "create", name, "--scale", "8")[0], 0)

        self.fires(["LockstepPoolFullSoon", "LockstepPoolFills"], create_assets, restart_with_more)

    def test_an_asset_that_nears_its_ceiling(self):
        def book(action, number):
            self.assertEqual(self.small.admin(action, "1", "BTC", "42000000000", "--source", "77", "--number", number)[0], 0)

        self.fires(["LockstepAssetFills", "LockstepAssetNearlyFull"], lambda: book("deposit", "1"), lambda: book("withdraw", "2"))

    def test_a_clock_step(self):
        self.fires(["LockstepLogTimeOff"], lambda: self.clock.set_ahead(5), lambda: self.clock.set_ahead(0))

    def test_a_process_in_a_crash_loop(self):
        started = f'lockstep_start_time_seconds{{instance="{self.small.address}"}}'

        def restart():
            for _ in range(3):
                before = wait_until(lambda: self.monitoring.query(started), "Prometheus has scraped the process")
                self.small.process.kill()
                self.small.process.start()
                wait_until(lambda before=before: self.monitoring.query(started) not in ([], before), self.small.process.tail)

        self.fires(["LockstepRestarts"], restart, lambda: None)

    def flood(self, exchange, *options):
        """Sends orders without waiting for responses; with --most, as fast as two accounts can trade."""
        return Process(exchange.settings.parent / "flood.log", LOCKSTEP, "bench", "sbe", "--sbe", exchange.binary, "--keys", exchange.keys,
                       "--seconds", "600", *(options or ("--rates", "50000")))

    def with_stopped_thread(self, alerts, thread):
        faults = []

        def commands():
            metrics = wait_until(lambda: fetch(f"http://{self.tolerant.address}/metrics"), self.tolerant.process.tail)
            return float(re.search(r"^lockstep_gateway_commands_total (\S+)", metrics, re.MULTILINE)[1])

        def stop():
            earlier = commands()
            faults.append(self.flood(self.tolerant))
            # The load generator cannot log on while the engine is stalled, so wait until its orders flow.
            wait_until(lambda: commands() > earlier + 10_000, faults[0].tail)
            faults.append(StoppedThread(self.tolerant.process, thread))

        self.fires(alerts, stop, lambda: (faults[0].kill(), faults[1].resume()))

    def test_an_engine_that_stalls(self):
        self.with_stopped_thread(["LockstepEngineBehind"], "engine")

    def test_a_log_that_stalls(self):
        """The ingress ring soon holds more than `ring_percent`, so customers must wait."""
        key = json.loads(self.tolerant.keys.read_text())["maker"]
        order = "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.001&price=50000"
        done = threading.Event()

        def place_orders():
            while not done.wait(0.1):
                try:
                    urllib.request.urlopen(signed(self.tolerant.address, "POST", "order", order, key), timeout=5).close()
                except OSError:
                    pass  # rejected, or the outcome is unknown

        placing = threading.Thread(target=place_orders)
        placing.start()
        self.addCleanup(placing.join)
        self.addCleanup(done.set)
        self.with_stopped_thread(["LockstepBackPressure"], "sequencer")

    def test_a_reader_that_stalls(self):
        self.with_stopped_thread(["LockstepReaderBehind"], "router")

    def test_clients_that_do_not_read(self):
        host, port = self.tolerant.address.split(":")
        clients = []

        def subscribe_and_sleep():
            for _ in range(60):
                client = socket.socket()
                client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
                client.connect((host, int(port)))
                client.sendall(b"GET /ws/btcusdt@trade HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                               b"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n")
                clients.append(client)
            clients.append(self.flood(self.tolerant, "--most"))

        self.fires(["LockstepSlowConsumers"], subscribe_and_sleep, lambda: clients[-1].kill())

    def test_a_snapshot_that_pauses_the_engine(self):
        """Forking the snapshot writer takes 0.1 s."""
        slow = []

        def slow_down():
            slow.append(Process(self.tolerant.settings.parent / "strace.log", "strace", "-f", "-q", "-o", "/dev/null", "-e", "trace=clone,clone3",
                                "-e", "inject=clone,clone3:delay_exit=100000", "-p", self.tolerant.process.running.pid))
            slow.append(self.flood(self.tolerant))

        self.fires(["LockstepSnapshotPause"], slow_down, lambda: [process.stop() for process in slow])

    def test_a_slow_disk(self):
        """Each sync of the log takes 0.15 s while clients trade."""
        logs = self.small.settings.parent
        bots = Process(logs / "bots.log", LOCKSTEP, "bots", "--http", self.small.address, "--keys", self.small.keys)
        self.addCleanup(bots.kill)
        delays = []

        def slow_down():
            delays.append(Process(logs / "strace.log", "strace", "-f", "-q", "-o", "/dev/null", "-e", "inject=fdatasync:delay_enter=150000",
                                  "-p", self.small.process.running.pid))

        self.fires(["LockstepOrdersSlow", "LockstepDiskSlow"], slow_down, lambda: [process.stop() for process in (*delays, bots)])

    def test_certificates(self):
        """The first certificate expires soon; its replacement does not match the key."""
        wait_until(lambda: self.monitoring.firing("LockstepCertificateEnds"), "the alert detects that the certificate expires within a week")
        self.fires(["LockstepCertificateRefused"], self.certificates.mix_up, self.certificates.renew)
        self.monitoring.await_notification("resolved", "LockstepCertificateEnds")


class ServiceAlerts(Alerts):
    """An exchange that gets its keys from an Auth service, and an edge that gets its map from a Coordinator."""

    @classmethod
    def setUpClass(cls):
        directory = cls.make_directory()
        port = free_ports(3)
        auth, coordinator, edge = (f"127.0.0.1:{port + at}" for at in range(3))
        cls.store = directory / "auth/auth.db"
        cls.auth_data = directory / "auth"
        secret = directory / "feed-secret"
        lockstep("auth", "feed-secret", secret)
        cls.auth = Process(directory / "auth.log", LOCKSTEP, "auth", "--data", cls.auth_data, "serve", "--listen", auth, "--feed-secret", secret)
        cls.exchange = Exchange(directory / "exchange", settings=f'[auth]\nservice = "{auth}"\nsecret = "{secret}"\n')
        cls.exchange.await_ready()
        cls.coordinator = Process(directory / "coordinator.log", LOCKSTEP, "coordinator", "--data", directory / "coordinator", "--listen", coordinator,
                                  "--keys", cls.exchange.data)
        cls.edge = Process(directory / "edge.log", LOCKSTEP, "edge", "--coordinator", coordinator, "--listen", edge, "--map", directory / "map")
        for process in (cls.auth, cls.exchange.process, cls.coordinator, cls.edge):
            cls.addClassCleanup(process.kill)
        for address in (auth, coordinator, edge):
            wait_until(lambda address=address: fetch(f"http://{address}/metrics"), lambda: "\n".join(p.tail() for p in (cls.auth, cls.coordinator, cls.edge)))
        cls.watch(directory, {"A": [cls.exchange.address]}, services=[auth, coordinator, edge])

    def test_services_that_are_down(self):
        self.fires(["LockstepKeysOld", "LockstepMapOld"], lambda: (self.auth.kill(), self.coordinator.kill()), lambda: (self.auth.start(), self.coordinator.start()))

    def test_damaged_records(self):
        code, output = lockstep("auth", "--data", self.auth_data, "user", "create", "olga", input="correct horse battery\n")
        self.assertEqual(code, 0, output)
        for _ in range(2):  # if every record were damaged, the service would blame the master key
            code, output = lockstep("auth", "--data", self.auth_data, "key", "create", "olga")
            self.assertEqual(code, 0, output)

        def change(value):
            """Returns the old value. The service notices a damaged record when an exchange requests all keys."""
            self.exchange.process.stop()
            self.auth.stop()
            with sqlite3.connect(self.store) as store:
                name, old = store.execute("SELECT name, value FROM records WHERE name LIKE 'key/%' ORDER BY version DESC LIMIT 1").fetchone()
                store.execute("UPDATE records SET value = ? WHERE name = ?", (value or old[::-1], name))
            store.close()
            self.auth.start()
            (self.exchange.data / "keys.copy").unlink()
            self.exchange.process.start()
            return old

        original = []
        self.fires(["LockstepAuthRecordDamaged"], lambda: original.append(change(None)), lambda: change(original[0]))


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=2))
