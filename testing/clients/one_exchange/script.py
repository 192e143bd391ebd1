"""What the bots of one seed do. Each step follows from the seed and from what the standalone exchange shows."""

import itertools
import json
import random
from collections.abc import Callable
from dataclasses import dataclass, field
from decimal import ROUND_DOWN, Decimal

from one_exchange.venue import BASES, QUOTE, WITHDRAW_TO

MAIN, SUB = ACCOUNTS = range(2)
LOT, CENT = Decimal("0.0001"), Decimal("0.01")
# Buys and sells meet between these prices. Orders that must not trade stay outside.
LOW, HIGH = 99, 101
ORDER = "/api/v3/order"
SUB_TRANSFER = "/sapi/v1/sub-account/universalTransfer"
CLUSTER_TRANSFER = "/sapi/v1/asset/transfer"


@dataclass
class Request:
    """`method` is the WebSocket API's, or None for REST. `has_executed` looks the request up with a client.

    A batch or a cancelReplace has `parts` instead: the simple requests that do the same."""

    name: str
    account: int
    route: str
    parameters: dict
    has_executed: Callable | None = field(default=None, repr=False)
    method: str | None = None
    parts: list = field(default_factory=list, repr=False)
    recv_window_ms: int = 3000
    delay_s: float = 0
    silence_s: float | None = None  # if set, the response is lost

    @property
    def is_between_clusters(self):
        return self.route.endswith(CLUSTER_TRANSFER)


@dataclass
class Step:
    """The requests are sent at once. They give the same result in any order: each has its own symbol and its own part of the funds."""

    requests: list
    migration: tuple | None = None  # symbol, and which of the other clusters
    killed: str | None = None
    kill_delay_s: float = 0
    delays_s: dict = field(default_factory=dict)


def cut(amount, unit):
    return Decimal(amount).quantize(unit, ROUND_DOWN)


def order_exists(symbol, name, status=None):
    def look_up(client):
        response = client.read(f"GET {ORDER}", symbol=symbol, origClientOrderId=name)
        assert response.ok or response.body["code"] == -2013, response
        return response.ok and status in (None, response.body["status"])

    return look_up


def has_row(route, parameters, rows_field, amount):
    def look_up(client):
        response = client.read(route, **parameters)
        assert response.ok, response
        return any(Decimal(row["amount"]) == amount for row in (response.body[rows_field] if rows_field else response.body))

    return look_up


class Script:
    def __init__(self, seed, clusters, account_ids):
        self.random, self.clusters, self.account_ids = random.Random(seed), list(clusters), account_ids
        self.numbers = itertools.count(1)
        self.seed = seed

    def deposits(self):
        return [(account, asset, amount, cluster)
                for account in ACCOUNTS for asset, amount in [(QUOTE, 500_000), *((base, 2_000) for base in BASES.values())]
                for cluster in self.random.sample(self.clusters, self.random.choice((1, 1, 2)))]

    def steps(self, count, look):
        """`look` returns the accounts' states. Each seed has one kill, and at least one migration and one lost response."""
        kill_at, migrate_at, lose_at = (self.random.randrange(2, count) for _ in range(3))
        for number in range(count):
            step = Step(self._requests(look()))
            if number == migrate_at or self.random.random() < 0.12:
                step.migration = (self.random.choice(list(BASES)), self.random.randrange(len(self.clusters) - 1))
            if number == kill_at:
                step.killed, step.kill_delay_s = self.random.choice(self.clusters), self.random.uniform(0, 0.3 if step.migration else 0.06)
            if self.random.random() < 0.25:  # widens the moments in which funds are on their way
                step.delays_s = {self.random.choice(self.clusters): self.random.uniform(0.005, 0.03)}
            for request in step.requests:
                request.delay_s = self.random.uniform(0, 0.3 if step.migration else 0.01)
                request.recv_window_ms = self.random.choice((1000, 3000))
            unlucky = self.random.choice(step.requests)
            if number == lose_at:  # these requests are too old by the time the edge repeats them
                for request in step.requests:
                    request.silence_s, request.recv_window_ms = 1.5, 1000
                unlucky.method = None
            elif self.random.random() < 0.1:
                unlucky.silence_s = 0.02
            yield step

    def _requests(self, states):
        count = self.random.choice((1, 1, 2, 3))
        account = self.random.choice(ACCOUNTS)
        requests = []
        for symbol in self.random.sample(list(BASES), count):
            if self.random.random() < 0.2:
                account = self.random.choice(ACCOUNTS)
            share = Decimal(self.random.choice((60, 80, 95, 100))) / 100 / count
            if count == 1 and self.random.random() < 0.1:
                share = Decimal("1.1")
            state = states[account]
            budget = {asset: share * balance.free for asset, balance in state.balances.items()}
            budget = dict.fromkeys((QUOTE, *BASES.values()), 0) | budget
            orders = [order for order in state.orders if order["symbol"] == symbol]
            plain = [order for order in orders if order["orderListId"] == -1]
            kinds = {self._order: 8, self._batch: 2, self._list: 2, self._sub_transfer: 2, self._withdrawal: 0.7 * (account == MAIN),
                     self._cancel: 12 * len(orders), self._replace: 6 * len(plain)}
            kind, = self.random.choices(list(kinds), kinds.values())
            requests.append(kind(account, symbol, budget, plain if kind == self._replace else orders))
        while self.random.random() < 0.25:
            requests.append(self._cluster_transfer(account))
        return requests

    def _name(self):
        return f"s{self.seed}-{next(self.numbers)}-x"  # no name contains another

    def _maybe(self, method):
        return self.random.choice((method, None))

    def _amount(self, budget):
        """The last digits identify the request in a history."""
        return cut(budget, CENT) - next(self.numbers) * Decimal("0.00001") if budget > 1 else 0

    def _limit(self, account, symbol, side, price, budget, **more):
        name = self._name()
        quantity = cut(budget[QUOTE] / price if side == "BUY" else budget[BASES[symbol]], LOT)
        parameters = {"symbol": symbol, "side": side, "type": "LIMIT", "timeInForce": "GTC", "price": price, "quantity": quantity, "newClientOrderId": name}
        return Request(name, account, f"POST {ORDER}", parameters | more, order_exists(symbol, name), self._maybe("order.place"))

    def _order(self, account, symbol, budget, _):
        # The accounts take opposite sides more often than not, so that their orders meet.
        side = "BUY" if (self.random.random() < 0.75) == (account == MAIN) else "SELL"
        price = self.random.choice((HIGH, HIGH, 100, LOW) if side == "BUY" else (LOW, LOW, 100, HIGH))
        return self._limit(account, symbol, side, price, budget, timeInForce=self.random.choice(("GTC", "GTC", "GTC", "IOC")))

    def _batch(self, account, symbol, budget, _):
        half = {asset: Decimal(amount) / 2 for asset, amount in budget.items()}
        parts = [self._limit(account, symbol, side, price, half) for side, price in (("BUY", 90), ("SELL", 110), ("BUY", 89))]
        orders = [{name: str(value) for name, value in part.parameters.items() if name != "symbol"} for part in parts]
        return Request(self._name(), account, "POST /api/v3/batchOrders", {"symbol": symbol, "batchOrders": json.dumps(orders)}, parts=parts)

    def _list(self, account, symbol, budget, _):
        name, held = self._name(), cut(budget[BASES[symbol]], LOT)
        if self.random.random() < 0.4:
            kind, parameters = "oco", {"side": "SELL", "quantity": held}
            legs = {"above": "above", "below": "below"}
        else:  # the legs sell more than the working order buys
            bought = cut(budget[QUOTE] / HIGH / self.random.choice((1, 20)), LOT)
            kind, parameters = "otoco", {"workingType": "LIMIT", "workingSide": "BUY", "workingPrice": HIGH, "workingQuantity": bought, "workingTimeInForce": "GTC",
                                         "workingClientOrderId": self._name(), "pendingSide": "SELL", "pendingQuantity": cut(bought * Decimal("0.99") + held, LOT)}
            legs = {"above": "pendingAbove", "below": "pendingBelow"}
        above, below = legs["above"], legs["below"]
        parameters |= {"symbol": symbol, f"{above}Type": "LIMIT_MAKER", f"{above}Price": 120, f"{above}ClientOrderId": name, f"{below}Type": "STOP_LOSS_LIMIT",
                       f"{below}StopPrice": 80, f"{below}Price": 79, f"{below}TimeInForce": "GTC", f"{below}ClientOrderId": self._name()}
        return Request(name, account, f"POST /api/v3/orderList/{kind}", parameters, order_exists(symbol, name), self._maybe(f"orderList.place.{kind}"))

    def _cancel(self, account, symbol, _, orders):
        name = self.random.choice(sorted(order["clientOrderId"] for order in orders))
        return Request(self._name(), account, f"DELETE {ORDER}", {"symbol": symbol, "origClientOrderId": name}, order_exists(symbol, name, "CANCELED"),
                       self._maybe("order.cancel"))

    def _replace(self, account, symbol, budget, orders):
        old = self.random.choice(sorted(orders, key=lambda order: order["clientOrderId"]))
        left = Decimal(old["origQty"]) - Decimal(old["executedQty"])
        asset, freed = (QUOTE, left * Decimal(old["price"])) if old["side"] == "BUY" else (BASES[symbol], left)
        cancel = self._cancel(account, symbol, budget, [old])
        new = self._limit(account, symbol, old["side"], self.random.randint(LOW, HIGH), budget | {asset: budget[asset] + freed})
        parameters = new.parameters | {"cancelReplaceMode": "STOP_ON_FAILURE", "cancelOrigClientOrderId": old["clientOrderId"]}
        return Request(new.name, account, f"POST {ORDER}/cancelReplace", parameters, method=self._maybe("order.cancelReplace"), parts=[cancel, new])

    def _withdrawal(self, account, _, budget, __):
        name, amount = self._name(), self._amount(budget[QUOTE])
        return Request(name, account, "POST /sapi/v1/capital/withdraw/apply", {"coin": QUOTE, "amount": amount, "withdrawOrderId": name} | WITHDRAW_TO,
                       has_row("GET /sapi/v1/capital/withdraw/history", {"withdrawOrderId": name}, None, amount))

    def _sub_transfer(self, account, _, budget, __):
        amount = self._amount(budget[QUOTE])
        accounts = {"fromEmail": self.account_ids[account], "toEmail": self.account_ids[1 - account]}
        return Request(self._name(), MAIN, f"POST {SUB_TRANSFER}", accounts | {"fromAccountType": "SPOT", "toAccountType": "SPOT", "asset": QUOTE, "amount": amount},
                       has_row(f"GET {SUB_TRANSFER}", accounts, "result", amount))

    def _cluster_transfer(self, account):
        """The bot does not know where its funds are, so the source often lacks the amount."""
        source, target = self.random.sample(self.clusters, 2)
        asset = self.random.choice((QUOTE, QUOTE, self.random.choice(list(BASES.values()))))
        amount = self._amount(self.random.choice((1, 100, 1000)) * (100 if asset == QUOTE else 1))
        path = {"type": "ISOLATEDMARGIN_ISOLATEDMARGIN", "fromSymbol": source, "toSymbol": target}
        return Request(self._name(), account, f"POST {CLUSTER_TRANSFER}", path | {"asset": asset, "amount": amount},
                       has_row(f"GET {CLUSTER_TRANSFER}", path | {"size": 100}, "rows", amount))
