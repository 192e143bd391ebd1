#!/usr/bin/env python3
"""Runs every query in deploy/dashboard.json against a Prometheus that monitors two markets: each query must return data."""

import json
import pathlib
import sys
import tempfile
import unittest

from local_market import Cluster, Exchange, lockstep
from local_processes import LOCKSTEP, ROOT, Process, fetch, free_ports, wait_until
from machine import SmallDisk, node_exporter
from monitoring import WINDOW, Monitoring, shortened

DASHBOARD = json.loads((ROOT / "deploy/dashboard.json").read_text())


def queries():
    """Returns [(panel title, expression with Grafana's variables filled in)]."""
    found = [(panel["title"], target["expr"]) for panel in DASHBOARD["panels"] for target in panel.get("targets", [])]
    return [(title, shortened(expression.replace("$cluster", ".*").replace("$__rate_interval", WINDOW))) for title, expression in found]


class Dashboard(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        directory = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="lockstep-dashboard-")))
        try:
            cls.disk = SmallDisk(directory / "disk")
        except PermissionError as error:
            raise unittest.SkipTest(f"this system allows no mounts: {error}") from error
        cls.addClassCleanup(cls.disk.unmount)
        port = free_ports(4)
        auth, coordinator, edge, exporter = (f"127.0.0.1:{port + at}" for at in range(4))
        secret = directory / "feed-secret"
        lockstep("auth", "feed-secret", secret)
        cls.start(directory, "auth", "--data", directory / "auth", "serve", "--listen", auth, "--feed-secret", secret)
        cls.cluster = Cluster(directory / "cluster", auth=auth, secret=secret)
        cls.addClassCleanup(cls.cluster.stop)
        cls.exchange = Exchange(directory / "exchange", "--fix-orders", "127.0.0.1:0")
        cls.addClassCleanup(cls.exchange.process.kill)
        cls.exchange.await_ready()
        cls.cluster.await_ready()
        cls.start(directory, "coordinator", "--data", directory / "coordinator", "--listen", coordinator, "--keys", cls.exchange.data)
        cls.start(directory, "edge", "--coordinator", coordinator, "--listen", edge, "--map", directory / "map")
        wait_until(lambda: fetch(f"http://{edge}/metrics"), "the edge has metrics")
        cls.addClassCleanup(node_exporter(directory / "exporter.log", exporter).kill)
        for name, address, keys in (("of-cluster", cls.cluster.http[cls.cluster.leader()], cls.cluster.keys), ("of-exchange", cls.exchange.address, cls.exchange.keys)):
            cls.start(directory, "bots", "--http", address, "--keys", keys, name=name)
        cls.monitoring = Monitoring(directory, {"A": cls.cluster.http, "B": [cls.exchange.address]}, services=[auth, coordinator, edge], machines=[exporter])
        cls.addClassCleanup(cls.monitoring.stop)

    @classmethod
    def start(cls, directory, subcommand, *options, name=None):
        process = Process(directory / f"{name or subcommand}.log", LOCKSTEP, subcommand, *options)
        cls.addClassCleanup(process.kill)

    def test_every_query_returns_data(self):
        self.assertGreater(len(queries()), 30)

        def without_data():
            self.disk.consume(10_000)  # one panel shows only disks that are filling
            return [(title, expression) for title, expression in queries() if not self.monitoring.query(expression)]

        wait_until(lambda: not without_data(), lambda: f"these queries return data: {without_data()}")

    def test_the_variable_has_both_clusters(self):
        wait_until(lambda: {labels["cluster"] for labels, _ in self.monitoring.query('up{job="lockstep"}')} == {"A", "B"}, "both clusters have a label")


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=2))
