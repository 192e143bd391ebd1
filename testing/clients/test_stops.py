"""Conditional orders: the ccxt calls that freqtrade uses to protect a position, and python-binance."""

import ccxt
import pytest
from exchange import wait_until

SYMBOL = "BTC/USDT"


@pytest.fixture
async def market(exchange):
    """A maker and a trader, and a last price of 62,000."""
    maker, trader = exchange.ccxt("maker"), exchange.ccxt("taker")
    await trade_at(maker, trader, 62000)
    yield maker, trader
    for client in (maker, trader):
        if await client.fetch_open_orders(SYMBOL):
            await client.cancel_all_orders(SYMBOL)
        await client.close()


async def trade_at(maker, trader, price):
    await maker.create_order(SYMBOL, "limit", "buy", 0.01, price)
    sold = await trader.create_order(SYMBOL, "limit", "sell", 0.01, price, {"timeInForce": "IOC"})
    assert sold["average"] == price


async def test_a_stop_sells_when_the_price_falls(market):
    maker, trader = market
    stop = await trader.create_order(SYMBOL, "stop_loss_limit", "sell", 0.2, 59400, {"stopPrice": 60000})
    untriggered = await trader.fetch_order(stop["id"], SYMBOL)
    assert (untriggered["status"], untriggered["filled"], untriggered["triggerPrice"], untriggered["price"]) == ("open", 0, 60000, 59400)
    assert untriggered["info"]["isWorking"] is False and untriggered["info"]["workingTime"] == -1
    assert stop["id"] in [order["id"] for order in await trader.fetch_open_orders(SYMBOL)]

    await maker.create_order(SYMBOL, "limit", "buy", 1, 59500)
    await trade_at(maker, trader, 60001)
    assert (await trader.fetch_order(stop["id"], SYMBOL))["filled"] == 0
    await trade_at(maker, trader, 60000)
    sold = await trader.fetch_order(stop["id"], SYMBOL)
    assert (sold["status"], sold["filled"], sold["average"]) == ("closed", 0.2, 59500)
    assert sum(trade["amount"] for trade in await trader.fetch_my_trades(SYMBOL, params={"orderId": stop["id"]})) == pytest.approx(0.2)


async def test_a_market_stop_trades_across_a_gap_and_never_rests(market):
    maker, trader = market
    stop = await trader.create_order(SYMBOL, "market", "sell", 0.3, None, {"stopLossPrice": 60000})
    await maker.create_order(SYMBOL, "limit", "buy", 0.1, 56500)  # more than 5 % below the trigger
    await trade_at(maker, trader, 59000)
    sold = await trader.fetch_order(stop["id"], SYMBOL)
    assert (sold["status"], sold["filled"], sold["average"]) == ("expired", 0.1, 56500)
    assert (await trader.fetch_order_book(SYMBOL))["asks"] == []


async def test_ccxt_unified_trigger_parameters(market):
    maker, trader = market
    profit = await trader.create_order(SYMBOL, "market", "sell", 0.1, None, {"takeProfitPrice": 65000})
    assert (await trader.fetch_order(profit["id"], SYMBOL))["info"]["type"] == "TAKE_PROFIT"
    with pytest.raises(ccxt.OrderImmediatelyFillable):
        await trader.create_order(SYMBOL, "limit", "sell", 0.1, 62000, {"stopLossPrice": 63000})
    cancelled = await trader.cancel_order(profit["id"], SYMBOL)
    assert cancelled["status"] == "canceled" and cancelled["triggerPrice"] == 65000


async def test_a_stop_trails_the_price(market):
    maker, trader = market
    stop = await trader.create_order(SYMBOL, "market", "sell", 0.1, None, {"trailingPercent": 1, "stopLossOrTakeProfit": "stopLoss"})
    await maker.create_order(SYMBOL, "limit", "buy", 1, 61000)
    for price in (64000, 63361):  # 1 % below the high is 63,360
        await trade_at(maker, trader, price)
        assert (await trader.fetch_order(stop["id"], SYMBOL))["filled"] == 0
    await trade_at(maker, trader, 63360)
    sold = await trader.fetch_order(stop["id"], SYMBOL)
    assert (sold["status"], sold["average"], sold["info"]["trailingDelta"]) == ("closed", 61000, 100)


async def test_python_binance(market, exchange):
    maker, trader = market
    client = exchange.python_binance("taker")
    stop = client.create_order(symbol="BTCUSDT", side="BUY", type="STOP_LOSS", quantity="0.1", stopPrice="62100")
    assert set(stop) == {"symbol", "orderId", "orderListId", "clientOrderId", "transactTime"}
    await maker.create_order(SYMBOL, "limit", "sell", 0.2, 62100)
    client.order_limit_buy(symbol="BTCUSDT", quantity="0.05", price="62100")
    wait_until(lambda: client.get_order(symbol="BTCUSDT", orderId=stop["orderId"])["status"] == "FILLED")
    order = client.get_order(symbol="BTCUSDT", orderId=stop["orderId"])
    assert order["isWorking"] and order["workingTime"] >= order["time"] and order["stopPrice"] == "62100.00000000"
