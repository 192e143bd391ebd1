#!/usr/bin/env python3
"""Deposits and withdraws play money as the `taker` account of an exchange that runs with --dev."""

import argparse
import json
import pathlib
import random
import sys
import time

from play_chain import RESERVE, PlayChain
from signed_api import Rejected, SignedApi, Unavailable

HOME = "play-taker"
WITHDRAWAL_FEES = {"BTC": "0.0001", "ETH": "0.001", "USDT": "1"}
APPROVAL_ABOVE = {"BTC": 10, "ETH": 300, "USDT": 1_000_000}
PAUSE_S = 10


def set_up(operator: SignedApi, customer: SignedApi, chain: PlayChain) -> None:
    for asset in customer.call("GET", "/sapi/v1/asset/assetDetail"):
        operator.call("PUT", "/admin/v1/custody/terms", asset=asset, network=chain.network, withdrawalFee=WITHDRAWAL_FEES.get(asset, "0"),
                      approvalAbove=APPROVAL_ABOVE.get(asset, 10_000), dailyCount=10_000, addressDelaySeconds=0)
    account = customer.call("GET", "/api/v3/account")["uid"]
    operator.call("POST", "/admin/v1/custody/withdrawal-address", accountId=account, network=chain.network, address=HOME)
    if not chain.holdings():
        # The development accounts start with funds that nobody deposited, so the wallet must back them.
        for row in operator.call("GET", "/admin/v1/trial-balance")["rows"]:
            if row["book"] == "CUSTODY" and row["closing"].startswith("-"):
                chain.send(RESERVE, row["asset"], row["closing"].removeprefix("-"))


def deposit(customer: SignedApi, chain: PlayChain, asset: str, amount: str) -> None:
    address = customer.call("GET", "/sapi/v1/capital/deposit/address", coin=asset, network=chain.network)["address"]
    print(f"sent {amount} {asset} to {address} in transaction {chain.send(address, asset, amount)}", flush=True)


def withdraw(customer: SignedApi, chain: PlayChain, asset: str, amount: str) -> None:
    response = customer.call("POST", "/sapi/v1/capital/withdraw/apply", coin=asset, network=chain.network, address=HOME, amount=amount)
    print(f"requested withdrawal {response['id']} of {amount} {asset} to {HOME}", flush=True)


def keep_moving(customer: SignedApi, chain: PlayChain) -> None:
    while True:
        try:
            deposit(customer, chain, "USDT", f"{random.uniform(10, 100):.2f}")
            withdraw(customer, chain, "USDT", f"{random.uniform(10, 100):.2f}")
            time.sleep(PAUSE_S)
        except (Rejected, Unavailable) as problem:
            print(problem, flush=True)
            time.sleep(max(2, problem.pause_s) if isinstance(problem, Unavailable) else 2)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("url", help="the exchange")
    parser.add_argument("data", type=pathlib.Path, help="the directory with dev-keys.json and play-chain.db")
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("setup", help=f"as the operator: create the chain, set the custody terms, and allow withdrawals to {HOME}")
    commands.add_parser("loop", help=f"deposit and withdraw every {PAUSE_S} s")
    for name in ("deposit", "withdraw"):
        command = commands.add_parser(name, help=f"{name} once")
        command.add_argument("asset")
        command.add_argument("amount")
    options = parser.parse_args()
    try:
        keys = json.loads((options.data / "dev-keys.json").read_text())
        operator, customer = (SignedApi(options.url, keys[name]["apiKey"], keys[name]["apiSecret"]) for name in ("admin", "taker"))
        chain = PlayChain(str(options.data / "play-chain.db"), create=options.command == "setup")
        if options.command == "setup":
            set_up(operator, customer, chain)
        elif options.command == "loop":
            keep_moving(customer, chain)
        else:
            (deposit if options.command == "deposit" else withdraw)(customer, chain, options.asset, options.amount)
    except (OSError, ValueError, Rejected, Unavailable) as problem:
        sys.exit(f"{parser.prog}: {problem}")


if __name__ == "__main__":
    main()
