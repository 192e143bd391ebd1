"""Walks every stream name and path of Binance's spot and USD-M SDKs, on a node and through an edge.
A name that is not served never costs a client its other streams."""

import json
import time

import pytest
from clusters import Clusters
from exchange import wait_until
from futures import Feeds, accepts_orders, open_contract
from rest import Rest
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import connect

TIMEOUT_S = 60
SAME_IN_UTC_8 = ("1s", "1m", "3m", "5m", "15m", "30m", "1h", "2h", "4h", "8h")
OTHER_INTERVALS = ("6h", "12h", "1d", "3d", "1w", "1M")
INTERVALS = SAME_IN_UTC_8 + OTHER_INTERVALS
WINDOWS = ("1h", "4h", "1d")


def of_btc(*kinds):
    return [f"btcusdt@{kind}" for kind in kinds]


def depths(*speeds):
    return of_btc(*(f"depth{levels}{speed}" for levels in ("", 5, 10, 20) for speed in ("", *speeds)))


COMMON = [*of_btc("trade", "aggTrade", "bookTicker", "ticker", "miniTicker", *(f"kline_{one}" for one in INTERVALS)), "!miniTicker@arr", "!ticker@arr"]
SPOT = [*COMMON, *depths("@100ms", "@1000ms"), *(f"!ticker_{one}@arr" for one in WINDOWS),
        *of_btc("avgPrice", *(f"ticker_{one}" for one in WINDOWS), *(f"kline_{one}@+08:00" for one in SAME_IN_UTC_8))]
# test_asyncapi_futures.py causes the liquidation that @forceOrder needs.
FUTURES = [*COMMON, *depths("@0ms", "@100ms", "@250ms", "@500ms"), *of_btc("rpiDepth@500ms", "markPrice", "markPrice@1s", "markPrice@3s"),
           "!bookTicker", "!markPrice@arr", "!markPrice@arr@1s", *(f"btcusdt_perpetual@continuousKline_{one}" for one in INTERVALS)]
MISSPELLED = ["BTCUSDT@trade", "btcusdt", "btcusdt@depth7", "btcusdt@kline_2m"]
REFUSED_SPOT = [*MISSPELLED, *of_btc("blockTrade", "referencePrice", "markPrice", "depth@0ms", *(f"kline_{one}@+08:00" for one in OTHER_INTERVALS)), "!bookTicker"]
REFUSED_FUTURES = [*MISSPELLED, *of_btc("compositeIndex", "assetIndex", "continuousKline_1m"), "!assetIndex@arr", "!contractInfo", "tradingSession",
                   *(f"btcusdt_{kind}@continuousKline_1m" for kind in ("current_quarter", "next_quarter", "tradifi_perpetual"))]
FUTURES_ROOTS = ("/fstream", "/fstream/public", "/fstream/market", "/public", "/market")


class Venue:
    """BTCUSDT and its contract on one standalone node, behind an edge."""

    def __init__(self, clusters):
        self.clusters = clusters
        self.maker, self.taker = (Rest(clusters.edge, clusters.keys[account]) for account in ("maker", "taker"))
        self.step = 0
        wait_until(lambda: self.maker.call("GET", "/fapi/v1/premiumIndex", {"symbol": "BTCUSDT"}).ok)
        for trader in (self.maker, self.taker):
            trader.signed("POST", "/sapi/v1/futures/transfer", asset="USDT", amount=100_000, type=1)
        wait_until(lambda: accepts_orders(self.maker))

    def trade(self, path="/fapi/v1/order"):
        """Trades at 60,000, and changes the best bid."""
        self.step += 1
        for trader, side, price in ((self.maker, "BUY", 59_000 + self.step), (self.maker, "SELL", 60_000), (self.taker, "BUY", 60_000)):
            trader.signed("POST", path, symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=0.002, price=price)

    def listen_key(self, trader):
        return trader.call("POST", "/fapi/v1/listenKey", {}).json()["listenKey"]


@pytest.fixture(scope="module")
def venue():
    clusters = Clusters(nodes=1)
    feeds = None
    try:
        open_contract(clusters.coordinator, clusters.data / "keys", 60_000, "--id", "3", "--cluster", "A")
        feeds = Feeds(clusters.edge, clusters.data / "keys", 60_000)
        yield Venue(clusters)
    finally:
        if feeds:
            feeds.stop()
        clusters.stop()


@pytest.fixture(params=["node", "edge"])
def host(request, venue):
    return "ws://" + (venue.clusters.edge if request.param == "edge" else venue.clusters.address("A"))


def receive(socket):
    return json.loads(socket.recv(timeout=TIMEOUT_S))


def request(socket, method, *names):
    socket.send(json.dumps({"method": method, "params": names, "id": 7}))
    return receive(socket)


def receive_until(socket, is_last):
    messages = [receive(socket)]
    while not is_last(messages[-1]):
        messages.append(receive(socket))
    return messages


def refusal_of(url):
    """Returns the error for a URL. An edge learns of a bad listenKey only after its own handshake."""
    try:
        with connect(url) as socket:
            error = receive(socket)["error"]
            with pytest.raises(ConnectionClosed, match="1008"):
                receive(socket)
            return error
    except InvalidStatus as refused:
        return json.loads(refused.response.body)


@pytest.mark.parametrize(("root", "names", "orders"), [("", SPOT, "/api/v3/order"), ("/fstream", FUTURES, "/fapi/v1/order")], ids=["spot", "futures"])
def test_every_served_name_delivers(venue, host, root, names, orders):
    with connect(f"{host}{root}/stream?streams={'/'.join(names)}", max_queue=None) as by_url, connect(f"{host}{root}/stream", max_queue=None) as by_request:
        assert request(by_request, "SUBSCRIBE", *names) == {"result": None, "id": 7}
        deadline = time.monotonic() + TIMEOUT_S
        for socket in (by_url, by_request):
            silent = set(names)
            while silent:
                assert time.monotonic() < deadline, f"no message on {sorted(silent)}"
                try:
                    message = json.loads(socket.recv(timeout=0.1))
                except TimeoutError:
                    venue.trade(orders)
                    continue
                assert isinstance(message["data"], list) == ("@arr" in message["stream"])
                silent.discard(message["stream"])


@pytest.mark.parametrize(("root", "names"), [("", REFUSED_SPOT), ("/fstream", REFUSED_FUTURES)], ids=["spot", "futures"])
def test_every_other_name_is_refused_alone(host, root, names):
    with connect(f"{host}{root}/ws") as socket:
        for name in names:
            assert name in request(socket, "SUBSCRIBE", name)["error"]["msg"]
        assert request(socket, "LIST_SUBSCRIPTIONS")["result"] == []


@pytest.mark.parametrize(("root", "names"), [("", REFUSED_SPOT), ("/fstream", REFUSED_FUTURES)], ids=["spot", "futures"])
def test_unserved_names_do_not_cost_the_other_streams(host, root, names):
    mixed = [*names, "btcusdt@ticker"]
    with connect(f"{host}{root}/stream?streams={'/'.join(mixed)}") as by_url, connect(f"{host}{root}/ws/placeholder") as by_request:
        assert request(by_request, "SUBSCRIBE", *mixed) == {"result": None, "id": 7}
        assert receive(by_url)["data"]["e"] == receive(by_request)["e"] == "24hrTicker"


def test_every_market_path_delivers_or_is_refused(host):
    name = "btcusdt@ticker"
    for root in ("", "/stream", *FUTURES_ROOTS):
        with connect(f"{host}{root}/ws/{name}") as raw, connect(f"{host}{root}/stream?streams={name}") as combined:
            assert receive(raw)["s"] == receive(combined)["data"]["s"] == "BTCUSDT"
    for root in FUTURES_ROOTS:
        with connect(host + root) as socket:  # as Binance's Python SDK does
            request(socket, "SUBSCRIBE", name)
            assert receive(socket)["stream"] == name
        assert "/ws or /stream" in refusal_of(f"{host}{root}/{name}")["msg"]


def test_a_private_url_selects_the_events_of_each_key(venue, host):
    maker, taker = venue.listen_key(venue.maker), venue.listen_key(venue.taker)
    query = f"listenKey={taker}&events=TRADE_LITE&listenKey={maker}&events=ACCOUNT_UPDATE/MARGIN_CALL/NONSENSE&listenKey={taker}&events=ACCOUNT_CONFIG_UPDATE"
    with connect(f"{host}/fstream/private/stream?{query}") as socket:
        assert sorted(request(socket, "LIST_SUBSCRIPTIONS")["result"]) == sorted([maker, taker])
        assert "not market streams" in request(socket, "SUBSCRIBE", "btcusdt@trade")["error"]["msg"]
        venue.trade()
        venue.taker.signed("POST", "/fapi/v1/leverage", symbol="BTCUSDT", leverage=10 + venue.step % 30)
        messages = receive_until(socket, lambda message: message["data"]["e"] == "ACCOUNT_CONFIG_UPDATE")
    assert {(one["stream"], one["data"]["e"]) for one in messages} == {(taker, "TRADE_LITE"), (maker, "ACCOUNT_UPDATE"), (taker, "ACCOUNT_CONFIG_UPDATE")}
    assert refusal_of(f"{host}/private/ws?listenKey={'a' * 64}")["code"] == -1125
    assert "not market streams" in refusal_of(f"{host}/private/ws/btcusdt@trade")["msg"]


def test_a_private_url_without_a_known_event_gets_the_default_events(venue, host):
    with connect(f"{host}/private/ws/placeholder?listenKey={venue.listen_key(venue.taker)}&events=NONSENSE") as socket:
        request(socket, "LIST_SUBSCRIPTIONS")
        venue.trade()
        assert receive(socket)["e"] == "ORDER_TRADE_UPDATE"


def test_a_conditional_order_finishes_with_its_placed_order(venue):
    with connect(f"ws://{venue.clusters.edge}/private/ws/{venue.listen_key(venue.taker)}?events=ALGO_UPDATE") as socket:
        request(socket, "LIST_SUBSCRIPTIONS")
        venue.trade()
        order = {"symbol": "BTCUSDT", "type": "LIMIT", "timeInForce": "GTC", "quantity": 0.002}
        venue.taker.signed("POST", "/fapi/v1/algoOrder", **order | {"type": "STOP"}, algoType="CONDITIONAL", side="BUY", triggerPrice=60_010, price=59_900)
        venue.maker.signed("POST", "/fapi/v1/order", **order, side="SELL", price=60_010)
        venue.taker.signed("POST", "/fapi/v1/order", **order, side="BUY", price=60_010)
        new, triggered = (receive(socket)["o"] for _ in range(2))
        venue.maker.signed("POST", "/fapi/v1/order", **order, side="SELL", price=59_900)
        finished = receive(socket)["o"]
    assert (new["X"], triggered["X"]) == ("NEW", "TRIGGERED")
    assert finished == triggered | {"X": "FINISHED", "ap": "59900.00000000", "aq": "0.00200000", "act": "LIMIT"}


def test_a_listen_key_works_on_market_paths(venue, host):
    key = venue.listen_key(venue.taker)
    with connect(f"{host}/fstream?listenKey={key}") as nautilus, connect(f"{host}/fstream/ws/{key}") as unrouted, connect(f"{host}/fstream") as sdk:
        for socket in (nautilus, unrouted, sdk):
            assert request(socket, "SUBSCRIBE", key) == {"result": None, "id": 7}
        venue.trade()
        assert receive(nautilus)["e"] == receive(unrouted)["e"] == "ORDER_TRADE_UPDATE"
        assert receive(sdk)["stream"] == key
    assert refusal_of(f"{host}/fstream?listenKey={'a' * 64}")["code"] == -1125
