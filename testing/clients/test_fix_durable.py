"""The rules of durable sessions, message by message, against one process. durable_session_test.cc covers time, a full ring and a failing history."""

import random
import threading
import time

import pytest
from exchange import wait_until
from fix_client import limit_order, timestamp
from fix_exchange import FixExchange

BUY, SELL = 1, 2
SLOW_HEARTBEATS = {108: 60}


@pytest.fixture(scope="module")
def venue():
    with FixExchange("--auth") as exchange:
        yield exchange


@pytest.fixture
def client(venue):
    session = venue.session(venue.new_account(), SLOW_HEARTBEATS)
    yield session
    venue.session(session.keys, {8013: "Y"}).logout()  # empties the book for the next test


def bid(client_id, price=50000):
    return limit_order(client_id, BUY, "0.01", price)


def naming(client_id):
    return {11: client_id, 55: "BTCUSDT", 54: BUY}


def cancel(client_id):
    return naming(f"{client_id}-x") | {41: client_id, 60: timestamp()}


def resent(age_s=0):
    return {43: "Y", 122: timestamp(-age_s)}


def place(client, client_id):
    client.send("D", bid(client_id))
    return client.expect("8", {11: client_id, 150: 0})


def hit(venue):
    venue.rest("taker").signed("POST", "/api/v3/order", symbol="BTCUSDT", side="SELL", type="MARKET", quantity="0.01")


def orders_of(venue, client):
    return [order["clientOrderId"] for order in venue.rest(client.keys).signed("GET", "/api/v3/allOrders", symbol="BTCUSDT")]


def log_on_again(venue, client, fields=None):
    """Returns the response to the Logon, or None."""
    time.sleep(0.002)  # a port accepts each signature once
    client.connect(venue.fix_address)
    client.send_logon(SLOW_HEARTBEATS | (fields or {}))
    return client.receive()


def body_of(message):
    return [field for field in message.fields if field[0] not in (9, 10, 43, 52, 122)]


def assert_consecutive(messages, number):
    for message in messages:
        assert message.number == number, message
        number = int(message.get(36, number + 1))


def test_a_filled_order_that_returns_is_not_executed_again(venue, client):
    place(client, "once")
    hit(venue)
    client.expect("8", {39: 2})
    client.logout()
    log_on_again(venue, client).check("A")
    client.send("D", bid("once"), resent() | {34: 2})
    assert client.sync() == []
    assert orders_of(venue, client) == ["once"]


def test_a_fill_without_a_connection_has_a_number_and_is_resent(venue, client):
    place(client, "resting")
    missed = client.logout()[-1].number + 1
    hit(venue)
    assert log_on_again(venue, client).number == missed + 1
    client.send("2", {7: missed, 16: 0})
    fill = client.expect("8", {34: missed, 43: "Y", 150: "F", 11: "resting"})
    assert fill[122] == fill[60] <= fill[52]


def test_one_gap_fill_covers_a_run_of_deposits(venue, client):
    for _ in range(3):
        venue.rest("admin").signed("POST", "/admin/v1/deposit", accountId=client.keys["accountId"], asset="BTC", amount=1, source=1000, number=next(venue.deposits))
    assert place(client, "after").number == 5
    client.received[-2].check("4", {34: 2, 36: 5, 123: "Y"})
    client.send("2", {7: 1, 16: 0})
    client.receive().check("4", {34: 1, 36: 5})
    client.receive().check("8", {34: 5, 43: "Y"})


def test_after_a_crash_every_kind_of_response_is_resent_unchanged():
    with FixExchange() as exchange:
        client = exchange.session("maker", SLOW_HEARTBEATS | {8013: "Y"})
        place(client, "filled")
        hit(exchange)
        for request in [("D", bid("open")), ("D", bid("open")), ("D", bid("odd") | {55: "NOPE"}), ("D", bid("bad") | {54: None}), ("F", cancel("none")),
                        ("H", naming("open")), ("H", naming("filled")), ("AF", {584: "all", 585: 7}), ("B", {148: "news"}), ("q", {11: "q", 530: 7}),
                        ("D", bid("left"))]:
            client.send(*request)
        client.sync()
        live = [message for message in client.received if message.type not in "A04"]
        assert {message.type for message in live} == set("839jr")

        exchange.crash_and_restart()
        log_on_again(exchange, client).check("A")
        client.send("2", {7: 1, 16: 0})
        *again, canceled = client.sync()
        assert list(map(body_of, again)) == list(map(body_of, live))
        canceled.check("8", {150: 4, 11: "left", 43: "Y"})


def test_live_messages_wait_for_resends_of_many_windows(client):
    count = 3000
    requests = [client.encode("D", bid(f"o{i}") | {59: 3}) for i in range(count)]
    requests += [client.encode("2", {7: 2, 16: 0}), client.encode("D", bid("between")), client.encode("2", {7: 2, 16: 11}), client.encode("5")]
    threading.Thread(target=client.send_raw, args=[b"".join(requests)]).start()
    messages = client.until_closed()
    live = [message for message in messages if 43 not in message]
    assert_consecutive(live, 2)
    *reports, between, logout = live
    assert len(reports) >= count
    assert list(map(body_of, messages)) == list(map(body_of, [*reports, *reports, between, *reports[:10], logout]))


@pytest.mark.parametrize(("message_type", "fields", "tag"), [("2", {7: 0, 16: 0}, 7), ("2", {7: 5, 16: 4}, 16), ("1", {112: "x" * 129}, 112), ("4", {123: "Y", 36: 2}, 36)])
def test_a_value_out_of_range_is_rejected_and_counted(client, message_type, fields, tag):
    client.send(message_type, fields)
    client.expect("3", {45: 2, 371: tag, 373: 5})
    assert client.sync() == []


def test_a_resend_ends_at_the_newest_message(client):
    client.send("2", {7: 9, 16: 0})
    client.send("2", {7: 1, 16: 999999})
    client.receive().check("4", {34: 1, 36: 2})
    assert place(client, "next").number == 2


def test_a_logon_above_the_expected_number_recovers_the_lost_order(venue, client):
    client.logout()
    client.next_out += 1
    log_on_again(venue, client).check("A")
    client.receive().check("2", {7: 3, 16: 0})
    client.send("D", bid("later"))
    client.send("H", naming("lost"))
    client.send("D", bid("lost"), resent() | {34: 3})
    assert [report[11] for report in client.sync()] == ["lost", "later", "lost"]


def test_old_orders_are_stale_but_old_cancels_run(client):
    place(client, "a")
    client.send("D", bid("b"), resent(6))
    client.expect("8", {11: "b", 150: 8, 103: 8})
    client.send("G", bid("c", 49000) | {41: "a"}, resent(6))
    client.expect("9", {11: "c", 434: 2})
    client.send("F", cancel("a"), resent(3600))
    client.expect("8", {41: "a", 150: 4})


def test_a_second_connection_learns_the_reason_only_with_a_reset_flag(venue, client):
    other = venue.connect(client.keys, sender=client.sender)
    assert log_on_again(venue, other) is None
    other.next_out = 1
    assert "already connected" in log_on_again(venue, other, {141: "Y"}).check("5")[58]
    assert place(client, "undisturbed").number == 2


def test_no_logout_until_the_test_request_has_its_response(venue, client):
    client.logout()
    log_on_again(venue, client).check("A")
    assert [message.type for message in client.logout()] == ["1"]

    log_on_again(venue, client).check("A")
    first = client.receive().check("1")
    client.send("2", {7: 3, 16: 0})
    client.receive().check("4", {34: 3, 36: first.number + 1})
    client.send("0", {112: client.receive().check("1")[112]})
    assert [message.type for message in client.logout()] == ["5"]


def test_after_a_logon_that_is_too_low_only_a_reset_helps(venue, client):
    client.logout()
    client.next_out = 2
    assert "expecting 3 but received 2" in log_on_again(venue, client).check("5", {34: 3})[58]
    assert client.until_closed() == []
    assert "needs a reset" in log_on_again(venue, client).check("5")[58]
    client.next_out = 1
    log_on_again(venue, client).check("A", {34: 1, 141: None})
    assert place(client, "again").number == 2


@pytest.mark.parametrize("wrong", ["secret", "account"])
def test_a_reset_within_a_session_needs_its_key(venue, client, wrong):
    keys = client.keys
    client.keys = keys | {"apiSecret": "wrong"} if wrong == "secret" else venue.keys_of("taker")
    time.sleep(0.002)
    client.send_logon({141: "Y"}, {34: 1})
    assert [message.type for message in client.until_closed()] == ["5"]
    client.keys = keys
    log_on_again(venue, client).check("A", {34: 3})


@pytest.mark.parametrize(("header", "types"), [({49: "other"}, "35"), ({56: "other"}, "35"), ({34: None}, "5"), ({34: "9" * 30}, "5")])
def test_a_wrong_header_ends_the_session_and_places_nothing(venue, client, header, types):
    client.send("D", bid("never"), header)
    assert "".join(message.type for message in client.until_closed()) == types
    assert orders_of(venue, client) == []


def test_only_a_session_that_asked_for_it_cancels_on_disconnect(venue, client):
    place(client, "resting")
    venue.session(client.keys).logout()
    assert client.sync() == []
    venue.session(client.keys, {8013: "Y"}).close()
    client.expect("8", {150: 4, 11: "resting"})


def test_a_client_that_leaves_before_the_response_to_its_logon_can_return(venue, client):
    client.logout()
    client.connect()
    client.send_logon()
    client.close()
    time.sleep(0.1)

    def resets():
        client.next_out = 1
        return log_on_again(venue, client) is not None

    wait_until(resets)


def test_a_possible_resend_is_ignored_if_its_id_is_known(venue, client):
    place(client, "filled")
    hit(venue)
    client.expect("8", {150: "F"})
    place(client, "renamed")
    client.send("G", bid("new-name", 49000) | {41: "renamed"})
    client.send("D", bid("refused") | {38: 100})
    assert [report[150] for report in client.sync()] == ["5", "8"]
    client.logout()
    log_on_again(venue, client).check("A")
    repeats = ["in-flight", "filled", "renamed", "refused", "unknown"]
    client.send_raw(client.encode("D", bid("in-flight")) + b"".join(client.encode("D", bid(name), {97: "Y"}) for name in repeats))
    assert [(report[11], report[150]) for report in client.sync()] == [("in-flight", "0"), ("unknown", "0")]


def test_a_status_follows_the_requests_before_it(client):
    requests = [("H", naming("a")), ("D", bid("a")), ("H", naming("a")), ("F", cancel("a")), ("H", naming("a"))]
    client.send_raw(b"".join(client.encode(*request) for request in requests))
    reports = client.sync()
    assert [report[150] + report[39] for report in reports] == ["I8", "00", "I0", "44", "I4"]
    client.send("H", naming("any") | {37: reports[1][37]})
    client.expect("8", {150: "I", 39: 4})
    assert [message.number for message in client.received] == list(range(1, 9))


@pytest.mark.parametrize("seed", range(3))
def test_shuffled_and_repeated_messages_each_have_one_response_in_order(client, seed):
    chance = random.Random(seed)
    names = [f"n{number}" for number in range(2, 150)]
    messages = []
    for name in names:
        message_type, fields, header = chance.choice([("D", bid(name), {}), ("D", bid(name), {97: "Y"}), ("D", bid(name) | {54: None}, {}),
                                                      ("H", naming(name), {}), ("1", {112: name}, {})])
        messages += [client.encode(message_type, fields, resent() | header)] * chance.randint(1, 3)
    chance.shuffle(messages)
    client.send_raw(b"".join(messages))
    responses = [message for message in client.sync() if message.type != "2"]
    assert [message.get(11) or message.get(112) or f"n{message[45]}" for message in responses] == names
    assert_consecutive(client.received, 1)
