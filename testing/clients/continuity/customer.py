"""A customer at the edge. Each method is one attempt, records the response, and raises one of hosts.REFUSALS if it fails."""

import contextlib
import http.client
import itertools
import json
import threading
import time
from decimal import Decimal
from typing import Any

from continuity.founders import PASSWORD, Key
from continuity.history import CONTRACT, PRICES, History
from continuity.installation import Installation
from signed_api import TIMEOUT_S, Rejected, SignedApi, Unavailable

WRONG_PASSWORD, NOT_LOGGED_IN = -9103, -9106
SERIALS = itertools.count(1)
# On a busy machine, parallel password checks outlast the edge's timeout, and their repeats keep the queue full.
ONE_PASSWORD = threading.Lock()


def marked(amount: int) -> Decimal:
    """No two amounts are equal, so two errors cannot cancel out, and a difference names its cause."""
    return amount + Decimal(next(SERIALS)) / 1_000_000


def market(symbol: str) -> tuple[str, str]:
    """Returns the root of the symbol's API, and its name there."""
    return "/fapi/v1" if symbol == CONTRACT else "/api/v3", symbol.removesuffix(".P")


class Customer:
    """Threads: any."""

    def __init__(self, installation: Installation, history: History, name: str, account: int = 0, key: Key = ("", "")) -> None:
        self.installation, self.history, self.name, self.account, self.key = installation, history, name, account, key
        self.entrance = installation.edge
        self.wallet = f"play-{name}"
        self._token = None
        self._source = f"127.0.0.{2 + next(SERIALS) % 250}"  # logins are limited by address

    def __repr__(self) -> str:
        return self.name

    def call(self, method: str, path: str, **parameters: object) -> Any:
        return SignedApi(f"http://{self.entrance}", *self.key).call(method, path, **parameters)

    def register(self) -> None:
        with ONE_PASSWORD:
            began = time.monotonic()
            self.account = self._ask_auth("POST", "user", name=self.name, password=PASSWORD)["accounts"][0]["accountId"]
        self.history.record("registered", self.name, began, account=self.account)

    def log_in(self) -> int | None:
        """Returns the account, or None if the password opens none."""
        self._token = None
        try:
            return self._in_session("GET", "user")["accounts"][0]["accountId"]
        except Rejected as refusal:
            if refusal.code != WRONG_PASSWORD:
                raise
            return None

    def create_key(self) -> Key:
        key = self._in_session("POST", "key", permissions=["READ", "TRADE", "TRANSFER"])
        return key["apiKey"], key["secretKey"]

    def revoke(self, key: Key) -> None:
        began = time.monotonic()
        self._in_session("DELETE", f"key?apiKey={key[0]}")
        self.history.record("revoked", self.name, began, ban=key[0])

    def deposit(self, asset: str, amount: int) -> None:
        began = time.monotonic()
        address = self.call("GET", "/sapi/v1/capital/deposit/address", coin=asset)["address"]
        self.history.record("got address", self.name, began, address=address)
        deposit = {"address": address, "asset": asset, "amount": str(marked(amount))}
        self.history.record("deposited", self.name, began, id=self.installation.chain.send(**deposit), account=self.account, **deposit)

    def withdraw(self, asset: str, amount: int) -> None:
        began, payout = time.monotonic(), {"address": self.wallet, "amount": marked(amount)}
        try:
            response = self.call("POST", "/sapi/v1/capital/withdraw/apply", coin=asset, withdrawOrderId=f"w{next(SERIALS)}", **payout)
        except Unavailable:
            self.history.record("may have withdrawn", self.name, began, asset=asset, **payout)
            raise
        self.history.record("withdrew", self.name, began, id=response["id"], asset=asset, **payout)

    def transfer(self, source: str, target: str, amount: int) -> None:
        began, funds = time.monotonic(), {"asset": "USDT", "amount": marked(amount)}
        response = self.call("POST", "/sapi/v1/asset/transfer", type="ISOLATEDMARGIN_ISOLATEDMARGIN", fromSymbol=source, toSymbol=target, **funds)
        self.history.record("transferred", self.name, began, id=response["tranId"], source=source, target=target, **funds)

    def add_margin(self, amount: int) -> None:
        self.call("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=marked(amount), type=1)

    def order(self, symbol: str, side: str, time_in_force: str = "GTC", discount: int = 0) -> dict[str, Any]:
        """A buy order with a discount never fills."""
        began, name, (root, pair) = time.monotonic(), f"o{next(SERIALS)}", market(symbol)
        order = self.call("POST", f"{root}/order", symbol=pair, side=side, type="LIMIT", timeInForce=time_in_force, quantity=1,
                          price=PRICES[symbol[:3]] - discount, newClientOrderId=name, newOrderRespType="RESULT")
        self.history.record("ordered", self.name, began, symbol=symbol, id=order["orderId"], name=name, status=order["status"])
        if order["status"] == "FILLED":
            self.history.record("traded futures" if symbol == CONTRACT else "traded spot", self.name, began)
        return order

    def quote_and_cancel(self, symbol: str) -> None:
        name = self.order(symbol, "BUY", discount=1)["clientOrderId"]
        began, (root, pair) = time.monotonic(), market(symbol)
        self.call("DELETE", f"{root}/order", symbol=pair, origClientOrderId=name)
        self.history.record("cancelled", self.name, began, symbol=symbol, name=name, status="CANCELED")

    def orders(self, route: str, symbol: str, **page: int) -> dict[str, str]:
        root, pair = market(symbol)
        return {order["clientOrderId"]: order["status"] for order in self.call("GET", f"{root}/{route}", symbol=pair, **page)}

    def _in_session(self, method: str, path: str, **fields: object) -> Any:
        if not self._token:
            with ONE_PASSWORD:
                self._token = self._token or self._ask_auth("POST", "login", name=self.name, password=PASSWORD)["accessToken"]
        try:
            return self._ask_auth(method, path, **fields)
        except Rejected as refusal:
            if refusal.code == NOT_LOGGED_IN:
                self._token = None
            raise

    def _ask_auth(self, method: str, path: str, **fields: object) -> Any:
        headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {self._token}"} if self._token else {})
        try:
            with contextlib.closing(http.client.HTTPConnection(self.entrance, timeout=TIMEOUT_S, source_address=(self._source, 0))) as connection:
                connection.request(method, f"/auth/v1/{path}", json.dumps(fields) if fields else None, headers)
                response = connection.getresponse()
                body = json.loads(response.read())
        except (OSError, http.client.HTTPException) as problem:
            raise Unavailable(f"no response from the edge: {problem}") from problem
        if response.status != 200:
            raise Unavailable(str(body)) if response.status >= 500 else Rejected(body["code"], body["msg"])
        return body
