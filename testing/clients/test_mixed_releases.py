"""Programs keep working while the edge, the Coordinator and the clusters have different releases.

Cluster A has custody and trades SOLUSDT, and B trades XRPUSDT. Funds always start on the cluster that does not need them."""

import contextlib
import itertools
import json
from decimal import Decimal

import pytest
from local_processes import LOCKSTEP, wait_until
from one_exchange.client import Balance, Client
from one_exchange.user_stream import UserStream
from one_exchange.venue import BASES, QUOTE, WITHDRAW_TO, Venue
from test_upgrade import unpack

RELEASE = "75be805"
AGES = ("old", "new")
OTHER = {"A": "B", "B": "A"}
BUY = {"side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "price": "100", "quantity": "1"}


def pairs(first, second):
    return {"params": list(itertools.product(AGES, AGES)), "ids": lambda ages: f"{ages[0]}_{first}-{ages[1]}_{second}"}


@pytest.fixture(scope="module")
def programs(tmp_path_factory):
    return {"old": unpack(RELEASE, tmp_path_factory.mktemp("release")), "new": LOCKSTEP}


@pytest.fixture(scope="module", **pairs("A", "B"))
def clusters(request, programs, tmp_path_factory):
    chosen = {"coordinator": programs["old"], "edge": programs["old"]} | {name: programs[age] for name, age in zip("AB", request.param)}
    with contextlib.closing(Venue(tmp_path_factory.mktemp("venue"), dict.fromkeys("AB", 1), chosen)) as running:
        yield running


@pytest.fixture(**pairs("coordinator", "edge"))
def venue(request, programs, clusters):
    coordinator, edge = (programs[age] for age in request.param)
    is_upgrade = clusters.program("coordinator") != coordinator
    clusters.programs |= {"coordinator": coordinator, "edge": edge}
    if is_upgrade:
        clusters.start_coordinator()
    clusters.start_edge()
    return clusters


def accepted(response):
    assert response.ok, response
    return response.body


def await_usdt(client, free, locked=0):
    """An edge or a node of the old release misses the funds that are on their way."""
    wait_until(lambda: client.balances().get(QUOTE, Balance(0, 0)) == (free, locked), client.balances, 60)


def trade_with_funds_from_the_other_cluster(venue, bot, cluster):
    symbol, = (symbol for symbol, owner in venue.owners.items() if owner == cluster)
    venue.deposit(bot.keys, BASES[symbol], 1, OTHER[cluster])
    with contextlib.closing(UserStream(bot)) as stream:
        venue.deposit(bot.keys, QUOTE, 1000, OTHER[cluster])
        accepted(bot.rest("POST /api/v3/order", symbol=symbol, newClientOrderId="rest", **BUY))
        # A leader may have fetched more than the first order needed, but at most half of the remainder.
        accepted(bot.socket("order.place", symbol=symbol, newClientOrderId="socket", **BUY | {"quantity": "6"}))
        batch = [BUY | {"newClientOrderId": "buy", "quantity": "3"}, BUY | {"newClientOrderId": "sell", "side": "SELL", "price": "200"}]
        placed = accepted(bot.rest("POST /api/v3/batchOrders", symbol=symbol, batchOrders=json.dumps(batch)))
        assert [order.get("status") for order in placed] == ["NEW", "NEW"], placed
        assert bot.rest("POST /api/v3/order", symbol=symbol, **BUY).body["code"] == -2010

        names = ["buy", "rest", "sell", "socket"]
        assert sorted(order["clientOrderId"] for order in bot.open_orders()) == names
        await_usdt(bot, 0, 1000)
        wait_until(lambda: sorted(report[1] for report in stream.reports().elements() if report[0] == "executionReport") == names, stream.reports, 60)
        wait_until(lambda: stream.balances.get(QUOTE) == (0, 1000), lambda: stream.balances, 60)
        assert stream.reports()["balanceUpdate", QUOTE, 1000] == 1
    accepted(bot.rest("DELETE /api/v3/openOrders", symbol=symbol))
    row, = (row for row in accepted(bot.socket("account.status"))["balances"] if row["asset"] == QUOTE)
    assert Decimal(row["free"]) == 1000


def withdraw_and_transfer_once(venue, main, sub):
    """B has enough for each request twice, so that a second execution would succeed."""
    venue.deposit(main.keys, QUOTE, 1000, "B")
    accepted(main.rest("POST /sapi/v1/capital/withdraw/apply", coin=QUOTE, amount=100, **WITHDRAW_TO))
    assert len(accepted(main.rest("GET /sapi/v1/capital/withdraw/history"))) == 1
    await_usdt(main, 900)
    route = "/sapi/v1/sub-account/universalTransfer"
    accepted(main.rest(f"POST {route}", toEmail=sub.keys["accountId"], fromAccountType="SPOT", toAccountType="SPOT", asset=QUOTE, amount=400))
    await_usdt(main, 500)
    await_usdt(sub, 400)
    assert accepted(main.rest(f"GET {route}"))["totalCount"] == 1


def test_programs_keep_working(venue):
    with contextlib.ExitStack() as stack:
        clients = [stack.enter_context(contextlib.closing(Client(venue.edge, keys))) for _ in range(2) for keys in venue.new_customer()]
        for bot, cluster in zip(clients[:2], "AB"):
            trade_with_funds_from_the_other_cluster(venue, bot, cluster)
        withdraw_and_transfer_once(venue, *clients[2:])
