"""Unmodified QuickFIX and QuickFIX/J, with validation on, trade, read a drop copy and keep an order book."""

import random
import subprocess
import textwrap
from decimal import Decimal

import pytest
import rest
from exchange import ROOT, wait_until
from fix_client import limit_order, timestamp, unique_name
from fix_exchange import FixExchange
from futures import Market
from sleeping_machine import SleepingMachine
from stock_fix import COMMANDS, DROP_COPY, ORDERS, OUR_DICTIONARY, PRICES, StockClient, need, printed
from test_funding import FastMarket

BUY, SELL = 1, 2
CONTRACT = "BTCUSDT.P"


@pytest.fixture(params=COMMANDS)
def engine(request):
    need(request.param)
    return request.param


@pytest.fixture
def exchange():
    with FixExchange() as running:
        yield running


def connect(engine, exchange, account="maker", **options):
    sessions = {ORDERS: [exchange.fix_address], DROP_COPY: [exchange.fix_address], PRICES: [exchange.fix_market_address]}
    return StockClient(engine, exchange.keys[account], sessions, **options)


def place(trader, side, quantity, price):
    return trader.signed("POST", "/api/v3/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=quantity, price=price)


def numbers(message, *tags):
    return [float(message[tag]) for tag in tags]


def cancel(client_id, original_id):
    return {11: client_id, 41: original_id, 55: "BTCUSDT", 54: SELL, 60: timestamp()}


def executions(messages):
    """Returns the bodies of the reports that all sessions of an account receive."""
    return [{tag: value for tag, value in message.items() if tag not in (9, 10, 34, 43, 52, 56, 122)}
            for message in messages if message.type == "8" and message[150] not in "8I"]


def position_from(messages):
    return sum(Decimal(fill[32]) * (1 if fill[54] == str(BUY) else -1) for fill in messages if fill.get(150) == "F")


def fill_replace_and_cancel(client, exchange):
    client.send("D", limit_order("first", SELL, 1, 60_000))
    order_id = client.expect("8", {11: "first", 150: 0, 39: 0})[37]
    place(exchange.rest("taker"), "BUY", 0.25, 60_000)
    fill = client.expect("8", {37: order_id, 150: "F", 39: 1, 851: 1, 138: "USDT"})
    assert numbers(fill, 32, 31, 14, 151, 6) == [0.25, 60_000, 0.25, 0.75, 60_000]
    [trade] = exchange.rest().signed("GET", "/api/v3/myTrades", symbol="BTCUSDT")
    assert order_id == f"1-{trade['orderId']}" and Decimal(fill[137]) == Decimal(trade["commission"])

    client.send("G", limit_order("smaller", SELL, 0.75, 60_000) | {41: "first"})
    assert numbers(client.expect("8", {150: 5, 11: "smaller", 41: "first", 37: order_id}), 38, 14, 151) == [0.75, 0.25, 0.5]
    client.send("G", limit_order("higher", SELL, 2, 60_100) | {41: "smaller"})
    assert numbers(client.expect("8", {150: 5, 11: "higher", 41: "smaller"}), 44, 38, 151) == [60_100, 2, 1.75]
    client.send("H", {11: "higher", 55: "BTCUSDT", 54: SELL})
    client.expect("8", {150: "I", 39: 1, 17: 0})
    client.send("F", cancel("gone", "higher"))
    assert numbers(client.expect("8", {150: 4, 39: 4, 11: "gone", 41: "higher"}), 14, 151) == [0.25, 0]
    client.send("H", {11: "higher", 37: order_id, 55: "BTCUSDT", 54: SELL})
    client.expect("8", {150: "I", 39: 4})


def use_each_order_type(client, exchange):
    place(exchange.rest("taker"), "SELL", 1, 60_200)
    client.send("D", limit_order("stop", BUY, 0.1, 60_300) | {40: 4, 99: 60_150})
    client.send("D", limit_order("market", BUY, None, None) | {40: 1, 59: None, 152: 602})
    client.send("D", limit_order("ioc", BUY, 0.1, 50_000) | {59: 3})
    client.send("D", limit_order("iceberg", BUY, 1, 50_000) | {111: 0.25, 18: 6})
    client.send("D", limit_order("self", SELL, 0.1, 50_000) | {25001: 2})
    reports = client.sync()
    for client_id, exec_types in {"stop": "0DF", "market": "0F", "ioc": "0C", "iceberg": "0", "self": "0C"}.items():
        assert "".join(report[150] for report in reports if report[11] == client_id) == exec_types, reports
    client.send("AF", {584: "all", 585: 7})
    client.expect("8", {150: "I", 11: "iceberg", 584: "all", 912: "Y"})
    client.send("q", {11: "flatten", 530: 7, 60: timestamp()})
    client.expect("8", {150: 4})
    client.expect("r", {11: "flatten", 533: 1})
    client.send("AF", {584: "none", 585: 7})
    client.expect("8", {150: "I", 584: "none", 912: "Y"})


def receive_each_rejection(client):
    for change, fields in (({55: "UNKNOWN"}, {103: 1}), ({59: 0}, {103: 11}), ({38: None}, {}), ({38: 5_000}, {}), ({44: "50000.000000001"}, {})):
        client.send("D", limit_order("bad", BUY, 1, 50_000) | change)
        assert client.expect("8", {11: "bad", 150: 8, 39: 8, 37: "NONE"} | fields)[58]
    client.send("F", cancel("late", "missing"))
    client.expect("9", {11: "late", 41: "missing", 434: 1})
    client.send("G", limit_order("late", SELL, 1, 60_000) | {41: "missing"})
    client.expect("9", {11: "late", 41: "missing", 434: 2})
    client.send("q", {11: "bad", 530: 1, 55: "UNKNOWN", 60: timestamp()})
    client.expect("r", {531: 0})
    client.send("x", {320: "wrong-port", 559: 4})
    client.expect("j", {380: 3})
    client.send("V", subscription("bad", 1, "01", "UNKNOWN"), PRICES)
    client.expect("Y", {262: "bad"}, PRICES)


def subscription(request_id, depth, entry_types, symbol="BTCUSDT"):
    return [(262, request_id), (263, 1), (264, depth), (265, 1), (267, len(entry_types)), *((269, kind) for kind in entry_types), (146, 1), (55, symbol)]


def entries_of(client, request_id):
    return [entry for message in client.messages[PRICES] if message.get(262) == request_id for entry in message.group(268)]


def book_of(client):
    levels = {(entry[269], Decimal(entry[270])): None if entry.get(279) == "2" else Decimal(entry[271]) for entry in entries_of(client, "book")}
    return {level: size for level, size in levels.items() if size is not None}


def keep_a_book(client, exchange):
    client.send("x", {320: "symbols", 559: 4}, PRICES)
    assert client.expect("y", {320: "symbols"}, PRICES).all(55) == ["BTCUSDT", "ETHUSDT"]
    client.send("V", subscription("trades", 1, "2"), PRICES)
    client.send("V", subscription("book", 0, "01"), PRICES)
    client.wait(lambda: entries_of(client, "book"))
    taker, dice, traded = exchange.rest("taker"), random.Random(1), 0
    for _ in range(5):
        for _ in range(10):
            client.send("D", limit_order(unique_name(), BUY, dice.randint(1, 9) / 100, dice.randint(59_990, 60_003)))
            place(taker, "SELL", dice.randint(1, 9) / 100, dice.randint(59_997, 60_010))
        traded += position_from(client.sync())

        def agrees():
            depth = taker.call("GET", "/api/v3/depth", {"symbol": "BTCUSDT", "limit": 1000}).json()
            return book_of(client) == {(kind, Decimal(price)): Decimal(size) for kind, side in (("0", "bids"), ("1", "asks")) for price, size in depth[side]}

        client.wait(agrees)
    client.wait(lambda: 0 < sum(Decimal(entry[271]) for entry in entries_of(client, "trades")) == traded)


@pytest.mark.parametrize("dictionary", [None, OUR_DICTIONARY], ids=["stock", "ours"])
def test_every_message_passes_validation(engine, exchange, dictionary):
    with connect(engine, exchange, dictionary=dictionary) as client:
        fill_replace_and_cancel(client, exchange)
        use_each_order_type(client, exchange)
        receive_each_rejection(client)
        keep_a_book(client, exchange)
        assert executions(client.sync(DROP_COPY)) == executions(client.messages[ORDERS])
        client.send("D", limit_order("copy", BUY, 1, 50_000), DROP_COPY)
        client.expect("8", {11: "copy", 150: 8}, DROP_COPY)


def test_validation_catches_a_field_that_the_dictionary_lacks(engine, exchange, tmp_path):
    planted = tmp_path / "planted.xml"
    planted.write_text(OUR_DICTIONARY.read_text().replace('number="151"', 'number="4999"'))
    with pytest.raises(AssertionError, match=r"35=3\|"), connect(engine, exchange, dictionary=planted) as client:
        client.send("D", limit_order("first", SELL, 1, 60_000))
        client.next()


def test_a_fill_after_logout_is_resent_over_tls(engine, tmp_path):
    with FixExchange(tls=True) as exchange:
        if engine == "quickfixj":
            store = str(tmp_path / "trust.jks")
            subprocess.run(printed("sh", "keytool").replace("ca.pem", exchange.ca).split(), cwd=tmp_path, check=True, capture_output=True)
            settings = printed("ini", "SocketUseSSL").replace("trust.jks", store)
        else:
            settings = printed("ini", "CertificationAuthoritiesFile").replace("ca.pem", exchange.ca)
        with connect(engine, exchange, settings=settings) as client:
            client.send("D", limit_order("first", SELL, 1, 60_000))
            for session in (ORDERS, DROP_COPY):
                client.expect("8", {150: 0}, session)
            client.log_out()
            place(exchange.rest("taker"), "BUY", 1, 60_000)
            client.start()
            for session in (ORDERS, DROP_COPY):
                client.expect("8", {11: "first", 150: "F", 39: 2, 43: "Y"}, session)
                assert client.sync(session) == []


def test_drop_copies_follow_positions_through_a_liquidation():
    exchange = FixExchange("--dev-feeds")
    market = Market(exchange)
    try:
        market.taker.signed("POST", "/fapi/v1/marginType", symbol="BTCUSDT", marginType="ISOLATED")
        market.taker.signed("POST", "/fapi/v1/leverage", symbol="BTCUSDT", leverage=50)
        with connect("quickfix", exchange, "maker") as short, connect("quickfixj", exchange, "taker") as long:
            long.send("D", limit_order("reduce", SELL, 0.1, 60_000, CONTRACT) | {77: "C"})
            long.expect("8", {150: 8})
            for client, side in ((short, SELL), (long, BUY)):
                client.send("D", limit_order("open", side, 0.1, 60_000, CONTRACT))
                client.expect("8", {150: 0, 55: CONTRACT})
            assert position_from(long.sync(DROP_COPY)) == -position_from(short.sync(DROP_COPY)) == Decimal("0.1")
            market.feeds.price = 58_000  # below the bankruptcy price, while the book and the insurance fund are empty
            for client, trader, cause in ((long, market.taker, "TAKEOVER"), (short, market.maker, "DELEVERAGING")):
                client.expect("8", {150: "F", 37: "NONE", 55: CONTRACT, 58: cause}, DROP_COPY)
                client.wait(lambda: position_from(client.messages[DROP_COPY]) == 0)
                assert trader.signed("GET", "/fapi/v3/positionRisk") == []
                last_trade = trader.signed("GET", "/fapi/v1/userTrades", symbol="BTCUSDT")[-1]
                assert float(client.messages[DROP_COPY][-1][31]) == pytest.approx(float(last_trade["price"]), abs=0.01)
    finally:
        market.stop()


def test_a_delisting_is_resent_to_a_drop_copy(tmp_path, monkeypatch):
    """Uses the raw client, which can follow the exchange's accelerated clock."""
    machine, real_ms = SleepingMachine(tmp_path), rest.now_ms
    monkeypatch.setattr(rest, "now_ms", lambda: real_ms() + machine.ahead_ms())
    monkeypatch.setattr("fix_client.timestamp", lambda offset_s=0: timestamp(offset_s + machine.ahead_ms() / 1000))
    market = FastMarket(machine, FixExchange)
    with market.exchange as exchange:
        copy = exchange.session("taker", logon={9406: "Y"})
        last = copy.logout()[-1].number
        exchange.rest("admin").signed("DELETE", "/admin/v1/contract", symbol=CONTRACT)
        wait_until(lambda: market.pass_time(300, 60_000) or not market.taker.signed("GET", "/fapi/v3/positionRisk"))
        copy.connect()
        copy.logon({9406: "Y"})
        copy.send("2", {7: last + 1, 16: 0})
        assert numbers(copy.expect("8", {150: "F", 37: "NONE", 54: SELL, 58: "DELISTING", 43: "Y"}), 32, 31) == [0.5, 60_000]


def test_the_manual_prints_the_signing_code_of_the_client():
    assert textwrap.indent(printed("java", "void sign"), "  ") in (ROOT / "testing/clients/quickfix/QuickFixJClient.java").read_text()
