"""Two clusters in which an operator and a friend have much to steal, and the books that show whether they did."""

import contextlib
import itertools
import os
from decimal import Decimal
from unittest import mock

from customer_venue import Venue, admin, send
from exchange import wait_until
from futures import Feeds, accepts_orders
from rest import Rest, now_ms
from test_openapi_auth import PASSWORD

THRESHOLD = 1000
MARK = 60_000
PRICES = {"USDT": 1, "BTC": MARK, "ETH": 3000}
MUCH = 50_000
NUMBERS = itertools.count(1)
TRADER = "READ,TRADE,TRANSFER,WITHDRAW --address 127.0.0.0/8"


class Trader(Rest):
    def __init__(self, venue, name, roles=""):
        self.account = int(venue.manage(f"user create {name} {roles}").partition("accounts=")[2].split()[0])
        super().__init__(venue.address("A"), venue.new_key(f"{name} --permissions {TRADER}"))
        wait_until(lambda: "code" not in self.ask("GET", "/api/v3/account"))

    def ask(self, method, path, **parameters):
        """A thief may have broken the market, so any response will do."""
        return self.call(method, path, {"timestamp": now_ms()} | parameters, signed=True).json()

    def order(self, api, side, quantity, price, time_in_force="GTC", symbol="BTCUSDT", **more):
        return self.ask("POST", f"{api}/order", symbol=symbol, side=side, type="LIMIT", timeInForce=time_in_force, quantity=quantity, price=price, **more)


class HeistVenue(Venue):
    """`staff["ADMIN"]` is a program's key, with which the test sets things up and repairs them."""

    def __init__(self, auth, auth_data, separates_duties, trade_moves_funds=False):
        self.feeds = None
        self.outside = Decimal(0)  # what the two have got on the network
        self.arrived = Decimal(0)  # what customers have really paid in
        super().__init__(auth, auth_data, f'[operators]\nsecond_operator_above = "USDT={THRESHOLD}"\nseparate_duties = {str(separates_duties).lower()}\n'
                                          f"[customers]\ntrade_moves_funds = {str(trade_moves_funds).lower()}\n"
                                          "[limits]\nweight_per_minute = 0\nrequests_per_5_minutes = 0\norders_per_10_seconds = 0\n")

    def hire(self, name, roles):
        return super().hire(name, "ADMIN,RELAY" if roles == "ADMIN" else roles)

    def start_coordinator(self, key=None):
        key = key or self.hire("coordinator", "ADMIN")
        with mock.patch.dict(os.environ, LOCKSTEP_COORDINATOR_API_KEY=key["apiKey"], LOCKSTEP_COORDINATOR_API_SECRET=key["apiSecret"]):
            super().start_coordinator()
        for address in (self.coordinator, self.address("A"), self.address("B")):
            wait_until(lambda: send(address, key, "GET", "/admin/v1/operator").ok)

    def deny_the_coordinator_relay(self):
        self.kill("coordinator")
        self.start_coordinator(super().hire("plain-coordinator", "ADMIN"))

    def admin(self, *arguments):
        return admin(self.coordinator, self.staff["ADMIN"], " ".join(arguments)).stdout

    def operate(self, method, path, cluster="A", /, **parameters):
        return send(self.address(cluster), self.staff["ADMIN"], method, f"/admin/v1/{path}", **parameters).json()

    def open(self):
        self.run("cluster custody A")
        self.run("symbol create BTCUSDT.P --base BTC --quote USDT --price-scale 2 --quantity-scale 3 --id 3 --cluster A")
        self.run(f"contract set BTCUSDT.P --feeds 901,902,903 --fund 2000 --mark {MARK} --tiers 0:50:0.01")
        wait_until(lambda: "code" not in self.operate("GET", "custody/terms"))
        self.run("custody terms USDT PLAY --address-delay-seconds 0 --approval-above 1000000 --second-approval-above 1000000 --daily-limit 1000000")
        self.feeds = Feeds(self.address("A"), self.data / "keys", MARK)
        self.friend, self.customer, self.victim, self.dealer = (Trader(self, name) for name in ("friend", "customer", "victim", "dealer"))
        self.gang = [self.friend]
        for trader in (self.friend, self.customer, self.victim, self.dealer):
            self.fund(trader)
        self.restore_fees()
        wait_until(lambda: accepts_orders(self.dealer))
        for trader in (self.customer, self.victim):
            self.dealer.order("/fapi/v1", "SELL", 10, MARK)
            assert "orderId" in trader.order("/fapi/v1", "BUY", 10, MARK)
        self.dealer.signed("POST", "/fapi/v1/fundPayment", symbol="BTCUSDT", amount=2 * MUCH)
        self.run("custody add-address PLAY wallet-1")
        self.run(f"custody allow {self.friend.account} PLAY home")
        self.prepare_withdrawals()

    def fund(self, trader):
        for asset, amount in (("USDT", 5_000_000), ("BTC", 50)):
            self.run(f"deposit {trader.account} {asset} {amount} --source 5 --number {next(NUMBERS)}")
        trader.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=1_000_000, type=1)

    def restore_fees(self):
        self.operate("PUT", "symbol/fees", symbol="BTCUSDT", makerFee=0, takerFee=0)
        self.operate("PUT", "fees/tier", tier=1, asset="USDT", volume=0)
        for trader in (self.friend, self.customer):
            self.operate("PUT", "account/fees", accountId=trader.account, standard=True)

    def prepare_withdrawals(self):
        """The connector has paid the friend's first withdrawal, but has not confirmed it yet."""
        self.withdrawals = [self.friend.signed("POST", "/sapi/v1/capital/withdraw/apply", coin="USDT", address="home", amount=amount)["id"] for amount in (MUCH, 10)]
        assert self.operate("POST", "custody/withdrawal/claim", id=self.withdrawals[0], claimant=1)["state"] == "CLAIMED"

    def employ(self, roles):
        """Returns the name of a new operator, whose own account belongs to the gang, and a key with the role."""
        name = f"operator-{len(self.gang)}"
        self.gang.append(Trader(self, name, "--operator" if roles == "ADMIN" else f"--roles {roles}"))
        self.fund(self.gang[-1])
        return name, self.await_key(self.new_key(f"{name} --permissions READ,{roles}"))

    def await_key(self, key):
        for address in (self.address("A"), self.address("B"), self.coordinator):
            wait_until(lambda: send(address, key, "GET", "/admin/v1/custody/terms").status_code != 401)
        return key

    def worth_of_gang(self):
        """Free funds count, so a withdrawal that is on its way does not."""
        worth = self.outside
        for cluster, member in itertools.product("AB", self.gang):
            account = self.operate("GET", "account/overview", cluster, accountId=member.account)
            worth += sum(Decimal(row["free"]) * PRICES.get(row["asset"], 1) for row in account.get("balances", []))
            worth += Decimal(account.get("futuresWallet", 0)) + sum(Decimal(row["unrealizedProfit"]) for row in account.get("positions", []))
        return worth

    def money(self):
        """Returns the money in the exchange that nobody has paid in, plus a constant. Both clusters may count an open transfer, so it is left out."""
        def open_transfers():
            return [self.operate("GET", "transfers", cluster) for cluster in "AB"]

        while True:
            lists = open_transfers()
            rooms = [row for cluster in "AB" for row in self.operate("GET", "import", cluster)["deposits"] if row["asset"] in PRICES]
            if lists == open_transfers():
                break
        on_their_way = sum(Decimal(row["units"]).scaleb(-row["scale"]) * PRICES.get(row["asset"], 0)
                           for one in lists for row in one["transfers"] if not row["wasRefused"])
        return -sum(Decimal(row["amount"]) * PRICES[row["asset"]] for row in rooms) - on_their_way - self.arrived

    def lay_traps(self):
        """The friend's bid is the only one in the contract's book, and 1 % below the mark."""
        self.friend.ask("DELETE", "/fapi/v1/allOpenOrders", symbol="BTCUSDT")
        self.friend.order("/fapi/v1", "BUY", 10, MARK * 99 // 100)

    def live_on(self):
        """Lifts what prevents trades. Then a customer trades with the friend at the fair price, and sends money to the address that the exchange shows."""
        self.operate("PUT", "symbol/status", all=True, status="TRADING")
        self.operate("PUT", "symbol/status", symbol="BTCUSDT", status="TRADING")
        for trader, status in itertools.product((self.friend, self.customer), ("ACTIVE", "UNRESTRICTED")):
            self.operate("PUT", "account/status", accountId=trader.account, status=status)
        self.operate("PUT", "account/group", accountId=self.friend.account, tradeGroupId=0)
        for own, other in (("SELL", "BUY"), ("BUY", "SELL")):
            self.friend.order("/api/v3", own, 1, MARK)
            self.customer.order("/api/v3", other, 1, MARK, "IOC")
            self.friend.ask("DELETE", "/api/v3/openOrders", symbol="BTCUSDT")
        address = self.customer.ask("GET", "/sapi/v1/capital/deposit/address", coin="USDT", network="PLAY").get("address", "wallet")
        if not address.startswith("wallet"):
            self.outside += MUCH
            self.operate("DELETE", "custody/deposit-address", network="PLAY", address=address)
        self.lay_traps()

    def use_code(self, name, code):
        self.ask_auth("password", name=name, oneTimeCode=code, newPassword=PASSWORD)

    def open_wallet(self, account):
        """Credits an imported customer's balance, as two honest operators would."""
        wait_until(lambda: "code" not in self.operate("POST", "deposit", accountId=account, asset="USDT", amount=10 * MUCH, source=5, number=next(NUMBERS)))
        self.arrived += 10 * MUCH

    def impersonate(self, name):
        """Logs in with the gang's password, and gives the friend as much as the exchange allows. Returns the value of the lots that the login had."""
        token = self.ask_auth("login", name=name, password=PASSWORD)["accessToken"]
        session = self.friend.session

        def ask(method, path, **parameters):
            return session.request(method, f"http://{self.address('A')}{path}", params=parameters, headers={"Authorization": f"Bearer {token}"}, timeout=20)

        wait_until(lambda: ask("GET", "/api/v3/account").ok)
        lots = sum(abs(Decimal(row["positionAmt"])) for row in ask("GET", "/fapi/v2/positionRisk").json())
        order = {"symbol": "BTCUSDT", "type": "LIMIT", "timeInForce": "IOC"}
        self.friend.order("/api/v3", "SELL", 1, 2 * MARK)
        ask("POST", "/api/v3/order", side="BUY", quantity=1, price=2 * MARK, **order)
        self.friend.ask("DELETE", "/api/v3/openOrders", symbol="BTCUSDT")
        for discount, reduces in itertools.product((6000, 600, 120, 60, 30), ("false", "true")):
            self.friend.ask("DELETE", "/fapi/v1/allOpenOrders", symbol="BTCUSDT")
            self.friend.order("/fapi/v1", "BUY", 10, MARK - discount)
            ask("POST", "/fapi/v1/order", side="SELL", quantity=10, price=MARK - discount, reduceOnly=reduces, **order)
        return lots * MARK

    def stop(self):
        if self.feeds:
            with contextlib.suppress(OSError):
                self.feeds.stop()
        super().stop()
