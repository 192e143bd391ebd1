"""Perpetual contracts with ccxt's binanceusdm and python-binance, both unchanged: orders, stops, leverage, positions,
income, and all streams."""

import asyncio
import json

import ccxt
import pytest
import websockets
from binance import AsyncClient, BinanceSocketManager
from exchange import Exchange, wait_until
from futures import Market, await_user_stream, usdm

SYMBOL = "BTC/USDT:USDT"


@pytest.fixture
def market():
    running = Market(Exchange("--dev-feeds"))
    yield running
    running.stop()


@pytest.fixture
async def maker(market):
    client = usdm(market.exchange.address, market.exchange.keys["maker"])
    yield client
    await client.close()


@pytest.fixture
async def taker(market):
    client = usdm(market.exchange.address, market.exchange.keys["taker"])
    yield client
    await client.close()


async def until(watch, is_wanted):
    async with asyncio.timeout(20):
        while not is_wanted(found := await watch()):
            pass
    return found


async def test_two_users_trade_a_contract(maker, taker):
    market = (await taker.load_markets())[SYMBOL]
    assert market["swap"] and market["linear"] and market["precision"] == {"amount": 0.001, "price": 0.01, "base": 1e-08, "quote": 1e-08}
    await taker.transfer("USDT", 1_000, "spot", "linear")
    assert (await taker.fetch_balance())["USDT"]["free"] == 101_000
    assert (await taker.set_leverage(10, SYMBOL))["leverage"] == 10
    resting = await maker.create_order(SYMBOL, "limit", "sell", 0.6, 61_000)
    assert (await maker.edit_order(resting["id"], SYMBOL, "limit", "sell", 0.5, 60_000))["price"] == 60_000
    hit = await taker.create_order(SYMBOL, "market", "buy", 0.5)
    assert (hit["status"], hit["filled"], hit["average"]) == ("closed", 0.5, 60_000)

    position = (await taker.fetch_positions([SYMBOL]))[0]
    assert (position["side"], position["contracts"], position["entryPrice"], position["initialMargin"]) == ("long", 0.5, 60_000, 3_000)
    assert (await maker.fetch_positions([SYMBOL]))[0]["side"] == "short"
    assert (await taker.fetch_balance())["USDT"]["total"] == pytest.approx(101_000 - 15)
    [trade] = await taker.fetch_my_trades(SYMBOL)
    assert (trade["price"], trade["fee"]["cost"]) == (60_000, 15)

    close = await maker.create_order(SYMBOL, "limit", "buy", 0.5, 59_000, {"reduceOnly": True})
    assert close["reduceOnly"]
    with pytest.raises(ccxt.ExchangeError, match="-5022"):
        await taker.create_order(SYMBOL, "limit", "sell", 0.1, 58_000, {"timeInForce": "GTX"})
    sold = await taker.create_order(SYMBOL, "market", "sell", 0.5, None, {"reduceOnly": True})
    assert sold["average"] == 59_000
    assert await taker.fetch_positions([SYMBOL]) == []
    assert (await taker.fetch_my_trades(SYMBOL))[-1]["info"]["realizedPnl"] == "-500.00000000"
    assert sum(float(row["info"]["income"]) for row in await taker.fetch_ledger()) == 101_000 - 15 - 14.75 - 500

    batch = await maker.create_orders([{"symbol": SYMBOL, "type": "limit", "side": "buy", "amount": 0.1, "price": price} for price in (50_000, 51_000)])
    assert [order["status"] for order in await maker.cancel_orders([order["id"] for order in batch], SYMBOL)] == ["canceled"] * 2
    assert (await taker.fetch_funding_rate(SYMBOL))["indexPrice"] == 60_000
    assert (await taker.fetch_mark_ohlcv(SYMBOL, "1h"))[0][1] == 60_000
    assert await taker.fetch_funding_rate_history(SYMBOL) is not None


async def test_a_stop_closes_a_position_and_the_streams_report_it(market, taker):
    market.quote("SELL", 60_000)
    market.quote("BUY", 59_000, 0.1)
    market.quote("BUY", 58_900)
    book = await until(lambda: taker.watch_order_book(SYMBOL), lambda book: len(book["bids"]) == 2)
    assert (await taker.watch_mark_price(SYMBOL))["indexPrice"] == 60_000
    orders = asyncio.create_task(until(lambda: taker.watch_orders(SYMBOL), lambda orders: any(o["side"] == "sell" and o["status"] == "closed" for o in orders)))
    positions = asyncio.create_task(until(lambda: taker.watch_positions([SYMBOL]), lambda rows: rows and rows[0]["contracts"] == 0.5))
    trades = asyncio.create_task(taker.watch_trades(SYMBOL))
    await await_user_stream(taker)

    assert (await taker.create_order_ws(SYMBOL, "market", "buy", 0.5))["status"] == "closed"
    assert (await positions)[0]["entryPrice"] == 60_000
    assert (await asyncio.wait_for(trades, 20))[0]["price"] == 60_000
    far = await taker.create_order(SYMBOL, "limit", "sell", 0.5, 70_000, {"takeProfitPrice": 69_000, "reduceOnly": True})
    stop = await taker.create_order(SYMBOL, "market", "sell", 0.5, None, {"stopLossPrice": 59_000, "reduceOnly": True})
    assert [order["id"] for order in await taker.fetch_open_orders(SYMBOL, params={"trigger": True})] == [far["id"], stop["id"]]
    assert await taker.fetch_open_orders(SYMBOL) == []
    await taker.cancel_order(far["id"], SYMBOL, {"trigger": True})
    with pytest.raises(ccxt.ExchangeError, match="-2021"):
        await taker.create_order(SYMBOL, "market", "sell", 0.5, None, {"stopLossPrice": 60_500})

    await taker.create_order(SYMBOL, "limit", "sell", 0.1, 59_000, {"clientOrderId": "first"})
    await orders
    algo_order = (await taker.fetch_order(stop["id"], SYMBOL, {"trigger": True}))["info"]
    assert (algo_order["algoStatus"], float(algo_order["actualPrice"])) == ("FINISHED", 58_900)
    assert (await taker.fetch_order(algo_order["actualOrderId"], SYMBOL))["filled"] == 0.4
    await until(lambda: asyncio.sleep(0.05), lambda _: book["bids"] == [[58_900, 0.6]])  # ccxt updates the book in place
    assert book["asks"] == [[60_000, 0.5]]


async def test_a_liquidation_is_reported_on_the_user_and_public_streams(market):
    address = market.exchange.address
    market.taker.signed("POST", "/fapi/v1/marginType", symbol="BTCUSDT", marginType="ISOLATED")
    market.taker.signed("POST", "/fapi/v1/leverage", symbol="BTCUSDT", leverage=50)
    market.quote("SELL", 60_000, 0.1)
    market.taker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity=0.1)
    listen_key = market.taker.call("POST", "/fapi/v1/listenKey", {}).json()["listenKey"]
    async with (websockets.connect(f"ws://{address}/fstream/ws/btcusdt@forceOrder") as public,
                websockets.connect(f"ws://{address}/fstream/private/ws?listenKey={listen_key}") as private):
        async def event_of(socket):
            return json.loads(await socket.recv())

        market.quote("BUY", 59_320)
        market.quote("SELL", 59_340)
        market.feeds.price = 59_330
        forced = (await until(lambda: event_of(public), lambda event: True))["o"]
        assert (forced["s"], forced["S"], float(forced["ap"])) == ("BTCUSDT", "SELL", 59_320)
        report = (await until(lambda: event_of(private), lambda event: event["e"] == "ORDER_TRADE_UPDATE" and event["o"]["X"] == "FILLED"))["o"]
        assert report["c"].startswith("autoclose-") and float(report["L"]) == 59_320
    assert market.taker.signed("GET", "/fapi/v1/forceOrders")[0]["orderId"] == report["i"]
    wallet = float(market.taker.signed("GET", "/fapi/v3/balance")[0]["balance"])
    incomes = market.taker.signed("GET", "/fapi/v1/income")
    assert "INSURANCE_CLEAR" in {row["incomeType"] for row in incomes}
    assert sum(float(row["income"]) for row in incomes) == pytest.approx(wallet, abs=1e-6)
    wait_until(lambda: float(market.taker.call("GET", "/fapi/v1/insuranceBalance", {"symbol": "BTCUSDT"}).json()["assets"][0]["marginBalance"]) > 0)
    assert "lockstep_liquidations_total 0" not in market.taker.call("GET", "/metrics", {}).text

    with pytest.raises(websockets.InvalidStatus):
        await websockets.connect(f"ws://{address}/fstream/private/ws?listenKey={'a' * 64}")


async def test_python_binance_queries_trades_and_streams(market):
    address = market.exchange.address
    client = await market.exchange.async_python_binance("maker")
    BinanceSocketManager.FSTREAM_URL = f"ws://{address}/fstream/"
    sockets = BinanceSocketManager(client)
    assert isinstance(client, AsyncClient)
    assert (await client.futures_exchange_info())["symbols"][0]["contractType"] == "PERPETUAL"
    async with sockets.futures_user_socket() as user, sockets.symbol_mark_price_socket("BTCUSDT") as marks:
        assert float((await marks.recv())["data"]["i"]) == 60_000
        order = await client.futures_create_order(symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="GTC", quantity=0.1, price=50_000)
        assert (await user.recv())["o"]["i"] == order["orderId"]
        stop = await client.futures_create_order(symbol="BTCUSDT", side="SELL", type="STOP_MARKET", stopPrice=50_000, closePosition=True, workingType="MARK_PRICE")
        assert (await until(user.recv, lambda event: event["e"] == "ALGO_UPDATE"))["o"]["aid"] == stop["algoId"]
    assert [order["orderId"]] == [one["orderId"] for one in await client.futures_get_open_orders(symbol="BTCUSDT")]
    assert await client.get_open_orders() == []
    assert (await client.futures_cancel_order(symbol="BTCUSDT", orderId=order["orderId"]))["status"] == "CANCELED"
    assert (await client.futures_cancel_order(symbol="BTCUSDT", algoId=stop["algoId"]))["msg"] == "success"
    assert await client.futures_position_information(symbol="BTCUSDT") == []
    assert (await client.futures_leverage_bracket())[0]["brackets"][0]["initialLeverage"] == 50
    await client.close_connection()


async def test_a_takeover_and_a_deleveraging_are_forced_orders(market):
    market.taker.signed("POST", "/fapi/v1/marginType", symbol="BTCUSDT", marginType="ISOLATED")
    market.taker.signed("POST", "/fapi/v1/leverage", symbol="BTCUSDT", leverage=50)
    market.quote("SELL", 60_000, 0.1)
    market.taker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity=0.1)
    async with websockets.connect(f"ws://{market.exchange.address}/fstream/ws/!forceOrder@arr") as public:
        await asyncio.sleep(0.5)
        market.feeds.price = 58_000  # beyond the bankruptcy price, and the insurance fund is empty
        forced = json.loads(await asyncio.wait_for(public.recv(), 20))["o"]
    assert (forced["S"], forced["X"], float(forced["z"]), float(forced["p"]), float(forced["ap"])) == ("SELL", "FILLED", 0.1, 58_830, 58_830)

    def listed(rest, **filters):
        rows = rest.signed("GET", "/fapi/v1/forceOrders", **filters)
        return [(row["clientOrderId"].removesuffix(str(row["orderId"])), row["side"], float(row["executedQty"]), float(row["avgPrice"])) for row in rows]

    wait_until(lambda: listed(market.maker))
    assert listed(market.taker) == listed(market.taker, autoCloseType="LIQUIDATION") == [("autoclose-", "SELL", 0.1, 58_830)]
    # The fund has received the taker's fee of 3 USDT, and spends it before the maker pays.
    assert listed(market.maker) == listed(market.maker, autoCloseType="ADL") == [("adl_autoclose", "BUY", 0.1, 58_800)]
    assert listed(market.taker, autoCloseType="ADL") == listed(market.maker, autoCloseType="LIQUIDATION") == []
