"""examples/java runs as its README says."""

import os
import re
import subprocess

from documents import ROOT
from exchange import Exchange
from futures import Market
from schema_client import VERSION_2
from stock_sbe import QUICK_START


def test_the_java_client_places_each_order_type_and_follows_the_book(tmp_path):
    market = Market(Exchange("--dev-feeds"))
    try:
        market.taker.signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT_MAKER", quantity="0.5", price=58_000)
        script = re.search(r"```sh\n(.*?)```", (ROOT / "examples/java/README.md").read_text(), re.S)[1]
        assert "127.0.0.1:9001" in script and "/tmp/trader" in script
        script = script.replace("127.0.0.1:9001", market.exchange.binary_address).replace("/tmp/trader", str(tmp_path))
        keys = market.exchange.keys["maker"]
        environment = {"LOCKSTEP_API_KEY": keys["apiKey"], "LOCKSTEP_API_SECRET": keys["apiSecret"], "JAVA_TOOL_OPTIONS": " ".join(QUICK_START)}
        output = subprocess.run(["sh", "-ec", script], cwd=ROOT, env=os.environ | environment, stdout=subprocess.PIPE, text=True, check=True, timeout=300).stdout
        orders = {order["clientOrderId"]: order for path in ("/api/v3", "/fapi/v1") for order in market.maker.signed("GET", f"{path}/allOrders", symbol="BTCUSDT")}
    finally:
        market.stop()

    printed = {name: (kind, status) for name, kind, status in re.findall(r"^order (\S+) (\w+) (\w+)$", output, re.M)}
    assert printed == {name: (orders[name]["type"], orders[name]["status"]) for name in printed}
    assert {kind for kind, _ in printed.values()} == {value.get("name") for value in VERSION_2.types["OrderType"]} - {"NONE"}
    assert {name for name, (_, status) in printed.items() if status == "FILLED"} == {"market", "ioc", "fok"}
    for name, field, value in (("stop", "stopPrice", 59_000), ("trailing-stop", "trailingDelta", 100), ("iceberg", "icebergQty", 0.002), ("pegged", "peggedPrice", 59_995)):
        assert float(orders[name][field]) == value
    assert orders["gtd"]["timeInForce"] == "GTD"
    assert orders["oco-stop"]["orderListId"] == orders["oco-limit"]["orderListId"] > 0

    books = re.findall(r"^book (.*)$", output, re.M)
    assert books[0] == books[-1] == "0.50000 at 58000.00 | empty"
    assert "0.01200 at 59995.00 | 0.02000 at 60010.00" in books
