"""Stock engines reset their numbers on order entry, drop copy and market data, and recover with NextExpectedMsgSeqNum.

LOCKSTEP_FIX_REAL_TIME adds quickfixgo, and the tests that wait for an engine's schedule."""

import os
import shutil
import socket
import time

import pytest
from fix_client import limit_order, unique_name
from fix_exchange import FixExchange
from stock_fix import COMMANDS, DROP_COPY, GO_COMMAND, ORDERS, PRICES, StockClient

IN_REAL_TIME = bool(os.environ.get("LOCKSTEP_FIX_REAL_TIME"))
ENGINES = [*COMMANDS, *(GO_COMMAND if IN_REAL_TIME else ())]
SCHEDULES = [*((engine, "StartTime={1}\nEndTime={0}") for engine in ENGINES), ("quickfixgo", "ResetSeqTime={0}")]


@pytest.fixture(scope="module")
def exchange():
    with FixExchange() as running:
        yield running


def connect(engine, exchange, followers=(), settings=""):
    orders = [*followers, exchange.fix_address]
    return StockClient(engine, exchange.keys["maker"], {ORDERS: orders, DROP_COPY: orders, PRICES: [exchange.fix_market_address]}, settings=settings)


def check_new_day(client):
    """All three sessions work, and their first application message has number 2."""
    order = unique_name()
    client.send("D", limit_order(order, 1, 0.01, 50_000))
    for session in (ORDERS, DROP_COPY):
        client.expect("8", {11: order, 150: 0, 34: 2}, session)
    client.send("x", {320: order, 559: 4}, PRICES)
    client.expect("y", {320: order, 34: 2}, PRICES)


@pytest.mark.parametrize("engine", ENGINES)
def test_a_reset_on_a_live_connection_and_after_a_refused_one(engine, exchange):
    with socket.socket() as follower:
        follower.bind(("127.0.0.1", 0))
        with connect(engine, exchange, [f"127.0.0.1:{follower.getsockname()[1]}"]) as client:
            check_new_day(client)
            for session in client.sessions:
                client.send("A", {98: 0, 108: 30, 141: "Y"}, session)
            client.wait(lambda: client.logons == 6)
            check_new_day(client)
            client.log_out()
            shutil.rmtree(client.home / "store")
            client.start()
            check_new_day(client)


@pytest.mark.skipif(not IN_REAL_TIME, reason="./dev soak waits for the schedules")
@pytest.mark.parametrize(("engine", "schedule"), SCHEDULES)
def test_a_scheduled_reset(engine, schedule, exchange):
    times = [time.strftime("%H:%M:%S", time.gmtime(time.time() + seconds)) for seconds in (15, 18)]
    with connect(engine, exchange, settings=schedule.format(*times)) as client:
        check_new_day(client)
        client.wait(lambda: client.logons >= 6 and client.logged_on == set(client.sessions))
        check_new_day(client)


@pytest.mark.parametrize("engine", [engine for engine in ENGINES if engine != "quickfix"])
def test_next_expected_number_recovers_missed_reports(engine, exchange):
    with connect(engine, exchange, settings="EnableNextExpectedMsgSeqNum=Y") as client:
        client.log_out()
        other, orders = exchange.session(), [unique_name() for _ in range(3)]
        for order in orders:
            other.send("D", limit_order(order, 1, 0.01, 50_000))
        other.sync()
        client.start()
        for session in (ORDERS, DROP_COPY):
            assert [report[11] for report in client.sync(session)] == orders
