"""Order lists with third-party clients: a position protected by both a take-profit and a stop-loss."""

import asyncio

import pytest
from binance import BinanceSocketManager
from binance.exceptions import BinanceAPIException
from exchange import wait_until

SYMBOL = "BTCUSDT"


@pytest.fixture
def market(exchange):
    """A maker and a trader, and a last price of 62,000."""
    maker, trader = exchange.python_binance("maker"), exchange.python_binance("taker")
    buy(maker, trader, "62000")
    yield maker, trader
    for client in (maker, trader):
        if client.get_open_orders(symbol=SYMBOL):
            client._delete("openOrders", True, data={"symbol": SYMBOL})


def buy(maker, trader, price):
    maker.order_limit_sell(symbol=SYMBOL, quantity="0.1", price=price)
    return trader.create_order(symbol=SYMBOL, side="BUY", type="LIMIT", timeInForce="IOC", quantity="0.1", price=price)


def status(client, order_id):
    return client.get_order(symbol=SYMBOL, orderId=order_id)["status"]


def oco(client, **more):
    return client.create_oco_order(symbol=SYMBOL, side="SELL", quantity="0.1", aboveType="LIMIT_MAKER", abovePrice="65000",
                                   belowType="STOP_LOSS", belowStopPrice="60000", **more)


def test_an_oco_protects_a_position_from_both_sides(market):
    maker, trader = market
    placed = oco(trader, listClientOrderId="both-sides")
    loss, profit = (order["orderId"] for order in placed["orders"])
    assert [order["status"] for order in placed["orderReports"]] == ["NEW", "NEW"]
    assert {order["orderListId"] for order in trader.get_open_orders(symbol=SYMBOL)} == {placed["orderListId"]}
    assert trader.v3_get_all_order_list()[-1]["listClientOrderId"] == "both-sides"
    maker.order_limit_buy(symbol=SYMBOL, quantity="0.1", price="65000")
    wait_until(lambda: status(trader, profit) == "FILLED")
    assert status(trader, loss) == "EXPIRED"
    assert trader.v3_get_order_list(orderListId=placed["orderListId"])["listOrderStatus"] == "ALL_DONE"
    assert trader.get_my_trades(symbol=SYMBOL, orderId=profit)[0]["orderListId"] == placed["orderListId"]


def test_cancelling_one_order_cancels_the_list(market):
    _, trader = market
    placed = oco(trader)
    loss, profit = (order["orderId"] for order in placed["orders"])
    assert trader.cancel_order(symbol=SYMBOL, orderId=profit)["orderListId"] == placed["orderListId"]
    assert status(trader, loss) == "CANCELED"
    with pytest.raises(BinanceAPIException) as gone:
        trader.v3_delete_order_list(symbol=SYMBOL, orderListId=placed["orderListId"])
    assert gone.value.code == -2011


async def test_the_stream_reports_the_list(exchange, market):
    maker, trader = market
    client = await exchange.async_python_binance("taker")
    events = []
    async with BinanceSocketManager(client).user_socket() as stream:
        placed = await asyncio.to_thread(oco, trader)
        await asyncio.to_thread(trader.v3_delete_order_list, symbol=SYMBOL, orderListId=placed["orderListId"])
        while sum(event["e"] == "listStatus" for event in events) < 2:
            message = await asyncio.wait_for(stream.recv(), 10)
            events.append(message.get("event", message))
    started, finished = (event for event in events if event["e"] == "listStatus")
    assert (started["g"], started["c"], started["l"], finished["L"]) == (placed["orderListId"], "OCO", "EXEC_STARTED", "ALL_DONE")
    assert {event["g"] for event in events if event["e"] == "executionReport"} == {placed["orderListId"]}
    await client.close_connection()


def test_orders_keep_their_strategy_labels(market):
    maker, trader = market

    def labels(order):
        return order.get("strategyId"), order.get("strategyType")

    placed = oco(trader, aboveStrategyId=2**62, belowStrategyId=7, belowStrategyType=1_000_001)
    expected = [(7, 1_000_001), (2**62, None)]
    assert [labels(order) for order in placed["orderReports"]] == expected
    assert [labels(order) for order in trader.get_open_orders(symbol=SYMBOL)] == expected
    maker.order_limit_sell(symbol=SYMBOL, quantity="0.1", price="62000")
    bought = trader.create_order(symbol=SYMBOL, side="BUY", type="MARKET", quoteOrderQty="6200", strategyId=8, strategyType=1_000_002)
    assert (bought["status"], labels(bought)) == ("FILLED", (8, 1_000_002))
    assert labels(trader.get_order(symbol=SYMBOL, orderId=bought["orderId"])) == (8, 1_000_002)


@pytest.mark.parametrize("label", ["grid-1", "7a", -1, 2**64])
def test_a_strategy_label_that_is_not_a_valid_integer_is_dropped(market, label):
    _, trader = market
    single = trader.create_order(symbol=SYMBOL, side="BUY", type="LIMIT", timeInForce="IOC", price="59000", quantity="0.01", strategyId=label, strategyType=label)
    for order in (single, *oco(trader, aboveStrategyId=label, belowStrategyType=label)["orderReports"]):
        assert not {"strategyId", "strategyType"} & order.keys()
