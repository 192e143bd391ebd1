"""Order entry and drop copy in Binance's FIX dialect, with Binance's own connector and with a raw client."""

import contextlib
import itertools
import signal
from decimal import Decimal

import pytest
from binance_fix_connector.fix_connector import create_drop_copy_session, create_order_entry_session
from fix_client import TIMEOUT_S, FixClient, Message, pairs_of, unique_name
from fix_exchange import FixCluster, FixClusters, FixExchange
from futures import open_contract
from rest import now_ms

SYMBOL = "BTCUSDT"
BUY, SELL = 1, 2
TRIGGER = {1100: 4, 1101: 1, 1107: 2}
MARKET = {40: 1, 44: None}
PEGGED = {40: "P", 44: None, 1094: 5, 835: 1}
RELEASE = (3, 0, 1)  # when order 0 is filled


def amount(value):
    return f"{Decimal(str(value)):.8f}"


def order(client_id, side=BUY, price=59_000, quantity="0.1"):
    return {11: client_id, 55: SYMBOL, 54: side, 38: quantity, 40: 2, 44: price}


def stop(client_id, side, direction, trigger_price):
    return order(client_id, side, None) | TRIGGER | {40: 3, 1109: direction, 1102: trigger_price}


def cancel(client_id, original):
    return {11: client_id, 41: original, 55: SYMBOL}


def order_list(contingency, *orders, opo=None):
    """Each order is its fields followed by its triggering instructions."""
    fields = [(73, len(orders))]
    for body, *instructions in orders:
        fields += [*body.items(), (25010, len(instructions) or None)]
        fields += [pair for instruction in instructions for pair in zip((25011, 25012, 25013), instruction, strict=True)]
    return [*fields, (1385, contingency), (25014, "list"), (25046, opo)]


def place(client, fields):
    client.send("D", fields)
    return client.expect("8", {11: fields[11], 150: 0})


def remaining(client):
    """Returns all earlier responses. A Heartbeat could overtake them, but a refused cancel passes through the log."""
    token = unique_name()
    client.send("F", cancel(token, token))
    return list(itertools.takewhile(lambda message: message.get(11) != token, iter(client.next, None)))


def summary(messages):
    return [(message.type, message.get(11), message.get(25016, message.get(150))) for message in messages]


def open_orders(rest):
    return {row["clientOrderId"]: row for row in rest.signed("GET", "/api/v3/openOrders", symbol=SYMBOL)}


def trade_at(maker, price):
    for side in ("SELL", "BUY"):
        maker.signed("POST", "/api/v3/order", symbol=SYMBOL, side=side, type="LIMIT", timeInForce="GTC", quantity="0.1", price=price)


class Connector:
    """Gives a session of Binance's connector the methods of FixClient."""

    def __init__(self, create, exchange, key):
        self.session = create(key["apiKey"], key["privateKey"], endpoint=f"tcp+tls://{exchange.fix_address}", heart_bt_int=60, sender_comp_id=unique_name())
        self.expect("A")

    def send(self, message_type, fields):
        message = self.session.create_fix_message_with_basic_header(message_type)
        for pair in pairs_of(fields):
            message.append_pair(*pair)
        self.session.send_message(message)

    def expect(self, message_type, fields=None):
        return Message(self.session.queue_msg_received.get(timeout=TIMEOUT_S).encode()).check(message_type, fields)

    def close(self):
        self.session.disconnect()
        self.session.receive_thread.join(TIMEOUT_S)


@pytest.fixture(scope="module")
def exchange():
    with FixExchange("--auth", tls=True) as running:
        yield running


@pytest.fixture(scope="module")
def account(exchange):
    return exchange.new_account()


@pytest.fixture(scope="module")
def maker(exchange):
    return exchange.rest("maker")


@pytest.fixture(scope="module")
def rest(exchange, account):
    return exchange.rest(account)


@pytest.fixture
def client(exchange, account, maker, rest):
    """The book is empty, and the last price is 60,000."""
    for trader in (maker, rest):
        trader.call("DELETE", "/api/v3/openOrders", {"symbol": SYMBOL, "timestamp": now_ms()}, signed=True)
    trade_at(maker, 60_000)
    with exchange.session(account, binance=True) as session:
        remaining(session)
        yield session


@pytest.fixture
def connect(exchange, account, client, monkeypatch):
    monkeypatch.setenv("SSL_CERT_FILE", exchange.ca)
    key = exchange.new_key(account, ed25519=True)
    with contextlib.ExitStack() as sessions:
        yield lambda create: sessions.enter_context(contextlib.closing(Connector(create, exchange, key)))


# ---- Binance's connector ----


def test_the_connector_trades_amends_replaces_cancels_and_reads_a_drop_copy(connect, maker, rest):
    entry, copy = connect(create_order_entry_session), connect(create_drop_copy_session)
    reports = [place(entry, order("first", quantity=1) | {59: 1}).check("8", {39: 0, 32: amount(0), 151: amount(1), 44: amount(59_000), 636: "Y"})]
    maker.signed("POST", "/api/v3/order", symbol=SYMBOL, side="SELL", type="MARKET", quantity="0.25")
    (fill,) = rest.signed("GET", "/api/v3/myTrades", symbol=SYMBOL, orderId=reports[0][37])
    reports.append(entry.expect("8", {150: "F", 39: 1, 31: fill["price"], 32: fill["qty"], 14: fill["qty"], 25017: fill["quoteQty"], 1003: fill["id"],
                                      1057: "N", 137: fill["commission"], 138: fill["commissionAsset"], 139: 4}))
    entry.send("XAK", cancel("smaller", "first") | {38: "0.5"})
    reports.append(entry.expect("8", {150: 5, 11: "smaller", 41: "first", 38: amount(0.5), 151: amount(0.25)}))
    entry.send("XCN", order("second", price=58_000) | {25033: 1, 25034: "gone", 37: reports[0][37]})
    reports += [entry.expect("8", {150: 4, 11: "gone", 41: "smaller"}), entry.expect("8", {150: 0, 11: "second"})]
    assert list(open_orders(rest)) == ["second"]
    entry.send("F", cancel("end", "second"))
    reports.append(entry.expect("8", {150: 4, 39: 4, 11: "end", 41: "second"}))
    for report in reports:
        copy.expect("8", {tag: report.get(tag) for tag in (17, 37, 41, 150, 39, 14, 151, 60)})
    copy.send("D", order("forbidden"))
    copy.expect("3", {25016: -1183})
    entry.send("XLQ", {6136: "limits"})
    entry.expect("XLR", {6136: "limits", 25004: 2})
    entry.session.logout()
    entry.expect("5")
    assert not open_orders(rest)


def test_the_connector_receives_every_report_of_a_burst(connect, client):
    copy = connect(create_drop_copy_session)
    client.send_raw(b"".join(client.encode("D", order(number) | {59: 3}) for number in range(500)))
    for number, receiver in itertools.product(range(500), (client, copy)):
        receiver.expect("8", {11: number, 150: 0})
        receiver.expect("8", {11: number, 150: "C", 25056: 5})


# ---- single orders ----


@pytest.mark.parametrize(("fields", "in_rest"), [
    ({}, {"type": "LIMIT", "timeInForce": "GTC"}),
    ({59: 4}, {"timeInForce": "FOK", "status": "EXPIRED"}),
    ({18: 6, 59: 1}, {"type": "LIMIT_MAKER"}),
    (MARKET, {"type": "MARKET", "status": "FILLED"}),
    (MARKET | {38: None, 152: amount(605)}, {"executedQty": amount(0.01)}),
    ({111: amount(0.02)}, {"icebergQty": amount(0.02)}),
    ({847: 1_000_001, 7940: 7, 25001: 3}, {"strategyType": 1_000_001, "strategyId": 7, "selfTradePreventionMode": "EXPIRE_MAKER"}),
    (TRIGGER | {40: 3, 44: None, 1109: "U", 1102: amount(61_000)}, {"type": "STOP_LOSS", "stopPrice": amount(61_000)}),
    (TRIGGER | {40: 3, 44: None, 1109: "U", 1102: amount(61_000), 54: SELL}, {"type": "TAKE_PROFIT"}),
    (TRIGGER | {40: 4, 1109: "D", 1102: amount(59_500), 54: SELL}, {"type": "STOP_LOSS_LIMIT"}),
    (TRIGGER | {40: 4, 1109: "D", 1102: amount(59_500)}, {"type": "TAKE_PROFIT_LIMIT"}),
    (TRIGGER | {40: 4, 1109: None, 25009: 100}, {"type": "TAKE_PROFIT_LIMIT", "trailingDelta": 100}),
    (PEGGED | {54: SELL, 211: 1, 836: 3}, {"pegPriceType": "PRIMARY_PEG", "peggedPrice": amount(60_600)}),
    (PEGGED | {1094: 4}, {"pegPriceType": "MARKET_PEG", "status": "FILLED"}),
    (PEGGED | TRIGGER | {1109: "U", 1102: amount(61_000)}, {"type": "STOP_LOSS_LIMIT", "pegPriceType": "PRIMARY_PEG"}),
])
def test_each_field_has_its_effect_and_is_reported(client, maker, rest, fields, in_rest):
    for price in (60_500, 60_600):
        maker.signed("POST", "/api/v3/order", symbol=SYMBOL, side="SELL", type="LIMIT_MAKER", quantity="0.1", price=price)
    report = place(client, order("one") | fields).check("8", fields)
    stored = rest.signed("GET", "/api/v3/order", symbol=SYMBOL, orderId=report[37])
    assert {name: stored.get(name) for name in in_rest} == in_rest


def test_an_invalid_order_is_refused_and_changes_nothing(client, rest):
    for fields, response, code in [
        ({55: "NOSUCH"}, "3", -1121),
        ({38: None}, "3", -1102),
        ({38: "-1"}, "3", -1100),
        ({11: "x" * 37}, "3", -1100),
        ({11: "a b"}, "3", -1100),
        ({59: 0}, "3", -1130),
        ({40: 4, 1102: 61_000}, "3", -1102),
        (TRIGGER | {40: 4, 1102: 61_000}, "3", -1102),
        ({40: "P"}, "3", -1102),
        (PEGGED | {211: "1.5", 836: 3}, "3", -1100),
        (PEGGED | {211: "1.0", 836: 3}, "8", -2010),  # the book is empty
        ({38: 0}, "8", -1013),
        ({38: "9" * 30}, "8", -1013),
        ({44: "59000.001"}, "8", -1013),
        ({44: "59000.000000001"}, "8", -1111),
        ({38: 100}, "8", -2010),
        ({40: 1}, "8", -1106),
        ({152: 100}, "8", -1106),
        ({1102: 61_000}, "8", -1106),
        ({211: 1}, "8", -1106),
        ({1109: "U"}, "8", -1014),
        (MARKET | {18: 6}, "8", -1014),
        (MARKET | {59: 4}, "8", -1114),
        ({18: 6, 59: 3}, "8", -1114),
        ({25032: "Y"}, "8", -1020),
    ]:
        client.send("D", order("bad") | fields)
        details = {11: "bad", 55: SYMBOL, 54: BUY, 150: 8, 39: 8, 37: None} if response == "8" else {45: client.next_out - 1}
        assert client.expect(response, {25016: code} | details)[58]
    assert not remaining(client) and not open_orders(rest)


def test_a_stop_order_reports_when_it_starts_working(client, maker):
    place(client, stop("stop", BUY, "U", 61_000) | {40: 4, 44: 60_000}).check("8", {636: "N", 25023: None})
    trade_at(maker, 61_000)
    assert client.expect("8", {11: "stop", 150: 0, 636: "Y"})[25023]


def test_a_prevented_match_names_the_other_order(client):
    resting = place(client, order("large", quantity="0.3"))
    place(client, order("small", SELL) | {25001: 5})
    reports = {report[11]: report for report in remaining(client)}
    reports["large"].check("8", {150: "C", 39: 0, 151: amount(0.2), 25031: amount(0.1), 32: amount(0)})
    reports["small"].check("8", {150: "C", 39: "C", 25029: resting[37], 25024: reports["large"][25024]})


def test_a_client_order_id_is_free_again_once_its_order_has_ended(client):
    first = place(client, order("same"))
    client.send("D", order("same"))
    client.expect("8", {150: 8, 58: "Duplicate order sent."})
    client.send("F", cancel("same", "same"))
    client.expect("8", {150: 4})
    assert place(client, order("same"))[37] != first[37]


# ---- cancels ----


def test_a_refused_cancel_or_amend_repeats_its_request(client):
    placed = place(client, order("open"))
    for request, fields, response, code in [
        ("F", cancel("c", "unknown"), "9", -2011),
        ("F", cancel("c", "other") | {37: placed[37]}, "9", -2039),
        ("F", cancel("c", "open") | {66: 1}, "9", -1106),
        ("F", cancel("c", None) | {25015: "unknown"}, "9", -2011),
        ("F", cancel("c", "open") | {25002: 2}, "9", -2011),
        ("F", cancel("c", "unknown") | {25002: 1}, "9", -2011),
        ("XAK", cancel("c", "open") | {38: 1}, "XAR", -2038),
    ]:
        client.send(request, fields)
        client.expect(response, fields | {25016: code, 39: None})


def test_a_restricted_cancel_sees_the_requests_before_it(client, rest):
    requests = [("D", order("large", quantity="0.3")), ("D", order("small", SELL)),
                ("F", cancel("if-new", "large") | {25002: 1}), ("F", cancel("if-filled", "large") | {25002: 2})]
    client.send_raw(b"".join(client.encode(*request) for request in requests))
    assert summary(remaining(client))[-2:] == [("9", "if-new", "-2011"), ("8", "if-filled", "4")]
    assert not open_orders(rest)


@pytest.mark.parametrize(("fields", "of_cancel", "of_order", "left"), [
    ({25002: 1}, "4", "0", {"new"}),
    ({41: "unknown"}, "-2011", "-2022", {"old"}),
    ({41: "unknown", 25033: 2}, "-2011", "0", {"old", "new"}),
    ({41: "unknown", 25033: 2, 38: 100}, "-2011", "-2010", {"old"}),
    ({38: 100}, "4", "-2010", set()),
    ({38: 0}, "-1013", "-1013", {"old"}),
    ({38: "0.00001"}, "-1013", "-1013", {"old"}),
    ({25002: 2}, "-2011", "-2022", {"old"}),
    ({25002: 2, 25033: 2}, "-2011", "0", {"old", "new"}),
])
def test_both_halves_of_a_cancel_and_new_order_get_a_response(client, rest, fields, of_cancel, of_order, left):
    place(client, order("old"))
    client.send("XCN", order("new") | {25033: 1, 25034: "cancel", 41: "old"} | fields)
    assert summary(remaining(client)) == [("8" if of_cancel == "4" else "9", "cancel", of_cancel), ("8", "new", of_order)]
    assert set(open_orders(rest)) == left


def test_a_mass_cancel_includes_orders_from_rest(client, rest):
    place(client, order("fix"))
    rest.signed("POST", "/api/v3/order", symbol=SYMBOL, side="BUY", type="LIMIT_MAKER", quantity="0.1", price=59_000, newClientOrderId="rest")
    client.expect("8", {11: "rest", 18: 6})
    for originals in (["fix", "rest"], []):
        client.send("q", {11: "all", 55: SYMBOL, 530: 1})
        for original in originals:
            client.expect("8", {150: 4, 11: "all", 41: original})
        client.expect("r", {11: "all", 531: 1, 533: len(originals)})


# ---- order lists ----

LOSS, PROFIT = stop("loss", SELL, "D", 58_000), order("profit", SELL, 62_000) | {18: 6}
SELL_OCO = order_list(1, (LOSS, (2, 1, 2)), (PROFIT, (1, 0, 2)))


@pytest.mark.parametrize(("fields", "statuses"), [
    (SELL_OCO, {"loss": "0", "profit": "0"}),
    (order_list(1, (order("low") | {18: 6}, (1, 1, 2)), (stop("high", BUY, "U", 61_000), (2, 0, 2))), {"low": "0", "high": "0"}),
    (order_list(1, (LOSS, (1, 1, 2)), (stop("profit", SELL, "U", 62_000), (1, 0, 2))), {"loss": "0", "profit": "0"}),
    (order_list(2, (order("entry"),), (order("exit", SELL) | MARKET, RELEASE)), {"entry": "0", "exit": "A"}),
    (order_list(2, (order("entry"),), (PROFIT | {38: None}, RELEASE), opo="Y"), {"entry": "0", "profit": "A"}),
    (order_list(2, (order("entry"),), (LOSS, (3, 0, 2), (2, 2, 2)), (PROFIT, (3, 0, 2), (1, 1, 2))), {"entry": "0", "loss": "A", "profit": "A"}),
])
def test_a_list_is_placed_and_canceled(client, rest, fields, statuses):
    client.send("E", fields)
    started = client.expect("N", {25014: "list", 429: 4, 431: 3, 1385: dict(fields)[1385]})
    assert {report[11]: report.check("8", {66: started[66]})[39] for report in remaining(client)} == statuses
    assert {entry[11]: int(entry[37]) for entry in started.group(73)} == {name: row["orderId"] for name, row in open_orders(rest).items()}
    client.send("F", {11: "end", 55: SYMBOL} | ({66: started[66]} if "entry" in statuses else {25015: "list"}))
    assert {client.expect("8", {150: 4, 11: "end"})[41] for _ in statuses} == set(statuses)
    assert client.expect("N", {66: started[66], 429: 5, 431: 6}).group(73) == started.group(73)


def test_an_otoco_runs_to_its_end(client, maker):
    client.send("E", order_list(2, (order("entry"),), (LOSS, RELEASE, (2, 2, 2)), (PROFIT, RELEASE, (1, 1, 2))))
    remaining(client)
    for side in ("SELL", "BUY"):
        maker.signed("POST", "/api/v3/order", symbol=SYMBOL, side=side, type="MARKET", quantity="0.1")
    for name, execution in [("entry", "F"), ("loss", 0), ("profit", 0), ("profit", "F")]:
        client.expect("8", {11: name, 150: execution})
    client.expect("8", {11: "loss", 150: "C", 25056: 3})
    client.expect("N", {429: 5})


def test_a_list_that_would_not_run_as_described_is_refused(client, rest):
    for fields, code in [
        (order_list(1, (LOSS,)), -1014),
        (order_list(2, *[(order(number),) for number in range(4)]), -1014),
        (order_list(1, (LOSS,), (PROFIT,)), -1130),
        (order_list(1, (LOSS, (3, 1, 2)), (PROFIT, (1, 0, 2))), -1130),
        (order_list(2, (order("entry"),), (PROFIT, (2, 0, 1))), -1130),
        (order_list(2, (order("entry"),), (PROFIT | {55: "ETHUSDT"}, RELEASE)), -1014),
        (order_list(2, (order("entry"),), (PROFIT, RELEASE), opo="Y"), -1106),
        (order_list(2, (order("entry"),), (order("exit") | MARKET | {38: None, 152: 100}, RELEASE)), -1106),
        (order_list(1, (LOSS, (2, 1, 2)), (PROFIT | {38: 1}, (1, 0, 2))), -2010),
    ]:
        client.send("E", fields)
        assert client.expect("N", {25014: "list", 429: 2, 431: 7}).all(25016) == [str(code)] * dict(fields)[73]
    client.send("E", order_list(1))
    client.expect("3")
    assert not open_orders(rest)


# ---- sessions ----


def test_response_mode_2_sends_only_acknowledgments(exchange, account, client):
    with exchange.session(account, {25036: 2}, binance=True) as quiet:
        place(client, order("resting"))
        quiet.send("D", order("crossing", SELL))
        quiet.send("E", SELL_OCO)
        quiet.send("F", cancel("end", "loss"))
        assert [(message.type, message.get(150)) for message in remaining(quiet)] == [("8", "0"), ("N", None), ("8", "4"), ("8", "4"), ("N", None)]
    assert ("8", "crossing", "F") in summary(remaining(client))


def test_a_key_without_trade_only_reads_its_own_account(exchange, account, client, maker):
    with exchange.session(exchange.new_key(account, permissions=["READ"]), binance=True) as reader:
        trade_at(maker, 60_000)
        place(client, order("open"))
        reader.expect("8", {11: "open"})
        reader.send("F", cancel("end", "open"))
        reader.expect("3", {25016: -1183})


def test_a_logout_waits_for_the_responses_and_cancels_nothing(client, rest):
    client.send_raw(client.encode("D", order("last")) + client.encode("5"))
    assert [message.type for message in client.until_closed()] == ["8", "5"]
    assert list(open_orders(rest)) == ["last"]


def test_a_perpetual_contract_is_an_unknown_symbol():
    with FixExchange("--dev-feeds") as running:
        open_contract(running.address, running.data, 60_000)
        client = running.session(binance=True)
        remaining(client)
        client.send("D", order("contract") | {55: "BTCUSDT.P"})
        client.expect("3", {25016: -1121})


def test_a_symbol_of_another_cluster_is_refused_with_its_address():
    with FixClusters(nodes=1) as clusters, FixClient(clusters.fix_address(("A", 0)), clusters.keys["maker"], binance=True) as client:
        client.logon()
        place(client, order("here"))
        client.send("D", order("there", price=3000) | {55: "ETHUSDT"})
        assert clusters.address("B") in client.expect("8", {150: 8, 25016: -1008})[58]
        client.send("q", {11: "all", 55: "ETHUSDT", 530: 1})
        client.expect("r", {531: 0, 25016: -1008})


def test_a_leader_without_a_quorum_responds_to_its_commands_in_flight_and_logs_out():
    with FixCluster() as cluster, FixClient(cluster.await_order_port(), cluster.keys["maker"], binance=True) as client:
        client.logon()
        place(client, order("before"))
        followers = [node for member, node in enumerate(cluster.nodes) if cluster.fix_address(member) != client.address]
        try:
            for follower in followers:
                follower.send_signal(signal.SIGSTOP)
            client.send_raw(client.encode("D", order("during")) + client.encode("1", {112: "taken"}))
            *responses, last = client.until_closed()
        finally:
            for follower in followers:
                follower.send_signal(signal.SIGCONT)
        last.check("5")
        # On a busy machine, the tenure may end before the node reads the order.
        was_taken = any(message.get(112) == "taken" for message in responses)
        outcomes = [message.get(25016, "placed") for message in responses if message.get(11) == "during"]
        assert outcomes in (["-1007"], ["-1001"], ["placed"]) or not (outcomes or was_taken)
