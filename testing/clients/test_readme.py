"""Runs the code in the README and the first-steps tutorial verbatim against `./dev demo`, in both languages. Each block must print the text
below it, except for numbers. The recommended URLs must work although spot and the perpetual are both named BTCUSDT."""

import asyncio
import json
import os
import re
import subprocess
import sys

import ccxt.pro
import pytest
from demo_process import running_demo
from documents import ROOT
from exchange import LOCKSTEP, ccxt_at, replaced

PAGES = {"README.md": "README.zh-CN.md", "docs/learn/first-steps.md": "docs/learn/first-steps.zh-CN.md"}
ELLIPSIS = "…"
DOCUMENTED_ADDRESS = "127.0.0.1:8080"


def blocks(name):
    """Returns (language, code, lines that it prints)."""
    page = (ROOT / name).read_text()
    found = re.findall(r"```(sh|python)\n(.*?)```\n\n((?:    [^\n]*\n)+)", page, re.DOTALL)
    assert len(found) == page.count("```") / 2 - page.count("```mermaid") > 0
    return [(language, code, [line.strip() for line in output.splitlines()]) for language, code, output in found]


@pytest.fixture(scope="module")
def demo(tmp_path_factory):
    with running_demo(tmp_path_factory.mktemp("demo")) as running:
        yield running


def address_table(name):
    """Maps each Binance URL to the URL that the document recommends instead."""
    return dict(re.findall(r"^\| `(\w+://[^`]*binance\.com[^`]*)` \| `([^`]+)` \|$", (ROOT / name).read_text(), re.MULTILINE))


def without_values(text):
    """Removes numbers and the maker's side, which differ in each run."""
    return re.sub(r"\d+(\.\d+)?|True|False", "0", text)


@pytest.mark.parametrize("english, chinese", PAGES.items())
def test_both_languages_have_the_same_code(english, chinese):
    assert blocks(english) == blocks(chinese)


@pytest.mark.parametrize("language, code, printed", [block for page in PAGES for block in blocks(page)],
                         ids=["first-order", "curl", "ccxt", "python-binance", "user"])
def test_the_code_prints_the_documented_output(demo, language, code, printed):
    assert DOCUMENTED_ADDRESS in code and "build/demo/dev-keys.json" in code
    code = code.replace(DOCUMENTED_ADDRESS, demo.address).replace("build/demo/dev-keys.json", str(demo.keys_file)).replace("build/release/lockstep", LOCKSTEP)
    command = ["bash", "-euo", "pipefail", "-c", code] if language == "sh" else [sys.executable, "-c", code]
    done = subprocess.run(command, capture_output=True, text=True, timeout=60, env=os.environ | {"PYTHONWARNINGS": "ignore"})
    assert done.returncode == 0, done.stderr
    lines = done.stdout.splitlines()
    assert len(lines) == len(printed), done.stdout
    for line, expected in zip(lines, printed):
        pattern = ".*".join(re.escape(without_values(part.strip())) for part in expected.split(ELLIPSIS))
        assert re.fullmatch(pattern, without_values(line)), f"{line}\ndoes not match\n{expected}"


@pytest.mark.parametrize("page, rows", [("README.md", 6), ("README.zh-CN.md", 6), ("docs/trade/futures.md", 3)])
def test_the_tables_recommend_the_addresses_that_the_tests_use(page, rows):
    table = address_table(page)
    assert len(table) == rows
    assert table == {binance: replaced(binance, DOCUMENTED_ADDRESS) for binance in table}


def test_the_freqtrade_recipe_prints_the_addresses_that_the_tests_use():
    code = re.search(r"```sh\npython3 -c '(import ccxt.*?)'\n```", (ROOT / "docs/trade/api.md").read_text(), re.DOTALL)[1]
    printed = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=60, check=True).stdout
    assert json.loads("{" + printed + "}")["ccxt_config"]["urls"]["api"] == replaced(ccxt.pro.binance().urls["api"], DOCUMENTED_ADDRESS)


async def test_one_ccxt_client_watches_spot_and_the_perpetual_of_the_same_name(demo):
    """The maker's bots generate the user data. A watch method never returns if ccxt assigns its messages to the other market."""
    client = ccxt_at(demo.address, demo.keys("maker"))

    async def watch(symbol):
        trades, ticker, candles, book, best, orders, fills = await asyncio.gather(
            client.watch_trades(symbol), client.watch_ticker(symbol), client.watch_ohlcv(symbol, "1m"), client.watch_order_book(symbol),
            client.watch_bids_asks([symbol]), client.watch_orders(symbol), client.watch_my_trades(symbol))
        assert {each["symbol"] for each in (*trades, ticker, book, *best.values(), *orders, *fills)} == {symbol}
        assert trades and candles and orders and fills and (book["bids"] or book["asks"])
        # Only the perpetual's order events have a position side.
        assert all(("ps" in order["info"]) == client.market(symbol)["swap"] for order in orders)

    try:
        await client.load_markets()
        assert client.market("BTC/USDT")["id"] == client.market("BTC/USDT:USDT")["id"]
        async with asyncio.timeout(60):
            await asyncio.gather(watch("BTC/USDT"), watch("BTC/USDT:USDT"))
    finally:
        await client.close()
