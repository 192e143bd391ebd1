"""REST, and the WebSocket API with the streams, both through the edge."""

import itertools
import json
import time
from decimal import Decimal

import websocket
from documents import endpoint_table
from local_processes import TIMEOUT_S
from ports.port import CONTRACT, SPOT, Inexpressible, Port, Refused
from rest import Rest, text_of

CONDITIONAL_TYPES = {"STOP_LOSS": "STOP_MARKET", "STOP_LOSS_LIMIT": "STOP", "TAKE_PROFIT": "TAKE_PROFIT_MARKET", "TAKE_PROFIT_LIMIT": "TAKE_PROFIT"}
METHODS = {(one.method.upper(), one.path): one.name for one in endpoint_table()}


def now_us():
    return time.time_ns() // 1000


def futures_request(order):
    order = order | {"symbol": SPOT}
    if order.pop("pegPriceType", None):
        order["priceMatch"] = "QUEUE"
    if order["type"] == "LIMIT_MAKER":
        order |= {"type": "LIMIT", "timeInForce": "GTX"}
    if order["type"] not in CONDITIONAL_TYPES:
        return "/fapi/v1/order", order
    names = {"stopPrice": "triggerPrice", "newClientOrderId": "clientAlgoId"}
    return "/fapi/v1/algoOrder", {names.get(name, name): value for name, value in order.items()} | {"algoType": "CONDITIONAL", "type": CONDITIONAL_TYPES[order["type"]]}


class RestPort(Port):
    def __init__(self, venue, address=None, key=None):
        super().__init__(venue)
        self.key = key or venue.key
        self.rest = Rest(address or venue.edge, self.key)

    def call(self, method, path, **parameters):
        response = self.rest.call(method, path, parameters | {"timestamp": now_us(), "recvWindow": 60_000}, signed=True)
        if not response.ok:
            raise Refused(response.json()["code"] if response.status_code != 404 else path)
        return response.json()

    def place(self, order):
        path, order = futures_request(order) if order["symbol"] == CONTRACT else ("/api/v3/order", order)
        self.call("POST", path, **order)

    def find(self, order):
        """Returns the order as the exchange has it."""
        path = futures_request(order)[0] if order["symbol"] == CONTRACT else "/api/v3/order"
        return self.call("GET", path, symbol=SPOT, **{"clientAlgoId" if "algo" in path else "origClientOrderId": order["newClientOrderId"]})

    def place_list(self, working, pending):
        self.call("POST", "/api/v3/orderList/oto", symbol=SPOT, **{
            role + (name[0].upper() + name[1:]).removeprefix("New"): value
            for role, order in (("working", working), ("pending", pending)) for name, value in order.items() if name != "symbol"})

    def cancel(self, order, restriction=None):
        self.call("DELETE", "/fapi/v1/order" if order["symbol"] == CONTRACT else "/api/v3/order", symbol=SPOT, origClientOrderId=order["newClientOrderId"],
                  **({"cancelRestrictions": restriction} if restriction else {}))

    def cancel_all(self, symbol):
        self.call("DELETE", "/fapi/v1/allOpenOrders" if symbol == CONTRACT else "/api/v3/openOrders", symbol=SPOT)

    def reduce(self, order):
        name = order["newClientOrderId"]
        self.call("PUT", "/api/v3/order/amend/keepPriority", symbol=SPOT, origClientOrderId=name, newClientOrderId=name, newQty=order["quantity"])

    def replace(self, order):
        self.call("PUT", "/fapi/v1/order" if order["symbol"] == CONTRACT else "/api/v3/order", symbol=SPOT, origClientOrderId=order["newClientOrderId"],
                  side=order["side"], quantity=order["quantity"], price=order["price"])

    def cancel_replace(self, old, new):
        self.call("POST", "/api/v3/order/cancelReplace", cancelReplaceMode="STOP_ON_FAILURE", cancelOrigClientOrderId=old["newClientOrderId"], **new)

    def countdown(self, milliseconds):
        self.call("POST", "/api/v3/countdownCancelAll", countdownTime=milliseconds)

    def open_orders(self):
        return [one["clientOrderId"] for one in self.call("GET", "/api/v3/openOrders", symbol=SPOT)]

    def balances(self):
        return [Decimal(one["free"]) for one in self.call("GET", "/api/v3/account")["balances"]]

    def set_leverage(self, leverage):
        self.call("POST", "/fapi/v1/leverage", symbol=SPOT, leverage=leverage)

    def to_futures(self, amount):
        self.call("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=amount, type=1)

    def to_cluster(self, amount, source="A", target="B"):
        self.call("POST", "/sapi/v1/asset/transfer", type="ISOLATEDMARGIN_ISOLATEDMARGIN", fromSymbol=source, toSymbol=target, asset="USDT", amount=amount)

    def to_account(self, amount, account):
        self.call("POST", "/sapi/v1/sub-account/universalTransfer", fromAccountType="SPOT", toAccountType="SPOT", toEmail=account, asset="USDT", amount=amount)

    def watch(self, kind):
        reads = {"trades": ("/api/v3/trades", lambda found: Decimal(found[-1]["price"])),
                 "depth": ("/api/v3/depth", lambda found: found["asks"] and Decimal(found["asks"][0][0])),
                 "status": ("/api/v3/exchangeInfo", lambda found: found["symbols"][0]["status"] == "HALT"),
                 "mark": ("/fapi/v1/premiumIndex", lambda found: Decimal(found["markPrice"]))}
        if kind not in reads:
            raise Inexpressible(kind)
        path, read = reads[kind]
        return (time.sleep(0.02) or read(self.rest.call("GET", path, {"symbol": SPOT}).json()) for _ in itertools.count())


class WebSocketPort(RestPort):
    def connect(self, path):
        connection = websocket.create_connection(f"ws://{self.venue.edge}{path}", TIMEOUT_S, http_no_proxy=["*"])
        self.closers.append(connection.shutdown)
        return connection

    def ask(self, connection, method, parameters):
        connection.send(json.dumps({"id": 1, "method": method, "params": parameters}))
        response = json.loads(connection.recv())
        if "error" in response:
            raise Refused(response["error"]["code"])
        return response["result"]

    def call(self, method, path, **parameters):
        if not METHODS.get((method, path)):
            raise Inexpressible(path)
        parameters |= {"timestamp": now_us(), "recvWindow": 60_000, "apiKey": self.key["apiKey"]}
        parameters["signature"] = self.rest.sign("&".join(f"{name}={text_of(value)}" for name, value in sorted(parameters.items())))
        return self.ask(self.connect("/ws-fapi/v1" if path.startswith("/fapi") else "/ws-api/v3"), METHODS[method, path], parameters)

    def watch(self, kind):
        if kind == "status":
            api = self.connect("/ws-api/v3")
            return (time.sleep(0.02) or self.ask(api, "exchangeInfo", {"symbol": SPOT})["symbols"][0]["status"] == "HALT" for _ in itertools.count())
        streams = {"trades": "/ws/btcusdt@trade", "depth": "/ws/btcusdt@depth@100ms", "mark": "/fstream/ws/btcusdt@markPrice@1s"}
        if kind not in streams:
            raise Inexpressible(kind)
        events = map(json.loads, iter(self.connect(streams[kind]).recv, ""))
        return (event["a"] and Decimal(event["a"][0][0]) if kind == "depth" else Decimal(event["p"]) for event in events)
