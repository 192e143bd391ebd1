"""The wallet calls of ccxt and rotki, at a standalone exchange and at the edge of two clusters.

rotki is no package, so `read_like_rotki` sends the requests of its exchanges/binance.py, and reads the fields that it reads."""

import collections
import dataclasses
import itertools
from decimal import Decimal

import pytest
from clusters import Clusters
from custody import name_custody_cluster
from exchange import Exchange, ccxt_at, wait_until
from rest import Rest, now_ms

BANK = {"network": "SEPA", "address": "DE02120300000000202051"}
NUMBERS = itertools.count(1)
DAY_MS = 86_400_000


@dataclasses.dataclass
class Venue:
    """The taker's view. Manual payments go to `places` in turn."""

    address: str
    keys: dict
    operator: Rest
    places: list

    def __post_init__(self):
        self.customer = Rest(self.address, self.keys["taker"])
        self.account = self.customer.signed("GET", "/api/v3/account")["uid"]

    def admin(self, method, name, **parameters):
        return self.operator.signed(method, f"/admin/v1/{name}", **parameters)

    def book(self, name, asset, amount, place):
        self.admin("POST", name, accountId=self.account, asset=asset, amount=amount, source=70, number=next(NUMBERS), **self.places[place % len(self.places)])

    def history(self, name, **parameters):
        return self.customer.signed("GET", f"/sapi/v1/capital/{name}", **parameters)

    def withdraw(self, amount):
        return self.customer.signed("POST", "/sapi/v1/capital/withdraw/apply", coin="EUR", amount=amount, **BANK)["id"]

    def live(self):
        """EUR gets a deposit of 500, credits of 1 to 6, debits of 2 and 3, and a paid withdrawal of 100. BTC gets a trade and a debit."""
        self.admin("PUT", "custody/terms", asset="EUR", network="SEPA", withdrawalFee=1, approvalAbove=1000, addressDelaySeconds=0)
        self.admin("POST", "custody/withdrawal-address", accountId=self.account, **BANK)
        self.admin("POST", "custody/deposit", externalId="bank-1", asset="EUR", network="SEPA", amount=500, accountId=self.account)
        for amount in range(1, 7):
            self.book("deposit", "EUR", amount, place=amount)
        for amount in (2, 3):
            self.book("withdrawal", "EUR", amount, place=amount)
        wait_until(lambda: self.history("withdraw/address/list"))
        paid = self.withdraw(100)
        self.admin("POST", "custody/withdrawal/claim", id=paid, claimant=1)
        self.admin("POST", "custody/withdrawal/confirm", id=paid, claimant=1, txId="bank-2")
        for who, side in (("maker", "SELL"), ("taker", "BUY")):
            Rest(self.address, self.keys[who]).signed("POST", "/api/v3/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity="0.5", price=60_000)
        self.book("withdrawal", "BTC", "0.25", place=1)
        return self


@pytest.fixture(scope="module")
def standalone():
    running = Exchange()
    venue = Venue(running.address, running.keys, Rest(running.address, running.keys["admin"]), [{}])
    venue.admin("POST", "asset", asset="EUR", scale=2)
    yield venue.live()
    assert running.stop() == 0


@pytest.fixture(scope="module")
def clusters():
    running = Clusters(nodes=1)
    yield running
    running.stop()


@pytest.fixture(scope="module")
def edge(clusters):
    name_custody_cluster(clusters, "B")
    clusters.admin("asset", "create", "EUR", "--scale", "2", "--id", "20")
    return Venue(clusters.edge, clusters.keys, Rest(clusters.coordinator, clusters.keys["admin"]), [{"cluster": "B"}, {"cluster": "A"}]).live()


@pytest.fixture(params=["standalone", "edge"])
def venue(request):
    return request.getfixturevalue(request.param)


def read_like_rotki(customer):
    """Returns the balances, and the sums of all events. rotki stores one event for each id."""
    def rows(path, **options):
        result = customer.signed("GET", path, recvWindow=10_000, **options)
        return next(result[name] for name in ("data", "rows", "list") if name in result) if isinstance(result, dict) else result

    def history(path, days, **options):
        now = now_ms()
        return [row for end in (now - days * DAY_MS, now) for row in rows(f"/sapi/v1/{path}", startTime=end - days * DAY_MS + 1, endTime=end, **options)]

    balances = {one["asset"]: Decimal(one["free"]) + Decimal(one["locked"]) for one in customer.signed("GET", "/api/v3/account")["balances"]}
    funding = customer.session.post(f"http://{customer.address}/sapi/v1/asset/get-funding-asset", data=customer.signed_text(recvWindow=10_000), timeout=20,
                                    headers={"X-MBX-APIKEY": customer.key, "Content-Type": "application/x-www-form-urlencoded"})
    absent = [funding.json(), customer.signed("GET", "/sapi/v1/futures/loan/wallet")["crossCollaterals"], rows("/dapi/v1/balance"),
              rows("/fapi/v2/balance"), rows("/sapi/v1/bswap/liquidity"), history("convert/tradeFlow", 30, limit=1000)]
    for kind, options in (("flexible", {"type": "BONUS"}), ("locked", {})):
        absent += [rows(f"/sapi/v1/simple-earn/{kind}/position", current=1, size=100), history(f"simple-earn/{kind}/history/rewardsRecord", 30, size=100, **options)]
    absent += [history("fiat/payments", 89, transactionType=kind) for kind in (0, 1)]
    assert absent == [[]] * len(absent)

    events = {one["id"]: (one["coin"], Decimal(one["amount"])) for one in history("capital/deposit/hisrec", 89)}
    events |= {one["id"]: (one["coin"], -Decimal(one["amount"]) - Decimal(one["transactionFee"])) for one in history("capital/withdraw/history", 89)}
    for kind, sign in ((0, 1), (1, -1)):
        for one in history("fiat/orders", 89, transactionType=kind):
            assert events[one["orderNo"]] == (one["fiatCurrency"], sign * (Decimal(one["amount"]) + Decimal(one["totalFee"])))
    changes = list(events.values())
    for trade in rows("/api/v3/myTrades", symbol="BTCUSDT", limit=1000, fromId=0):
        sign = 1 if trade["isBuyer"] else -1
        changes += [("BTC", sign * Decimal(trade["qty"])), ("USDT", -sign * Decimal(trade["qty"]) * Decimal(trade["price"])),
                    (trade["commissionAsset"], -Decimal(trade["commission"]))]
    sums = collections.Counter()
    for asset, amount in changes:
        sums[asset] += amount
    return balances, sums


def test_rotki_reads_histories_that_add_up_to_the_balances(venue):
    balances, sums = read_like_rotki(venue.customer)
    assert balances["EUR"] == 416
    assert {asset: amount for asset, amount in balances.items() if amount} == dict(sums)
    assert {one["asset"]: Decimal(one["free"]) for one in venue.customer.signed("POST", "/sapi/v3/asset/getUserAsset")} == dict(sums)


def test_pages_and_filters_cover_the_manual_payments_of_all_clusters(venue):
    deposits = venue.history("deposit/hisrec", coin="EUR")
    assert [Decimal(one["amount"]) for one in deposits] == [6, 5, 4, 3, 2, 1, 500]
    assert [(one["transferType"], one["network"], one["status"]) for one in deposits[-2:]] == [(1, "", 1), (0, "SEPA", 1)]
    assert [one for offset in range(0, 9, 3) for one in venue.history("deposit/hisrec", coin="EUR", offset=offset, limit=3)] == deposits
    assert venue.history("deposit/hisrec", txId=deposits[1]["txId"]) == [deposits[1]]
    debit = venue.history("withdraw/history", coin="EUR", status=6)[1]
    assert Decimal(debit["amount"]) == 3 and venue.history("withdraw/history", idList=debit["id"]) == [debit]
    pages = [venue.customer.signed("GET", "/sapi/v1/fiat/orders", transactionType=0, page=page, rows=4) for page in (1, 2, 3)]
    assert [one["orderNo"] for page in pages for one in page["data"]] == [one["id"] for one in deposits]
    assert {page["total"] for page in pages} == {7}
    for path, bad, code in (("capital/deposit/hisrec", {"coin": "NOSUCH"}, -4018), ("capital/deposit/hisrec", {"cluster": "C"}, -1130), ("fiat/orders", {}, -1102),
                            ("fiat/orders", {"transactionType": 2}, -1130), ("fiat/orders", {"transactionType": 0, "beginTime": 9, "endTime": 5}, -1130)):
        assert venue.customer.call("GET", f"/sapi/v1/{path}", {"timestamp": now_ms()} | bad, signed=True).json()["code"] == code, (path, bad)


async def test_ccxt_reads_fiat_and_manual_payments_and_names_an_address(venue):
    async with ccxt_at(venue.address, venue.keys["taker"]) as client:
        client.enableRateLimit = False  # ccxt would pause 30 s after each request to fiat/orders
        deposits = await client.fetch_deposits("EUR")
        assert sorted((one["amount"], one["status"]) for one in deposits) == [(amount, "ok") for amount in (1, 2, 3, 4, 5, 6, 500)]
        assert await client.fetch_deposits(params={"fiat": True}) == deposits
        assert await client.fetch_deposits("EUR", since=now_ms() + 1000) == []
        assert [(one["amount"], one["status"], one["internal"]) for one in await client.fetch_withdrawals("BTC")] == [(0.25, "ok", True)]
        assert client.currencies["EUR"]["type"] == "fiat"

        requested = await client.withdraw("EUR", 50, BANK["address"], params={"name": "my bank", "transactionFeeFlag": False})

        async def withdrawals():
            return sorted((one["amount"], one["fee"]["cost"], one["status"]) for one in await client.fetch_withdrawals("EUR"))

        assert await withdrawals() == [(2, 0, "ok"), (3, 0, "ok"), (49, 1, "pending"), (99, 1, "ok")]
        venue.customer.signed("POST", "/sapi/v1/capital/withdraw/cancel", id=requested["id"])
        assert (await withdrawals())[2] == (49, 1, "canceled")

        assert await client.fetch_my_dust_trades() == await client.fetch_convert_trade_history() == []
        assert await client.fetch_transfers(params={"internal": True}) == await client.fetch_transfers(params={"fromAccount": "linear", "toAccount": "spot"}) == []
        assert (await client.fetch_balance({"type": "funding"}))["total"] == {}


def test_a_history_needs_the_custody_cluster_but_no_other(clusters, edge):
    def amounts(**parameters):
        response = edge.customer.call("GET", "/sapi/v1/capital/deposit/hisrec", {"timestamp": now_ms(), "coin": "EUR"} | parameters, signed=True)
        return [Decimal(one["amount"]) for one in response.json()] if response.ok else response.status_code, response.headers.get("X-Lockstep-Missing")

    assert amounts(cluster="A") == ([5, 3, 1], None)
    clusters.kill("A0")
    assert amounts() == ([6, 4, 2, 500], "A")
    clusters.kill("B0")
    assert amounts() == (503, None)
