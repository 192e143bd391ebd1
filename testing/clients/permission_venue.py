"""An exchange with the settings of a new installation, every kind of credential, and a customer who has something to lose."""

import json
import time

import requests
from binary_client import COMMANDS, BinaryClient, error_of
from customer_venue import ROLES, Venue, send
from exchange import wait_until
from fix_client import FixClient
from fix_exchange import FixPorts
from futures import Feeds, accepts_orders
from local_node import addresses, remove_drivers, write_settings
from local_processes import TIMEOUT_S, fetch, free_ports
from permission_ports import PERMISSIONS, Credential
from rest import Rest, now_ms
from test_openapi_auth import PASSWORD
from websockets.sync.client import connect

SETTINGS = """[operators]
internal_addresses = "127.0.0.9"
require_signed_routes = true
[limits]
weight_per_minute = 0
[customers]
trade_moves_funds = false
"""
EVERYTHING = PERMISSIONS + ROLES
SECRET = "owners-secret"  # a part of the owner's client order ids and withdrawal address
ORDER = {"side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01", "price": 1000}
OTO = ("symbol", "workingType", "workingSide", "workingQuantity", "workingPrice", "workingTimeInForce", "pendingSide", "pendingQuantity", "pendingType", "pendingPrice",
       "pendingTimeInForce")
VALUES = {
    "plan": "0" * 32, "name": "old", "rows": "1,USDT,1", "what": "PASSWORD", "transactionType": 0,
    "symbol": "BTCUSDT", "pair": "BTCUSDT", "interval": "1m", "period": "5m", "contractType": "PERPETUAL", "cancelReplaceMode": "ALLOW_FAILURE", "newQty": "0.009",
    "countdownTime": 60_000, "aboveType": "STOP_LOSS", "belowType": "LIMIT_MAKER", "workingType": "LIMIT", "workingSide": "BUY", "workingQuantity": "0.01",
    "workingPrice": 900, "workingTimeInForce": "GTC", "pendingSide": "SELL", "pendingQuantity": "0.01", "pendingType": "LIMIT", "pendingPrice": 2000,
    "pendingTimeInForce": "GTC", "pendingAboveType": "LIMIT_MAKER", "pendingBelowType": "STOP_LOSS", "asset": "USDT", "coin": "USDT", "amount": 10, "fromSymbol": "A",
    "toSymbol": "B", "network": "PLAY", "address": SECRET, "fromAccountType": "SPOT", "toAccountType": "SPOT", "algoType": "CONDITIONAL", "dualSidePosition": "true",
    "leverage": 7, "marginType": "ISOLATED", "scale": 2, "assetId": 9, "baseAsset": "ETH", "quoteAsset": "BTC", "priceScale": 2, "quantityScale": 2, "tradeGroupId": 3,
    "feeds": "901,902,903", "tier": 1, "volume": 1, "source": 7, "number": 1, "to": "B", "list": "00", "target": "B", "symbolId": 9, "step": "EXPORT_BACK", "cluster": "Z",
    "externalId": "tx", "claimant": 1, "txId": "tx", "book": "SPOT_FEES", "nodes": "127.0.0.1:1/127.0.0.1:1", "status": "DISABLED", "migration": 0,
    "permissions": "FEED", "newName": "USDT", "delistTime": "NEVER", "arrivalSeconds": 1, "terms": "TRADE_GROUP,1,5,3,0,0,"}
SPECIAL = {"asset/transfer": {"type": "ISOLATEDMARGIN_ISOLATEDMARGIN"}, "futures/transfer": {"type": 1}, "positionMargin": {"type": 1},
           "asset": {"asset": "NEW", "scale": 2},
           "customer/reset": {"accountId": 1}, "import/addresses": {"rows": "1,PLAY,old,"}, "import/cutoffs": {"rows": "999"},
           "symbol/status": {"status": "CANCEL_ONLY"}, "symbol/filters": {"minQty": "0.001"}, "symbol/fees": {"takerFee": "0.002"}, "contract": {"symbol": "BTCUSDT.P"},
           "symbol": {"symbol": "ETHBTC", "priceScale": 2, "quantityScale": 2}, "placement": {"symbol": "ETHBTC"}, "feedPrice": {"price": 60_000}}


class PermissionVenue(FixPorts, Venue):
    """The user `owner` has every role, so that each narrow credential is on the account that it must not change.
    `member` is the address of a replicated node beside the two clusters, because only such a node serves /cluster."""

    def __init__(self, auth, auth_data):
        self.options, self.feeds, self.member_port = [], None, free_ports(10)
        super().__init__(auth, auth_data, SETTINGS)
        self.node = self.address("A")

    def open(self):
        self._start_member()
        self.run("cluster custody A")
        self.run("symbol create BTCUSDT.P --base BTC --quote USDT --price-scale 2 --quantity-scale 3 --id 3 --cluster A")
        self.run("contract set BTCUSDT.P --feeds 901,902,903 --fund 2000 --mark 60000 --tiers 0:50:0.01")
        wait_until(lambda: self.operate("GET", "custody/terms").ok)
        self.run("custody terms USDT PLAY --address-delay-seconds 0")
        self.owner = self._customer("owner --roles ADMIN,RELAY")
        self.frozen, other = self._customer("frozen"), self._customer("other")
        token = self.ask_auth("login", name="owner", password=PASSWORD)["accessToken"]
        self.sub = self.ask_auth("account", token, label="bots")["accountId"]
        self.own = Rest(self.node, self._key("owner", PERMISSIONS).key)
        self.credentials = {name: self._key("owner", name.split()) for name in (*EVERYTHING, "READ TRADE")} | self._tokens() | self._invalid_credentials()
        self.neighbours = {"another account": self._key("other", PERMISSIONS), "sub-account": self._key(f"owner --account {self.sub}", PERMISSIONS),
                           "frozen": self._key("frozen", PERMISSIONS)}
        last = self._key("owner", ROLES).key
        for address in (self.node, self.address("B"), self.coordinator, self.member):
            wait_until(lambda: send(address, last, "GET", "/admin/v1/operator", signedRoute="GET /admin/v1/operator").ok)
        for account in (self.owner, self.frozen, other, self.sub):
            self.run(f"deposit {account} USDT 100000 --source 5 --number {account if account != self.sub else 20_000}")
            self.run(f"custody allow {account} PLAY {SECRET if account == self.owner else 'elsewhere'}")
        self.run(f"deposit {self.owner} BTC 1 --source 6 --number 1")
        self.feeds = Feeds(self.node, self.data / "keys", 60_000)
        for trader in (self.own, Rest(self.node, self.neighbours["frozen"].key)):
            trader.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=10_000, type=1)
        self.run(f"account disable {self.frozen}")
        wait_until(lambda: accepts_orders(self.own))
        self.place_orders()
        self._open_sessions()

    def stop(self):
        if self.feeds:
            self.feeds.stop()
        super().stop()
        remove_drivers(self.member_port)

    def _run(self, label, *arguments):
        super()._run(label, *arguments, *(["--require-signed-routes", "--internal-addresses", "127.0.0.1"] if label == "coordinator" else []))

    def _start_member(self):
        port = self.member_port
        self.member = f"127.0.0.1:{port}"
        write_settings(self.data / "member.toml", port, self.data / "member", sections=self.sections, members=[addresses(port)])
        self._run("member", "node", "--config", self.data / "member.toml")
        wait_until(lambda: fetch(f"http://{self.member}/leaderz"))

    def _customer(self, arguments):
        return int(self.manage(f"user create {arguments}").partition("accounts=")[2].split()[0])

    def _key(self, user, permissions, address="127.0.0.0/8"):
        return Credential(frozenset(permissions), self.new_key(f"{user} --permissions {','.join(permissions)} --address {address}"))

    def _token(self, permissions):
        return self.ask_auth("login", name="owner", password=PASSWORD, permissions=permissions)["accessToken"]

    def _tokens(self):
        return {f"token with {name}": Credential(frozenset([name]), token=self._token([name])) for name in ("READ", "TRADE", "RISK")}

    def _invalid_credentials(self):
        self._customer("gone --roles ADMIN,RELAY")
        keys = {"revoked": self._key("owner", EVERYTHING), "expired": self._key("owner", EVERYTHING), "disabled user": self._key("gone", EVERYTHING),
                "another address": self._key("owner", EVERYTHING, "192.0.2.1")}
        self.manage(f"key revoke {keys['revoked'].key['apiKey']}")
        self.manage("user disable gone")
        token = self._token(["READ", "TRADE", "TRANSFER", "ADMIN"])
        ends_ms = now_ms() + 2_000
        self.ask_auth("key", token, "PUT", apiKey=keys["expired"].key["apiKey"], expiresAt=ends_ms)
        self.ask_auth("session", token, "DELETE")
        time.sleep(max(0, ends_ms - now_ms()) / 1000)
        return {name: Credential(None, one.key) for name, one in keys.items()} | {"ended session": Credential(None, token=token), "nothing": Credential(None)}

    def operate(self, method, path, address=None, **parameters):
        return send(address or self.node, self.staff["ADMIN"], method, f"/admin/v1/{path}", signedRoute=f"{method} /admin/v1/{path}", **parameters)

    def place_orders(self):
        self.order = self.own.signed("POST", "/api/v3/order", symbol="BTCUSDT", newClientOrderId=SECRET, **ORDER)["orderId"]
        self.order_list = self.own.signed("POST", "/api/v3/orderList/oto", **self.values_of("POST", "/api/v3/orderList/oto", OTO, OTO))["orderListId"]
        self.futures_order = self.own.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", newClientOrderId=SECRET, **ORDER | {"price": 59_000})["orderId"]
        self.withdrawal = self.own.signed("POST", "/sapi/v1/capital/withdraw/apply", coin="USDT", address=SECRET, amount=100)["id"]

    def _open_sessions(self):
        key = {"apiKey": self.own.key, "apiSecret": self.own.secret}
        self.binary = BinaryClient(f"127.0.0.1:{self.http['A', 0] + 1}", key)
        self.binary.keep_alive()
        self.fix = {is_binance: FixClient(self.fix_address(("A", 0)), key, target=None if is_binance else "A", binance=is_binance) for is_binance in (False, True)}
        for session in self.fix.values():
            session.logon({108: 60})
        self.listen_key = self.own.call("POST", "/fapi/v1/listenKey", {}).json()["listenKey"]
        # This client answers pings on its own thread, however long the stream goes unread.
        self.stream = connect(f"ws://{self.node}/fstream/ws/{self.listen_key}", open_timeout=TIMEOUT_S, ping_interval=None, max_queue=None, proxy=None)

    def values_of(self, method, path, names, required):
        """Returns parameters that name the owner's orders and money."""
        is_futures = path.startswith("/fapi")
        order = ORDER | {"price": 59_000} if is_futures else ORDER
        values = VALUES | order | {"accountId": self.owner, "batchOrders": json.dumps([order | {"symbol": "BTCUSDT"} if is_futures else order], separators=(",", ":"))}
        optional = {name: order[name] for name in ("timeInForce", "quantity", "price")} if method == "POST" and "type" in required else {}
        optional |= {name: values[name] for name in ("workingPrice", "workingTimeInForce", "pendingPrice", "pendingTimeInForce")}
        if hasattr(self, "withdrawal"):
            order_id = self.futures_order if is_futures else self.order
            values |= {"id": self.withdrawal, "orderId": order_id, "key": self.own.key}
            optional |= {"orderId": order_id, "cancelOrderId": order_id, "orderIdList": f"[{order_id}]", "orderListId": self.order_list, "fromEmail": self.owner,
                         "toEmail": self.sub, "accountId": self.owner, "symbol": "BTCUSDT", "asset": "USDT"}
        return {name: values[name] for name in required} | {name: value for name, value in optional.items() if name in names} | SPECIAL.get(path.rpartition("/v1/")[2], {})

    def read_account(self, account):
        overviews = [self.operate("GET", "account/overview", self.address(cluster), accountId=account).json() for cluster in "AB"]
        return overviews + [[one for one in self.operate("GET", "custody/withdrawals").json()["withdrawals"] if one["accountId"] == account]]

    def read_owner(self):
        """Returns the owner's orders, money and settings. Fails if one of the owner's sessions has ended."""
        assert not error_of(self.binary.ask(COMMANDS["Query"].encode(), "QueryEnd")[-1])
        for session in self.fix.values():
            session.sync()
        self.stream.send('{"id":1,"method":"LIST_SUBSCRIPTIONS"}')
        while json.loads(self.stream.recv(TIMEOUT_S)).get("id") != 1:
            pass
        return self.read_account(self.owner) + [self.own.signed("GET", path) for path in ("/sapi/v1/capital/withdraw/address/list", "/fapi/v1/symbolConfig")]

    def read_everything(self):
        return (self.read_owner() + [self.operate("GET", path).json() for path in ("symbols", "assets", "fees", "funds", "custody/terms", "transfers")] +
                [requests.get(f"http://{self.coordinator}/coordinator/v1/map", timeout=TIMEOUT_S).json(), self.operate("GET", "account", accountId=self.owner).json()])
