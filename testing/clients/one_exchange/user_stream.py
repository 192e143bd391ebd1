"""A bot's view of its account, kept from the user data stream."""

import collections
import contextlib
import json
import threading
import time
from decimal import Decimal

from local_processes import wait_until
from one_exchange.client import SOCKET_ERRORS, TIMEOUT_S, balances_of, without_zeros


class UserStream:
    """Subscribes on a thread of its own. After each subscription, it reads the balances over REST, as a bot does."""

    def __init__(self, client):
        self.client = client
        self.balances = {}
        self.subscriptions = 0
        self.is_live = False
        self._lock = threading.Lock()
        self._reports = collections.Counter()
        self._positions = []
        self._socket = None
        self._is_closed = False
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()
        wait_until(lambda: self.is_live, "a subscription", 60)

    def close(self):
        self._is_closed = True
        self._socket.close()
        self._thread.join()

    def reports(self):
        """Counts the executionReport and balanceUpdate events, without their ids and times."""
        with self._lock:
            return self._reports.copy()

    def take_positions(self):
        """Returns the balances of each outboundAccountPosition since the last call."""
        with self._lock:
            taken, self._positions = self._positions, []
        return taken

    def _run(self):
        while not self._is_closed:
            with contextlib.suppress(*SOCKET_ERRORS), self.client.connect() as self._socket:
                self._listen()
            self.is_live = False
            time.sleep(0.05)

    def _listen(self):
        self._socket.send(self.client.frame("userDataStream.subscribe.signature", 1))
        while "event" in (message := json.loads(self._socket.recv(TIMEOUT_S))):
            self._apply(message["event"])
        if message["status"] != 200:
            return
        self.subscriptions += 1
        self.balances = self.client.balances()
        self.is_live = True
        while not self._is_closed and (event := json.loads(self._socket.recv())["event"])["e"] != "eventStreamTerminated":
            self._apply(event)

    def _apply(self, event):
        with self._lock:
            if event["e"] == "outboundAccountPosition":
                self._positions.append(balances_of(event["B"], "afl"))
                self.balances = without_zeros(self.balances | self._positions[-1])
            elif event["e"] == "balanceUpdate":
                self._reports["balanceUpdate", event["a"], Decimal(event["d"])] += 1
            elif event["e"] == "executionReport":
                self._reports["executionReport", event["C"] or event["c"], event["x"], event["X"], Decimal(event["z"])] += 1
