"""examples/postgres has each trade once and the exchange's balances, whatever is killed. LOCKSTEP_EVENT_ORDERS sets the number of orders."""

import collections
import os
import pathlib
import re
import shutil
import subprocess
import time
from decimal import Decimal

import psycopg
import pytest
from clusters import Clusters
from custody import NO_RATE_LIMITS
from event_pages import applied_position, trade
from exchange import LOCKSTEP, Exchange, wait_until
from order_flow import OrderFlow
from postgres import EXAMPLE, Postgres
from rest import Rest

ORDERS = int(os.environ.get("LOCKSTEP_EVENT_ORDERS", 20_000))
ACCOUNTS = {"maker": 1, "taker": 2}
PATIENCE_S = 300 + ORDERS // 1_000


@pytest.fixture
def database():
    running = Postgres()
    yield running
    running.stop()


def exchange_balances(address, keys, cluster):
    return {(cluster, number, row["asset"], Decimal(row["free"]), Decimal(row["locked"])) for account, number in ACCOUNTS.items()
            for row in Rest(address, keys[account]).signed("GET", "/api/v3/account", omitZeroBalances=True)["balances"]}


def stored_balances(database):
    return set(database.rows("SELECT cluster, account, asset, free, locked FROM balances WHERE account IN (1, 2) AND wallet = 'SPOT' AND free + locked <> 0"))


def exchange_trades(address, keys, symbol):
    client, trades = Rest(address, keys["maker"]), []
    while page := client.call("GET", "/api/v3/historicalTrades", {"symbol": symbol, "fromId": trades[-1][0] + 1 if trades else 0, "limit": 1_000}).json():
        trades += [(row["id"], Decimal(row["price"]), Decimal(row["qty"])) for row in page]
    return trades


def test_each_trade_arrives_once_while_everything_is_killed_and_a_symbol_migrates(database):
    clusters = Clusters(nodes=3, sections=f"{NO_RATE_LIMITS}orders_per_10_seconds = 0\norders_per_day = 0\n[events]\nkeep_mib = 1024\n[snapshot]\nlog_mib = 8\n")
    flows = []

    def follow(name):
        database.follow(name, [clusters.address(name, member) for member in range(3)], clusters.keys["admin"])

    def leader_of(name):
        return clusters.address(name, clusters.await_leader(name))

    def kill_leader(name):
        killed = name, clusters.await_leader(name)
        clusters.kill(f"{name}{killed[1]}")
        clusters.await_leader(name)
        clusters.start(killed)
        wait_until(lambda: clusters._responds(f"http://{clusters.address(*killed)}/healthz"), PATIENCE_S)

    def kill_database():
        database.kill()
        database.start()

    # By the percentage of the orders that may be sent until the fault has ended. A migration copies the symbol's history, so it comes early.
    faults = {4: lambda: follow("A"), 8: kill_database, 12: lambda: kill_leader("A"), 16: lambda: clusters.admin("symbol", "move", "BTCUSDT", "--to", "B"),
              40: lambda: follow("B"), 65: lambda: kill_leader("B"), 90: kill_database, 100: lambda: None}
    try:
        for number, (name, asset) in enumerate([("A", "BTC"), ("A", "USDT"), ("B", "ETH"), ("B", "USDT")]):
            for account in ACCOUNTS.values():
                clusters.admin("deposit", str(account), asset, "100000000", "--source", "7", "--number", str(2 * number + account), "--cluster", name)
        follow("A")
        follow("B")
        flows += [OrderFlow(clusters, account, ORDERS // 2) for account in ACCOUNTS]
        for percent, fault in faults.items():
            for flow in flows:
                flow.allow(ORDERS * percent // 200)
            wait_until(lambda: sum(flow.responses for flow in flows) >= ORDERS * (percent - 3) // 100, PATIENCE_S)
            print(f"{time.strftime('%X')}: a fault after {sum(flow.responses for flow in flows)} orders")
            fault()
        assert [flow.process.wait(PATIENCE_S) for flow in flows] == [0, 0]
        failures = collections.Counter()
        for flow in flows:
            flow.reader.join()
            failures += flow.failures
        # On a busy machine, funds may come too late for an order.
        assert set(failures) <= {"failed INSUFFICIENT_BALANCE"} and failures.total() < ORDERS / 10, failures

        wait_until(lambda: stored_balances(database) == exchange_balances(leader_of("A"), clusters.keys, "A") | exchange_balances(leader_of("B"), clusters.keys, "B"),
                   PATIENCE_S)
        ends = {name: applied_position(leader_of(name)) for name in "AB"}
        wait_until(lambda: all(database.position(name) >= end for name, end in ends.items()), PATIENCE_S)
        for symbol in ("BTCUSDT", "ETHUSDT"):
            trades = exchange_trades(leader_of("B"), clusters.keys, symbol)
            assert database.rows(f"SELECT trade_id, price, quantity FROM trades WHERE symbol = '{symbol}' ORDER BY 1") == trades and len(trades) > ORDERS / 10
        open_orders = {(row["symbol"], row["orderId"], Decimal(row["executedQty"])) for account in ACCOUNTS
                       for row in Rest(leader_of("B"), clusters.keys[account]).signed("GET", "/api/v3/openOrders")}
        assert set(database.rows("SELECT symbol, order_id, executed_quantity FROM orders WHERE status IN ('NEW', 'PARTIALLY_FILLED')")) == open_orders
        assert database.rows("SELECT count(*) FROM orders") == [(ORDERS - failures.total(),)]

        volume, fees, own = (database.rows(query) for query in re.search(r"```sql\n(.*?);\n```", (EXAMPLE / "README.md").read_text(), re.S)[1].split(";"))
        (count,), = database.rows("SELECT count(*) FROM trades")
        assert sum(row[2] for row in volume) == count
        assert {row[:2] for row in fees} == {(account, asset) for account in ACCOUNTS.values() for asset in ("BTC", "ETH", "USDT")}
        assert own and all(customer == buyer == seller for customer, buyer, seller, *_ in own)
        print(f"{ORDERS} orders, {failures.total()} refused, {count} trades;", database.rows("SELECT symbol, cluster, count(*) FROM trades GROUP BY 1, 2"))
    finally:
        for flow in flows:
            flow.process.kill()
        print(clusters.tail())
        clusters.stop()


def test_each_trade_arrives_once_through_timeouts_and_a_failover(database):
    exchange, made, standby = Exchange(), [], None

    def await_trade(server):
        made.append(trade(exchange.address, exchange.keys))
        wait_until(lambda: follower.poll() is not None or server.rows("SELECT trade_id FROM trades ORDER BY 1") == [(number,) for number in made])
        assert follower.poll() is None, database.tail()

    try:
        follower = database.follow("A", [exchange.address], exchange.keys["admin"])
        await_trade(database)
        standby = Postgres(database)
        follower = database.follow("A", [exchange.address], exchange.keys["admin"], "--database",
                                   f"postgresql://test@127.0.0.1:{standby.port},127.0.0.1:{database.port}/postgres")
        with psycopg.connect(database.url) as session:
            session.execute("CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(1); RETURN NEW; END'")
            session.execute("CREATE TRIGGER slow BEFORE INSERT ON trades FOR EACH ROW EXECUTE FUNCTION slow()")
        database.configure(statement_timeout="900ms", idle_in_transaction_session_timeout="500ms", idle_session_timeout="5s")
        await_trade(database)
        assert "statement timeout" in database.tail()
        database.configure(default_transaction_read_only="on")
        wait_until(lambda: "read-only" in (database.data / "follow-A.log").read_text())
        standby.run("pg_ctl", "promote", "--pgdata", "db")
        await_trade(standby)
    finally:
        exchange.stop()
        if standby:
            standby.stop()


def restart(exchange, change_data=lambda: None):
    exchange.process.terminate()
    exchange.process.wait()
    change_data()
    exchange.start()


def test_lost_trades_are_set_aside_and_a_gap_needs_consent(database, tmp_path):
    settings, copy = tmp_path / "exchange.toml", tmp_path / "copy"
    settings.write_text("[journal]\nsegment_mib = 1\n")
    exchange = Exchange("--config", str(settings))
    maker = exchange.keys["maker"]

    def put_back():
        shutil.rmtree(exchange.data)
        shutil.copytree(copy, exchange.data)

    def await_copy(*options):
        database.follow("A", [exchange.address], exchange.keys["admin"], *options)
        wait_until(lambda: database.position("A") > 0 and stored_balances(database) == exchange_balances(exchange.address, exchange.keys, "A"))

    def trades(table):
        return [row[0] for row in database.rows(f"SELECT trade_id FROM {table} ORDER BY 1")]

    try:
        kept = trade(exchange.address, exchange.keys)
        restart(exchange, lambda: shutil.copytree(exchange.data, copy))
        lost = [trade(exchange.address, exchange.keys) for _ in range(2)]
        await_copy()
        assert trades("trades") == [kept, *lost]

        restart(exchange, put_back)
        new = trade(exchange.address, exchange.keys)
        await_copy()
        assert (trades("trades"), trades("lost_trades")) == ([kept, new], lost)
        assert database.rows("SELECT count(*), min(status), max(status) FROM orders") == [(4, "FILLED", "FILLED")]

        database.followers["A"].kill()
        settings.write_text(f"{NO_RATE_LIMITS}orders_per_10_seconds = 0\n[journal]\nsegment_mib = 1\n[snapshot]\ninterval_seconds = 1\n")
        restart(exchange)
        subprocess.run([pathlib.Path(LOCKSTEP).with_name("sdk_order_flow"), exchange.binary_address, maker["apiKey"], maker["apiSecret"], "20000"],
                       stdin=subprocess.DEVNULL, check=True, capture_output=True)
        cursor = database.rows("SELECT cursor FROM cursors")
        wait_until(lambda: Rest(exchange.address, exchange.keys["maker"]).signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT",
                   timeInForce="IOC", quantity="0.1", price="900") and not (exchange.data / "journal" / f"{0:020}.log").exists())
        assert database.follow("A", [exchange.address], exchange.keys["admin"]).wait(PATIENCE_S) == 1
        assert "--accept-gap" in database.tail() and database.rows("SELECT cursor FROM cursors") == cursor
        await_copy("--accept-gap")
    finally:
        exchange.stop()
