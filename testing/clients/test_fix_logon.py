"""The Logon's standard tags, resets on a live connection, and the places of sessions."""

import pytest
from fix_client import limit_order, logon_signature, logon_timestamp
from fix_exchange import FixExchange

BOOK = [(262, "book"), (263, 1), (264, 0), (265, 1), (267, 2), (269, 0), (269, 1), (146, 1), (55, "ETHUSDT")]


@pytest.fixture(scope="module")
def exchange(tmp_path_factory):
    settings = tmp_path_factory.mktemp("fix") / "exchange.toml"
    settings.write_text("[customers]\nsessions = 64\n")
    with FixExchange("--auth", "--config", str(settings)) as running:
        yield running


def buy(client, *ids):
    for client_id in ids:
        client.send("D", limit_order(client_id, 1, 0.01, 50_000))
    return client.sync()


def refusal(client, fields=None, header=None):
    client.connect()
    client.send_logon(fields, header)
    [logout] = client.until_closed()
    return logout.check("5")[58]


def test_next_expected_number_replaces_both_resend_requests(exchange):
    account = exchange.new_account()
    client = exchange.connect(account)
    client.logon({789: 1}).check("A", {34: 1, 789: 2})
    client.logout()
    buy(exchange.session(account), "a", "b")
    client.next_out = 4  # message 3 was lost
    client.connect()
    client.logon({789: 3}).check("A", {34: 5, 789: 3})
    client.receive().check("8", {34: 3, 11: "a", 43: "Y"})
    client.receive().check("8", {34: 4, 11: "b", 43: "Y"})
    client.receive().check("4", {34: 5, 36: 6, 123: "Y"})
    client.send("D", limit_order("lost", 1, 0.01, 50_000), {34: 3, 43: "Y", 122: logon_timestamp()})
    [report] = client.sync()
    report.check("8", {11: "lost", 150: 0})


def test_after_a_next_expected_number_that_is_too_high_only_a_reset_helps(exchange):
    client = exchange.session()
    client.logout()
    assert "(789) too high, expecting at most 3" in refusal(client, {789: 5})
    assert "needs a reset" in refusal(client, {789: 4})


@pytest.mark.parametrize("fields", [{789: 0}, {789: 3}, {383: 2047}, {464: "Y"}, {384: 1, 372: "W", 385: "R"}, {20003: "Y"}])
def test_a_tag_that_cannot_have_its_effect_is_refused_by_name(exchange, fields):
    assert f"({next(iter(fields))})" in refusal(exchange.connect(), fields)


@pytest.mark.parametrize("market", [False, True])
def test_standard_tags_are_accepted(exchange, market):
    exchange.connect(market=market).logon({789: 1, 383: 2048, 384: 1, 372: "8", 385: "R", 464: "N"}).check("A", {789: 2})


def test_the_market_port_gives_every_reason(exchange):
    assert "must be 1" in refusal(exchange.connect(market=True), header={34: 2})


def test_a_snapshot_follows_a_reset_unless_it_exceeds_max_message_size(exchange):
    trader, client = exchange.session(), exchange.session(market=True)
    client.send("V", BOOK)
    client.expect("W")
    for level in range(120):
        trader.send("D", limit_order(f"level{level}", 1, 0.01, 1000 + level, "ETHUSDT"))
    while "1119" not in client.expect("X").all(270):
        pass
    client.logon({141: "Y"}, {34: 1})
    client.expect("W", {34: 2, 268: 120})
    client.logon({141: "Y", 383: 2048}, {34: 1})
    assert "(383)" in client.expect("5", {34: 2})[58]


@pytest.mark.parametrize("market", [False, True])
def test_a_reset_may_be_signed_before_it_is_renumbered(exchange, market):
    client = exchange.session(market=market)

    def send_reset(signed_number):
        now = logon_timestamp()
        client.send_logon({141: "Y", 96: logon_signature(client.keys, client.sender, client.target, signed_number, now)}, {34: 1, 52: now})
        return now

    signed_at = send_reset(2)
    client.expect("A", {34: 1, 141: "Y"})
    send_reset(3)
    assert "signature" in client.until_closed()[-1][58]
    client.connect()
    client.send_logon(header={34: 2, 52: signed_at})  # the reset's signature would be right for this Logon
    assert "A" not in [message.type for message in client.until_closed()]
    client.connect()
    send_reset(2)
    assert "signature" in client.expect("5")[58]


def test_a_reset_amid_orders_loses_no_report_and_cancels_nothing(exchange):
    account = exchange.new_account()
    client, other, ids = exchange.session(account, {8013: "Y"}), exchange.session(account), [f"o{i}" for i in range(40)]
    for client_id in ids:
        other.send("D", limit_order(client_id, 1, 0.01, 50_000))
        if client_id == "o20":
            client.send_logon({141: "Y", 8013: "Y"}, {34: 1})
    other.sync()
    messages = client.sync()
    assert [message[11] for message in messages if message.type == "8"] == ids
    before = [message.type for message in messages].index("A")
    assert [message.number for message in messages] == [*range(2, before + 2), *range(1, 42 - before)]


def test_drop_copies_replace_only_idle_drop_copies(exchange):
    account = exchange.new_account()
    reader = exchange.new_key(account, permissions=["READ"])
    desk, first = exchange.session(account), exchange.session(reader)
    desk.logout()
    first.logout()
    copies = [exchange.session(reader) for _ in range(16)]
    assert "too many sessions" in refusal(exchange.connect(reader))
    desk.connect()
    desk.logon().check("A", {34: 3})
    exchange.session(account)
    copies[0].logout()
    assert "cannot be resent" in refusal(first)
    first.connect()
    first.logon(header={34: 1})


def test_connected_drop_copies_leave_a_connection_for_order_entry(exchange):
    for _ in range(64):
        exchange.session("taker", {9406: "Y"}, binance=True)
    assert "Too many sessions" in refusal(exchange.connect("taker"), {9406: "Y"})
    assert buy(exchange.session("taker"), "in")[0][150] == "0"
