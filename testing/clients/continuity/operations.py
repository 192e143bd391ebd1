"""The operator, who does what the manual says."""

import csv
import re
import time
from collections import Counter
from decimal import Decimal
from typing import Any

from continuity.customer import Customer
from continuity.founders import key_variables
from continuity.history import CLUSTERS, CONTRACT, FUTURES, HOME, PRICES, SPOT, SYMBOLS, Amounts, History
from continuity.hosts import insist, lockstep, require
from continuity.installation import Installation, local
from local_processes import fetch_json
from signed_api import Rejected, SignedApi

UNKNOWN_ACCOUNT = -9001


class Operator:
    def __init__(self, installation: Installation, history: History) -> None:
        self.installation, self.history = installation, history
        self.key = installation.founders.operator
        self.reported_loss: Amounts = Counter()

    def at(self, cluster: str, method: str, name: str, /, **parameters: object) -> Any:
        return SignedApi(f"http://{local(self.installation.clusters[cluster].port)}", *self.key).call(method, f"/admin/v1/{name}", **parameters)

    def coordinate(self, method: str, name: str, **parameters: object) -> Any:
        return SignedApi(f"http://{self.installation.coordinator}", *self.key).call(method, f"/coordinator/v1/{name}", **parameters)

    def run(self, *arguments: object) -> str:
        return lockstep(*arguments, environment=key_variables(self.key))

    def admin(self, *arguments: object) -> str:
        return self.run("admin", "--http", self.installation.coordinator, *arguments)

    def open_exchange(self) -> None:
        insist(self.coordinate, "GET", "actions")
        for name, cluster in self.installation.clusters.items():
            insist(self.at, name, "GET", "assets")
            insist(self.admin, "cluster", "set", name, f"{local(cluster.port)}/{local(cluster.port + 1)}")
        insist(self.coordinate, "PUT", "cluster/custody", cluster=HOME)
        for number, asset in enumerate(PRICES, 1):
            insist(self.coordinate, "POST", "asset", asset=asset, scale=8, assetId=number)
        insist(self._require_no_actions)
        for number, (symbol, cluster) in enumerate(SYMBOLS.items(), 1):
            insist(self.coordinate, "POST", "symbol", symbol=symbol, symbolId=number, cluster=cluster, baseAsset=symbol[:3], quoteAsset="USDT",
                   priceScale=2, quantityScale=3, makerFee=0, takerFee=0)
        insist(self.at, FUTURES, "PUT", "contract", symbol=CONTRACT, feeds=",".join(map(str, self.installation.founders.feeds)), fundAccountId=2000,
               firstMark=PRICES["BTC"], tiers="0:50:0.01", fundingInterest=0)
        for asset in PRICES:
            insist(self.at, HOME, "PUT", "custody/terms", asset=asset, network="PLAY", approvalAbove=10**9, addressDelaySeconds=0, dailyCount=10_000)

    def allow_withdrawals(self, customer: Customer) -> None:
        self.at(HOME, "POST", "custody/withdrawal-address", accountId=customer.account, network="PLAY", address=customer.wallet)

    def freeze(self, customer: Customer) -> None:
        began = time.monotonic()
        self.coordinate("PUT", "account/status", accountId=customer.account, status="DISABLED")
        self.history.record("frozen", customer.name, began, ban=customer.name)

    def owner(self, symbol: str) -> str:
        owners = {row["symbol"]: row["cluster"] for row in self._published("map")["symbols"]}
        require(symbol in owners, f"the map lacks {symbol}")
        return owners[symbol]

    def start_migration(self, symbol: str) -> str:
        target, = set(SPOT) - {self.owner(symbol)}
        self.coordinate("POST", "move", symbol=symbol, to=target)
        return target

    def migrate(self, symbol: str) -> None:
        began, target = time.monotonic(), self.start_migration(symbol)
        insist(self.require_no_migration)
        require(self.owner(symbol) == target, self._published("moves"))
        self.history.record("migrated", "", began, symbol=symbol, target=target)

    def overview(self, cluster: str, customer: Customer) -> dict[str, Any]:
        try:
            return self.at(cluster, "GET", "account/overview", accountId=customer.account)
        except Rejected as refusal:
            if refusal.code != UNKNOWN_ACCOUNT:
                raise
            return {"status": None, "balances": [], "futuresWallet": 0}

    def require_no_migration(self) -> None:
        moves = self._published("moves")["moves"]
        require(all(move["phase"] == "SETTLED" for move in moves), moves)

    def await_settlement(self) -> None:
        """Waits for everything that is under way now."""
        def require_none_left(earlier: set[tuple]) -> None:
            earlier &= self.payments_under_way()
            require(not earlier, "these are still under way")

        insist(self.require_no_migration)
        insist(self._require_no_actions)
        insist(require_none_left, insist(self.payments_under_way))

    def payments_under_way(self) -> set[tuple]:
        return ({("deposit", row["id"]) for row in self.installation.chain.unreported_deposits()}
                | {("withdrawal", row["id"]) for row in self.at(HOME, "GET", "custody/withdrawals")["withdrawals"]}
                | {("transfer", name, row["cluster"], row["number"]) for name in CLUSTERS for row in self.at(name, "GET", "transfers")["transfers"]})

    def reconcile(self) -> None:
        """Follows docs/recover/timelines.md."""
        connector, record = self.installation.services["connector"], self.installation.directory / "payments.csv"
        connector.kill()
        self._name_owners_of_lost_addresses()
        with record.open("w") as file:
            csv.writer(file).writerows(self.installation.chain.payments())
        for loss in self.history.losses:
            loss.reconciled = min(loss.reconciled, time.monotonic())
        report = insist(self.admin, "reconcile", "--apply", "--custody", record, "--trust-file")
        print(report)
        for amount, asset in re.findall(r"SHORTFALL.* owes (\S+) (\w+)", report):
            self.reported_loss[asset] += Decimal(amount)
        connector.start()

    def _name_owners_of_lost_addresses(self) -> None:
        """A cluster behind its off-site position may have forgotten whose address received a deposit. The customer then shows the transaction."""
        chain = self.installation.chain
        unreported = {row["id"] for row in chain.unreported_deposits()}
        assignments = {event["address"]: event for event in reversed(self.history.of("got address"))}
        for deposit in self.history.of("deposited"):
            if deposit["id"] in unreported and any(loss.is_behind_offsite for loss in self.history.losses_of(assignments[deposit["address"]], HOME)):
                chain.note_payment(deposit["id"], deposit["account"], None)
                chain.mark_reported(deposit["id"])

    def _require_no_actions(self) -> None:
        actions = self.coordinate("GET", "actions")["actions"]
        require(all(action["complete"] for action in actions), actions)

    def _published(self, name: str) -> Any:
        document = fetch_json(f"http://{self.installation.coordinator}/coordinator/v1/{name}")
        require(document, "the Coordinator does not respond")
        return document
