"""examples/engine, built outside the checkout. With LOCKSTEP_FETCH_LIBRARY=1, FetchContent also compiles the library of the last commit."""

import collections
import gzip
import itertools
import os
import pathlib
import random
import re
import shutil
import subprocess
from decimal import Decimal

import pytest
from custody import NO_RATE_LIMITS
from exchange import LOCKSTEP, ROOT, Exchange
from rest import Rest, now_ms

FETCHES = os.environ.get("LOCKSTEP_FETCH_LIBRARY") == "1"
UNIT = 10_000  # the example's assets have four decimals
ACCOUNTS = {"maker": 1, "taker": 2}


def run(*command, **more):
    result = subprocess.run(command, capture_output=True, text=True, **more)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def compile_program(source, include, program):
    folder = pathlib.Path(LOCKSTEP).parent
    run("c++", "-std=c++20", source, f"-I{include}", f"-L{folder}", "-llockstep-engine", f"-Wl,-rpath,{folder}", "-o", program)
    return program


def configure(folder, option):
    shutil.copytree(ROOT / "examples/engine", folder / "source")
    run("cmake", "-G", "Ninja", "-S", folder / "source", "-B", folder / "build", option)
    return folder / "build"


@pytest.fixture(scope="module", params=["find_package", "FetchContent"] if FETCHES else ["find_package"])
def examples(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp(request.param)
    if request.param == "find_package":
        run("cmake", "--install", pathlib.Path(LOCKSTEP).parent, "--component", "engine", "--prefix", folder / "prefix")
        assert [path.name for path in (folder / "prefix").rglob("*.h")] == ["engine.h"]
    build = configure(folder, f"-DCMAKE_PREFIX_PATH={folder}/prefix" if request.param == "find_package" else f"-DLOCKSTEP_GIT=file://{ROOT}")
    run("cmake", "--build", build)
    return build


def test_fetch_content_builds_only_the_engine(tmp_path):
    if not (ROOT / ".git").exists():
        pytest.skip("this is not a git checkout")
    commands = run("ninja", "-C", configure(tmp_path, f"-DLOCKSTEP_GIT=file://{ROOT}"), "-t", "commands")
    outputs = {pathlib.Path(after).name for before, after in itertools.pairwise(commands.split()) if before == "-o" and ".o" not in pathlib.Path(after).suffixes}
    assert outputs == {"match", "replay", "tape", "liblockstep-engine.so.0"}


def test_two_orders_match_without_any_other_library(examples):
    assert run(examples / "match") == "8 bought 20 from 7 at 1050\n"
    libraries = {line.split()[0].split("/")[-1].split(".so")[0]: line.split() for line in run("ldd", examples / "match").splitlines()}
    assert {name for name in libraries if not name.startswith(("ld-", "linux-"))} <= {"liblockstep-engine", "libstdc++", "libgcc_s", "libc", "libm", "libdl"}
    symbols = [line[17:] for line in run("nm", "--dynamic", "--demangle", libraries["liblockstep-engine"][2]).splitlines()]
    assert all("lockstep::engine::" in symbol for symbol in symbols if "lockstep::" in symbol)
    assert not any(call in symbol for symbol in symbols for call in ("pthread_create", "socket", "clock_gettime", "now()"))


def test_a_program_with_the_shorter_order_of_release_0_4_runs(tmp_path):
    header, changes = re.subn(r'\[\[gnu::abi_tag\("v2"\)\]\] (Order \{.*?)  // Your own id.*?\};', r"\1};", (ROOT / "include/lockstep/engine.h").read_text(), flags=re.S)
    (tmp_path / "lockstep").mkdir()
    (tmp_path / "lockstep/engine.h").write_text(header)
    assert changes == 1 and run(compile_program(ROOT / "examples/engine/match.cc", tmp_path, tmp_path / "match")) == "8 bought 20 from 7 at 1050\n"


def recorded_day(rows):
    chance = random.Random(7)
    placed = []
    for number in range(1, rows + 1):
        kind = chance.choice([1, 1, 1, 2, 3, 4, 4, 5]) if placed else 1
        if kind == 1:
            side = chance.choice([1, -1])
            placed.append((1_000 + number, (5_000 - side * chance.randint(-1, 8)) * 100, side))
        order, price, side = placed[-1] if kind == 1 else chance.choice(placed[-30:])
        yield 34_200 + number / 7, kind, order, chance.randint(1, 200), price, side


def replay_on_server(exchange, rows):
    """Sends what examples/engine/replay.cc does, and returns what that prints."""
    def admin(*arguments):
        run(LOCKSTEP, "admin", "--http", exchange.address, "--keys", exchange.data / "dev-keys.json", *arguments)

    for asset in ("STOCK", "USD"):
        admin("asset", "create", asset, "--scale", "4")
    admin("symbol", "create", "STOCKUSD", "--base", "STOCK", "--quote", "USD", "--tick-size", "0.0001", "--step-size", "1", "--maker-fee", "0.0001", "--taker-fee", "0.0003")
    for number, (account, asset) in enumerate(itertools.product(ACCOUNTS.values(), ("STOCK", "USD")), 1):
        admin("deposit", str(account), asset, str(10**14 // UNIT), "--source", "7", "--number", str(number))
    maker, taker = (Rest(exchange.address, exchange.keys[account]) for account in ACCOUNTS)
    ids = {}
    for _, kind, order, size, price, side in rows:
        limit = {"symbol": "STOCKUSD", "type": "LIMIT", "quantity": size, "price": Decimal(price) / UNIT, "selfTradePreventionMode": "NONE"}
        if kind == 1:
            ids[order] = maker.signed("POST", "/api/v3/order", side="BUY" if side == 1 else "SELL", timeInForce="GTC", **limit)["orderId"]
            continue
        named = {"symbol": "STOCKUSD", "orderId": ids[order]}
        known = maker.signed("GET", "/api/v3/order", **named)
        if kind > 4 or known["status"] not in ("NEW", "PARTIALLY_FILLED"):
            continue
        if kind == 4:
            taker.signed("POST", "/api/v3/order", side="SELL" if side == 1 else "BUY", timeInForce="IOC", **limit)
        elif kind == 2 and size < Decimal(known["origQty"]) - Decimal(known["executedQty"]):
            maker.signed("PUT", "/api/v3/order/amend/keepPriority", newQty=Decimal(known["origQty"]) - size, **named)
        else:
            maker.signed("DELETE", "/api/v3/order", **named)
    trades = maker.call("GET", "/api/v3/historicalTrades", {"symbol": "STOCKUSD", "limit": 1_000}).json()
    lines = [f"trade {row['id']} {Decimal(row['price']) * UNIT:.0f} {Decimal(row['qty']):.0f}" for row in trades]
    for client, account in ((maker, 1), (taker, 2)):
        balances = {row["asset"]: row for row in client.signed("GET", "/api/v3/account")["balances"]}
        lines += [f"balance {account} {asset} {Decimal(balances[asset]['free']) * UNIT:.0f} {Decimal(balances[asset]['locked']) * UNIT:.0f}" for asset in ("STOCK", "USD")]
    return lines


def test_the_same_commands_give_the_servers_trades_and_balances(examples, tmp_path):
    rows = list(recorded_day(1_000))
    text = "".join(",".join(map(str, row)) + "\n" for row in rows)
    printed = run(examples / "replay", input=text)
    settings = tmp_path / "exchange.toml"
    settings.write_text(f"{NO_RATE_LIMITS}orders_per_10_seconds = 0\n")
    exchange = Exchange("--config", str(settings))
    try:
        assert printed.splitlines() == replay_on_server(exchange, rows) and printed.count("trade") > 100
    finally:
        exchange.stop()
    assert run(examples / "replay", input="\ufeff" + text.replace(",", ";").replace(".", ",").replace("\n", "\r\n;;;;;\r\n")) == printed
    assert "line 2" in subprocess.run([examples / "replay"], input="1,1,1,1,1,1\nnonsense\n", capture_output=True, text=True).stderr


def test_a_real_tape_trades_without_balances(examples):
    assert len((ROOT / "examples/engine/tape.cc").read_text().splitlines()) <= 60
    tape = ROOT.parent / "shared/data/lobster/AAPL_2012-06-21_0930-1030_message_50.csv.gz"
    if not tape.exists():
        pytest.skip(f"{tape} is absent")
    text = gzip.decompress(tape.read_bytes()).decode()
    rows = [line.split(",") for line in text.splitlines()]
    placed = {row[2] for row in rows if row[1] == "1"}
    recorded = collections.Counter((row[2], row[3], row[4]) for row in rows if row[1] == "4" and row[2] in placed)
    replayed = collections.Counter((max(buyer, seller, key=int), size, price)
                                   for buyer, _, size, _, seller, _, price in map(str.split, run(examples / "tape", input=text).splitlines()))
    # The file has only the best 50 levels, so it lacks some cancels.
    assert (recorded & replayed).total() > 0.95 * recorded.total() > 1_000


def random_orders(count):
    chance = random.Random(3)
    for number in range(1, count + 1):
        side = chance.choice(["BUY", "SELL"])
        kind = chance.choice(["LIMIT"] * 6 + ["MARKET", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT", "TAKE_PROFIT_LIMIT"])
        has_price, has_amount = kind.endswith("LIMIT"), kind == "MARKET" and chance.random() < 0.7
        yield {"newClientOrderId": number, "side": side, "type": kind, "price": has_price and 1_000 + chance.randint(-4, 12) * (-1 if side == "BUY" else 1),
               "quantity": not has_amount and chance.randint(20, 90), "stopPrice": "_" in kind and chance.randint(994, 1_006),
               "icebergQty": has_price and chance.random() < 0.3 and chance.randint(3, 19), "quoteOrderQty": has_amount and chance.randint(1, 90_000)}


def command_of(order):
    kind = "NONE LIMIT MARKET LIMIT_MAKER STOP_LOSS STOP_LOSS_LIMIT TAKE_PROFIT TAKE_PROFIT_LIMIT".split().index(order["type"])
    side = f"Side::k{order['side'].title()}"
    later = ", ".join(f"{order[name]:d}" for name in ("newClientOrderId", "stopPrice", "icebergQty", "quoteOrderQty"))
    return f"{{{{}}, {{1, 1, {side}, {order['price']:d}, {order['quantity']:d}, OrderType{{{kind}}}, TimeInForce{{1}}, {{}}, {later}}}}}"


def test_stops_icebergs_and_amounts_trade_as_on_a_server(tmp_path):
    orders = list(random_orders(800))
    (tmp_path / "orders.cc").write_text("""#include <lockstep/engine.h>
        #include <cstdio>
        using namespace lockstep::engine;
        struct : Listener { void OnTrade(const Trade& t) override { std::printf("%ld %ld %d\\n", t.price, t.quantity, t.taker_side == Side::kSell); } } printer;
        const Command commands[] = {COMMANDS};
        int main() {
          Engine engine(printer, Wallets::kOutside);
          Result results[std::size(commands)];
          return !(engine.CreateAsset({1, "STOCK", 0}).ok() && engine.CreateAsset({2, "USD", 0}).ok() && engine.CreateMarket({1, "STOCKUSD", 1, 2}).ok() &&
                   engine.ExecuteAll(commands, results).ok());
        }""".replace("COMMANDS", ",".join(map(command_of, orders))))
    compile_program(tmp_path / "orders.cc", ROOT / "include", tmp_path / "orders")
    (tmp_path / "exchange.toml").write_text(f"{NO_RATE_LIMITS}orders_per_10_seconds = 0\n")
    exchange = Exchange("--config", str(tmp_path / "exchange.toml"))
    try:
        admin = LOCKSTEP, "admin", "--http", exchange.address, "--keys", exchange.data / "dev-keys.json"
        for number, asset in enumerate(("STOCK", "USD"), 1):
            run(*admin, "asset", "create", asset, "--scale", "0")
            run(*admin, "deposit", "1", asset, str(10**10), "--source", "7", "--number", str(number))
        run(*admin, "symbol", "create", "STOCKUSD", "--base", "STOCK", "--quote", "USD", "--tick-size", "1", "--step-size", "1",
            *(f"--max-num-{kind}=0" for kind in ("orders", "algo-orders", "iceberg-orders")),
            *(f"--{side}-multiplier-{way}=0" for side in ("bid", "ask") for way in ("up", "down")))
        maker, refusals = Rest(exchange.address, exchange.keys["maker"]), collections.Counter()
        for order in orders:
            more = {"symbol": "STOCKUSD", "selfTradePreventionMode": "NONE", "timeInForce": order["price"] and "GTC", "timestamp": now_ms()}
            refusals[maker.call("POST", "/api/v3/order", {name: value for name, value in (order | more).items() if value}, signed=True).json().get("msg")] += 1
        trades = maker.call("GET", "/api/v3/historicalTrades", {"symbol": "STOCKUSD", "fromId": 0, "limit": 1_000}).json()
    finally:
        exchange.stop()
    assert not any("Filter" in str(message) for message in refusals), refusals
    assert run(tmp_path / "orders").splitlines() == [f"{Decimal(row['price']):.0f} {Decimal(row['qty']):.0f} {row['isBuyerMaker']:d}" for row in trades]
    assert 300 < len(trades) < 1_000
