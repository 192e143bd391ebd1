"""A futures bot on NautilusTrader; see README.md. A stop protects the position. The node computes the position from its fills, and
reconnects and reconciles by itself.

The account is in hedge mode, because of a fault in NautilusTrader 1.231's one-way mode. After a reconnect, it requests its trades for both
BTCUSDT-PERP and BTCUSDT, counts each twice, and invents a trade to make up the difference.
"""

import asyncio

from command_loop import SETTINGS, empty_book, serve
from nautilus_trader.adapters.binance import (
    BINANCE,
    BinanceAccountType,
    BinanceDataClientConfig,
    BinanceExecClientConfig,
    BinanceLiveDataClientFactory,
    BinanceLiveExecClientFactory,
)
from nautilus_trader.config import InstrumentProviderConfig, LiveExecEngineConfig, LoggingConfig, StrategyConfig, TradingNodeConfig
from nautilus_trader.live.node import TradingNode
from nautilus_trader.model.currencies import USDT
from nautilus_trader.model.enums import OrderSide, TriggerType
from nautilus_trader.model.identifiers import InstrumentId, PositionId
from nautilus_trader.model.objects import Price, Quantity
from nautilus_trader.trading.strategy import Strategy

BTCUSDT = InstrumentId.from_str(f"BTCUSDT-PERP.{BINANCE}")
LONG = PositionId(f"{BTCUSDT}-LONG")


class Bot(Strategy):
    def __init__(self):
        super().__init__(StrategyConfig(order_id_tag="001", external_order_claims=[BTCUSDT]))
        self.seen = empty_book()

    @property
    def book(self):
        return self.seen | {"position": self.portfolio.net_position(BTCUSDT), "wallet": self.account().balance_total(USDT).as_decimal(),
                            "updates": self.account().event_count}

    def account(self):
        return self.portfolio.account(BTCUSDT.venue)

    def on_start(self):
        self.seen["syncs"] = 1  # the node has reconciled before it starts a strategy
        self.msgbus.subscribe(f"reports.execution.{BINANCE}", self.on_reconciled)
        self.subscribe_mark_prices(BTCUSDT)
        self.serving = asyncio.create_task(serve(self))

    def on_reconciled(self, _):
        """Reconciliation covers orders and positions, but not the wallet."""
        self.query_account(self.account().id)
        self.seen["syncs"] += 1

    def on_mark_price(self, mark):
        self.seen["mark"] = mark.value

    def on_order_rejected(self, event):
        self.seen["errors"].append(event)

    def on_order_denied(self, event):
        self.seen["errors"].append(event)

    async def open(self):
        self.submit_order(self.order_factory.market(BTCUSDT, OrderSide.BUY, Quantity.from_str("0.500")), LONG)

    async def protect(self):
        self.submit_order(self.order_factory.stop_market(BTCUSDT, OrderSide.SELL, Quantity.from_str("0.100"), Price.from_str("59400.00"),
                                                         trigger_type=TriggerType.MARK_PRICE), LONG)

    async def add(self):
        self.submit_order(self.order_factory.market(BTCUSDT, OrderSide.BUY, Quantity.from_str("0.100")), LONG)


def main():
    address = SETTINGS["address"]
    common = {"api_key": SETTINGS["apiKey"], "api_secret": SETTINGS["apiSecret"], "account_type": BinanceAccountType.USDT_FUTURES,
              "base_url_http": f"http://{address}", "instrument_provider": InstrumentProviderConfig(load_all=True)}
    node = TradingNode(TradingNodeConfig(
        logging=LoggingConfig(log_level="ERROR", log_colors=False),  # errors go to stderr, and all other levels to stdout
        exec_engine=LiveExecEngineConfig(reconciliation_startup_delay_secs=0.1),
        data_clients={BINANCE: BinanceDataClientConfig(base_url_ws=f"ws://{address}/fstream", **common)},
        exec_clients={BINANCE: BinanceExecClientConfig(base_url_ws=f"ws://{address}/ws-fapi/v1", base_url_ws_stream=f"ws://{address}/fstream",
                                                       use_reduce_only=False, futures_leverages={"BTCUSDT": 50}, **common)}))
    node.trader.add_strategy(Bot())
    node.add_data_client_factory(BINANCE, BinanceLiveDataClientFactory)
    node.add_exec_client_factory(BINANCE, BinanceLiveExecClientFactory)
    node.build()
    node.run()


main()
