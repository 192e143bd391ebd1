"""FIX market data in both dialects: books that agree with REST, trades, symbols and refusals."""

import random
from contextlib import ExitStack
from decimal import Decimal

import pytest
import requests
from binance_fix_connector.fix_connector import create_market_data_session
from exchange import wait_until
from fix_client import TIMEOUT_S, FixClient, Message
from fix_exchange import FixCluster, FixClusters, FixExchange
from futures import Market
from rest import Rest

SIDES = {"0": "bids", "1": "asks"}
both_dialects = pytest.mark.parametrize("binance", [False, True])


@pytest.fixture(scope="module")
def exchange():
    with FixExchange("--auth", tls=True) as running:
        yield running


def request(name="book", depth=10, types="01", symbols=("BTCUSDT",), kind=1, more=()):
    return [(262, name), (263, kind), (264, depth), *more, (267, len(types)), *((269, one) for one in types),
            (146, len(symbols)), *((55, symbol) for symbol in symbols)]


def public(rest, path, symbol="BTCUSDT", **parameters):
    response = rest.call("GET", path, {"symbol": symbol} | parameters)
    assert response.status_code == 200, response.text
    return response.json()


def place(rest, side, price, quantity="0.001", symbol="BTCUSDT"):
    return rest.signed("POST", "/api/v3/order", symbol=symbol, side=side, type="LIMIT", timeInForce="GTC", quantity=quantity, price=price)


def trade_at_random(rest, count, seed):
    chance = random.Random(seed)
    for _ in range(count):
        side, sign = chance.choice([("BUY", -1), ("SELL", 1)])
        order = place(rest, side, 60000 + sign * chance.randint(-4, 12), f"0.00{chance.randint(1, 9)}")
        if order["status"] == "NEW" and chance.random() < 0.3:
            rest.signed("DELETE", "/api/v3/order", symbol="BTCUSDT", orderId=order["orderId"])


class Book:
    """A client's book, which checks each action and update id. `receive` returns the subscription's next message."""

    def __init__(self, receive, depth, types="01", binance=False):
        self.receive, self.depth, self.binance = receive, depth or None, binance
        self.sides = {side: {} for side in types}
        self.update_id = None
        self.apply(receive().check("W"))

    @classmethod
    def subscribe(cls, client, depth, types="01", **terms):
        client.send("V", request(depth=depth, types=types, **terms))
        return cls(client.next, depth, types, client.binance)

    def apply(self, message):
        assert message.type in "WX", message
        is_ticker = self.binance and self.depth == 1
        if message.type == "W":
            self.sides = {side: {} for side in self.sides}
        elif self.binance:
            message.check("X", {25043: None if is_ticker else self.update_id + 1})
            assert int(message[25044]) > self.update_id
        self.update_id = int(message[25044]) if self.binance else None
        for entry in message.group(268):
            levels, price, action = self.sides[entry[269]], Decimal(entry[270]), entry.get(279, "0")
            if is_ticker and action == "1":
                levels.popitem()
            else:
                assert (price in levels) == (action != "0"), message
            if action == "2":
                del levels[price]
            else:
                levels[price] = Decimal(entry[271])
            assert self.depth is None or len(levels) <= self.depth, message

    def catch_up(self, rest, path="/api/v3/depth"):
        """Reads until the book equals REST's."""
        depth = public(rest, path, limit=1000)
        target = {side: {Decimal(price): Decimal(size) for price, size in depth[SIDES[side]][:self.depth]} for side in self.sides}
        while self.sides != target:
            self.apply(self.receive())


def test_every_kind_of_book_agrees_with_rest(exchange):
    rest, books = exchange.rest(), []
    for seed in range(3):  # later subscribers join existing views
        for binance, depth, terms in [(True, 5000, {}), (True, 100 + seed, {}), (True, 1, {}), (False, 0, {}), (False, 1, {}), (False, 3, {}),
                                      (False, 0, {"types": "0"}), (False, 2, {"types": "1"}), (False, 4, {"more": [(265, 0)]})]:
            books.append(Book.subscribe(exchange.session(market=True, binance=binance), depth, **terms))
        trade_at_random(rest, 60, seed)
    for book in books:
        book.catch_up(rest)
        assert all(book.sides.values())
    rest.signed("DELETE", "/api/v3/openOrders", symbol="BTCUSDT")
    for book in books:
        book.catch_up(rest)
        assert not any(book.sides.values())


def test_binances_connector_keeps_a_book_that_agrees_with_rest(exchange, monkeypatch):
    monkeypatch.setenv("SSL_CERT_FILE", exchange.ca)
    account = exchange.new_account()
    rest, key = exchange.rest(account), exchange.new_key(account, ed25519=True, permissions=["READ"])
    for level in range(120):  # the snapshot is longer than one read of the connector
        place(rest, "BUY", 59000 + level)
    connector = create_market_data_session(key["apiKey"], key["privateKey"], endpoint=f"tcp+tls://{exchange.fix_market_address}")

    def receive():
        while (message := Message(connector.queue_msg_received.get(timeout=TIMEOUT_S).encode())).type in "01":
            pass
        return message

    try:
        receive().check("A")
        message = connector.create_fix_message_with_basic_header("V")
        for tag, value in request(depth=5000, more=[(266, "Y")]):
            message.append_pair(tag, value)
        connector.send_message(message)
        book = Book(receive, 5000, binance=True)
        trade_at_random(rest, 60, seed=7)
        place(rest, "BUY", 58000)
        book.catch_up(rest)
        assert book.update_id == public(rest, "/api/v3/depth")["lastUpdateId"]
        connector.logout()
        receive().check("5")
    finally:
        connector.disconnect()
        rest.signed("DELETE", "/api/v3/openOrders", symbol="BTCUSDT")


@both_dialects
def test_trades_agree_with_rest_until_the_subscription_ends(exchange, binance):
    rest = exchange.rest()
    client, witness = (exchange.session(market=True, binance=binance) for _ in range(2))
    for each in client, witness:
        each.send("V", request("trades", types="2", symbols=["ETHUSDT"]))
        assert each.sync() == []
    for side, price, quantity in [("SELL", "3000.5", 1), ("SELL", 3001, 2), ("BUY", 3001, 3)]:
        place(rest, side, price, quantity, "ETHUSDT")
    entries = client.expect("X", {262: "trades", 55: "ETHUSDT", 279: 0, 269: 2, 2446: 1 if binance else None}).group(268)
    assert [(int(entry[1003 if binance else 278]), Decimal(entry[270]), Decimal(entry[271])) for entry in entries] == [
        (trade["id"], Decimal(trade["price"]), Decimal(trade["qty"])) for trade in public(rest, "/api/v3/trades", "ETHUSDT", limit=2)]
    witness.expect("X")
    client.send("V", {262: "trades", 263: 2, 264: 1} if binance else request("trades", kind=2))
    assert client.sync() == []
    for side in "BUY", "SELL":
        place(rest, side, 3000, 1, "ETHUSDT")
    witness.expect("X", {2446: 2 if binance else None})
    assert client.sync() == []


def test_a_snapshot_request_leaves_no_subscription(exchange):
    client = exchange.session(market=True)
    for _ in range(2):
        client.send("V", request(kind=0, depth=0, symbols=["ETHUSDT", "BTCUSDT"]))
        assert [message.check("W")[55] for message in client.sync()] == ["ETHUSDT", "BTCUSDT"]


@pytest.mark.parametrize("terms, reason, code", [
    ({"symbols": ["BTCUSDT", "NOSUCH"]}, 0, -1121), ({"symbols": []}, 0, -1102), ({"symbols": ["BTCUSDT"] * 2}, None, -1189),
    ({"name": "first"}, 1, -1190), ({"symbols": ["BTCUSDT", "ETHUSDT"]}, 2, -1191), ({"kind": 2}, None, -1190), ({"name": "n" * 65}, None, -1100),
    ({"depth": 5001}, 5, -1130), ({"depth": -1}, 5, -1130), ({"more": [(266, "N")]}, 7, -1130), ({"types": ""}, 8, -1102), ({"types": "22"}, 8, -1189),
    ({"types": "7"}, 8, None), ({"types": "2", "kind": 0}, 8, None), ({"types": "2", "more": [(265, 0)]}, 6, None),
    ({"depth": 0, "more": [(265, 0)]}, 5, None)])
def test_a_refused_request_changes_nothing(exchange, terms, reason, code):
    for binance in [False, True] if code else [False]:
        client = exchange.session(market=True, binance=binance)
        client.send("V", request("first", symbols=["ETHUSDT"]))
        client.expect("W")
        client.send("V", request(**terms))
        if binance:
            client.expect("3" if code == -1121 else "Y", {25016: code, 281: reason if reason in (1, 2) else None})
        else:
            client.expect("Y", {281: reason, 25016: None})
        client.send("V", request())
        client.expect("W", {55: "BTCUSDT"})


def test_limits_count_the_subscriptions(exchange):
    client = exchange.session(market=True, binance=True)
    client.send("V", request(types="2", symbols=["BTCUSDT", "ETHUSDT"]))
    client.send("XLQ", {6136: "limits"})
    messages, subscriptions = client.expect("XLR", {6136: "limits"}).group(25003)
    assert (messages[25004], messages[25007], messages[25008]) == ("2", "1", "s") and messages[25005] in ("1", "2")
    assert subscriptions == {25004: "3", 25005: "2", 25006: "1024"}


@both_dialects
def test_the_list_of_symbols_agrees_with_rest(exchange, binance):
    client = exchange.session(market=True, binance=binance)
    client.send("x", {320: "all", 559: 4})
    listed = client.expect("y", {320: "all", 560: None if binance else 0}).group(146)
    names = {562: "minQty"} | ({1140: "maxQty", 25039: "stepSize", 2551: "minPrice", 2552: "maxPrice", 969: "tickSize"} if binance else
                               {561: "stepSize", 58: "tickSize"})
    for entry, symbol in zip(listed, exchange.rest().call("GET", "/api/v3/exchangeInfo", {}).json()["symbols"], strict=True):
        filters = symbol["filters"][0] | symbol["filters"][1]
        assert (entry[55], entry[15]) == (symbol["symbol"], symbol["quoteAsset"])
        assert [Decimal(entry[tag]) for tag in names] == [Decimal(filters[name]) for name in names.values()]
    client.send("x", {320: "one", 559: 0, 55: "ETHUSDT"})
    client.expect("y", {146: 1, 55: "ETHUSDT"})
    for fields, result, code in [({559: 0, 55: "NOSUCH"}, 2, -1121), ({559: 0}, 1, -1128), ({559: 4, 55: "ETHUSDT"}, 1, -1128)]:
        client.send("x", {320: "bad"} | fields)
        client.expect(*(("3", {25016: code}) if binance else ("y", {560: result, 146: None})))


def test_only_the_standard_dialect_has_perpetuals():
    with FixExchange("--dev-feeds") as exchange, ExitStack() as cleanup:
        market = Market(exchange)
        cleanup.callback(market.feeds.stop)
        client, binance = exchange.session(market=True), exchange.session(market=True, binance=True)
        client.send("x", {320: "all", 559: 4})
        contracts = [entry[55] for entry in client.expect("y").group(146) if entry[167] == "FUT"]
        book = Book.subscribe(client, 0, symbols=contracts)
        market.quote("BUY", 59990)
        book.catch_up(market.maker, "/fapi/v1/depth")
        assert book.sides["0"] == {59990: 1}
        binance.send("V", request(symbols=contracts))
        binance.expect("3", {25016: -1121})


def test_a_followers_book_continues_through_a_failover():
    with FixCluster() as cluster:
        leader = cluster.await_leader()
        followers = [node for node in range(3) if node != leader]
        wait_until(lambda: all(map(cluster.serves, followers)))
        clients = [FixClient(cluster.fix_market_address(node), cluster.keys["maker"], binance=node == followers[0]) for node in followers]
        for client in clients:
            client.logon()
        books = [Book.subscribe(client, 100) for client in clients]
        for seed in range(2):
            if seed == 1:
                cluster.kill(leader)
            rest = Rest(f"127.0.0.1:{cluster.http[cluster.await_leader()]}", cluster.keys["maker"])
            trade_at_random(rest, 20, seed)
            for book in books:
                book.catch_up(rest)
        for client in clients:
            client.logout()
            assert [message.type for message in client.received].count("W") == 1


def test_a_subscription_ends_when_its_symbol_migrates():
    with FixClusters(nodes=1) as clusters:
        clients = {name: FixClient(clusters.fix_market_address((name, 0)), clusters.keys["maker"], target=name) for name in "AB"}
        for client in clients.values():
            client.logon()
        for price, source, target in [(59000, "A", "B"), (59001, "B", "A"), (59002, "A", "B")]:
            client, rest = clients[source], Rest(clusters.address(source), clusters.keys["maker"])
            url = f"http://{rest.address}/api/v3/depth?symbol=BTCUSDT"
            wait_until(lambda url=url: requests.get(url, allow_redirects=False, timeout=20).status_code == 200)
            book = Book.subscribe(client, 0)
            place(rest, "BUY", price)
            book.catch_up(rest)
            assert sorted(book.sides["0"]) == list(range(59000, price + 1))
            with FixClient(clusters.fix_market_address((source, 0)), clusters.keys["maker"], target=source) as watcher:
                watcher.logon()
                watcher.send("e", {324: "status", 55: "BTCUSDT", 263: 1})
                watcher.expect("f", {326: 17})
                clusters.admin("symbol", "move", "BTCUSDT", "--to", target)
                while (status := watcher.expect("f"))[326] != "19":
                    status.check("f", {326: 2, 625: "MIGRATING", 58: f"cluster={target}"})
                assert f"cluster {target}" in status[58]
            assert f"cluster {target}" in client.expect("Y", {262: "book", 281: 0})[58]
            client.send("V", request())
            client.expect("Y", {281: 0})
            client.send("x", {320: "all", 559: 4})
            assert "BTCUSDT" not in client.expect("y").all(55)
        for client in clients.values():
            client.close()
