"""Runs sdk_order_flow.cc, which places orders on BTCUSDT and ETHUSDT as fast as the test allows."""

import collections
import pathlib
import subprocess
import threading

from exchange import LOCKSTEP


class OrderFlow:
    def __init__(self, clusters, account, orders, binary_address=None):
        keys, address = clusters.keys[account], binary_address or f"http://{clusters.coordinator}"
        self.process = subprocess.Popen([pathlib.Path(LOCKSTEP).with_name("sdk_order_flow"), address, keys["apiKey"], keys["apiSecret"],
                                         str(orders)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.responses, self.failures = 0, collections.Counter()
        self.reader = threading.Thread(target=self._read, daemon=True)
        self.reader.start()

    def allow(self, orders):
        print(orders, file=self.process.stdin, flush=True)

    def _read(self):
        for line in map(str.strip, self.process.stdout):
            if line.isdigit():
                self.responses = int(line)
            else:
                self.failures[line] += 1
