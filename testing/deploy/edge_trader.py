"""Customers who know only an edge's TLS address, and a load whose acknowledgements are checked afterwards."""

import http.client
import itertools
import json
import ssl
import threading
import time
import urllib.parse
import uuid

from local_processes import TIMEOUT_S
from production_site import PASSWORD


class EdgeTrader:
    def __init__(self, address, authority, name):
        self.address, self.tls, self.token = address, ssl.create_default_context(cafile=authority), ""
        self.connections = threading.local()
        self.login = json.dumps({"name": name, "password": PASSWORD})
        self.account = self.call("POST", "/auth/v1/user", self.login)["accounts"][0]["accountId"]
        self.log_in()

    def log_in(self):
        self.token = self.call("POST", "/auth/v1/login", self.login)["accessToken"]

    def call(self, method, path, body=None, **parameters):
        """Repeats the request until it succeeds. The nonce makes the exchange execute it only once."""
        parameters |= {"nonce": uuid.uuid4().hex} if method == "POST" and not body else {}
        deadline, problem = time.monotonic() + TIMEOUT_S, None
        while time.monotonic() < deadline:
            if getattr(self.connections, "own", None) is None:
                self.connections.own = http.client.HTTPSConnection(self.address, context=self.tls, timeout=10)
            try:
                self.connections.own.request(method, f"{path}?{urllib.parse.urlencode(parameters)}".rstrip("?"), body, {"Authorization": f"Bearer {self.token}"})
                response = self.connections.own.getresponse()
                problem = response.read()
                if response.status == 200:
                    return json.loads(problem)
                if response.status < 500 and "nonce" in parameters:
                    parameters["nonce"] = uuid.uuid4().hex
            except (OSError, http.client.HTTPException) as error:
                problem, self.connections.own = error, None
            time.sleep(0.1)
        raise AssertionError(f"{method} {path}: {problem!r}")

    def order(self, symbol, side, price, quantity, api="/api/v3"):
        return self.call("POST", f"{api}/order", symbol=symbol, side=side, type="LIMIT", timeInForce="GTC", price=price, quantity=quantity, newOrderRespType="RESULT")


class Load:
    """Makes trades of 0.001 in each market, until the end of a `with` block. `markets` maps an API and a symbol to a price."""

    def __init__(self, buyer, seller, markets):
        self.buyer, self.seller = buyer, seller
        self.acknowledged = {market: [] for market in markets}
        self.longest_s, self.failures, self.stopped = {}, [], threading.Event()
        self.threads = [threading.Thread(target=self.trade, args=market, daemon=True) for market in markets.items()]

    def trade(self, market, price):
        api, symbol = market
        try:
            for trader, side in itertools.cycle(((self.seller, "SELL"), (self.buyer, "BUY"))):
                if self.stopped.wait(0.25) and side == "SELL":
                    return
                began = time.monotonic()
                self.acknowledged[market].append((trader, trader.order(symbol, side, price, "0.001", api)["orderId"]))
                self.longest_s[market] = max(self.longest_s.get(market, 0), time.monotonic() - began)
        except AssertionError as failure:
            self.failures.append(failure)

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_):
        self.stopped.set()
        for thread in self.threads:
            thread.join()

    def lost_orders(self):
        """Returns the acknowledged orders that the exchange does not show as filled."""
        lost = []
        for (api, symbol), orders in self.acknowledged.items():
            for trader in (self.buyer, self.seller):
                ids = {order for owner, order in orders if owner is trader}
                while ids:
                    page = trader.call("GET", f"{api}/allOrders", symbol=symbol, orderId=min(ids), limit=1000)
                    filled = {order["orderId"] for order in page if order["status"] == "FILLED"}
                    lost += [] if min(ids) in filled else [(symbol, min(ids))]
                    ids -= filled | {min(ids)}
        return lost
