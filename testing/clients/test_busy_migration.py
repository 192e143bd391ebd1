"""A market that changes faster than a migration copies it keeps trading, and an operator can abort the migration."""

import contextlib
import socket
import socketserver
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
import requests
from clusters import Clusters
from custody import NO_RATE_LIMITS
from exchange import wait_until
from order_flow import OrderFlow
from standby import read_message

# Half of them are on BTCUSDT, and make about 1.7 times the rows of an import. Each round of the copy grows by that factor.
ORDERS_PER_IMPORT = 500


class SlowImports(socketserver.ThreadingTCPServer):
    """Relays requests to a node, and calls `before_import` before each that carries rows of a migration."""

    daemon_threads = True

    def __init__(self, target):
        super().__init__(("127.0.0.1", 0), RelayedConnection)
        self.target, self.before_import = target, lambda: None
        threading.Thread(target=self.serve_forever, daemon=True).start()


class RelayedConnection(socketserver.StreamRequestHandler):
    def handle(self):
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.server.target)) as node, node.makefile("rb") as responses:
            while True:
                request = b"".join(read_message(self.rfile))
                if request.startswith(b"POST /admin/v1/moves/import"):
                    self.server.before_import()
                node.sendall(request)
                self.wfile.write(b"".join(read_message(responses)))


@pytest.fixture
def clusters():
    running = Clusters(nodes=1, sections=NO_RATE_LIMITS)
    yield running
    running.stop()


def test_a_market_that_outruns_its_copy_is_not_paused_and_can_stay(clusters):
    clusters.kill("edge0")  # the relay does not carry its streams
    port = clusters.http["B", 0]
    relay = SlowImports(port)
    clusters.admin("cluster", "set", "B", f"127.0.0.1:{relay.server_address[1]}/127.0.0.1:{port + 1}")
    for number, (name, asset) in enumerate([("A", "BTC"), ("A", "USDT"), ("B", "ETH"), ("B", "USDT")], 1):
        clusters.admin("deposit", "1", asset, "100000000", "--source", "7", "--number", str(number), "--cluster", name)
    flow = OrderFlow(clusters, "maker", 10_000_000)

    def trade(orders=ORDERS_PER_IMPORT):
        wanted = flow.responses + orders
        flow.allow(wanted)
        wait_until(lambda: flow.responses >= wanted, 60)

    def migration():
        return next(iter(requests.get(f"http://{clusters.coordinator}/coordinator/v1/moves", timeout=30).json()["moves"]), {})

    with ThreadPoolExecutor() as pool:
        try:
            trade(4_000)
            relay.before_import = trade
            command = pool.submit(clusters.admin, "symbol", "move", "BTCUSDT", "--to", "B")
            wait_until(lambda: command.done() or migration().get("waitsFor") == "the market changes faster than it is copied")
            assert not command.done()
            responses = flow.responses
            wait_until(lambda: flow.responses >= responses + 5 * ORDERS_PER_IMPORT, 60)
            clusters.admin("symbol", "stay", "BTCUSDT")
            assert "cancelled by an operator" in command.exception(60).stdout
            assert "BTCUSDT" in clusters.admin("symbol", "list", "--cluster", "A")
            trade()

            relay.before_import = lambda: None
            assert "done" in clusters.admin("symbol", "move", "BTCUSDT", "--to", "B")
            assert not flow.failures
        finally:
            flow.process.kill()
            clusters.kill("coordinator")
            relay.shutdown()
