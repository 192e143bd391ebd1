"""A network's own decimals and addresses, and deposits that are held or reversed."""

import re
import subprocess
from decimal import Decimal

import requests
import test_custody
from connector import Connector
from custody import api_at
from customer_venue import admin as run_admin
from exchange import LOCKSTEP, wait_until
from play_chain import PlayChain
from test_custody import HOME, code_of, play_chain

# This module gets an exchange of its own, because the Auth service limits the logins from one address.
market, admin, staff, connector, alice = (getattr(test_custody, name) for name in ("market", "admin", "staff", "connector", "alice"))


def terms_of(customer):
    coin, = (coin for coin in customer.capital("GET", "config/getall") if coin["coin"] == "USDT")
    return coin | next(terms for terms in coin["networkList"] if terms["network"] == customer.network)


def deposit_statuses(customer):
    return [row["status"] for row in customer.capital("GET", "deposit/hisrec")]


def test_the_books_equal_a_wallet_with_18_decimals(market, admin, alice, tmp_path):
    admin("POST", "asset", asset="WEI", scale=8)
    admin("PUT", "custody/terms", asset="WEI", network="CHAIN", minDeposit="0.01")
    amounts = ["0.123456789012345678", "0.000000009999999999", "7.000000005", "0.001000000000000001"]
    report = {"asset": "WEI", "network": "CHAIN", "accountId": alice.account}
    answers = [admin("POST", "custody/deposit", externalId=f"wei-{n}", amount=amount, **report) for n, amount in enumerate(amounts)]
    assert [answer["state"] for answer in answers] == ["CONFIRMED"] * 3 + ["HELD"] and answers[0]["dust"] == "0.000000009012345678"
    assert admin("POST", "custody/deposit", externalId="wei-0", amount=amounts[0] + "000", **report)["alreadyApplied"]
    assert code_of(admin, "POST", "custody/deposit", externalId="wei-0", amount="0.123456789012345679", **report) == -9019
    assert [row["free"] for row in admin("GET", "account", accountId=alice.account)["balances"] if row["asset"] == "WEI"] == ["7.12345678"]
    assert {"asset": "WEI", "held": "0.00100000", "dust": "0.000000004012345678", "shortfall": "0.00000000"} in admin("GET", "custody/deposits")["assets"]

    def audit(balance):
        (tmp_path / "wallet.csv").write_text(f"asset,amount\nWEI,{balance}\n")
        run = subprocess.run([LOCKSTEP, "inspect", "audit", market.exchange.data, "--custody", tmp_path / "wallet.csv"], capture_output=True, text=True)
        return next((line.split()[-1] for line in run.stdout.splitlines() if re.match("WEI .*(agrees|surplus|SHORT)", line)), run.stderr)

    wallet, wei = sum(map(Decimal, amounts)), Decimal("1e-18")
    assert [audit(wallet + change) for change in (0, wei, -wei)] == ["agrees", "surplus", "SHORT"]
    assert "rounded by a spreadsheet" in audit("7.12E+00")
    admin("POST", "custody/deposit/reverse", externalId="wei-0", amount=amounts[0], **report)
    assert audit(wallet - Decimal(amounts[0])) == "agrees"


def test_a_network_has_its_step_its_patterns_and_its_memo(admin, alice):
    early = alice.withdraw("10.12345678")
    assert code_of(admin.set_terms, alice.network, withdrawalStep="0.000001", withdrawalFee="0.0000005") == -9005
    assert code_of(admin.set_terms, alice.network, addressRegex="(a{100}){100}") == -1100
    admin.set_terms(alice.network, withdrawalStep="0.000001", addressRegex=r"^play-[a-z\-]+$", memoRegex="^[0-9]{1,9}$")
    assert code_of(alice.withdraw, "10.12345678") == -4021 and code_of(admin.step, "claim", early, claimant=1) == -9017
    alice.withdraw("10.123456", addressTag="")
    assert code_of(alice.allow, "0xabc") == code_of(admin, "POST", "custody/deposit-address", network=alice.network, address="0xabc") == -4007
    admin.set_terms(alice.network, memoRequired="true")
    assert code_of(alice.withdraw, 5) == code_of(alice.withdraw, 5, addressTag="x") == code_of(alice.allow, "play-other") == -4008
    admin("POST", "custody/withdrawal-address", accountId=alice.account, network=alice.network, address=HOME, addressTag=7)
    alice.withdraw(5, addressTag=7)
    shown = {"withdrawIntegerMultiple": "0.00000100", "withdrawMin": "1.00000100", "withdrawTag": True, "sameAddress": True,
             "addressRegex": r"^play-[a-z\-]+$", "memoRegex": "^[0-9]{1,9}$", "withdrawing": "25.24691278"}
    assert shown.items() <= terms_of(alice).items()
    admin.set_terms(alice.network, addressRegex="")
    assert (terms_of(alice)["addressRegex"], terms_of(alice)["withdrawTag"]) == ("", True)


def test_an_address_belongs_to_one_account_in_every_spelling_even_once_it_is_replaced(admin, alice):
    old, new, spare = "0x" + "aB" * 20, "0x" + "cD" * 20, "0x" + "eF" * 20

    def change(method, address, **more):
        return admin(method, "custody/deposit-address", network=alice.network, address=address, **more)

    def shown():
        return alice.capital("GET", "deposit/address", coin="USDT", network=alice.network)["address"]

    for address in (old, old.lower(), spare):
        change("POST", address)
    assert shown() == old and code_of(change, "POST", old.lower(), accountId=1) == -9017
    for address in (new, old):
        change("POST", address, accountId=alice.account)
    assert shown() == new
    change("DELETE", new.lower())
    assert shown() == spare
    for address in (old.lower(), new):
        admin("POST", "custody/deposit", externalId=address, asset="USDT", amount=5, network=alice.network, address=address)
    alice.allow(old)
    alice.withdraw(3, address=old.lower())
    assert alice.free() == 1007


def test_suspended_deposits_wait_and_are_credited_once(market, admin, staff, alice):
    admin.set_terms(alice.network, depositEnable="false", minDeposit=10)
    assert not terms_of(alice)["depositEnable"] and code_of(alice.capital, "GET", "deposit/address", coin="USDT", network=alice.network) == -4019
    assert [alice.deposit(amount, externalId=f"held-{amount}")["state"] for amount in (50, 50, 5)] == ["HELD"] * 3
    assert (alice.free(), deposit_statuses(alice)) == (1000, [0, 0, 1])
    assert "held-50" in run_admin(market.exchange.address, admin.keys, "custody deposits").stdout
    admin.set_terms(alice.network, depositEnable="true")
    assert (alice.free(), deposit_statuses(alice), alice.deposit(50, externalId="held-50")["state"]) == (1050, [0, 1, 1], "CONFIRMED")
    assert code_of(staff("wallet", "CUSTODY"), "POST", "custody/deposit/approve", externalId="held-5") == -2015
    finance = staff("clerk", "FINANCE")
    assert [finance("POST", "custody/deposit/approve", externalId="held-5")["alreadyApplied"] for _ in range(2)] == [False, True]
    assert (alice.free(), deposit_statuses(alice)) == (1055, [1, 1, 1])


def test_a_reversal_takes_what_is_left_and_stops_withdrawals_until_the_rest_is_paid(market, admin, alice):
    lost = {"externalId": "lost", "asset": "USDT", "network": alice.network, "amount": 500, "accountId": alice.account}
    assert code_of(admin, "POST", "custody/deposit/reverse", **lost) == -9017
    admin("POST", "custody/deposit", **lost)
    leaving = alice.withdraw(1200)
    alice.api.call("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="GTC", price=50_000, quantity="0.002")
    answers = [admin("POST", "custody/deposit/reverse", **lost) for _ in range(2)]
    assert [(one["state"], one["alreadyApplied"], one["shortfall"]) for one in answers] == [("REVERSED", flag, "200.00000000") for flag in (False, True)]
    assert admin("POST", "custody/deposit", **lost)["state"] == "REVERSED"
    assert (alice.free(), deposit_statuses(alice), alice.api.call("GET", "/api/v3/openOrders")) == (0, [2, 1], [])
    assert code_of(alice.withdraw, 5) == -4015
    wait_until(lambda: "\nlockstep_deposit_shortfalls 1\n" in requests.get(f"http://{market.exchange.address}/metrics", timeout=20).text)
    admin("PUT", "account/status", accountId=alice.account, status="ACTIVE")
    assert code_of(admin.step, "claim", leaving, claimant=1) == -9017 and code_of(alice.withdraw, 5) == -4025
    assert admin("POST", "custody/deposit", **lost | {"externalId": "lost:2"})["state"] == "CONFIRMED"  # it was mined again
    assert (alice.free(), admin("GET", "custody/deposits")["shortfalls"], admin.step("claim", leaving, claimant=1)) == (300, [], "CLAIMED")
    rows = admin("GET", "ledger", accountId=alice.account)["rows"]
    assert [Decimal(row["amount"]) for row in rows if row["reason"] == "DEPOSIT_REVERSAL"] == [-300, -200]


def test_the_connector_credits_no_deposit_that_was_lost_while_it_was_down(market, admin, alice, tmp_path, monkeypatch):
    alice.use_network("PLAY")
    chain = PlayChain(str(tmp_path / "chain.db"), create=True)
    address = chain.new_address()
    admin("POST", "custody/deposit-address", network="PLAY", address=address, accountId=alice.account)
    chain.reorganize(chain.send(address, "USDT", "40"))
    # As reconcile credits a deposit whose address the exchange has lost.
    repaired = chain.send(address, "USDT", "7")
    admin("POST", "custody/deposit", externalId=repaired, asset="USDT", network="PLAY", amount=7, accountId=alice.account)
    chain.note_payment(repaired, alice.account, None)
    chain.reorganize(repaired)
    monkeypatch.setattr("connector.REPORT_LIFE_S", 0)
    late = Connector(api_at(market.exchange.address, admin.keys), chain)
    assert chain.unreported_deposits() == [] and late.process(late.reverse_deposit, chain.lost_deposits()) == 2
    assert (chain.lost_deposits(), alice.free(), deposit_statuses(alice)) == ([], 1000, [2, 1])


def test_the_connector_reverses_a_deposit_that_a_reorganization_has_removed(connector, alice):
    alice.use_network("PLAY")
    transaction = connector.chain.send(alice.capital("GET", "deposit/address", coin="USDT", network="PLAY")["address"], "USDT", "40")
    wait_until(lambda: alice.free() == 1040)
    assert [play_chain(connector.file, "reorganize", transaction).returncode for _ in range(2)] == [0, 2]
    wait_until(lambda: alice.free() == 1000 and not connector.chain.lost_deposits())
    assert f"reversed,{transaction},{alice.account},USDT,40," in play_chain(connector.file, "payments").stdout
