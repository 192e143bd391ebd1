"""A futures bot on Binance's Python SDK for USD-M; see README.md. A stop that triggers on the mark price protects the position."""

import asyncio

from binance_common.configuration import ConfigurationRestAPI, ConfigurationWebSocketAPI, ConfigurationWebSocketStreams
from binance_sdk_derivatives_trading_usds_futures.derivatives_trading_usds_futures import DerivativesTradingUsdsFutures
from command_loop import SETTINGS, empty_book, resync, serve

SYMBOL = "BTCUSDT"
TIMEOUT_MS = 60_000  # the SDK's default for REST is 1 s


class Bot:
    def __init__(self):
        address, keys = SETTINGS["address"], {"api_key": SETTINGS["apiKey"], "api_secret": SETTINGS["apiSecret"]}
        self.client = DerivativesTradingUsdsFutures(
            config_rest_api=ConfigurationRestAPI(base_path=f"http://{address}", timeout=TIMEOUT_MS, **keys),
            config_ws_api=ConfigurationWebSocketAPI(stream_url=f"ws://{address}/ws-fapi/v1", timeout=TIMEOUT_MS, **keys),
            config_ws_streams=ConfigurationWebSocketStreams(stream_url=f"ws://{address}/fstream"))
        self.rest = self.client.rest_api
        self.book = empty_book()

    async def follow(self):
        """The SDK does not reopen a connection that the server has closed."""
        streams = self.client.websocket_streams
        while True:
            closed = asyncio.Event()
            await streams.create_connection()
            streams.on_connection("close", lambda *_, closed=closed: closed.set())
            streams.on_connection("error", lambda *error: self.book["errors"].append(error))
            (await streams.user_data(self.rest.start_user_data_stream().data().listen_key)).on("message", self.on_user_event)
            (await streams.mark_price_stream(symbol=SYMBOL.lower(), update_speed="1s")).on("message", lambda event: self.book.update(mark=event.p))
            await resync(self.book, self.fetch)
            await closed.wait()
            await streams.close_connection(close_session=False)

    async def fetch(self):
        account = self.rest.account_information_v3().data()
        return account.total_wallet_balance, account.positions[0].position_amt if account.positions else 0

    def on_user_event(self, message):
        event = message.actual_instance
        if isinstance(event, dict):  # the event does not fit the SDK's model
            self.book["errors"].append(event)
        elif type(event).__name__ == "AccountUpdate":
            self.book["updates"] += 1
            for balance in event.a.B:
                self.book["wallet"] = balance.wb
            for position in event.a.P:
                self.book["position"] = position.pa

    async def open(self):
        self.rest.change_initial_leverage(symbol=SYMBOL, leverage=50).data()
        self.rest.new_order(symbol=SYMBOL, side="BUY", type="MARKET", quantity=0.5).data()

    async def protect(self):
        self.rest.new_algo_order(algo_type="CONDITIONAL", symbol=SYMBOL, side="SELL", type="STOP_MARKET", quantity=0.1, trigger_price=59_400,
                                 working_type="MARK_PRICE", reduce_only="true").data()

    async def add(self):
        api = await self.client.websocket_api.create_connection()
        (await api.new_order(symbol=SYMBOL, side="BUY", type="MARKET", quantity=0.1)).data()


async def main():
    bot = Bot()
    await asyncio.gather(bot.follow(), serve(bot))


asyncio.run(main())
