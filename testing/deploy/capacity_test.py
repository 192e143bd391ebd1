#!/usr/bin/env python3
"""`lockstep capacity` measures this machine, and `lockstep capacity forecast` queries a Prometheus that monitors an exchange."""

import json
import pathlib
import re
import sys
import tempfile
import time
import unittest

from local_market import Exchange, lockstep
from local_processes import LOCKSTEP, Process, free_ports, wait_until
from machine import node_exporter
from monitoring import Monitoring


class Capacity(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="lockstep-capacity-test-")))

    def test_measures_this_machine(self):
        figures = self.directory / "figures.json"
        # Use Process, which has no timeout: the command takes over a minute on a busy machine.
        process = Process(self.directory / "capacity.log", LOCKSTEP, "capacity", "--allow-busy", "--dir", self.directory, "--save", figures)
        wait_until(lambda: process.running.poll() is not None, process.tail)
        self.assertEqual(process.running.returncode, 0, process.tail())
        self.assertEqual([name for name, value in json.loads(figures.read_text()).items() if value <= 0 and name != "otherWorkPercent"], [],
                         "each figure is measured")
        self.assertEqual([path.name for path in self.directory.iterdir() if path.is_dir()], [], "the command cleans up its folders")
        self.assertIn("Bottlenecks, the multiple", process.log.read_text())

    def test_forecasts_from_recorded_growth(self):
        exporter = f"127.0.0.1:{free_ports(1)}"
        exchange = Exchange(self.directory / "exchange", settings="[engine]\nmax_assets = 40\n")
        for process in (exchange.process, node_exporter(self.directory / "exporter.log", exporter)):
            self.addCleanup(process.kill)
        exchange.await_ready()
        monitoring = Monitoring(self.directory, {"A": [exchange.address]}, machines=[exporter])
        self.addCleanup(monitoring.stop)
        created = 0

        def forecast():
            nonlocal created
            if created < 30:
                created += 1
                self.assertEqual(exchange.admin("asset", "create", f"A{created}", "--scale", "8")[0], 0)
            time.sleep(1)  # the forecast needs growth over time
            code, output = lockstep("capacity", "forecast", "--prometheus", f"http://{monitoring.prometheus}/", "--days", "0.001")
            return code == 0 and output

        rows = ("pool of assets +cluster A +[0-9.]+% +[+][0-9.]+% +in [0-9.]+ hours", "disk of the data directory ", "disk /", "memory ", "CPU at the daily peak ")
        wait_until(lambda: (output := forecast()) and all(re.search(row, output) for row in rows), lambda: str(forecast()))


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=2))
