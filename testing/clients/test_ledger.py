"""The example script, which knows only the exported CSV, must arrive at the balances that the exchange reports."""

import csv
import datetime
import subprocess
import sys
from decimal import Decimal

import pytest
from clusters import Clusters
from exchange import LOCKSTEP, ROOT, Exchange, wait_until
from futures import Market
from rest import Rest, now_ms

LEDGER, TRIAL_BALANCE, STATEMENT = "/admin/v1/ledger", "/admin/v1/trial-balance", "/sapi/v1/account/statement"
FORMULA = "=1+1"


def get(client, path, **parameters):
    return client.call("GET", path, {"timestamp": now_ms()} | parameters, signed=True)


def export(client, path, **parameters):
    text = ""
    while True:
        page = get(client, path, format="csv", **parameters)
        assert page.ok and page.headers["Content-Type"].startswith("text/csv"), page.text
        text += page.text
        if "X-Lockstep-Next" not in page.headers:
            return text
        parameters["after"] = page.headers["X-Lockstep-Next"]


def rows_of(text):
    return list(csv.DictReader(text.splitlines()))


def check(directory, ledger, *options, trial_balance=None):
    (directory / "ledger.csv").write_text(ledger)
    if trial_balance:
        (directory / "trial.csv").write_text(trial_balance)
        options += ("--trial-balance", "trial.csv")
    return subprocess.run([sys.executable, ROOT / "examples/ledger/check_ledger.py", "ledger.csv", *options], cwd=directory, capture_output=True, text=True)


def checked_balances(directory, admin, **cluster):
    """Returns the script's balances by account, book and asset, after comparing the spot balances and the fees with the engine's."""
    done = check(directory, export(admin, LEDGER, limit=7, **cluster), trial_balance=export(admin, TRIAL_BALANCE, **cluster))
    assert done.returncode == 0, done.stderr
    balances = {(int(row["accountId"]), row["book"], row["asset"]): Decimal(row["balance"]) for row in rows_of(done.stdout)}
    accounts = {account for account, book, _ in balances if book == "SPOT"}
    assert len(accounts) >= 2
    for account in accounts:
        for held in admin.signed("GET", "/admin/v1/account/overview", accountId=account, **cluster)["balances"]:
            assert balances.get((account, "SPOT", held["asset"]), 0) == Decimal(held["free"]) + Decimal(held["locked"])
    for fund in admin.signed("GET", "/admin/v1/funds", **cluster)["funds"]:
        assert sum(balance for key, balance in balances.items() if key[1:] == (fund["book"], fund["asset"])) == Decimal(fund["balance"])
    return balances


def order(trader, side, quantity, price=60_000, path="/api/v3/order"):
    trader.signed("POST", path, symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=quantity, price=price)


def account_of(trader):
    return trader.signed("GET", "/api/v3/account")["uid"]


def move_money(admin, customer):
    """A deposit, a paid, a cancelled and an open withdrawal, and a collection of fees."""
    account = account_of(customer)
    admin.signed("PUT", "/admin/v1/custody/terms", asset="BTC", network="TEST", minWithdrawal=0.01, withdrawalFee=0.001, approvalAbove=100, addressDelaySeconds=0)
    admin.signed("POST", "/admin/v1/custody/deposit", externalId=FORMULA, asset="BTC", network="TEST", amount=2, accountId=account)
    admin.signed("POST", "/admin/v1/custody/withdrawal-address", accountId=account, network="TEST", address="home")
    paid, cancelled, _ = (customer.signed("POST", "/sapi/v1/capital/withdraw/apply", coin="BTC", network="TEST", address="home", amount=0.5)["id"] for _ in range(3))
    admin.signed("POST", "/admin/v1/custody/withdrawal/claim", id=paid, claimant=1)
    admin.signed("POST", "/admin/v1/custody/withdrawal/confirm", id=paid, claimant=1, txId="0012")
    customer.signed("POST", "/sapi/v1/capital/withdraw/cancel", id=cancelled)
    for book, asset in (("SPOT_FEES", "BTC"), ("FUTURES_FEES", "USDT")):
        admin.signed("POST", "/admin/v1/funds/collection", book=book, asset=asset, amount=0.0005, accountId=account)


@pytest.fixture(scope="module")
def market():
    running = Market(Exchange("--dev-feeds"))
    try:
        running.admin = Rest(running.exchange.address, running.exchange.keys["admin"])
        for path in ("/api/v3/order", "/fapi/v1/order"):
            for seller, buyer, quantity, price in ((running.maker, running.taker, 0.123, 60_000.01), (running.taker, running.maker, 0.1, 60_010)):
                order(seller, "SELL", quantity, price, path)
                order(buyer, "BUY", quantity, price, path)
        move_money(running.admin, running.taker)
        yield running
    finally:
        running.stop()


def test_the_export_gives_every_balance(market, tmp_path):
    balances = checked_balances(tmp_path, market.admin)
    assert balances[0, "WITHDRAWALS", "BTC"] == Decimal("0.5")
    for trader in (market.maker, market.taker):
        assert balances[account_of(trader), "FUTURES", "USDT"] == Decimal(trader.signed("GET", "/fapi/v2/account")["totalWalletBalance"])


def test_the_command_line_joins_the_pages(market):
    command = [LOCKSTEP, "admin", "--http", market.exchange.address, "--keys", market.exchange.data / "dev-keys.json", "ledger"]
    assert subprocess.check_output(command, text=True, timeout=30) == export(market.admin, LEDGER, limit=5)


def test_the_script_finds_changed_and_missing_rows(market, tmp_path):
    ledger = export(market.admin, LEDGER)

    def without(text):
        return "".join(line for line in ledger.splitlines(keepends=True) if text not in line)

    assert "the rows give" in check(tmp_path, ledger.replace(",0.12300000,", ",0.12300001,")).stderr
    assert "CLEARING" in check(tmp_path, without(f",{account_of(market.maker)},SPOT,")).stderr
    assert "trial.csv" in check(tmp_path, without("WITHDRAWAL_FEE"), trial_balance=export(market.admin, TRIAL_BALANCE)).stderr


def test_a_customer_reads_only_the_own_rows(market, tmp_path):
    statement = export(market.taker, STATEMENT, limit=10)
    account = str(account_of(market.taker))
    assert rows_of(statement) == [row for row in rows_of(export(market.admin, LEDGER)) if row["accountId"] == account]
    assert check(tmp_path, statement, "--statement").returncode == 0
    assert get(market.taker, STATEMENT, after=market.maker.signed("GET", STATEMENT, limit=1)["next"]).json()["code"] == -1130
    assert not get(market.taker, LEDGER).ok


def test_json_and_csv_show_the_same_deposit(market, tmp_path):
    deposit, = (row for row in market.taker.signed("GET", STATEMENT)["rows"] if row["reason"] == "DEPOSIT")
    since = export(market.taker, STATEMENT, startTime=deposit["time"])
    line, = (row for row in rows_of(since) if row["reason"] == "DEPOSIT")
    assert (deposit["note"], line["note"]) == (FORMULA, "'" + FORMULA)
    assert round(datetime.datetime.fromisoformat(line["time"]).timestamp() * 1000) == deposit["time"]
    assert all(line[name] == str(deposit[name]) for name in ("position", "index", "book", "asset", "amount", "balance", "counterBook", "reference"))
    assert check(tmp_path, since, "--statement").returncode == 1
    assert check(tmp_path, since, "--statement", "--partial").returncode == 0


@pytest.mark.parametrize(("path", "parameters"), [
    (LEDGER, {"after": "x"}), (LEDGER, {"format": "xml"}), (LEDGER, {"limit": 0}), (LEDGER, {"startTime": 2, "endTime": 1}), (TRIAL_BALANCE, {"endTime": 60_001})])
def test_a_bad_parameter_is_named(market, path, parameters):
    response = get(market.admin, path, **parameters)
    assert response.status_code == 400 and next(iter(parameters)) in response.json()["msg"]


@pytest.fixture
def clusters():
    running = Clusters(nodes=1)
    yield running
    running.stop()


def test_the_books_of_both_clusters_agree_after_a_migration(clusters, tmp_path):
    maker, taker = (Rest(clusters.edge, clusters.keys[name]) for name in ("maker", "taker"))
    admin = Rest(clusters.coordinator, clusters.keys["admin"])
    order(maker, "SELL", 1)
    order(maker, "BUY", 0.5, 59_000)
    for target in "BA":
        order(taker, "BUY", 0.1)
        clusters.admin("symbol", "move", "BTCUSDT", "--to", target)
        order(taker, "SELL", 0.1, 59_000)
        books = [checked_balances(tmp_path, admin, cluster=name) for name in "AB"]
        for asset in ("BTC", "USDT"):
            assert books[0][0, "CLUSTERS", asset] == -books[1][0, "CLUSTERS", asset] != 0

    before = export(admin, LEDGER, cluster="B")
    assert {(row["cluster"], row["symbol"]) for row in rows_of(before) if row["reason"] in ("MIGRATION", "TRADE")} == {("B", "BTCUSDT")}
    clusters.kill("B0")
    clusters.start(("B", 0))
    wait_until(lambda: get(admin, LEDGER, cluster="B").ok)
    assert export(admin, LEDGER, cluster="B") == before
