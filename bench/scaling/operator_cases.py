"""The operator's routes and commands, with the customers' side of custody. Each function is one round."""

import itertools
import json
import struct
from typing import Any

from binary_client import BinaryClient
from case_runner import CaseRunner
from opening_plan import leaf
from sized_venue import FEEDS, FIRST_ACCOUNT, PRICE, UNIT

NEW_IDS = itertools.count(5000)  # of assets, symbols and accounts
PAIR = {"baseAsset": "BTC", "quoteAsset": "USDT", "priceScale": 2, "quantityScale": 3}
SYMBOL_CHANGES = {"status": {"status": "TRADING"}, "filters": {"minQty": "0.001"}, "fees": {"takerFee": "0.002"}}


def markets(run: CaseRunner) -> None:
    new = next(NEW_IDS)
    symbol = f"N{new}USDT.P"
    run.call("GET /admin/v1/preview/asset", asset=f"N{new}", scale=8)
    run.call("GET /admin/v1/preview/symbol", symbol=symbol, **PAIR)
    run.call("POST /admin/v1/asset", asset=f"N{new}", assetId=new, scale=8)
    run.call("POST /admin/v1/symbol", symbol=symbol, symbolId=new, status="HALT", **PAIR)
    run.call("PUT /admin/v1/contract", symbol=symbol, feeds=",".join(map(str, FEEDS)), fundAccountId=new, firstMark=PRICE, tiers="0:50:0.01")
    for act, change in SYMBOL_CHANGES.items():
        run.call(f"PUT /admin/v1/symbol/{act}", symbol=symbol, **change)
    run.call("DELETE /admin/v1/contract", symbol=symbol)
    run.call("PUT /admin/v1/asset/name", asset=f"N{new}", newName=f"R{new}")
    spot = {"symbol": f"N{new}BTC", "symbolId": next(NEW_IDS)}
    run.venue.ask("admin", "POST /admin/v1/symbol", **spot, **PAIR)
    run.call("PUT /admin/v1/symbol/delisting", symbol=spot["symbol"], delistTime="NOW")
    run.call("PUT /admin/v1/fees/tier", tier=1, asset="USDT", volume=10**9 + new, makerFee="0.0008", takerFee="0.0009")
    run.call("POST /admin/v1/terms", terms=f"TIER,2,{new},{10**10},700,800,USDT")
    run.call("GET /admin/v1/terms")
    run.call("PUT /admin/v1/symbol/filters, a deep book", symbol="BTCUSDT", maxQty=new)


def accounts(run: CaseRunner) -> None:
    own = {"accountId": next(NEW_IDS)}
    run.call("POST /admin/v1/account", **own)
    for path in ("deposit", "withdrawal"):
        run.call(f"POST /admin/v1/{path}", **own, asset="USDT", amount=1, source=78, number=next(run.venue.numbers))
    run.call("POST /admin/v1/funds/collection", **own, book="SPOT_FEES", asset="USDT", amount="0.01")
    run.call("PUT /admin/v1/account/fees", **own, makerFee="0.0001", takerFee="0.0003")
    run.call("PUT /admin/v1/account/group", **own, tradeGroupId=3)
    run.call("PUT /admin/v1/account/status", **own, status="DISABLED")


def binary_commands(run: CaseRunner) -> None:
    venue, new = run.venue, next(NEW_IDS)
    with BinaryClient(venue.sbe, venue.keys["admin"]) as client:
        run.binary(client, "CreateAsset", asset=new, name=f"N{new}".encode())
        run.binary(client, "CreateSymbol", symbol=new, name=f"N{new}USDT.P".encode(), baseAsset=new, quoteAsset=venue.usdt, filters=0)
        run.binary(client, "SetSymbolRules", symbol=new, filters=0)
        run.binary(client, "SetContract", symbol=new, fundAccount=next(NEW_IDS), tiers=struct.pack("<qii", 0, 50, 10_000),
                   feeds=b"".join(struct.pack("<IHH", feed, 1, 0) for feed in FEEDS))
        run.binary(client, "SetSymbolStatus", symbol=new)
        run.binary(client, "DelistContract", symbol=new)
        run.binary(client, "SetFeeTier", asset=venue.usdt, volume=10**9 + new)
        run.binary(client, "CreateAccount", newAccount=new)
        for name in ("Deposit", "Withdraw"):
            run.binary(client, name, targetAccount=new, amount=UNIT, source=78, number=next(venue.numbers))
        run.binary(client, "SetAccountTerms", targetAccount=new)
        run.binary(client, "SetAccountStatus", targetAccount=new)


def custody(run: CaseRunner) -> None:
    network = f"NET{next(NEW_IDS)}"
    address = {"network": network, "address": "one"}
    run.call("PUT /admin/v1/custody/terms", asset="USDT", network=network, approvalAbove=0, addressDelaySeconds=0, dailyCount=1000)
    run.call("POST /admin/v1/custody/deposit-address", **address)
    run.call("GET /sapi/v1/capital/deposit/address, new", coin="USDT", network=network)
    run.call("POST /admin/v1/custody/deposit", externalId=network, asset="USDT", amount=5, **address)
    owner = {"accountId": run.venue.ids["maker"]}
    small = {"externalId": f"small-{network}", "asset": "USDT", "amount": "0.5000000001", **address}
    run.call("PUT /admin/v1/custody/terms, rules", asset="USDT", network=network, minDeposit=1)
    run.call("POST /admin/v1/custody/deposit, dust", **small)
    run.call("GET /admin/v1/custody/deposits")
    run.call("POST /admin/v1/custody/deposit/approve", externalId=small["externalId"])
    run.call("POST /admin/v1/custody/deposit/reverse", **small)
    run.call("DELETE /admin/v1/custody/deposit-address", **address)
    run.venue.ask("admin", "POST /admin/v1/custody/deposit-address", network=network, address="two")  # for later reads
    run.call("POST /admin/v1/custody/withdrawal-address", **owner, **address)
    paid, released, rejected, cancelled = (run.call("POST /sapi/v1/capital/withdraw/apply", coin="USDT", amount=5, **address)["id"] for _ in range(4))
    for withdrawal in (paid, released):
        run.call("POST /admin/v1/custody/withdrawal/approve", id=withdrawal)
        run.call("POST /admin/v1/custody/withdrawal/claim", id=withdrawal, claimant=1)
    run.call("POST /admin/v1/custody/withdrawal/confirm", id=paid, claimant=1, txId=f"out-{network}")
    run.call("POST /admin/v1/custody/withdrawal/release", id=released, claimant=1)
    run.call("POST /admin/v1/custody/withdrawal/reject", id=rejected)
    run.call("POST /sapi/v1/capital/withdraw/cancel", id=cancelled)
    run.call("DELETE /admin/v1/custody/withdrawal-address", **owner, **address)


def opening(run: CaseRunner) -> None:
    account = next(NEW_IDS)
    run.venue.ask("admin", "POST /admin/v1/account", accountId=account)
    run.venue.ask("admin", "PUT /admin/v1/custody/terms", asset="USDT", network="OLD")
    rows = f"{account},USDT,1"
    run.call("POST /admin/v1/import/approval", plan=leaf("old", rows))
    run.call("POST /admin/v1/import/balances", name="old", rows=rows)
    run.call("POST /admin/v1/import/cutoffs", rows=account, arrivalSeconds=1)
    run.call("POST /admin/v1/import/addresses", rows=f"{account},OLD,old{account},")
    run.call("GET /admin/v1/import", what="BALANCES", name="old")


def transfers(run: CaseRunner) -> None:
    """The exchange receives its own transfers, as if from another cluster."""
    cluster = f"T{next(NEW_IDS)}"
    run.call("POST /admin/v1/transfer", accountId=FIRST_ACCOUNT, asset="USDT", amount=1, to=cluster)
    run.call("POST /admin/v1/transfers/shortfalls")
    run.call("POST /admin/v1/transfers/out", target=cluster, list=json.dumps({"shortfalls": run.call("GET /admin/v1/transfers", cluster=cluster)["transfers"]}))
    run.call("POST /admin/v1/transfers/in", source=cluster, settled=0, list=json.dumps(run.call("GET /admin/v1/transfers", cluster=cluster)))
    run.call("POST /admin/v1/transfers/end, credited", target=cluster, credited=1)
    run.call("POST /admin/v1/transfers/end, refused", target=cluster, refused=2)
    run.call("POST /admin/v1/timeline", step="ACTION", timeline=run.call("GET /admin/v1/timeline")["timeline"], number=0)


def migration(run: CaseRunner) -> None:
    """A new symbol leaves and comes back."""
    own = {"symbolId": next(NEW_IDS)}

    def step(number: int, name: str, **totals: Any) -> Any:
        return run.call(f"POST /admin/v1/moves/step, {name}", **own, number=number, cluster="B", step=name, **totals)

    run.venue.ask("admin", "POST /admin/v1/symbol", symbol=f"N{own['symbolId']}USDT", **own, **PAIR)
    step(1, "EXPORT_AHEAD")
    run.call("GET /admin/v1/moves, HISTORY", **own, what="HISTORY")
    requests = run.call("GET /admin/v1/moves, REQUESTS", **own, what="REQUESTS")
    run.call("GET /admin/v1/moves, newer REQUESTS", **own, what="REQUESTS", since=requests["position"])
    frozen = step(1, "EXPORT_SYMBOL")
    rows = run.call("GET /admin/v1/moves, PARTS", **own, what="PARTS")["rows"]
    step(1, "EXPORT_DONE")
    run.call("POST /admin/v1/moves/import", **own, number=2, copier=1, list="".join(rows))
    run.call("POST /admin/v1/moves/import, ahead", **own, number=2, copier=1, list="".join(requests["rows"][:2]))
    step(2, "OPEN_IMPORTED", parts=frozen["parts"], hash=frozen["hash"])


ROUNDS = (markets, accounts, binary_commands, custody, opening, transfers, migration)
