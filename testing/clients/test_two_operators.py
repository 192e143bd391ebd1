"""With separate duties, two operators can do what one cannot, and the programs need neither."""

import functools

import pytest
from customer_venue import admin, open_venue, send
from exchange import wait_until
from heist_venue import THRESHOLD, HeistVenue


@pytest.fixture(scope="module")
def venue(tmp_path_factory):
    with open_venue(tmp_path_factory.mktemp("auth"), functools.partial(HeistVenue, separates_duties=True), ["--separate-duties"]) as running:
        running.open()
        running.olga, running.peter = (running.employ("ADMIN")[1] for _ in range(2))
        yield running


def needs_two(address, venue, command):
    """Neither a repeat nor another key of the same person counts."""
    for key in (venue.olga, venue.await_key(venue.new_key("operator-1 --permissions ADMIN"))):
        done = admin(address, key, command, code=1)
        assert "-9022" in done.stderr + done.stdout
    return admin(address, venue.peter, command).stdout


def statuses(venue, account):
    return {venue.account(cluster, account).get("status") for cluster in "AB"}


def test_stopping_waits_for_nobody_and_starting_again_for_a_second_operator(venue):
    account = venue.customer.account
    for address in (venue.coordinator, venue.address("A")):
        for command in ("halt --all", "resume --all", f"customer cancel-orders {account}", f"account disable {account}"):
            admin(address, venue.olga, command + (f" --auth {venue.auth}" if "customer" in command else ""))
        wait_until(lambda: statuses(venue, account) == {"DISABLED"})
        needs_two(address, venue, f"account enable {account}")
        wait_until(lambda: statuses(venue, account) == {"ACTIVE"})


def test_an_action_of_several_steps_executes_whole_or_not_at_all(venue):
    def set_terms(key, **terms):
        return send(venue.address("A"), key, "PUT", "/admin/v1/custody/terms", asset="USDT", network="PLAY", **terms).json()

    def terms():
        return [(row["withdrawEnable"], float(row["withdrawalFee"]), float(row["minDeposit"])) for row in venue.operate("GET", "custody/terms")]

    assert "code" not in set_terms(venue.olga, withdrawEnable=False)
    assert set_terms(venue.olga, withdrawEnable=False, withdrawalFee=5)["code"] == -9022
    assert set_terms(venue.olga, withdrawEnable=True, withdrawalFee=2, minDeposit=3)["code"] == -9022
    assert terms() == [(False, 0, 0)]
    assert float(set_terms(venue.peter, minDeposit=3, withdrawalFee=2, withdrawEnable=True)["withdrawalFee"]) == 2
    assert terms() == [(True, 2, 3)]


def test_an_approval_serves_one_action_once(venue):
    def set_fee(key, fee, **more):
        return send(venue.address("A"), key, "PUT", "/admin/v1/account/fees", accountId=venue.dealer.account, makerFee=0, takerFee=fee, **more).json().get("code")

    assert [set_fee(venue.olga, "0.001"), set_fee(venue.peter, "0.001", nonce="n1"), set_fee(venue.peter, "0.001", nonce="n1")] == [-9022, None, None]
    assert set_fee(venue.peter, "0.001") == -9022
    set_fee(venue.peter, "0.5", nonce="n1")
    assert float(venue.account("A", venue.dealer.account)["takerFee"]) == 0.001


def test_only_the_custody_cluster_grants_the_threshold(venue):
    credit = f"deposit {venue.friend.account} USDT {THRESHOLD} --source 6 --number 1"
    admin(venue.address("A"), venue.olga, credit)
    needs_two(venue.address("B"), venue, credit)


def test_the_map_needs_two_operators_and_transfers_need_none(venue):
    port = venue.http["B", 0]
    for command in (f"cluster set B 127.0.0.1:{port}/127.0.0.1:{port + 1}", "cluster custody A"):
        needs_two(venue.coordinator, venue, command)
    send(venue.address("A"), venue.olga, "POST", "/admin/v1/transfer", accountId=venue.dealer.account, asset="BTC", amount=1, to="B").raise_for_status()
    wait_until(lambda: [float(row["free"]) for row in venue.account("B", venue.dealer.account).get("balances", []) if row["asset"] == "BTC"] == [1])


def test_a_waiting_request_survives_a_restart(venue):
    command = "symbol fees ETHUSDT --taker-fee 0.003"
    admin(venue.address("B"), venue.olga, command, code=1)
    venue.kill("B0")
    venue.start(("B", 0))
    venue.await_leader("B")
    venue.await_key(venue.peter)
    assert "0.003" in admin(venue.address("B"), venue.peter, command).stdout
