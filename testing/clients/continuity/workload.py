"""What everybody does: a light random load all the time, and rounds that contain every kind of request."""

import contextlib
import copy
import random
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor, wait
from functools import partial
from typing import Any

from continuity.bans import Ban
from continuity.customer import SERIALS, Customer
from continuity.founders import SUSPECTS, TRADERS
from continuity.history import CLUSTERS, CONTRACT, FUTURES, HOME, PRICES, SYMBOLS
from continuity.hosts import REFUSALS, insist, require
from continuity.installation import local
from continuity.operations import Operator
from signed_api import SignedApi

SPOT_SYMBOLS = [symbol for symbol in SYMBOLS if symbol != CONTRACT]
ROUTES = [(source, target) for source in CLUSTERS for target in CLUSTERS if source != target]
OUTAGE_S = 1.5  # longer than a response waits for the second site

Step = Callable[..., Any]


def once(step: Step, *arguments: Any) -> Any:
    return step(*arguments)


class Workload:
    def __init__(self, operator: Operator, choices: random.Random) -> None:
        self.operator, self.installation, self.history, self.choices = operator, operator.installation, operator.history, choices
        founders = self.installation.founders
        self.traders, self._suspects = ([Customer(self.installation, self.history, name, founders.accounts[name], founders.customers[name]) for name in names]
                                        for names in (TRADERS, SUSPECTS))
        self.customers = self.traders + self._suspects
        self.bans: list[Ban] = []
        self._pool = ThreadPoolExecutor(128)
        self._tasks: list[Future] = []
        self._stopped = threading.Event()

    def start(self) -> None:
        self._launch([partial(self._repeat, self._post_index, 0.5)])
        self._complete([partial(self._fund, customer) for customer in self.customers])
        self._launch([partial(self._repeat, partial(self._act, trader, random.Random(self.choices.random())), 0.3) for trader in self.traders])
        self._complete([partial(insist, self._trade, symbol) for symbol in SYMBOLS])

    def do_everything(self) -> None:
        """Returns when every kind of request has succeeded and settled."""
        self._complete(self._business(insist, self.operator.migrate) + self._access(insist))
        self.operator.await_settlement()

    def try_everything(self) -> None:
        """Requests may fail, or outlast the call."""
        wait(self._launch(self._business(once, self.operator.start_migration) + self._access(once)), OUTAGE_S)

    def get_busy(self) -> list[Future]:
        """Returns in the middle of payments, transfers and a migration."""
        tasks = self._launch(self._business(once, self.operator.start_migration))
        time.sleep(self.choices.uniform(0.02, 0.4))
        return tasks

    def buy_and_withdraw(self) -> None:
        """If the trades are lost, the buyer has withdrawn coins that the account never had."""
        def take(symbol: str) -> None:
            for _ in range(2):
                insist(self._trade, symbol, self._suspects[0])
            insist(self._suspects[0].withdraw, symbol[:3], 1)

        self._complete([partial(take, symbol) for symbol in SPOT_SYMBOLS])

    def quote_at(self, cluster: str, symbol: str) -> None:
        direct = copy.copy(self.traders[0])
        direct.entrance = local(self.installation.clusters[cluster].port)
        insist(direct.quote_and_cancel, symbol)

    def finish(self) -> None:
        self.stop()
        for task in self._tasks:
            with contextlib.suppress(*REFUSALS):
                task.result()

    def stop(self) -> None:
        self._stopped.set()
        self._pool.shutdown(wait=False)

    def _launch(self, steps: list[Step]) -> list[Future]:
        tasks = list(map(self._pool.submit, steps))
        self._tasks += tasks
        return tasks

    def _complete(self, steps: list[Step]) -> None:
        for task in self._launch(steps):
            task.result()

    def _repeat(self, step: Step, pause_s: float) -> None:
        while not self._stopped.is_set():
            with contextlib.suppress(*REFUSALS):
                step()
            self._stopped.wait(pause_s)

    def _post_index(self) -> None:
        url = f"http://{local(self.installation.clusters[FUTURES].port)}"
        for key in self.installation.founders.feeds.values():
            SignedApi(url, *key).call("POST", "/fapi/v1/feedPrice", symbol="BTCUSDT", price=PRICES["BTC"])

    def _fund(self, customer: Customer) -> None:
        for asset in PRICES if customer in self.traders else ["USDT"]:
            insist(customer.deposit, asset, 100_000)
        for target in CLUSTERS[1:]:
            insist(customer.transfer, HOME, target, 20_000)
        insist(customer.add_margin, 10_000)
        insist(self.operator.allow_withdrawals, customer)

    def _act(self, trader: Customer, choices: random.Random) -> None:
        asset, symbol, amount = choices.choice(list(PRICES)), choices.choice(list(SYMBOLS)), choices.randrange(1, 100)
        once(*choices.choice([(trader.deposit, asset, amount), (trader.withdraw, asset, amount), (trader.transfer, *choices.choice(ROUTES), amount),
                              (trader.order, symbol, "BUY", "GTC", 1), (trader.quote_and_cancel, symbol), (self._trade, symbol)]))

    def _business(self, attempt: Step, migrate: Step) -> list[Step]:
        """`attempt` is `insist` or `once`."""
        def anybody() -> Customer:
            return self.choices.choice(self.traders)

        requests = [(anybody().deposit, "USDT", 300), (anybody().withdraw, "USDT", 200), (migrate, self.choices.choice(SPOT_SYMBOLS)),
                    *((anybody().transfer, *route, 100) for route in ROUTES),
                    *((step, symbol) for symbol in SYMBOLS for step in (self._trade, anybody().quote_and_cancel))]
        return [partial(attempt, *request) for request in requests]

    def _access(self, attempt: Step) -> list[Step]:
        requests = [(self._revoke_a_key, attempt), (self._welcome, attempt)]
        if self._suspects:
            requests.append((self._freeze, attempt, self._suspects.pop()))
        return [partial(attempt, *request) for request in requests] + [ban.try_to_pass for ban in self.bans]

    def _trade(self, symbol: str, buyer: Customer | None = None) -> None:
        seller, buyer = self.traders[0], buyer or self.traders[1]
        seller.order(symbol, "SELL")
        require(buyer.order(symbol, "BUY", "IOC")["status"] == "FILLED", "another order came first")

    def _welcome(self, attempt: Step) -> None:
        """Each attempt takes a new name, because a registration without a response may have succeeded."""
        newcomer = Customer(self.installation, self.history, f"newcomer{next(SERIALS)}")
        newcomer.register()
        self.customers.append(newcomer)
        newcomer.key = attempt(newcomer.create_key)
        attempt(newcomer.deposit, "USDT", 500)
        attempt(newcomer.transfer, HOME, "B", 400)

    def _revoke_a_key(self, attempt: Step) -> None:
        owner = self.traders[-1]
        holder = copy.copy(owner)
        holder.key = owner.create_key()
        ban = Ban(self.operator, holder, holder.key[0])
        attempt(lambda: require(not ban.enforcers(), "a cluster lacks the new key"))
        owner.revoke(holder.key)
        self.bans.append(ban)
        attempt(ban.require_enforced)

    def _freeze(self, attempt: Step, suspect: Customer) -> None:
        ban = Ban(self.operator, suspect, suspect.name)
        self.operator.freeze(suspect)
        self.bans.append(ban)
        attempt(ban.require_enforced)
