#!/usr/bin/env python3
"""Connects one network's wallet to Lockstep: supplies deposit addresses, reports and reverses deposits, and pays withdrawals.

The wallet holds all state, and each step is idempotent, so the connector may be killed at any time.
LOCKSTEP_API_KEY and LOCKSTEP_API_SECRET hold a key with the CUSTODY role."""

import argparse
import itertools
import logging
import os
import sqlite3
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from typing import Any

from play_chain import PlayChain
from signed_api import Rejected, SignedApi, Unavailable

SPARE_ADDRESSES = 20
ITEMS_PER_ROUND = 200  # so that a backlog of deposits does not starve withdrawals
PARALLEL_REQUESTS = 16
RETRY_FAILED_ITEM_S = 10
REPORT_LIFE_S = 120  # by then, a signed report has expired
UNKNOWN_DEPOSIT, OTHER_CONTENT = -9017, -9019

Item = dict[str, Any]


class Connector:
    def __init__(self, api: SignedApi, wallet: PlayChain) -> None:
        self.api = api
        self.wallet = wallet
        self.api.point = wallet.last_point()  # an exchange that has lost this point suspends its withdrawals
        self.api.claimant = wallet.claimant
        self.workers = ThreadPoolExecutor(PARALLEL_REQUESTS)
        self.postponed: dict[object, float] = {}  # when to retry each failed item, by id
        self.unknown_since: dict[str, float] = {}  # of lost deposits that the exchange does not know, by id

    def call(self, method: str, name: str, **parameters: object) -> Any:
        return self.api.call(method, f"/admin/v1/custody/{name}", **parameters)

    def run_round(self) -> bool:
        """Returns whether any item was completed."""
        self.postponed = {item: due for item, due in self.postponed.items() if due > time.monotonic()}
        completed = self.process(self.add_address, self.new_addresses())
        completed += self.process(self.report_deposit, self.wallet.unreported_deposits())
        completed += self.process(self.reverse_deposit, self.wallet.lost_deposits())
        completed += self.process(self.pay_withdrawal, itertools.chain(self.withdrawals("CLAIMED"), self.withdrawals("APPROVED")))
        return completed > 0

    def new_addresses(self) -> list[Item]:
        """The wallet stores an address before the exchange learns it. A crash in between only wastes the address."""
        unused = [terms["unusedAddresses"] for terms in self.call("GET", "terms") if terms["network"] == self.wallet.network]
        if not unused:
            raise Unavailable(f"no asset has custody terms on the network {self.wallet.network}", pause_s=1)
        return [{"id": self.wallet.new_address()} for _ in range(SPARE_ADDRESSES - unused[0])]

    def add_address(self, address: Item) -> None:
        self.call("POST", "deposit-address", network=self.wallet.network, address=address["id"])

    def report_deposit(self, deposit: Item) -> None:
        credit = self.call("POST", "deposit", externalId=deposit["id"], network=self.wallet.network, address=deposit["address"],
                           asset=deposit["asset"], amount=deposit["amount"], arrivalSeconds=deposit.get("seconds") or 0)
        self.wallet.note_payment(deposit["id"], credit.get("accountId"), self.api.point)
        # After a crash here, the deposit is reported again, and the exchange recognizes its id.
        self.wallet.mark_reported(deposit["id"])
        # The exchange credits a held deposit by itself, so it needs no second report.
        logging.info("deposit %s %s: %s %s", deposit["id"], "held" if credit["state"] == "HELD" else "credited", deposit["amount"], deposit["asset"])

    def reverse_deposit(self, deposit: Item) -> None:
        request = {"externalId": deposit["id"], "network": self.wallet.network, "asset": deposit["asset"], "amount": deposit["amount"]}
        try:
            reversal = self.call("POST", "deposit/reverse", **request, address=deposit["address"])
        except Rejected as refusal:
            if refusal.code == UNKNOWN_DEPOSIT and deposit["is_unreported"]:
                return self.await_late_report(deposit["id"])
            if refusal.code != OTHER_CONTENT or not deposit["account"]:
                raise
            # The exchange has lost the address, and a reconciliation has credited the account.
            reversal = self.call("POST", "deposit/reverse", **request, accountId=deposit["account"])
        self.wallet.note_payment(deposit["id"], reversal.get("accountId"), self.api.point)
        self.wallet.mark_reversed(deposit["id"])
        is_short = Decimal(reversal.get("shortfall", 0)) > 0
        logging.log(logging.ERROR if is_short else logging.WARNING, "deposit %s reversed: %s %s%s", deposit["id"], deposit["amount"], deposit["asset"],
                    f", and the account still owes {reversal['shortfall']}" if is_short else "")

    def await_late_report(self, deposit: str) -> None:
        """A deposit that was lost before its report needs no reversal, unless an earlier report is still on its way."""
        now = time.monotonic()
        if now - self.unknown_since.setdefault(deposit, now) < REPORT_LIFE_S:
            self.postponed[deposit] = now + RETRY_FAILED_ITEM_S
        else:
            self.wallet.mark_reversed(deposit)
            del self.unknown_since[deposit]
            logging.warning("deposit %s was lost before it was credited", deposit)

    def withdrawals(self, state: str) -> Iterator[Item]:
        """Yields the withdrawals on this network, except those that another wallet has claimed."""
        query = {"state": state}
        while True:
            page = self.call("GET", "withdrawals", **query)
            for withdrawal in page["withdrawals"]:
                if withdrawal["network"] == self.wallet.network and (state == "APPROVED" or withdrawal["claimant"] == self.wallet.claimant):
                    yield withdrawal
            if "next" not in page:
                return
            query["from"] = page["next"]

    def pay_withdrawal(self, withdrawal: Item) -> None:
        claim = {"id": withdrawal["id"], "claimant": self.wallet.claimant}
        # The customer may have cancelled since the list was read. Only a successful claim permits a payment.
        if withdrawal["state"] != "CLAIMED":
            self.call("POST", "withdrawal/claim", **claim)
        self.wallet.note_payment(str(withdrawal["id"]), withdrawal["accountId"], self.api.point)
        # After a crash from here on, the withdrawal is listed as CLAIMED, and the wallet repeats its first result.
        transaction = self.wallet.pay_once(int(withdrawal["id"]), withdrawal["address"], withdrawal["addressTag"], withdrawal["asset"], withdrawal["amount"])
        if transaction is None:
            self.call("POST", "withdrawal/release", **claim)
            logging.info("withdrawal %(id)s released: the wallet cannot pay to %(address)s", withdrawal)
        else:
            self.call("POST", "withdrawal/confirm", **claim, txId=transaction)
            logging.info("withdrawal %(id)s paid: %(amount)s %(asset)s", withdrawal)

    def process(self, step: Callable[[Item], None], items: Iterable[Item]) -> int:
        """Runs `step` on the next items in parallel, and returns how many succeeded. A failure affects only its own item."""

        def attempt(item: Item) -> bool:
            try:
                step(item)
                return True
            except Unavailable as problem:
                logging.warning("%s %s will be repeated: %s", step.__name__, item["id"], problem)
                time.sleep(problem.pause_s)
            except Exception as problem:
                logging.error("%s %s failed: %s", step.__name__, item["id"], problem)
                self.postponed[item["id"]] = time.monotonic() + RETRY_FAILED_ITEM_S
            return False

        due = list(itertools.islice((item for item in items if item["id"] not in self.postponed), ITEMS_PER_ROUND))
        return sum(self.workers.map(attempt, due))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--url", required=True, help="the exchange, its load balancer, or the Coordinator")
    parser.add_argument("--chain", required=True, help="the play chain's file")
    parser.add_argument("--poll-seconds", type=float, default=1, help="the pause when there is no work (default: 1)")
    options = parser.parse_args()
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(message)s")
    try:
        connector = Connector(SignedApi(options.url, os.environ["LOCKSTEP_API_KEY"], os.environ["LOCKSTEP_API_SECRET"]), PlayChain(options.chain))
    except KeyError as name:
        parser.error(f"the environment variable {name} is not set")
    except (ValueError, sqlite3.Error) as problem:
        parser.error(str(problem))
    while True:
        try:
            if not connector.run_round():
                time.sleep(options.poll_seconds)
        except Unavailable as problem:
            logging.warning("%s", problem)
            time.sleep(problem.pause_s)
        except Rejected as problem:
            logging.error("%s", problem)
            time.sleep(options.poll_seconds)


if __name__ == "__main__":
    main()
