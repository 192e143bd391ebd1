"""Cancel on disconnect on both direct ports. order_guards_test.cc covers migrations."""

import pytest
from binary_client import SAMPLES, BinaryClient, template_of
from exchange import wait_until
from fix_client import limit_order
from fix_exchange import FixExchange
from rest import Rest

ACCOUNT, CONNECTION = 1, 2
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


def quoting(venue, scope):
    client = BinaryClient(venue.binary_address, venue.keys_of("maker"), scope)
    assert template_of(client.ask(SAMPLES["NewOrder"].encode(quantity=1000))[-1]) == SAMPLES["ExecutionReport"].template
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
