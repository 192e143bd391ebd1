"""A production exchange loses a host, is rebuilt from its backups, and moves its records into the log, as docs/operate/production.md says.

LOCKSTEP_CONTINUITY_FULL loses every host in both ways, and gives the other tests three members instead of one."""

import os
import re
import shutil
import sys
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

from bundled_exchange import BundledExchange, Customer, manual, retried
from custody import EXAMPLE
from exchange import LOCKSTEP
from local_processes import fetch, wait_until
from service_host import run
from signed_api import Rejected, Unavailable
from test_upgrade import unpack

IS_FULL = "LOCKSTEP_CONTINUITY_FULL" in os.environ
MEMBERS = 3 if IS_FULL else 1
JUMPED_ID = 10**15


def funded_customers(site):
    site.open()
    site.start_connectors()
    alice, bob = Customer(site, "alice"), Customer(site, "bob")
    alice.deposit(USDT=10_000)
    bob.deposit(BTC=100, ETH=100)
    return alice, bob


def trade(buyer, seller, symbol):
    assert (seller.order("SELL", symbol), buyer.order("BUY", symbol)) == ("NEW", "FILLED")


def await_books(site, *customers):
    def owed():
        return dict(sum((Counter(customer.balances()) for customer in customers), Counter()))

    wait_until(lambda: owed() == site.chain.holdings(), lambda: f"{owed()} to equal {site.chain.holdings()}")


def is_refused(customer):
    try:
        retried(lambda: customer.api.call("GET", "/api/v3/account"), Unavailable)
    except Rejected as refusal:
        return refusal.code == -2015
    return False


def last_order_id(customer):
    return customer.call("GET", "/api/v3/allOrders", symbol="BTCUSDT")[-1]["orderId"]


def seconds_until_done(tasks):
    def timed(task):
        task()
        return round(time.monotonic() - start, 2)

    start = time.monotonic()
    with ThreadPoolExecutor(len(tasks)) as pool:
        return dict(zip(tasks, pool.map(timed, tasks.values()), strict=True))


def test_customers_need_no_particular_host(tmp_path):
    with BundledExchange(tmp_path, 3) as site:
        alice, bob = funded_customers(site)
        # All lists of services start with the first host.
        for number, (member, silently) in enumerate([(at, way) for way in (True, False) for at in (0, 1, 2, None)] if IS_FULL else [(0, True)]):
            leader = site.leader()
            lost = leader if member is None else site.home[member]
            lost.vanish(silently)
            seconds = seconds_until_done({"register and use a key": lambda name=f"carol{number}": Customer(site, name).balances(), "log in": bob.log_in,
                                          "trade": lambda: trade(alice, bob, "BTCUSDT"), "transfer": lambda: alice.transfer("USDT", 100),
                                          "withdraw": lambda: alice.withdraw(7)})
            print(f"host {lost.member}{', the leader,' * (lost is leader)} is {'silent' if silently else 'killed'}: {max(seconds.values())} s {seconds}")
            await_books(site, alice, bob)
            if IS_FULL:
                lost.erase()
                lost.install()
                lost.start("coordinator")
                for unit in lost.units:
                    lost.await_unit(unit)
        assert last_order_id(alice) < JUMPED_ID, "a failover is no start"
        if IS_FULL:
            for host in site.home:
                host.units["node"].kill()
            for host in site.home:
                host.start("node")
            trade(alice, bob, "BTCUSDT")
            assert last_order_id(alice) > JUMPED_ID
            Customer(site, "dave").deposit(USDT=1)


def await_backup(host):
    def stored():
        found = re.search(r"^lockstep_backup_position (\S+)", fetch(f"http://{host.address('backup')}/metrics") or "", re.MULTILINE)
        return float(found[1]) if found else 0

    position = host.status()["appliedPosition"]
    wait_until(lambda: stored() >= position, "the backup")
    retried(lambda: host.follow(["lockstep cluster store status /mnt/backups/main --max-age 1h"]), AssertionError)


def test_the_backup_stores_and_the_secrets_rebuild_the_exchange(tmp_path):
    prepare, make_seed, restore, reconcile = manual("Rebuild the exchange")
    with BundledExchange(tmp_path, MEMBERS) as site:
        alice, bob = funded_customers(site)
        a, b = site.leader(), site.hosts[-1]
        (tmp_path / "stores").mkdir()
        for host in (a, b):
            host.start("backup")
        for symbol in ("BTCUSDT", "ETHUSDT"):
            trade(alice, bob, symbol)
        carol = Customer(site, "carol")
        carol.auth("DELETE", f"key?apiKey={carol.api.key}", also=404)
        # The stores end at different moments: only B's has the transfer, and neither has the payment.
        await_backup(a)
        a.units["backup"].kill()
        alice.transfer("USDT", 100)
        alice.withdraw(7)
        await_backup(b)
        await_books(site, alice, bob)
        before = [customer.balances() for customer in (alice, bob)]

        for process in site.outside.values():
            process.kill()
        for host in site.hosts:
            host.erase()
        for host in site.hosts:
            host.follow(prepare)
            if host.member == 0:
                host.follow(make_seed)
            else:
                shutil.copytree(site.home[0].root / "var/tmp/seed", host.root / "var/tmp/seed")
        for host in site.hosts:
            host.follow(restore)
        site.start_routing()
        (tmp_path / "payments.csv").write_text(run(sys.executable, EXAMPLE / "play_chain.py", tmp_path / "chain.db", "payments"))
        for customer in (alice, bob, carol):
            customer.log_in()
        alice.balances()  # all clusters have their keys
        print(a.follow(reconcile))
        site.start_connectors()

        assert [customer.balances() for customer in (alice, bob)] == before
        assert is_refused(carol)
        assert Customer(site, "dave").account > carol.account
        for symbol in ("BTCUSDT", "ETHUSDT"):
            trade(alice, bob, symbol)
        alice.transfer("USDT", 50)
        alice.withdraw(3)
        await_books(site, alice, bob)


def upgrade(site):
    """Yields after each step. In the short form, cluster B keeps the released program."""
    first, hosts = site.home[0], site.hosts if IS_FULL else site.home
    for host, unit in [(first, "auth"), *((host, "node") for host in hosts), (first, "coordinator")]:
        host.stop(unit)
        host.program = LOCKSTEP
        host.start(unit)
        host.await_unit(unit)
        yield
    for host in {first, hosts[-1]}:
        retried(lambda host=host: host.follow([f"lockstep cluster --node {host.address()} --keys cluster/keys.json upgrade --activate"]), AssertionError)
    for unit, block in zip(("auth", "coordinator"), manual("Move the records into the log", "docs/reference/older-releases.md"), strict=False):
        for line in block:
            print(first.follow([line]), end="")
            yield
        first.await_unit(unit)


def test_a_release_with_sqlite_moves_into_the_log_while_a_bot_trades(tmp_path):
    with BundledExchange(tmp_path, MEMBERS, unpack("a78fe3f", tmp_path)) as site:
        site.open()
        alice, bob, carol = (Customer(site, name) for name in ("alice", "bob", "carol"))
        carol.auth("DELETE", f"key?apiKey={carol.api.key}", also=404)
        for number, (customer, asset) in enumerate(((alice, "USDT"), (bob, "BTC")), 1):
            site.admin(f"deposit {customer.account} {asset} 1000000 --source 1 --number {number}")
        trades, stopped = [], threading.Event()

        def keep_trading():
            while not stopped.wait(0.1):
                trades.append(trade(alice, bob, "BTCUSDT"))

        with ThreadPoolExecutor() as pool:
            bot = pool.submit(keep_trading)
            try:
                for _ in upgrade(site):
                    goal = len(trades) + 2
                    wait_until(lambda goal=goal: bot.done() or len(trades) >= goal, "more trades")
            finally:
                stopped.set()
        bot.result()
        assert alice.balances() == {"BTC": len(trades), "USDT": 1_000_000 - 10 * len(trades)}

        # The services now need nothing but the master key.
        first = site.home[0]
        for unit in ("auth", "coordinator"):
            first.stop(unit)
            for path in (first.root / f"var/lib/lockstep-{unit}").iterdir():
                if (unit, path.name) != ("auth", "master.key"):
                    path.unlink()
        site.outside["edge"].kill()
        first.start("auth")
        site.start_routing()
        assert alice.auth("GET", "user")["name"] == "alice", "her session has survived"
        bob.log_in()
        dave = Customer(site, "dave")
        assert (dave.account > carol.account, dave.balances()) == (True, {})
        assert is_refused(carol)
        alice.transfer("USDT", 100)
        assert [log.name for log in tmp_path.glob("*.log") if "GONE BACK" in log.read_text()] == []
