"""What the checker may know: the responses to clients, what the run took away, and what is there at the end. Times are monotonic seconds."""

import math
import time
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

HOME, FUTURES = "A", "F"
SPOT = (HOME, "B")
CLUSTERS = (*SPOT, FUTURES)
# Every trade has these prices and no fee, so a customer's worth does not depend on which trades survive.
PRICES = {"USDT": 1, "BTC": 20, "ETH": 10}
CONTRACT = "BTCUSDT.P"
SYMBOLS = {"BTCUSDT": HOME, "ETHUSDT": "B", CONTRACT: FUTURES}  # where each is listed first

Amounts = dict[str, Decimal]  # by asset


@dataclass
class Event:
    kind: str
    customer: str
    began: float
    ended: float
    facts: dict[str, Any]

    def __getitem__(self, name: str) -> Any:
        return self.facts[name]


@dataclass
class Loss:
    """A cluster may have forgotten what it did between `since` and `until`."""

    cluster: str
    since: float
    until: float
    is_behind_offsite: bool  # it has also forgotten transfers that have arrived
    reconciled: float = math.inf  # when the operator began to reconcile

    def covers(self, event: Event) -> bool:
        return event.ended >= self.since and event.began <= self.until


@dataclass
class History:
    """Threads: any."""

    events: list[Event] = field(default_factory=list)
    losses: list[Loss] = field(default_factory=list)

    def record(self, kind: str, customer: str, began: float, **facts: Any) -> None:
        self.events.append(Event(kind, customer, began, time.monotonic(), facts))

    def of(self, *kinds: str) -> list[Event]:
        return [event for event in self.events if event.kind in kinds]

    def losses_of(self, event: Event, *clusters: str) -> list[Loss]:
        return [loss for loss in self.losses if loss.cluster in clusters and loss.covers(event)]


@dataclass
class Outcome:
    """The exchange and the play chain, once nothing is under way."""

    chain: list[dict[str, str]]
    holdings: Amounts
    books: Amounts  # the net deposits in the ledgers
    reported_loss: Amounts  # by `admin reconcile`
    balances: dict[str, Amounts]  # by customer, over all wallets
    logins: dict[str, int | None]  # the account that each customer's password opens
    orders: dict[str, str]  # the status, by client order id
    open_orders: set[str]
    enforcers: dict[str, set[str]]  # the clusters that enforce each ban
    owners: dict[str, list[str]]  # the clusters on which each symbol is open
