"""Runs a live NautilusTrader node with a small strategy, in its own Python environment
(requirements-nautilus.txt).

    python nautilus_node.py ADDRESS API_KEY PRIVATE_KEY_FILE REPORT_FILE trade|resume|protect

`trade` places one order that rests, one that fills, and one that is rejected. `resume` cancels the
order left by the first run. `protect` buys, places the other spot order types that this client
supports, and sells part of the position so that its stop triggers. On exit, the node writes what it
received to REPORT_FILE.
"""

import json
import pathlib
import sys

from nautilus_trader.adapters.binance import (
    BINANCE,
    BinanceDataClientConfig,
    BinanceExecClientConfig,
    BinanceLiveDataClientFactory,
    BinanceLiveExecClientFactory,
)
from nautilus_trader.config import InstrumentProviderConfig, LiveExecEngineConfig, LoggingConfig, StrategyConfig, TradingNodeConfig
from nautilus_trader.live.node import TradingNode
from nautilus_trader.model.enums import OrderSide
from nautilus_trader.model.identifiers import InstrumentId
from nautilus_trader.trading.strategy import Strategy

BTCUSDT = InstrumentId.from_str(f"BTCUSDT.{BINANCE}")


class Trader(Strategy):
    """Stops the node once it has received everything in `awaited`."""

    awaited = {
        "trade": {"OrderAccepted", "OrderFilled", "OrderRejected", "quote", "trade", "book"},
        "resume": {"OrderCanceled", "book"},
        "protect": {"stop sold"},
    }

    def __init__(self, task, stop_node):
        super().__init__(StrategyConfig(order_id_tag="001", external_order_claims=[BTCUSDT]))
        self.task = task
        self.stop_node = stop_node
        self.missing = set(self.awaited[task])
        self.events = []
        self.accepted = 0

    def on_start(self):
        self.found = {"instruments": [str(instrument.id) for instrument in self.cache.instruments()], "orders": self.orders(), "balances": self.balances(),
                      "positions": [str(position.quantity) for position in self.cache.positions_open()]}
        self.subscribe_quote_ticks(BTCUSDT)
        self.subscribe_trade_ticks(BTCUSDT)
        self.subscribe_order_book_deltas(BTCUSDT)
        if self.task == "trade":
            instrument, new = self.cache.instrument(BTCUSDT), self.order_factory
            self.submit_order(new.limit(BTCUSDT, OrderSide.BUY, instrument.make_qty(0.01), instrument.make_price(50000)))
            self.submit_order(new.market(BTCUSDT, OrderSide.BUY, instrument.make_qty(0.03)))
            self.submit_order(new.limit(BTCUSDT, OrderSide.BUY, instrument.make_qty(0.01), instrument.make_price(60000), post_only=True))
        elif self.task == "protect":
            self.protect()
        else:
            self.cancel_all_orders(BTCUSDT)

    def protect(self):
        instrument, new = self.cache.instrument(BTCUSDT), self.order_factory
        amount, price = instrument.make_qty(0.01), instrument.make_price
        self.stop_order = new.stop_limit(BTCUSDT, OrderSide.SELL, amount, price(58000), price(59500))
        self.protective_orders = [
            self.stop_order,
            new.limit_if_touched(BTCUSDT, OrderSide.SELL, amount, price(65000), price(64000)),
            new.limit(BTCUSDT, OrderSide.BUY, instrument.make_qty(0.03), price(50000), display_qty=amount),
        ]
        self.submit_order(new.market(BTCUSDT, OrderSide.BUY, instrument.make_qty(0.03)))

    def on_order_filled(self, event):
        if self.task != "protect":
            return
        if event.client_order_id == self.stop_order.client_order_id:
            self.saw("stop sold")
        elif event.order_side == OrderSide.BUY:
            for order in self.protective_orders:
                self.submit_order(order)

    def on_order_accepted(self, event):
        if self.task == "protect" and event.client_order_id in [order.client_order_id for order in self.protective_orders]:
            self.accepted += 1
            if self.accepted == len(self.protective_orders):
                self.submit_order(self.order_factory.market(BTCUSDT, OrderSide.SELL, self.stop_order.quantity))

    def on_event(self, event):
        self.events.append(str(event))
        self.saw(type(event).__name__)

    def on_quote_tick(self, _):
        self.saw("quote")

    def on_trade_tick(self, _):
        self.saw("trade")

    def on_order_book_deltas(self, _):
        self.saw("book")

    def saw(self, what):
        self.missing.discard(what)
        if not self.missing:
            self.stop_node()

    def orders(self):
        return [{"id": str(order.client_order_id), "type": order.type_string(), "status": order.status_string(), "filled": str(order.filled_qty)}
                for order in self.cache.orders()]

    def balances(self):
        return {str(currency): str(balance.total.as_decimal()) for currency, balance in self.cache.account_for_venue(BTCUSDT.venue).balances().items()}

    def report(self):
        fees = self.cache.instrument(BTCUSDT)
        return {"found": self.found, "orders": self.orders(), "balances": self.balances(), "fees": [str(fees.maker_fee), str(fees.taker_fee)], "events": self.events}


def main(address, api_key, private_key, report, task):
    common = {"api_key": api_key, "api_secret": private_key, "base_url_http": f"http://{address}", "instrument_provider": InstrumentProviderConfig(load_all=True)}
    node = TradingNode(TradingNodeConfig(
        logging=LoggingConfig(log_level="INFO", log_colors=False),
        # The adapter reports that the venue has no spot positions. Without the first setting, the
        # node would create an order to close each of them.
        exec_engine=LiveExecEngineConfig(generate_missing_orders=False, reconciliation_startup_delay_secs=0.1),
        data_clients={BINANCE: BinanceDataClientConfig(base_url_ws=f"ws://{address}", **common)},
        exec_clients={BINANCE: BinanceExecClientConfig(base_url_ws=f"ws://{address}/ws-api/v3", **common)},
        timeout_post_stop=0.5))
    trader = Trader(task, node.stop)
    node.trader.add_strategy(trader)
    node.add_data_client_factory(BINANCE, BinanceLiveDataClientFactory)
    node.add_exec_client_factory(BINANCE, BinanceLiveExecClientFactory)
    node.build()
    try:
        node.run()
        report.write_text(json.dumps(trader.report()))
    finally:
        node.dispose()


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], pathlib.Path(sys.argv[3]).read_text(), pathlib.Path(sys.argv[4]), sys.argv[5])
