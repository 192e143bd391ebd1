"""NautilusTrader, unchanged, with a live node: instruments, orders, fills, and what it restores
after a restart."""

import json
import os
import pathlib
import subprocess
from decimal import Decimal

import pytest
import requests
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat
from exchange import ROOT, Exchange
from rest import Rest

PYTHON = ROOT / "build/nautilus/bin/python"
NODE = pathlib.Path(__file__).with_name("nautilus_node.py")
SYMBOL = "BTCUSDT"
LOGIN = {"name": "trader", "password": "correct horse battery"}


@pytest.fixture
def exchange():
    """Runs with the Auth service, because NautilusTrader logs on with an Ed25519 key, as Binance
    requires."""
    running = Exchange("--auth")
    yield running
    assert running.stop() == 0


class User:
    """A user with an account that an operator has funded."""

    def __init__(self, exchange):
        self.exchange = exchange
        self.account = self.post("user", LOGIN)["accounts"][0]["accountId"]
        private = Ed25519PrivateKey.generate()
        self.private_key = exchange.data / "trader.pem"
        self.private_key.write_bytes(private.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
        public = private.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()
        token = self.post("login", LOGIN)["accessToken"]
        self.api_key = self.post("key", {"permissions": ["READ", "TRADE"], "publicKey": public}, token)["apiKey"]
        operator = Rest(exchange.address, exchange.keys["admin"])
        for number, (asset, amount) in enumerate((("USDT", 10_000), ("BTC", 1)), 1):
            operator.signed("POST", "/admin/v1/deposit", accountId=self.account, asset=asset, amount=amount, source=1000, number=number)

    def post(self, path, body, token=None):
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        response = requests.post(f"http://{self.exchange.address}/auth/v1/{path}", json=body, headers=headers, timeout=20)
        assert response.status_code == 200, response.text
        return response.json()

    def run_node(self, task):
        report = self.exchange.data / f"{task}.json"
        node = subprocess.run([PYTHON, NODE, self.exchange.address, self.api_key, self.private_key, report, task], capture_output=True, text=True, timeout=60,
                              env={**os.environ, "PYTHONDONTWRITEBYTECODE": ""}, check=False)
        assert report.exists() and "[ERROR]" not in node.stdout, node.stdout[-5000:] + node.stderr[-5000:]
        return json.loads(report.read_text())


def test_nautilus_trades_and_reconciles_after_a_restart(exchange):
    maker = exchange.python_binance("maker")
    user = User(exchange)
    maker.order_limit_sell(symbol=SYMBOL, quantity="1", price="60000")

    first = user.run_node("trade")
    assert set(first["found"]["instruments"]) == {"BTCUSDT.BINANCE", "ETHUSDT.BINANCE"}
    assert [Decimal(fee) for fee in first["fees"]] == [Decimal("0.001")] * 2
    resting, taken, rejected = first["orders"]
    assert (resting["status"], taken["status"], rejected["status"]) == ("ACCEPTED", "FILLED", "REJECTED")
    assert Decimal(first["balances"]["BTC"]) == Decimal("1.02997") and Decimal(first["balances"]["USDT"]) == 8200

    # This trade happens while the node is stopped.
    maker.order_limit_sell(symbol=SYMBOL, quantity="0.004", price="50000")
    second = user.run_node("resume")
    found = {order["id"]: (order["status"], Decimal(order["filled"])) for order in second["found"]["orders"]}
    assert found == {resting["id"]: ("PARTIALLY_FILLED", Decimal("0.004")), taken["id"]: ("FILLED", Decimal("0.03"))}
    assert Decimal(second["found"]["balances"]["USDT"]) == 8000
    assert [Decimal(quantity) for quantity in second["found"]["positions"]] == [Decimal("0.034")]
    assert {order["id"]: order["status"] for order in second["orders"]} == {resting["id"]: "CANCELED", taken["id"]: "FILLED"}


def test_nautilus_order_types(exchange):
    maker = exchange.python_binance("maker")
    user = User(exchange)
    maker.order_limit_sell(symbol=SYMBOL, quantity="0.03", price="60000")
    maker.order_limit_buy(symbol=SYMBOL, quantity="1", price="59000")

    report = user.run_node("protect")
    orders = [(order["type"], order["status"], Decimal(order["filled"])) for order in report["orders"]]
    assert sorted(orders) == [
        ("LIMIT", "ACCEPTED", 0),
        ("LIMIT_IF_TOUCHED", "ACCEPTED", 0),
        ("MARKET", "FILLED", Decimal("0.01")),
        ("MARKET", "FILLED", Decimal("0.03")),
        ("STOP_LIMIT", "FILLED", Decimal("0.01")),
    ]
