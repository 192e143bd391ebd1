"""freqtrade, unchanged, in live spot and futures mode: the bot buys, places its stop on the exchange, and the stop sells when the price falls.
Its DelistFilter drops a market whose delisting is announced."""

import time

import pytest
from exchange import Exchange, wait_until
from freqtrade_bot import FREQTRADE, PAIR, PERPETUAL, Bot, futures_bot
from futures import Market
from rest import Rest

SYMBOL = "BTCUSDT"


@pytest.fixture
def exchange():
    running = Exchange()
    yield running
    assert running.stop() == 0


@pytest.mark.skipif(not FREQTRADE.exists(), reason="freqtrade is not installed")
def test_a_spot_stop_on_the_exchange_sells_when_the_price_falls(exchange):
    maker, trader = exchange.python_binance("maker"), exchange.python_binance("taker")
    maker.order_limit_sell(symbol=SYMBOL, quantity="1", price="60000")
    maker.order_limit_buy(symbol=SYMBOL, quantity="1", price="59900")
    Rest(exchange.address, exchange.keys["admin"]).signed("PUT", "/admin/v1/symbol/delisting", symbol="ETHUSDT", delistTime=4_000_000_000_000)
    pairlists = [{"method": "StaticPairList"}, {"method": "DelistFilter"}]
    with Bot(exchange, "taker", pairlists=pairlists, exchange={"pair_whitelist": [PAIR, "ETH/USDT"]}) as bot:
        wait_until(lambda: bot.request("GET", "whitelist")["whitelist"] == [PAIR])
        bot.request("POST", "forceenter", pair=PAIR, side="long")
        wait_until(lambda: trader.get_open_orders(symbol=SYMBOL))
        (stop,) = trader.get_open_orders(symbol=SYMBOL)
        assert (stop["type"], stop["side"], stop["isWorking"], float(stop["stopPrice"])) == ("STOP_LOSS_LIMIT", "SELL", False, 57000)

        maker.order_limit_buy(symbol=SYMBOL, quantity="1", price="57000")
        maker.order_limit_sell(symbol=SYMBOL, quantity="2", price="57000")  # through both bids
        maker.order_limit_buy(symbol=SYMBOL, quantity="1", price="56900")
        wait_until(lambda: trader.get_order(symbol=SYMBOL, orderId=stop["orderId"])["status"] == "FILLED")
        wait_until(lambda: bot.request("GET", "trades")["trades_count"] == 1)
        (trade,) = bot.request("GET", "trades")["trades"]
        assert (trade["is_open"], trade["exit_reason"]) == (False, "stoploss_on_exchange")


@pytest.fixture
def market():
    running = Market(Exchange("--dev-feeds"))
    yield running
    running.stop()


@pytest.mark.skipif(not FREQTRADE.exists(), reason="freqtrade is not installed")
def test_a_perpetual_position_is_closed_by_its_stop(market):
    market.quote("SELL", 60_000)
    market.quote("BUY", 59_900, 0.01)
    with futures_bot(market.exchange, "taker") as bot:
        bot.request("POST", "forceenter", pair=PERPETUAL, side="long", leverage=2)
        wait_until(lambda: time.sleep(0.1) or market.taker.signed("GET", "/fapi/v1/openAlgoOrders"))
        (stop,) = market.taker.signed("GET", "/fapi/v1/openAlgoOrders")
        assert (stop["orderType"], stop["side"], stop["reduceOnly"], float(stop["triggerPrice"])) == ("STOP", "SELL", True, 58_500)
        (position,) = market.taker.signed("GET", "/fapi/v2/positionRisk")
        assert (position["leverage"], position["marginType"]) == ("2", "isolated")

        market.quote("BUY", 58_500)
        market.maker.signed("POST", "/fapi/v1/order", symbol=SYMBOL, side="SELL", type="MARKET", quantity=0.02, selfTradePreventionMode="NONE")
        wait_until(lambda: bot.request("GET", "trades")["trades_count"] == 1)
        (trade,) = bot.request("GET", "trades")["trades"]
        assert (trade["is_open"], trade["exit_reason"], trade["close_rate"]) == (False, "stoploss_on_exchange", 58_500)
