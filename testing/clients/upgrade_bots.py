"""Bots that keep working while the exchange is replaced under them. Each runs on its own thread, and records what the exchange tells it."""

import contextlib
import dataclasses
import json
import random
import threading
import time
from decimal import Decimal
from typing import Any

import requests
from cluster import TIMEOUT_S
from fix_client import limit_order
from rest import Rest
from stock_fix import ORDERS, StockClient
from websockets.exceptions import ConnectionClosed, InvalidMessage, InvalidStatus
from websockets.sync.client import ClientConnection, connect

PRICE = 60_000
RECV_WINDOW_S = 60
OUTSIDE_RECV_WINDOW = -1021
NO_INDEX = -4105
Row = dict[str, Any]


@dataclasses.dataclass(frozen=True)
class Market:
    api: str
    fills: str
    streams: str


SPOT = Market("/api/v3", "/api/v3/myTrades", "/ws")
FUTURES = Market("/fapi/v1", "/fapi/v1/userTrades", "/fstream/market/ws")


class RetryingRest(Rest):
    """Resends the same bytes until it learns the outcome, as docs/trade/api.md advises."""

    retries = 0

    def send(self, method: str, target: str) -> requests.Response:
        deadline = time.monotonic() + TIMEOUT_S
        while time.monotonic() < deadline:
            with contextlib.suppress(requests.RequestException):
                if (response := self.call(method, target, {})).status_code < 500:
                    return response
            self.retries += 1
            time.sleep(0.1)
        raise TimeoutError(f"{method} {target}")

    def target(self, path: str, **parameters: Any) -> str:
        return f"{path}?{self.signed_text(recvWindow=RECV_WINDOW_S * 1000, **parameters)}"

    def signed(self, method: str, path: str, **parameters: Any) -> Any:
        return body_of(self.send(method, self.target(path, **parameters)))

    def all_rows(self, path: str, parameter: str, key: str, symbol: str = "BTCUSDT") -> list[Row]:
        rows: list[Row] = []
        while page := self.signed("GET", path, symbol=symbol, limit=1000, **{parameter: rows[-1][key] + 1 if rows else 1}):
            rows += page
        return rows


def body_of(response: requests.Response) -> Any:
    assert response.ok, f"{response.request.method} {response.url}: {response.text}"
    return response.json()


class Bot(threading.Thread):
    """Repeats `step` until it is stopped or fails. `progress` counts its successes."""

    pause_s = 0.15

    def __init__(self) -> None:
        super().__init__(daemon=True)
        self.stopped = threading.Event()
        self.progress = 0
        self.failure: Exception | None = None

    def step(self) -> None:
        raise NotImplementedError

    def run(self) -> None:
        try:
            while not self.stopped.wait(self.pause_s):
                self.step()
        except Exception as error:
            self.failure = error

    def stop(self) -> None:
        self.stopped.set()
        self.join()


class Trader(Bot):
    """Places orders on one side. It also resends earlier requests, which an earlier program may have executed."""

    def __init__(self, rest: RetryingRest, market: Market, side: str, seed: int) -> None:
        super().__init__()
        self.rest, self.market, self.side = rest, market, side
        self.random = random.Random(f"{seed}{market}{side}")
        self.placed: list[Row] = []
        self.sent: list[tuple[str, str, Row]] = []
        self.ignored_fields: set[str] = set()
        self.cancelled: set[int] = set()
        self.first_holding = self.holding()

    def holding(self) -> Decimal:
        """Returns the position or the balance, in BTC."""
        if self.market is FUTURES:
            return sum((Decimal(row["positionAmt"]) for row in self.rest.signed("GET", "/fapi/v2/positionRisk", symbol="BTCUSDT")), Decimal())
        [row] = [row for row in self.rest.signed("GET", "/api/v3/account")["balances"] if row["asset"] == "BTC"]
        return Decimal(row["free"]) + Decimal(row["locked"])

    def place(self, **terms: Any) -> Row | None:
        order = {"symbol": "BTCUSDT", "side": self.side, "type": "LIMIT", "timeInForce": "GTC", "price": PRICE, "quantity": 0.001} | terms
        target = self.rest.target(f"{self.market.api}/order", **order)
        response = self.rest.send("POST", target)
        if self.market is FUTURES and response.json().get("code") == NO_INDEX:
            return None
        self.placed.append(body_of(response))
        self.sent.append(("POST", target, self.placed[-1]))
        return self.placed[-1]

    def place_far(self) -> Row | None:
        """Places an order that never trades."""
        return self.place(price=PRICE + (1_000 if self.side == "SELL" else -1_000), quantity=0.002)

    def change(self, method: str, path: str, order: Row, **terms: Any) -> None:
        target = self.rest.target(f"{self.market.api}/{path}", symbol="BTCUSDT", orderId=order["orderId"], **terms)
        self.sent.append((method, target, body_of(self.rest.send(method, target))))

    def step(self) -> None:
        if self.place(quantity=self.random.randint(1, 3) / 1000, timeInForce="GTC" if self.side == "SELL" else "IOC"):
            self.progress += 1
        if self.random.random() < 0.3 and (far := self.place_far()):
            if self.market is FUTURES:
                self.change("PUT", "order", far, side=self.side, price=far["price"], quantity=0.001)
            else:
                self.change("PUT", "order/amend/keepPriority", far, newQty=0.001, newClientOrderId=far["clientOrderId"])
            self.change("DELETE", "order", far)
            self.cancelled.add(far["orderId"])
        while len(self.sent) > 10:
            method, target, original = self.sent.pop(0)
            repeat = self.rest.send(method, target).json()
            if repeat.get("code") != OUTSIDE_RECV_WINDOW:
                assert {name for name in original if repeat.get(name) != original[name]} <= self.ignored_fields, f"{method} {target}: {original}, then {repeat}"


class Heartbeat(Bot):
    """Renews a futures countdown."""

    pause_s = 0.5

    def __init__(self, rest: RetryingRest, countdown_s: int) -> None:
        super().__init__()
        self.rest, self.countdown_s = rest, countdown_s

    def step(self) -> None:
        self.rest.signed("POST", "/fapi/v1/countdownCancelAll", symbol="BTCUSDT", countdownTime=self.countdown_s * 1000)
        self.progress += 1


class KeepAlive(Bot):
    """Gets a listenKey once, and renews it."""

    pause_s = 0.5

    def __init__(self, rest: RetryingRest) -> None:
        super().__init__()
        self.rest = rest
        self.key = body_of(rest.send("POST", "/fapi/v1/listenKey"))["listenKey"]

    def step(self) -> None:
        assert body_of(self.rest.send("PUT", "/fapi/v1/listenKey")) == {"listenKey": self.key}
        self.progress += 1


class Listener(Bot):
    """Reconnects to the same URL. `connections` has the trade ids that each connection delivered. `subscriber` asks for spot user data."""

    def __init__(self, url: str, subscriber: Rest | None = None) -> None:
        super().__init__()
        self.url, self.subscriber = url, subscriber
        self.connections: list[list[int]] = []

    def step(self) -> None:
        try:
            with contextlib.suppress(OSError, EOFError, ConnectionClosed, InvalidMessage), connect(self.url, max_queue=None) as socket:
                self._listen(socket)
        except InvalidStatus as refusal:
            assert refusal.response.status_code >= 500, f"{self.url}: {refusal.response}"

    def _listen(self, socket: ClientConnection) -> None:
        if self.subscriber:
            signed = {"apiKey": self.subscriber.key, "recvWindow": RECV_WINDOW_S * 1000, "timestamp": time.time_ns() // 1_000_000}
            signed["signature"] = self.subscriber.sign("&".join(f"{name}={value}" for name, value in signed.items()))
            socket.send(json.dumps({"id": 1, "method": "userDataStream.subscribe.signature", "params": signed}))
            if json.loads(socket.recv(TIMEOUT_S)).get("status") != 200:
                return
        self.connections.append([])
        while not self.stopped.is_set():
            with contextlib.suppress(TimeoutError):
                message = json.loads(socket.recv(0.2))
                ids = trade_ids_in(message.get("event", message))
                self.connections[-1] += ids
                self.progress += len(ids)


def trade_ids_in(event: Row) -> list[int]:
    assert event["e"] != "listenKeyExpired"
    if event["e"] == "aggTrade":
        return list(range(event["f"], event["l"] + 1))
    report = event["o"] if event["e"] == "ORDER_TRADE_UPDATE" else event
    return [report["t"]] if report.get("x") == "TRADE" and report["s"] == "BTCUSDT" else []


class FixTrader(Bot):
    """Sends orders for ETHUSDT through QuickFIX, which queues them while it is disconnected."""

    def __init__(self, client: StockClient, side: int) -> None:
        super().__init__()
        self.client, self.side = client, side
        self.sent: list[str] = []

    def reports(self, exec_types: str) -> list[dict[int, str]]:
        return [report for report in self.client.messages[ORDERS] if report[150] in exec_types and report[55] == "ETHUSDT"]

    def step(self) -> None:
        self.sent.append(f"order-{len(self.sent)}")
        self.client.send("D", limit_order(self.sent[-1], self.side, "0.01", 1_000, "ETHUSDT"))
        self.progress = len(self.reports("F"))
