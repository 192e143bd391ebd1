"""One drop copy for all of a firm's sub-accounts, on two clusters with an Auth service."""

import pytest
from customer_venue import Customer, Venue, open_venue, send
from exchange import wait_until
from fix_client import FixClient, limit_order, timestamp, unique_name
from fix_exchange import FixPorts, listens

FIRM = {9406: "Y", 20003: "Y"}
BUY, SELL = 1, 2


class FixVenue(FixPorts, Venue):
    def connect(self, key, cluster="A"):
        return FixClient(self.fix_address((cluster, 0)), key, target=cluster)

    def session(self, key, logon=None, cluster="A"):
        client = self.connect(key, cluster)
        client.logon(logon or {20001: "Y"})
        return client


@pytest.fixture(scope="module")
def venue(tmp_path_factory):
    with open_venue(tmp_path_factory.mktemp("auth"), FixVenue) as running:
        yield running


def place(client, client_id, side=BUY, price=1000):
    client.send("D", limit_order(client_id, side, 0.01, price))
    return client.sync()


def bodies(reports, account=None):
    return [{1: str(account)} | {tag: value for tag, value in report.items() if tag not in (9, 10, 34, 43, 52, 56, 122)} for report in reports]


def test_each_report_of_the_firm_arrives_once_with_its_account(venue):
    firm, stranger = Customer(venue, "first"), Customer(venue, "stranger")
    copy, plain = venue.session(firm.keys[firm.main], FIRM), venue.session(firm.keys[firm.main], {9406: "Y"})
    main, sub = (venue.session(key) for key in firm.keys.values())
    sub.send("D", limit_order("s" * 36, BUY, 0.02, 1000) | {111: 0.01})
    sub.send("F", {11: "c" * 36, 41: "s" * 36, 55: "BTCUSDT", 54: BUY, 60: timestamp()})
    expected = bodies(place(sub, "sub", price=2000), firm.sub) + bodies(place(main, "main"), firm.main)
    place(venue.session(stranger.keys[stranger.sub]), "other")
    assert [report.get(150) for report in expected] == list("0400"), expected
    assert bodies(copy.sync()) == expected
    assert [report[11] for report in plain.sync()] == ["main"]

    copy.logout()
    place(venue.session(venue.keys["taker"]), "hit", SELL, 2000)
    expected += bodies([sub.expect("8", {150: "F"})], firm.sub)
    venue.processes["A0"].kill()
    venue.processes["A0"].wait()
    venue.start(("A", 0))
    wait_until(lambda: listens(copy.address))
    wait_until(lambda: send(venue.address("A"), copy.keys, "GET", "/api/v3/account").ok)
    venue.await_nodes()
    copy.connect()
    copy.logon(FIRM | {789: 2})
    assert bodies(copy.sync()) == expected


def test_status_requests_stay_within_the_firm(venue):
    firm = Customer(venue, "second")
    main, sub = (venue.session(key) for key in firm.keys.values())
    place(sub, "filled", price=2000)
    place(venue.session(venue.keys["taker"]), "hit", SELL, 2000)
    place(sub, "sub")
    place(main, "main")
    copy = venue.session(firm.keys[firm.main], FIRM)

    def ask(client, account, order=None):
        client.send(*(("H", {1: account, 11: order, 55: "BTCUSDT", 54: BUY}) if order else ("AF", {1: account, 584: unique_name(), 585: 7})))
        return [(int(report.get(1, 0)), report.get(11), report.get(39)) for report in client.sync()]

    assert ask(copy, None) == [(firm.main, "main", "0"), (firm.sub, "sub", "0")]
    assert ask(copy, firm.main) == ask(copy, None, "main") == [(firm.main, "main", "0")]
    assert ask(copy, firm.sub) == ask(copy, firm.sub, "sub") == [(firm.sub, "sub", "0")]
    assert ask(copy, firm.sub, "filled") == [(firm.sub, "filled", "2")]
    sub.send("G", limit_order("renamed", BUY, 0.01, 1001) | {41: "sub"})
    copy.expect("8", {150: 5})
    assert ask(copy, firm.sub, "sub") == [(firm.sub, "renamed", "0")]
    for client, account in ((copy, 1), (copy, "desk"), (main, firm.sub), (sub, firm.main)):
        client.sync()
        client.send("AF", {1: account, 584: "foreign", 585: 7})
        [refusal] = client.sync()
        assert "UNKNOWN_ACCOUNT" in refusal[58]
    sibling = venue.connect(firm.keys[firm.sub])
    sibling.send_logon(FIRM)
    assert "main account" in sibling.expect("5")[58]


def test_an_attached_account_joins_with_its_resting_orders(venue):
    firm = Customer(venue, "third")
    place(venue.session(venue.keys["maker"]), "older", price=2000)
    venue.manage("user attach third 1")
    wait_until(lambda: len(send(venue.address("A"), firm.keys[firm.main], "GET", "/sapi/v1/sub-account/list").json()["subAccounts"]) == 2)
    copy = venue.session(firm.keys[firm.main], FIRM)
    place(venue.session(venue.keys["taker"]), "hit", SELL, 2000)
    copy.expect("8", {1: 1, 11: "older", 150: "F"})


def test_a_later_sub_account_is_copied_through_a_migration_without_a_connection(venue):
    firm = Customer(venue, "fourth")
    copies = [venue.session(firm.keys[firm.main], FIRM, cluster) for cluster in "AB"]
    for copy in copies:
        copy.logout()
    late = venue.ask_auth("account", firm.token, label="late")["accountId"]
    key = venue.new_key(f"fourth --account {late} --permissions READ,TRADE")
    wait_until(lambda: send(venue.address("A"), key, "GET", "/api/v3/account").ok)
    venue.run(f"deposit {late} USDT 1000 --source 5 --number {late} --cluster A")
    place(venue.session(key), "moves", price=2000)
    venue.admin("symbol", "move", "BTCUSDT", "--to", "B")
    wait_until(lambda: send(venue.edge, venue.keys["taker"], "POST", "/api/v3/order", symbol="BTCUSDT", side="SELL", type="MARKET", quantity=0.01).ok)
    for copy, exec_type in zip(copies, "0F"):
        copy.connect()
        copy.logon(FIRM | {789: 3})
        [report] = copy.sync()
        report.check("8", {1: late, 11: "moves", 150: exec_type, 43: "Y"})
