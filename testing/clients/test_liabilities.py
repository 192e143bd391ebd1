"""`lockstep inspect` on running exchanges: past moments, proofs of liabilities, and the comparison with the custody."""

import concurrent.futures
import contextlib
import copy
import datetime
import functools
import itertools
import json
import os
import re
import runpy
import struct
import subprocess
import sys
import threading
import time
from decimal import Decimal

import pytest
import requests
from clusters import Clusters
from exchange import LOCKSTEP, ROOT, Exchange, wait_until
from futures import Market
from rest import Rest

VERIFIER = str(ROOT / "examples/liabilities/verify_liabilities.py")
verify = runpy.run_path(VERIFIER)["verify"]
PROOF = "/sapi/v1/account/liabilityProof"


def run(*command, code=0):
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, timeout=120)
    assert done.returncode == code, done.stdout + done.stderr
    return done.stderr + done.stdout


def inspect(*arguments, code=0):
    return run(LOCKSTEP, "inspect", *arguments, code=code)


def table(output):
    """Returns the last table as {first cell: {column: cell}}."""
    header, *rows = (line.split() for line in output.split("\n\n")[-1].splitlines())
    return {row[0]: dict(zip(header, row, strict=True)) for row in rows}


def column(output, name):
    return {asset: Decimal(row[name]) for asset, row in table(output).items()}


def now():
    return datetime.datetime.now(datetime.UTC).isoformat()


def status(address):
    return requests.get(f"http://{address}/cluster/v1/status", timeout=5).json()


def order(trader, side, price, quantity="0.001"):
    return trader.signed("POST", "/api/v3/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", price=price, quantity=quantity)


def assert_digest(source, seen, *options):
    assert f"digest {seen['digest']}" in inspect("--at", seen["appliedPosition"], "digest", source, *options)


@functools.cache
def crc_remainders():
    remainders = list(range(256))
    for _ in range(8):
        remainders = [crc >> 1 ^ (0x82F63B78 if crc & 1 else 0) for crc in remainders]
    return remainders


def with_checksum(frame):
    """Completes a journal frame: docs/reference/formats/journal.md."""
    crc, remainders = 0xFFFFFFFF, crc_remainders()
    for byte in frame:
        crc = remainders[crc & 255 ^ byte] ^ crc >> 8
    return struct.pack("<I", crc ^ 0xFFFFFFFF) + frame


def copy_journal(data, name, clock_error_ms=0):
    segment = min(data.glob("journal/*.log"))
    log, at = bytearray(segment.read_bytes()), 64
    while log[at + 32]:
        length, time_ns = struct.unpack_from("<4xI8xq", log, at)
        end = at + 40 + length + -length % 8
        struct.pack_into("<q", log, at + 16, time_ns + clock_error_ms * 1_000_000)
        log[at:end] = with_checksum(log[at + 4:end])
        at = end
    (data.parent / name / "journal").mkdir(parents=True)
    (data.parent / name / "journal" / segment.name).write_bytes(log)
    return data.parent / name


@contextlib.contextmanager
def repeating(*actions):
    """Repeats each action on its own thread. Yields the durations of the calls."""
    stop, durations = threading.Event(), []

    def repeat(action):
        while not stop.is_set():
            started = time.monotonic()
            action()
            durations.append(time.monotonic() - started)

    with concurrent.futures.ThreadPoolExecutor(len(actions)) as pool:
        running = [pool.submit(repeat, action) for action in actions]
        try:
            yield durations
        finally:
            stop.set()
        for each in running:
            each.result()


def test_a_book_and_an_account_as_they_were(exchange):
    maker, taker = (Rest(exchange.address, exchange.keys[name]) for name in ("maker", "taker"))
    account = maker.signed("GET", "/api/v3/account")["uid"]
    placed = order(maker, "SELL", 60_000, 2)
    time.sleep(0.05)
    before, then = status(exchange.address), now()
    time.sleep(0.05)
    order(taker, "BUY", 60_000, 2)
    for moment in (before["appliedPosition"], then):
        book = inspect("--at", moment, "book", exchange.data, "BTCUSDT")
        assert column(book, "quantity") == {"ask": 2} and "reaches back to the start" in book
        assert placed["clientOrderId"] in inspect("account", exchange.data, account, "--at", moment)
    assert "0 ask levels" in inspect("book", exchange.data, "BTCUSDT")
    assert_digest(exchange.data, before)
    assert_digest(exchange.data, status(exchange.address))
    for moment, problem in (("noon", "neither"), ("2200-01-01", "future"), (10**15, "beyond the log"), ("2001-01-01", "no symbol")):
        assert problem in inspect("--at", moment, "book", exchange.data, "BTCUSDT", code=2)
    assert "no account" in inspect("account", exchange.data, 987_654, code=2)


def test_a_customer_checks_a_path_and_any_change_fails(exchange, tmp_path):
    maker = Rest(exchange.address, exchange.keys["maker"])
    account = maker.signed("GET", "/api/v3/account")
    inspect("liabilities", exchange.data, "--roots", tmp_path / "roots.json")
    roots, proof = json.loads((tmp_path / "roots.json").read_text()), maker.signed("GET", PROOF)
    balances = {row["asset"]: Decimal(row["free"]) + Decimal(row["locked"]) for row in account["balances"]}
    assert {leaf["asset"]: Decimal(leaf["amount"]) for leaf in proof["assets"]} == {asset: amount for asset, amount in balances.items() if amount}
    (tmp_path / "proof.json").write_text(json.dumps(proof))
    script = (sys.executable, "-I", "-S", VERIFIER, tmp_path / "roots.json", tmp_path / "proof.json")
    assert "is included in the total" in run(*script, account["uid"])
    assert "FAILED" in run(*script, account["uid"] + 1, code=1)

    unit = Decimal("0.00000001")
    for own, sibling, problem in ((unit, 0, "root"), (0, unit, "root"), (-unit, unit, "root"), (0, -10**12, "negative")):
        changed = copy.deepcopy(proof)
        leaf = changed["assets"][0]
        leaf["amount"] = f"{Decimal(leaf['amount']) + own:f}"
        leaf["path"][0]["sum"] = f"{Decimal(leaf['path'][0]['sum']) + sibling:f}"
        with pytest.raises(ValueError, match=problem):
            verify(roots, changed, account["uid"])
    roots["assets"][0]["total"] = "1"
    with pytest.raises(ValueError, match="published total"):
        verify(roots, proof, account["uid"])

    inspect("liabilities", exchange.data, "--roots", tmp_path / "missing/roots.json", code=2)
    assert maker.signed("GET", PROOF) == proof


def test_the_audit_compares_with_the_custody(exchange, tmp_path):
    held = column(inspect("totals", exchange.data), "net-deposits")

    def audit(change=0, more="", code=0):
        rows = "".join(f"{asset};{amount + (Decimal(change) if asset == 'BTC' else 0):f}\r\n" for asset, amount in held.items())
        (tmp_path / "custody.csv").write_text(f"\ufeffAsset;Amount\r\n{rows}{more}")
        return inspect("audit", exchange.data, "--custody", tmp_path / "custody.csv", code=code)

    assert {row["result"] for row in table(audit()).values()} == {"agrees"}
    assert table(audit(5_000_000_000))["BTC"]["result"] == "surplus"
    assert "too little BTC" in audit("-0.00000001", code=1)
    assert "twice" in audit(more="btc;1", code=2)
    assert "XYZ" in audit(more="XYZ;1", code=2)

    maker, admin = (Rest(exchange.address, exchange.keys[name]) for name in ("maker", "admin"))
    account = maker.signed("GET", "/api/v3/account")["uid"]
    owed = column(audit(), "liabilities")
    admin.signed("PUT", "/admin/v1/custody/terms", asset="BTC", network="TEST", withdrawalFee="0.1", approvalAbove=5, addressDelaySeconds=0)
    admin.signed("POST", "/admin/v1/custody/withdrawal-address", accountId=account, network="TEST", address="home")
    withdrawal = maker.signed("POST", "/sapi/v1/capital/withdraw/apply", coin="BTC", network="TEST", address="home", amount=1)["id"]
    audit("-0.9", code=1)
    admin.signed("POST", "/admin/v1/custody/withdrawal/claim", id=withdrawal, claimant=1)
    assert column(audit("-0.9"), "liabilities") == owed
    assert "CLAIMED" in inspect("account", exchange.data, account)


def test_futures_equity_is_a_liability():
    market = Market(Exchange("--dev-feeds"))
    try:
        market.quote("SELL", 60_100)
        market.taker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity=1)
        data = market.exchange.data
        usdt = {name: Decimal(cell) for name, cell in table(inspect("totals", data))["USDT"].items() if name != "asset"}
        assert usdt["futures"] == 200_000 - Decimal("42.07")  # both fees
        assert usdt["liabilities"] + usdt["fees"] + usdt["insurance"] == usdt["net-deposits"]
        assert column(inspect("account", data, market.maker.signed("GET", "/api/v3/account")["uid"]), "quantity") == {"BTCUSDT.P": -1}
    finally:
        market.stop()


def test_nodes_backups_and_urls_give_the_nodes_own_digest(tmp_path):
    cluster = Clusters(nodes=3, names="A")
    try:
        leader = cluster.await_leader("A")
        address, data = cluster.address("A", leader), cluster.data / f"A{leader}"
        keys = ("--keys", cluster.data / "keys/dev-keys.json")
        maker = Rest(address, cluster.keys["maker"])
        order(maker, "BUY", 50_000)
        early = status(address)
        run(LOCKSTEP, "cluster", "--node", address, *keys, "snapshot")
        wait_until(lambda: list(data.glob("snapshots/*.snapshot")))
        order(maker, "BUY", 50_001)
        late = status(address)
        run(LOCKSTEP, "cluster", "--node", address, *keys, "backup", tmp_path / "backup")
        for source in (tmp_path / "backup", *(cluster.data / f"A{member}" for member in range(3))):
            assert_digest(source, early)
            assert_digest(source, late)
        assert "--publish" in inspect("liabilities", f"http://{address}", *keys, code=2)
        inspect("liabilities", f"http://{address}", *keys, "--publish", data, "--roots", tmp_path / "roots.json")
        proof = maker.signed("GET", PROOF)
        verify(json.loads((tmp_path / "roots.json").read_text()), proof, proof["accountId"])
    finally:
        cluster.stop()


def test_a_cut_during_transfers_and_migrations_counts_everything_once():
    clusters = Clusters(nodes=1, sections="[journal]\nsegment_mib = 4\n[limits]\nweight_per_minute = 0")
    try:
        a, b = clusters.data / "A0", clusters.data / "B0"
        sources = (f"A={a}", f"B={b}")
        start = inspect("totals", *sources)
        assert "cluster B of the partition map" in inspect("liabilities", f"A={a}", code=2)
        assert "same cluster" in inspect("totals", f"A={a}", f"B={a}", code=2)

        def assert_unchanged(*options, second=b):
            totals = inspect("totals", f"A={a}", f"B={second}", *options)
            assert all(column(totals, name) == column(start, name) for name in ("liabilities", "net-deposits")), totals
            return column(totals, "in-transit")["USDT"]

        def times_of(data, command):
            stamps = re.findall(rf"timestamp=(\d+)(\d{{9}}) .*\n  {command}", inspect("log", data))
            assert stamps
            return [time.strftime(f"%Y-%m-%dT%H:%M:%S.{ns}Z", time.gmtime(int(seconds))) for seconds, ns in stamps]

        def transfers(name, source, target):
            user = Rest(clusters.edge, clusters.keys[name])
            return lambda: user.signed("POST", "/sapi/v1/asset/transfer", type="ISOLATEDMARGIN_ISOLATEDMARGIN", asset="USDT", amount="0.01",
                                       fromSymbol=source, toSymbol=target)

        with repeating(transfers("maker", "A", "B"), transfers("taker", "B", "A")) as done:
            wait_until(lambda: len(done) > 10, 30)
            assert_unchanged()
            assert column(inspect("liabilities", *sources), "liabilities") == column(start, "liabilities")
        assert any([assert_unchanged("--at", moment) for moment in times_of(a, "transfer")[:8]])
        for error_ms in (-40, 40):
            assert_unchanged("--at", times_of(a, "transfer")[12], second=copy_journal(b, f"skewed{error_ms}", error_ms))
        assert "cluster B is missing" in inspect("liabilities", a, "--at", now(), code=2)
        assert "another cluster" in inspect("liabilities", f"A={b}", f"B={a}", code=2)

        order(Rest(clusters.edge, clusters.keys["maker"]), "BUY", 50_000)
        stale = copy_journal(b, "stale")
        clusters.admin("symbol", "move", "BTCUSDT", "--to", "B")
        for moment in times_of(a, "move") + times_of(b, "move"):
            assert_unchanged("--at", moment)
        earlier = inspect("totals", f"A={a}", f"B={stale}")
        assert "trying an earlier time" in earlier and column(earlier, "liabilities") == column(start, "liabilities")
    finally:
        clusters.stop()


def append_accounts(data, count):
    """Appends accounts with two balances each to a stopped journal, because the admin API syncs its audit log for each action."""

    def message(template, body):
        return struct.pack("<4H", len(body), template, 7001, 1) + body

    position = int(re.search(r"positions 0 to (\d+)", inspect("log", data, "--limit", 0))[1])
    numbers = itertools.count(1)
    with open(min(data.glob("journal/*.log")), "r+b") as segment:
        segment.seek(position)
        for first in range(10_000, 10_000 + count, 20):
            commands = []
            for account in range(first, first + 20):
                commands.append(message(14, struct.pack("<48xQ", account)))  # CreateAccount
                commands += [message(16, struct.pack("<48x4QI4x", account, account, 77, next(numbers), asset)) for asset in (1, 2)]  # Deposit
            entry = message(30, struct.pack("<QQI4x", 1, first, len(commands))) + b"".join(struct.pack("<I", len(each)) + each for each in commands)
            frame = struct.pack("<I3qB7x", len(entry), segment.tell(), time.time_ns(), position, 1) + entry + bytes(-len(entry) % 8)
            segment.write(with_checksum(frame))


def test_many_accounts_beside_a_trading_market(tmp_path):
    count = int(os.environ.get("LOCKSTEP_PROOF_ACCOUNTS", "2000"))
    (tmp_path / "exchange.toml").write_text(
        f"[engine]\nmax_accounts = {count + 1000}\n[journal]\nsegment_mib = {8 + count // 3500}\n[limits]\nweight_per_minute = 0\n")
    exchange = Exchange("--config", str(tmp_path / "exchange.toml"))
    try:
        exchange.process.terminate()
        exchange.process.wait()
        append_accounts(exchange.data, count)
        exchange.start()
        maker, taker = (Rest(exchange.address, exchange.keys[name]) for name in ("maker", "taker"))
        with repeating(lambda: order(maker, "SELL", 60_000, "0.0001"), lambda: order(taker, "BUY", 60_000, "0.0001")) as durations:
            wait_until(lambda: len(durations) > count // 400)
            before, started = len(durations), time.monotonic()
            output = inspect("liabilities", exchange.data, "--roots", tmp_path / "roots.json")
            seconds = time.monotonic() - started
        assert seconds < 60 and len(durations) > before
        assert sum(column(output, "accounts").values()) > 2 * count
        proof = maker.signed("GET", PROOF)
        verify(json.loads((tmp_path / "roots.json").read_text()), proof, proof["accountId"])
        print(f"{output}\n{seconds:.1f} s, {(exchange.data / 'liabilities.proof').stat().st_size} bytes")
        for name, part in (("before", sorted(durations[:before])), ("during", sorted(durations[before:]))):
            print(f"{name}: {len(part)} orders, p99 {part[len(part) * 99 // 100] * 1000:.1f} ms, max {part[-1] * 1000:.1f} ms")
    finally:
        assert exchange.stop() == 0
