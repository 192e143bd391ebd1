"""Binary and FIX orders on cluster B, from accounts whose funds are on cluster A. testing/funding has the races of the binary port."""

import contextlib
import signal
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal

import pytest
import requests
from binary_client import COMMANDS, SAMPLES, BinaryClient, template_of
from customer_venue import Venue, open_venue, send
from exchange import wait_until
from fix_client import FixClient, limit_order, timestamp, unique_name
from fix_exchange import FixPorts, listens
from rest import Rest
from test_fix_binance import RELEASE, order_list
from test_openapi_auth import PASSWORD

B = ("B", 0)
FUNDS = 100_000
INSUFFICIENT_BALANCE = 25


class FixVenue(FixPorts, Venue):
    pass


class Firm:
    def __init__(self, venue):
        self.venue, name = venue, "firm" + unique_name()
        self.account = venue.ask_auth("user", name=name, password=PASSWORD)["accounts"][0]["accountId"]
        self.key = venue.new_key(f"{name} --permissions READ,TRADE")
        wait_until(lambda: all(send(venue.address(cluster), self.key, "GET", "/api/v3/account").ok for cluster in "AB"))
        venue.run(f"deposit {self.account} USDT {FUNDS} --source 5 --number {self.account} --cluster A")

    def fix(self, binance=False, logon=None):
        client = FixClient(self.venue.fix_address(B), self.key, target=None if binance else "B", binance=binance)
        client.logon(logon)
        return client

    def binary(self, **options):
        return BinaryClient(f"127.0.0.1:{self.venue.http[B] + 1}", self.key, **options)

    def open_orders(self):
        return [one["clientOrderId"] for one in Rest(self.venue.address("B"), self.key).signed("GET", "/api/v3/openOrders", symbol="ETHUSDT")]

    def funds_on(self, cluster):
        balances = Rest(self.venue.address(cluster), self.key).signed("GET", "/api/v3/account")["balances"]
        return sum(Decimal(one["free"]) + Decimal(one["locked"]) for one in balances)

    def transfers(self):
        return Rest(self.venue.address("A"), self.key).signed("GET", "/sapi/v1/asset/transfer", type="ISOLATEDMARGIN_ISOLATEDMARGIN", fromSymbol="A", toSymbol="B")["total"]


@pytest.fixture(scope="module")
def venue(tmp_path_factory):
    with open_venue(tmp_path_factory.mktemp("auth"), FixVenue) as running:
        yield running


@pytest.fixture
def firm(venue):
    created = Firm(venue)
    yield created
    wait_until(lambda: created.funds_on("A") + created.funds_on("B") == FUNDS)


@contextlib.contextmanager
def paused(venue, label):
    venue.processes[label].send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        venue.processes[label].send_signal(signal.SIGCONT)


def bid(client_id, quantity=1, binance=False):
    return limit_order(client_id, 1, quantity, 100, "ETHUSDT") | ({60: None} if binance else {})


def binary_bid():
    return COMMANDS["NewOrder"].encode(symbol=2, side=1, price=10_000, quantity=10_000)


@pytest.mark.parametrize("binance", [False, True])
def test_many_quotes_need_few_transfers(firm, binance):
    names = [f"q{number}" for number in range(150)]
    with firm.fix(binance) as client:
        client.send_raw(b"".join(client.encode("D", bid(name, binance=binance)) for name in names))
        placed = [client.expect("8", {150: 0})[11] for _ in names]
        assert sorted(placed) == sorted(names) if binance else placed == names
        assert client.sync() == []
        assert [message.number for message in client.received] == list(range(1, len(client.received) + 1))
    assert firm.transfers() <= 3


def test_a_durable_session_keeps_its_order_around_the_wait(firm):
    with firm.fix() as client:
        requests = [("D", bid("a")), ("G", bid("b", 900) | {41: "a"}), ("0", {}), ("D", bid("huge", 2000)), ("D", bid("huger", 3000)),
                    ("F", {11: "c", 41: "b", 55: "ETHUSDT", 54: 1, 60: timestamp()})]
        client.send_raw(b"".join(client.encode(*request) for request in requests) + client.encode("D", bid("a"), {97: "Y"}))
        assert [(report[11], report[150]) for report in client.sync() if report[150] != "I"] == [("a", "0"), ("b", "5"), ("huge", "8"), ("huger", "8"), ("c", "4")]
    assert firm.open_orders() == []


def test_lists_and_cancel_replace_are_funded_and_a_mass_cancel_is_not_overtaken(firm):
    with firm.fix(binance=True) as client:
        client.send("E", order_list(2, [bid("working", binance=True)], [bid("pending", binance=True) | {54: 2, 44: 200}, RELEASE]))
        client.expect("N", {429: 4})
        client.sync()
        assert firm.funds_on("B") == 100
        client.send("XCN", bid("new", 2, True) | {25033: 1, 25034: "gone", 41: "working"})
        wait_until(lambda: firm.open_orders() == ["new"])
        client.sync()
        client.send_raw(client.encode("D", bid("late", 900, True)) + client.encode("q", {11: "all", 55: "ETHUSDT", 530: 1}))
        while (report := client.next()).get(11) != "late":
            pass
        report.check("8", {150: 8, 25016: -2010})
        wait_until(lambda: firm.funds_on("B") >= 90_000)
        assert firm.open_orders() == []


@pytest.mark.parametrize("port", ["binary", "FIX"])
def test_no_order_follows_a_cancel_on_disconnect(firm, port):
    with firm.binary(cancel_on_disconnect=True) if port == "binary" else firm.fix(logon={8013: "Y"}) as client:
        if port == "binary":
            client.socket.sendall(binary_bid())
            client.ask(COMMANDS["CancelAllAfter"].encode(countdownMs=0, symbol=0))
        else:
            client.send("D", bid("gone"))
    wait_until(lambda: firm.funds_on("B") > 0)
    with firm.fix(binance=True) as client:
        client.send("D", bid("later", 5, True))
        wait_until(lambda: firm.open_orders() == ["later"])


@contextlib.contextmanager
def counted_on_b(venue, metric, more):
    """Waits, after the block, until the metric has grown."""
    def read():
        lines = requests.get(f"http://{venue.address('B')}/metrics", timeout=20).text.splitlines()
        return sum(float(line.split()[1]) for line in lines if line.startswith(f"lockstep_{metric} "))

    before = read()
    yield
    wait_until(lambda: read() >= before + more, 20)


@pytest.mark.parametrize("ending", ["countdown", "mass cancel"])
def test_no_waiting_order_outlives_a_cancel_from_another_connection(venue, firm, ending):
    node = Rest(venue.address("B"), firm.key)
    order = {"symbol": "ETHUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": 1, "price": 100}
    with firm.fix() as standard, firm.fix(binance=True) as dialect, firm.binary() as binary, ThreadPoolExecutor(2) as pool:
        with paused(venue, "A0"):
            with counted_on_b(venue, "fix_commands_total", 2):
                standard.send_raw(standard.encode("D", bid("first")) + standard.encode("D", bid("behind")))
            with counted_on_b(venue, 'rejects_total{reason="funds_missing"}', 3):
                dialect.send("D", bid("dialect", binance=True))
                on_binary = pool.submit(binary.ask, binary_bid())
                on_edge = pool.submit(send, venue.edge, firm.key, "POST", "/api/v3/order", **order)
            if ending == "countdown":
                node.signed("POST", "/api/v3/countdownCancelAll", countdownTime=1)
            else:
                send(venue.address("B"), firm.key, "DELETE", "/api/v3/openOrders", symbol="ETHUSDT")
        assert [standard.expect("8", {150: 8})[11] for _ in range(2)] == ["first", "behind"]
        dialect.expect("8", {11: "dialect", 150: 8, 25016: -2010})
        assert SAMPLES["Reject"].read(on_binary.result()[-1], "reason") == INSUFFICIENT_BALANCE
        assert on_edge.result().json()["code"] == -2010
        assert firm.open_orders() == []
        wait_until(lambda: firm.funds_on("B") > 0)
        standard.send("D", bid("later"))
        standard.expect("8", {11: "later", 150: 0})


def test_each_order_gets_one_response_if_the_node_dies_during_the_wait(venue, firm):
    frame, order, sent_at = binary_bid(), bid("once"), timestamp()
    with firm.fix() as client:
        with firm.binary() as binary, paused(venue, "coordinator"):
            client.send("D", order)
            binary.socket.sendall(frame)
            binary.ask(COMMANDS["CancelAllAfter"].encode(countdownMs=0, symbol=0))
            venue.kill("B0")
        venue.start(B)
        wait_until(lambda: listens(venue.fix_address(B)))
        client.connect()
        client.logon()
        client.send("D", order, {34: 2, 43: "Y", 122: sent_at})
        client.sync()
        client.send("2", {7: 1, 16: 0})
        (report,) = [message for message in client.sync() if message.type == "8"]
    with firm.binary() as binary:
        for _ in range(2):
            assert SAMPLES["RequestReplayed"].read(binary.ask(frame)[-1], "reason") == INSUFFICIENT_BALANCE
    assert firm.open_orders() == (["once"] if report[150] == "0" else [])


@pytest.mark.parametrize("label", ["A0", "coordinator"])
def test_the_wait_ends_although_a_process_hangs(venue, firm, label):
    with firm.fix() as client, firm.binary() as binary, paused(venue, label):
        client.send("D", bid("a"))
        binary.keep_alive()
        reject = binary.ask(binary_bid())[-1]
        assert (template_of(reject), SAMPLES["Reject"].read(reject, "reason")) == (SAMPLES["Reject"].template, INSUFFICIENT_BALANCE)
        assert "INSUFFICIENT_BALANCE" in client.expect("8", {150: 8})[58]
