"""What an account may show while a step is under way."""

import collections
import itertools
from dataclasses import dataclass

ORDER_FIELDS = ("symbol", "clientOrderId", "side", "type", "status", "price", "origQty", "executedQty", "cummulativeQuoteQty")


@dataclass
class State:
    balances: dict
    orders: list

    @classmethod
    def read(cls, client):
        return cls(client.balances(), client.open_orders())

    def comparable(self):
        return self.balances, sorted(tuple(order[name] for name in ORDER_FIELDS) for order in self.orders)


def totals(balances):
    return collections.Counter({asset: sum(balance) for asset, balance in balances.items()})


class Expectation:
    """`states` are the account's on the standalone exchange: before the step, and after each of its requests.

    At the edge, any subset of the requests may have executed. Each method returns a complaint, or None."""

    def __init__(self, states):
        self.final = states[-1]
        sums = [totals(state.balances) for state in states]
        self.assets = set().union(*sums)
        changes = [{asset: after[asset] - before[asset] for asset in self.assets} for before, after in itertools.pairwise(sums)]
        self.totals = [{asset: sums[0][asset] + sum(change[asset] for change in itertools.compress(changes, executed)) for asset in self.assets}
                       for executed in itertools.product((False, True), repeat=len(changes))]
        names = [{order["clientOrderId"] for order in state.orders} for state in states]
        self.always_open, self.ever_open = set.intersection(*names), set.union(*names)

    def judge_balances(self, balances, is_whole=True):
        """An event is not whole: it lists only some assets."""
        shown = totals(balances)
        assets = shown.keys() | (self.assets if is_whole else set())
        if any(min(balance) < 0 for balance in balances.values()):
            return f"a negative amount: {balances}"
        if any(all(shown[asset] == allowed.get(asset, 0) for asset in assets) for allowed in self.totals):
            return None
        possible = {asset: {allowed.get(asset, 0) for allowed in self.totals} for asset in sorted(assets)}
        wrong = [asset for asset in possible if shown[asset] not in possible[asset]] or possible
        return "; ".join(f"{shown[asset]} {asset} instead of {' or '.join(map(str, sorted(possible[asset])))}" for asset in wrong)

    def judge_orders(self, orders):
        if not isinstance(orders, list):
            return f"not a list: {orders}"
        shown = collections.Counter(order["clientOrderId"] for order in orders)
        faults = {"twice": {name for name, count in shown.items() if count > 1}, "missing": self.always_open - shown.keys(), "not open": shown.keys() - self.ever_open}
        return "; ".join(f"{fault}: {sorted(names)}" for fault, names in faults.items() if names) or None
