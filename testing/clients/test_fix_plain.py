"""The plain FIX session layer in both dialects, on the market port."""

import pytest
from fix_client import limit_order, timestamp
from fix_exchange import FixExchange

BOOK = [(262, "book"), (263, 1), (264, 5), (267, 2), (269, 0), (269, 1), (146, 1), (55, "BTCUSDT")]
both_dialects = pytest.mark.parametrize("binance", [False, True])


@pytest.fixture(scope="module")
def exchange():
    with FixExchange() as running:
        yield running


def resent(number):
    return {34: number, 43: "Y", 122: timestamp(-1)}


def last_types(client):
    return [message.type for message in client.until_closed()]


@both_dialects
def test_each_connection_counts_from_one(exchange, binance):
    for _ in range(2):
        client = exchange.connect(market=True, binance=binance, sender="SAME")
        reply = client.logon({141: "Y"}).check("A", {34: 1, 108: 30, 141: None if binance else "Y"})
        assert len(reply.get(25037, "")) == (36 if binance else 0)
        assert client.sync() == []
        [logout] = client.logout()
        logout.check("5", {34: 3, 58: "Logout acknowledgment."})


def test_a_silent_client_gets_a_test_request_and_then_a_logout(exchange):
    assert last_types(exchange.session(market=True, logon={108: 1}))[-2:] == ["1", "5"]


@both_dialects
def test_a_rejected_message_uses_its_number_and_the_session_goes_on(exchange, binance):
    client = exchange.session(market=True, binance=binance)
    client.send("1")
    client.expect("3", {45: 2, 371: 112, 372: 1, 373: 1, 25016: -1102 if binance else None})
    client.send_logon()
    client.expect("3", {45: 3, 25016: -1176 if binance else None})
    client.send("D", limit_order("order", 1, 1, 100) | ({60: None} if binance else {}))
    client.expect(*(("3", {25016: -1187}) if binance else ("j", {45: 4, 372: "D", 380: 3})))
    for of_other_dialect in [("2", {7: 1, 16: 0}), ("4", {36: 99}), ("j", {372: "W", 380: 0})] if binance else [("XLQ", {6136: "limits"})]:
        client.send(*of_other_dialect)
        client.expect("3", {372: of_other_dialect[0]})
    assert client.sync() == []


@both_dialects
@pytest.mark.parametrize("header, types", [({34: 1}, "5"), ({34: None}, "5"), ({34: -2}, "5"), ({49: "OTHER"}, "35"), ({56: "OTHER"}, "35")])
def test_a_wrong_header_ends_the_session(exchange, binance, header, types):
    client = exchange.session(market=True, binance=binance)
    client.send("V", BOOK, header)
    assert last_types(client) == list(types)


@both_dialects
def test_a_garbled_message_uses_no_number(exchange, binance):
    client = exchange.session(market=True, binance=binance)
    client.send_raw(client.encode("V", BOOK, {34: 2}).replace(b"book", b"look"))
    assert [message[25016] for message in client.sync()] == (["-1177"] if binance else [])


def test_a_gap_ends_a_session_of_binances_dialect(exchange):
    client = exchange.session(market=True, binance=True)
    client.send("0", header={34: 3})
    [logout] = client.until_closed()
    assert "Expected: '2'" in logout[58]


def test_binances_dialect_checks_the_age_only_with_a_receive_window(exchange):
    client = exchange.session(market=True, binance=True)
    for offset_s, window, code in [(-500, None, None), (-6, "59999.999", None), (-6, 5000, "-1021"), (100, 5000, "-1021"), (0, 60001, "-1130")]:
        client.send("0", header={52: timestamp(offset_s), 25000: window})
        assert [message[25016] for message in client.sync()] == ([code] if code else [])


@pytest.mark.parametrize("offset_s", [-200, 200])
def test_a_wrong_clock_ends_a_standard_session(exchange, offset_s):
    client = exchange.session(market=True)
    client.send("0", header={52: timestamp(offset_s)})
    client.expect("3", {373: 10})
    assert last_types(client) == ["5"]


def test_a_standard_session_asks_once_for_a_gap_and_ignores_duplicates(exchange):
    client = exchange.session(market=True)
    client.next_out = 4
    client.send("V", BOOK)
    client.send("0")
    client.expect("2", {7: 2, 16: 0})
    client.send("4", {123: "Y", 36: 4}, resent(2))
    client.send("V", BOOK, resent(4))
    client.send("V", BOOK, resent(4))
    client.send("4", {123: "Y", 36: 6}, resent(5))
    assert [message.type for message in client.sync()] == ["W"]


def test_a_sequence_reset_only_moves_forward(exchange):
    client = exchange.session(market=True)
    client.send("4", {36: 50}, {34: 0})
    client.send("4", {36: 49}, {34: 0})
    client.expect("3", {371: 36, 373: 5})
    client.next_out = 50
    assert client.sync() == []


def test_a_resend_request_gets_a_gap_fill_and_new_snapshots(exchange):
    client = exchange.session(market=True)
    client.send("V", BOOK)
    client.expect("W", {34: 2})
    client.send("2", {7: 2, 16: 0})
    client.expect("4", {34: 2, 43: "Y", 123: "Y", 36: 3})
    client.expect("W", {34: 3, 43: None})
    for first, last in [(0, 0), (99, 0), (3, 2)]:
        client.send("2", {7: first, 16: last})
        client.expect("3")
    client.send("2", {7: 1, 16: 1}, {34: 40})
    client.expect("4", {34: 1, 36: 2})
    client.expect("W")
    client.expect("2", {7: client.next_out})
