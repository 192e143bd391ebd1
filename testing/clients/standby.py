"""A real cluster with a standby, which reaches the members through a link that a test can delay, cut or corrupt."""

import contextlib
import re
import shutil
import socket
import socketserver
import threading
import time

import requests
from cluster import TIMEOUT_S, Cluster
from exchange import LOCKSTEP, wait_until
from local_node import addresses, launch, remove_drivers, write_settings


class SiteLink:
    """Relays HTTP to each target port. `rewrite(path, body)` returns the response's body, or None to drop the connection."""

    def __init__(self, targets):
        self.round_trip_s = 0.0
        self.is_cut = False
        self.rewrite = lambda path, body: body
        self.relays = [Relay(self, target) for target in targets]
        self.ports = [relay.server_address[1] for relay in self.relays]

    def close(self):
        for relay in self.relays:
            relay.shutdown()
            relay.server_close()


class Relay(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, link, target):
        super().__init__(("127.0.0.1", 0), RelayedConnection)
        self.link, self.target = link, target
        threading.Thread(target=self.serve_forever, daemon=True).start()


def read_message(stream):
    """Returns an HTTP message's head and body. The standard library's parser would use more CPU than the standby does."""
    head = b""
    while not head.endswith(b"\r\n\r\n"):
        if not (line := stream.readline()):
            raise ConnectionError
        head += line
    size = int(found[1]) if (found := re.search(rb"(?i)content-length: *(\d+)", head)) else 0
    if len(body := stream.read(size)) < size:
        raise ConnectionError
    return head, body


class RelayedConnection(socketserver.StreamRequestHandler):
    server: Relay

    def handle(self):
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.server.target)) as member, member.makefile("rb") as responses:
            while True:
                request = b"".join(read_message(self.rfile))
                self.cross()
                member.sendall(request)
                head, body = read_message(responses)
                if (body := self.server.link.rewrite(request.split()[1].decode(), body)) is None:
                    return
                self.cross()
                self.wfile.write(b"HTTP/1.1 %b Relayed\r\nContent-Length: %d\r\n\r\n%b" % (head.split()[1], len(body), body))

    def cross(self):
        time.sleep(self.server.link.round_trip_s / 2)
        if self.server.link.is_cut:
            raise ConnectionError


class TwoSites(Cluster):
    """The standby runs from `start_standby` on. `standby_settings` follows the addresses in its own [standby] section."""

    def __init__(self, settings="", standby_settings=""):
        self.standby_settings = standby_settings
        self.standby = None
        super().__init__(settings=settings)
        shutil.copytree(self.data / "keys", self.data / "standby-keys")

    def _write_settings(self):
        self.link = SiteLink(self.http)
        port = self.http[0] + 32
        self.standby_address = f"127.0.0.1:{port}"
        self.standby_data, self.standby_config = self.data / "standby", self.data / "standby.toml"
        super()._write_settings(standby=addresses(port))
        members = [addresses(own, peer_port=relayed) for own, relayed in zip(self.http, self.link.ports, strict=True)]
        write_settings(self.standby_config, port, self.standby_data, self.data / "standby-keys",
                       member="standby", members=members, consensus=self.settings, standby=addresses(port))
        self.standby_config.write_text(self.standby_config.read_text() + self.standby_settings)

    def start_standby(self):
        self.standby = launch(self.data / "standby.log", LOCKSTEP, "node", "--config", self.standby_config)
        return self.standby

    def kill_standby(self):
        if self.standby is not None:
            self.standby.kill()
            self.standby.wait()

    def standby_output(self):
        return (self.data / "standby.log").read_text()

    def from_standby(self, path):
        return requests.get(f"http://{self.standby_address}{path}", timeout=20, allow_redirects=False)

    def member_status(self, member):
        return requests.get(f"http://127.0.0.1:{self.http[member]}/cluster/v1/status", timeout=20).json()

    def await_standby(self, condition=lambda status: True):
        """Returns the standby's first status that meets the condition."""
        status = {}

        def is_met():
            assert self.standby is not None and self.standby.poll() is None, self.standby_output()
            try:
                response = self.from_standby("/cluster/v1/status")
            except requests.RequestException:
                return False
            status.update(response.json() if response.ok else {})
            return response.ok and condition(status)

        wait_until(is_met, TIMEOUT_S)
        return status

    def await_caught_up(self):
        """Waits until the standby has confirmed a member's digest after everything that the leader has applied so far."""
        position = self.member_status(self.await_leader())["appliedPosition"]
        return self.await_standby(lambda status: status["standby"]["verifiedPosition"] >= position)

    def standby_lag_s(self):
        return float(re.findall(r"^lockstep_standby_lag_seconds (\S+)", self.from_standby("/metrics").text, re.MULTILINE)[0])

    def stop(self):
        self.kill_standby()
        self.link.close()
        remove_drivers(self.http[0] + 32)
        super().stop()
