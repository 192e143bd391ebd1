"""Cancel on disconnect on both direct ports. order_guards_test.cc covers migrations."""

import contextlib
import time

import pytest
from binary_client import SAMPLES, BinaryClient, template_of
from cluster import MEMBERS
from exchange import wait_until
from fix_client import limit_order
from fix_exchange import FixCluster, FixExchange
from rest import Rest

ACCOUNT, CONNECTION = 1, 2
DISCONNECT = 9  # an EndReason
OWN_ORDERS = {8013: "Y", 20004: "Y"}


@pytest.fixture
def venue():
    with FixExchange() as exchange:
        rest_of(exchange).signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="GTC", quantity="0.01", price=40000,
                                 newClientOrderId="rest")
        yield exchange


def rest_of(venue):
    return Rest(venue.address, venue.keys_of("maker"))


def await_orders(venue, *client_ids):
    wait_until(lambda: tuple(order["clientOrderId"] for order in rest_of(venue).signed("GET", "/api/v3/openOrders", symbol="BTCUSDT")) == client_ids)


def quote(client):
    return template_of(client.ask(SAMPLES["NewOrder"].encode(quantity=1000))[-1]) == SAMPLES["ExecutionReport"].template


def quoting(venue, scope):
    client = BinaryClient(venue.binary_address, venue.keys_of("maker"), scope)
    assert quote(client)
    return client


def test_each_connection_takes_only_its_own_orders(venue):
    first, second = (venue.session(logon=OWN_ORDERS) for _ in range(2))
    first.send("D", limit_order("first", 1, "0.01", 41000))
    second.expect("8", {150: 0})
    second.send("D", limit_order("second", 1, "0.01", 41000))
    second.expect("8", {150: 0})
    with quoting(venue, CONNECTION):
        first.close()
        await_orders(venue, "rest", "second", "my-order-1")
    await_orders(venue, "rest", "second")
    second.close()
    await_orders(venue, "rest")


def test_a_restart_cancels_without_any_further_command(venue):
    for scope, left in ((CONNECTION, ["rest"]), (ACCOUNT, [])):
        with quoting(venue, scope):
            venue.crash_and_restart()
            await_orders(venue, *left)


def test_a_reset_keeps_the_scope_and_the_orders_of_its_connection(venue):
    client = venue.session(logon=OWN_ORDERS)
    client.send("D", limit_order("quote", 1, "0.01", 41000))
    client.expect("8", {150: 0})
    client.next_out = 1
    time.sleep(0.002)  # each Logon needs a new SendingTime
    client.send_logon(OWN_ORDERS | {141: "Y"})
    client.receive().check("A")
    await_orders(venue, "rest", "quote")
    time.sleep(0.002)  # each Logon needs a new SendingTime
    client.send_logon({141: "Y"}, {34: 1})
    assert "20004" in client.until_closed()[-1][58]
    await_orders(venue, "rest")


def await_cancel(client):
    report = SAMPLES["ExecutionReport"]
    wait_until(lambda: template_of(frame := client.receive()) == report.template and report.read(frame, "endReason") == DISCONNECT)


def test_a_failover_cancels_and_a_connection_to_a_follower_protects_later_orders():
    with FixCluster() as cluster, contextlib.ExitStack() as stack:
        wait_until(lambda: all(map(cluster.serves, MEMBERS)))
        clients = {member: stack.enter_context(BinaryClient(f"127.0.0.1:{cluster.http[member] + 1}", cluster.keys["maker"], CONNECTION)) for member in MEMBERS}
        for client in clients.values():
            client.keep_alive()

        def quote_at_leader():
            tried = []
            wait_until(lambda: tried.append(cluster.await_leader()) or quote(clients[tried[-1]]))
            return tried[-1]

        cluster.kill(leader := quote_at_leader())
        del clients[leader]
        for client in clients.values():
            await_cancel(client)
        clients.pop(quote_at_leader()).socket.sendall(SAMPLES["Logout"].encode())
        await_cancel(*clients.values())
