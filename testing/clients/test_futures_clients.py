"""Five unmodified futures clients (futures_bots/) trade through an edge on one three-node cluster. They live through a funding settlement, a change
of leader and a liquidation. After each step, every bot's own book must equal the exchange's."""

import json
import pathlib
import select
import subprocess
import sys
import threading
import time
from decimal import Decimal

import pytest
import requests
import rest
from clusters import Clusters
from exchange import LOCKSTEP, ROOT, wait_until
from futures import FEEDS, futures_urls, open_contract
from local_processes import TIMEOUT_S, free_ports
from rest import Rest
from sleeping_machine import AFTER_FUNDING, BEFORE_FUNDING, SleepingMachine

SYMBOL = "BTCUSDT"
BOTS = pathlib.Path(__file__).with_name("futures_bots")
NODE_HOME = ROOT / "build/clients/node"
COMMANDS = {
    "go-binance": [ROOT / "build/clients/go/go_binance_bot"],
    "binance-sdk": [sys.executable, BOTS / "binance_sdk_bot.py"],
    "npm-binance": ["node", "--input-type=module", "--eval", (BOTS / "npm_binance_bot.mjs").read_text()],
    "ccxt": [sys.executable, BOTS / "ccxt_bot.py"],
    "nautilus": [ROOT / "build/nautilus/bin/python", BOTS / "nautilus_bot.py"],
}
SAMPLES_FROM = 1_400  # the second of the hour. A funding rate needs premium samples for half of the hour
NEEDS = {"go-binance": "Go"}
INSTALLED = [name for name in COMMANDS if name not in NEEDS or COMMANDS[name][0].exists()]


def succeeds(account, method, path, **parameters):
    return account.call(method, path, {"timestamp": rest.now_ms()} | parameters, signed=True).ok


class ClusterWithAuth(Clusters):
    def __init__(self, data):
        self.auth = f"127.0.0.1:{free_ports(10)}"
        self.secret = data / "secret"
        subprocess.run([LOCKSTEP, "auth", "feed-secret", self.secret], check=True, capture_output=True)
        # With the default time-outs, a busy machine would change the leader in the middle of every step.
        super().__init__(nodes=3, names="A", sections=f'[auth]\nservice = "{self.auth}"\nsecret = "{self.secret}"\n',
                         consensus="heartbeat_timeout_ms = 1000\nheartbeat_interval_ms = 100\nelection_timeout_ms = 300")

    def start_auth(self):
        self._run("auth", "auth", "--data", self.data / "auth", "serve", "--listen", self.auth, "--feed-secret", self.secret)
        wait_until(lambda: self._responds(f"http://{self.auth}/.well-known/jwks.json"))


class Market:
    """The cluster, a contract with hourly funding, its feeds, and a market maker."""

    def __init__(self, machine, data):
        self.machine = machine
        self.price = 60_000
        self.clock_lock = threading.Lock()  # a request expires if the clock skips while it is in flight
        self.stopped = threading.Event()
        self.feeder = threading.Thread(target=self.keep_feeding)
        self.cluster = ClusterWithAuth(data)

    def open(self):
        cluster, keys = self.cluster, self.cluster.data / "keys"
        cluster.start_auth()
        open_contract(cluster.coordinator, keys, self.price, "--id", "3", "--cluster", "A", contract_options=["--funding-hours", "1"])
        files = [json.loads((keys / f"feed-{account}.json").read_text()) for account in FEEDS]
        self.feeds = [Rest(cluster.edge, {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]}) for key in files]
        self.maker = Rest(cluster.edge, cluster.keys["maker"])
        wait_until(lambda: self.maker.call("GET", "/fapi/v1/premiumIndex", {"symbol": SYMBOL}).ok)
        self.maker.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=900_000, type=1)
        self.maker.signed("POST", "/fapi/v1/fundPayment", symbol=SYMBOL, amount=100_000)
        self.feeder.start()

    def post_prices(self):
        return all(succeeds(feed, "POST", "/fapi/v1/feedPrice", symbol=SYMBOL, price=self.price) for feed in self.feeds)

    def keep_feeding(self):
        while not self.stopped.wait(0.3):
            with self.clock_lock:
                self.post_prices()

    def skip_to(self, second_of_hour):
        with self.clock_lock:
            self.machine.sleep(max(0, second_of_hour - int(self.machine.second_of_hour())))

    def pass_until(self, second_of_hour):
        with self.clock_lock:
            while self.machine.second_of_hour() < second_of_hour:
                self.machine.sleep(5)
                wait_until(self.post_prices)

    def quote(self, side, price, quantity):
        """Waits for a live index, without which the contract rejects the order."""
        order = {"symbol": SYMBOL, "side": side, "type": "LIMIT", "timeInForce": "GTC", "quantity": quantity, "price": price}
        wait_until(lambda: succeeds(self.maker, "POST", "/fapi/v1/order", **order))

    def register(self, name):
        """Returns the key of a new account with 1,000 USDT in its futures wallet."""
        def post(path, body, headers=None):
            response = requests.post(f"http://{self.cluster.auth}/auth/v1/{path}", json=body, headers=headers, timeout=TIMEOUT_S)
            assert response.ok, response.text
            return response.json()

        login = {"name": name, "password": "correct horse battery"}
        post("user", login)
        key = post("key", {"permissions": ["READ", "TRADE", "TRANSFER"]}, {"Authorization": f"Bearer {post('login', login)['accessToken']}"})
        keys = {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]}
        deposit = {"accountId": key["accountId"], "asset": "USDT", "amount": 2_000, "source": key["accountId"], "number": 1}
        wait_until(lambda: succeeds(Rest(self.cluster.address("A", self.cluster.await_leader("A")), self.cluster.keys["admin"]), "POST", "/admin/v1/deposit", **deposit))
        wait_until(lambda: succeeds(Rest(self.cluster.edge, keys), "POST", "/sapi/v1/futures/transfer", asset="USDT", amount=1_000, type=1))
        if name == "nautilus":  # see nautilus_bot.py
            Rest(self.cluster.edge, keys).signed("POST", "/fapi/v1/positionSide/dual", dualSidePosition=True)
        return keys

    def stop(self):
        self.stopped.set()
        if self.feeder.is_alive():
            self.feeder.join()
        print(self.cluster.tail())
        self.cluster.stop()


class Trader:
    """A bot's process, and the exchange's view of its account."""

    def __init__(self, name, market, keys):
        self.name = name
        self.account = Rest(market.cluster.edge, keys)
        self.log = market.cluster.data / f"{name}.log"
        settings = keys | {"address": market.cluster.edge, "urls": futures_urls(market.cluster.edge)}
        with self.log.open("w") as log:
            self.process = subprocess.Popen([*COMMANDS[name], json.dumps(settings)], cwd=NODE_HOME, text=True,
                                            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)

    def send(self, command):
        """Returns the bot's book."""
        print(command, file=self.process.stdin, flush=True)
        line = select.select([self.process.stdout], [], [], TIMEOUT_S)[0] and self.process.stdout.readline()
        assert line, f"{self.name} did not answer {command}:\n{self.log.read_text()}"
        book = json.loads(line)
        assert book.pop("errors") == [], self.name
        return {name: Decimal(str(value)) for name, value in book.items()}

    def rows(self, path, **parameters):
        return self.account.signed("GET", f"/fapi/v1/{path}", **parameters)

    def at_exchange(self):
        account = self.account.signed("GET", "/fapi/v3/account")
        return {"wallet": Decimal(account["totalWalletBalance"]), "position": sum(Decimal(row["positionAmt"]) for row in account["positions"])}

    def await_agreement(self, mark, is_expected):
        """Waits until the position at the exchange `is_expected`, and the bot has the same position, wallet and mark price."""
        deadline = time.monotonic() + TIMEOUT_S
        while True:
            truth, book = self.at_exchange() | {"mark": mark}, self.send("book")
            if is_expected(truth["position"]) and truth.items() <= book.items():
                return
            assert time.monotonic() < deadline, f"{self.name} has {book}, and the exchange has {truth}"
            time.sleep(0.2)

    def await_stream(self, syncs):
        """Waits for a snapshot after the first `syncs`. Nothing confirms that a user data stream is live, so cents are paid in until one is reported."""
        wait_until(lambda: self.send("book")["syncs"] > syncs)
        snapshot = self.send("book")
        assert self.at_exchange().items() <= snapshot.items(), self.name

        def reports_a_cent():
            self.account.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount="0.01", type=1)
            time.sleep(0.1)
            book = self.send("book")
            return book["updates"] > snapshot["updates"] and book["wallet"] == self.at_exchange()["wallet"]

        wait_until(reports_a_cent)

    def stop(self):
        self.process.kill()
        self.process.wait()


def play(market, traders):
    def everyone(command):
        return [trader.send(command) for trader in traders]

    def agree(is_expected):
        for trader in traders:
            trader.await_agreement(market.price, is_expected)

    def agree_on(position):
        agree(Decimal(position).__eq__)

    for trader in traders:
        trader.await_stream(0)
    market.quote("SELL", 60_000, Decimal("0.5") * len(traders))
    everyone("open")
    agree_on("0.5")

    market.pass_until(AFTER_FUNDING)
    wait_until(lambda: all(trader.rows("income", incomeType="FUNDING_FEE") for trader in traders))
    agree_on("0.5")

    books = everyone("protect")
    wait_until(lambda: all(trader.rows("openAlgoOrders") or trader.rows("openOrders") for trader in traders))
    market.cluster.kill(f"A{market.cluster.await_leader('A')}")
    market.cluster.await_leader("A")
    for trader, book in zip(traders, books, strict=True):
        trader.await_stream(book["syncs"])
    agree_on("0.5")

    # The orders that were placed under the old leader sell 0.1 BTC each, which the bots then buy back.
    market.quote("BUY", 59_300, Decimal("0.1") * len(traders))
    market.price = 59_300
    agree_on("0.4")
    market.quote("SELL", 59_300, Decimal("0.1") * len(traders))
    everyone("add")
    agree_on("0.5")

    # About 909 USDT remain. Liquidation orders start at 58,629, and the insurance fund takes over at 58,481.
    market.quote("BUY", 58_560, 3)
    market.price = 58_560
    agree(lambda position: 0 < position < Decimal("0.5"))
    market.maker.signed("DELETE", "/fapi/v1/allOpenOrders", symbol=SYMBOL)
    market.price = 58_200
    agree_on("0")


@pytest.fixture(scope="module")
def traders(tmp_path_factory):
    """Plays the scenario once for all installed clients."""
    data = tmp_path_factory.mktemp("futures-clients")
    machine = SleepingMachine(data)
    real_ms = rest.now_ms
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(rest, "now_ms", lambda: real_ms() + machine.ahead_ms())
        for name, value in machine.environment.items():
            patch.setenv(name, value)
        market, started = Market(machine, data), {}
        try:
            market.open()
            keys = {name: market.register(name) for name in INSTALLED}
            market.skip_to(SAMPLES_FROM)
            market.pass_until(BEFORE_FUNDING)
            for name in INSTALLED:
                started[name] = Trader(name, market, keys[name])
            play(market, list(started.values()))
            yield started
        finally:
            for trader in started.values():
                trader.stop()
            market.stop()


@pytest.mark.parametrize("name", COMMANDS)
def test_a_client_lives_through_funding_failover_and_liquidation(traders, name):
    if name not in INSTALLED:
        pytest.skip(f"{name} needs {NEEDS[name]}, which is not installed")
    trader = traders[name]
    book, income, trades = trader.send("book"), trader.rows("income"), trader.rows("userTrades", symbol=SYMBOL)
    # An eighth of 0.01 % of 30,000.
    assert [Decimal(row["income"]) for row in income if row["incomeType"] == "FUNDING_FEE"] == [Decimal("-0.375")]
    assert sum(Decimal(row["income"]) for row in income) == book["wallet"]
    assert sum(Decimal(row["qty"]) * (1 if row["side"] == "BUY" else -1) for row in trades) == book["position"] == 0
    assert sum(Decimal(row["executedQty"]) for row in trader.rows("forceOrders")) == Decimal("0.5")
    # NautilusTrader only logs the events that it cannot handle. If a stop's FINISHED arrives while the fill is still in the node's queue,
    # the node makes up a second fill, which it then rejects.
    assert [line for line in trader.log.read_text().splitlines() if "[ERROR]" in line and "overfill rejected" not in line] == []
