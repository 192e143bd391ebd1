"""Helpers for custody tests: the example connector as a process, and an unreliable proxy to put in front of it."""

import collections
import contextlib
import http.client
import http.server
import os
import subprocess
import sys
import threading
import time
import urllib.parse

from exchange import ROOT, wait_until
from play_chain import PlayChain
from rest import Rest, now_ms
from signed_api import Rejected, SignedApi, Unavailable

EXAMPLE = ROOT / "examples/custody"
NO_RATE_LIMITS = "[limits]\nweight_per_minute = 0\nrequests_per_5_minutes = 0\n"


def api_at(address, keys):
    return SignedApi(f"http://{address}", keys["apiKey"], keys["apiSecret"])


def name_custody_cluster(clusters, name):
    clusters.admin("cluster", "custody", name)
    operator = Rest(clusters.address(name), clusters.keys["admin"])
    wait_until(lambda: operator.call("GET", "/admin/v1/custody/terms", {"timestamp": now_ms()}, signed=True).ok)


class ConnectorProcess:
    """Runs the connector on a new play chain in `directory`, inside a `with` block."""

    def __init__(self, address, keys, directory):
        self.file = str(directory / "chain.db")
        self.chain = PlayChain(self.file, create=True)
        self.log = directory / "connector.log"
        self.command = [sys.executable, EXAMPLE / "connector.py", "--url", f"http://{address}", "--chain", self.file, "--poll-seconds", "0.05"]
        self.environment = os.environ | {"LOCKSTEP_API_KEY": keys["apiKey"], "LOCKSTEP_API_SECRET": keys["apiSecret"]}

    def start(self):
        with self.log.open("ab") as output:
            self.process = subprocess.Popen(self.command, env=self.environment, stdout=output, stderr=output)

    def kill(self):
        assert self.process.poll() is None, self.log.read_text()[-3000:]
        self.process.kill()
        self.process.wait()

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.kill()


class UnreliableProxy(http.server.ThreadingHTTPServer):
    """Forwards requests to `api`, but repeats some, delivers some after later ones, and delays or loses responses."""

    request_queue_size = 128
    FAULT_PERCENT = {"repeated": 4, "repeated with a new signature": 4, "delivered late": 2, "response lost": 2, "response delayed": 4, "none": 84}

    def __init__(self, api, random):
        super().__init__(("127.0.0.1", 0), ProxiedRequest)
        self.address = f"127.0.0.1:{self.server_port}"
        self.api = api
        self.random = random
        self.faults = collections.Counter()
        self.timers = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def forward(self, method, target):
        """Returns the response and its body, or None to close the connection."""
        fault, = self.random.choices(list(self.FAULT_PERCENT), self.FAULT_PERCENT.values())
        self.faults[fault] += 1
        if fault.startswith("repeated") or fault == "delivered late":
            timer = threading.Timer(2 * self.random.random() ** 2, self.sign_again if "signature" in fault else self.send, [method, target])
            timer.start()
            self.timers.append(timer)
        result = None if fault == "delivered late" else self.send(method, target)
        if fault == "response delayed":
            time.sleep(self.random.uniform(0, 0.2))
        return None if fault == "response lost" else result

    def send(self, method, target):
        with contextlib.suppress(OSError, http.client.HTTPException):
            return self.api.send(method, target)

    def sign_again(self, method, target):
        """The bytes differ, so only the payment's id can reveal the repeat."""
        path, _, query = target.partition("?")
        with contextlib.suppress(Rejected, Unavailable):
            self.api.call(method, path, **{name: value for name, value in urllib.parse.parse_qsl(query) if name != "signature"})

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()
        for timer in self.timers:
            timer.join()


class ProxiedRequest(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        if result := self.server.forward(self.command, self.path):
            response, body = result
            with contextlib.suppress(OSError):  # the connector was killed
                self.wfile.write(b"HTTP/1.0 %d -\r\nContent-Length: %d\r\n\r\n%s" % (response.status, len(body), body))

    do_GET = do_POST
