"""unicorn-binance-local-depth-cache builds a book from our streams and the REST snapshot. It must
equal the exchange's book.

The client reads the X-MBX-USED-WEIGHT and Date headers of each REST response, and rejects a snapshot
without them.
"""

import signal
import subprocess
import sys

import pytest
from exchange import wait_until
from test_books_under_load import TRADERS, levels
from unicorn_binance_local_depth_cache import BinanceLocalDepthCacheManager
from unicorn_binance_rest_api import BinanceRestApiManager
from unicorn_binance_websocket_api import connection_settings

SYMBOL = "BTCUSDT"
ALL_LEVELS = 5000
SECONDS_OF_TRADE = 5


@pytest.fixture
def rest(exchange, monkeypatch):
    """The client has no option for another server, so replace all of its URL constants. It then
    cannot contact any other host."""
    for name in [name for name in vars(BinanceRestApiManager) if name.endswith("_URL")]:
        monkeypatch.setattr(BinanceRestApiManager, name, f"http://{exchange.address}/{'sapi' if 'MARGIN' in name else 'api'}")
    for name, (subscriptions, _, _) in connection_settings.CONNECTION_SETTINGS.items():
        monkeypatch.setitem(connection_settings.CONNECTION_SETTINGS, name,
                            (subscriptions, f"ws://{exchange.address}/", f"ws://{exchange.address}/ws-api/v3"))
    # With `tld` set, the client uses the constants.
    manager = BinanceRestApiManager(tld="", warn_on_update=False)
    yield manager
    manager.stop_manager()


def test_the_cached_book_equals_the_exchanges_book(exchange, rest):
    assert rest.get_used_weight()["weight"] > 0
    traders = subprocess.Popen([sys.executable, str(TRADERS), exchange.address, str(exchange.data / "dev-keys.json")], stdout=subprocess.PIPE)
    with BinanceLocalDepthCacheManager(exchange="binance.com", ubra_manager=rest, init_interval=0.5, depth_cache_update_interval=100,
                                       warn_on_update=False) as caches:
        caches.create_depthcache(SYMBOL)
        cache = caches.depth_caches[SYMBOL.lower()]
        wait_until(lambda: cache["is_synchronized"])
        first_id = cache["last_update_id"]
        wait_until(lambda: cache["last_update_id"] > first_id + 100 * SECONDS_OF_TRADE)
        traders.send_signal(signal.SIGTERM)
        traders.communicate()
        assert traders.returncode == 0
        depth = rest.get_order_book(symbol=SYMBOL, limit=ALL_LEVELS)
        wait_until(lambda: cache["last_update_id"] == depth["lastUpdateId"])
        assert cache["is_synchronized"]
        assert (caches.get_bids(SYMBOL), caches.get_asks(SYMBOL)) == (levels(depth["bids"]), levels(depth["asks"]))
    for account in ("maker", "taker"):
        exchange.python_binance(account).cancel_all_open_orders(symbol=SYMBOL)
