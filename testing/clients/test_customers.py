"""Operators' work on one customer over several clusters: roles, `lockstep admin`, and the Coordinator's queue of actions."""

import csv
import http.server
import json
import subprocess
import threading
import time
import urllib.parse

import pytest
import requests
from customer_venue import ROLES, Customer, admin, open_venue, send
from documents import OPENAPI_COORDINATOR, check, validator
from exchange import LOCKSTEP, Exchange, wait_until
from futures import Feeds, Market, accepts_orders
from rest import Rest, now_ms
from test_openapi_auth import PASSWORD, totp


@pytest.fixture(scope="module")
def venue(tmp_path_factory):
    with open_venue(tmp_path_factory.mktemp("auth")) as running:
        assert "-9024" in running.run("custody list", code=1).stderr
        assert "no cluster Z" in running.run("cluster custody Z", code=1).stderr
        running.run("cluster custody B")
        wait_until(lambda: send(running.coordinator, running.staff["ADMIN"], "GET", "/admin/v1/custody/terms").ok)
        yield running


def test_the_custody_cluster_is_named_once(venue):
    venue.run("cluster custody B")
    for command in ("cluster custody A", "cluster remove B"):
        assert "must remain the custody cluster" in venue.run(command, code=1).stderr
    known = requests.get(f"http://{venue.coordinator}/coordinator/v1/map", timeout=5).json()
    check({"$ref": "#/components/schemas/Map"}, "openapi-coordinator.yaml", known, "map")
    assert known["custodyCluster"] == "B"


def test_a_customer_is_found_by_name_or_by_any_account(venue):
    alice = Customer(venue, "alice")
    assert alice.order_everywhere() == {200}
    shown = venue.run("customer show Alice", "SUPPORT").stdout
    assert venue.run(f"customer show {alice.sub}", "SUPPORT").stdout == shown
    assert all(f"cluster {cluster}: accountId={number}" in shown for cluster, number in alice.wallets)
    assert shown.count("BTCUSDT") == shown.count("ETHUSDT") == 2
    assert all(key["apiKey"] in shown and key["apiSecret"] not in shown for key in alice.keys.values())
    assert len([json.loads(line) for line in venue.run("--json customer show alice").stdout.splitlines()]) == 5
    assert "No such user" in venue.run("customer show nobody", code=1).stderr
    assert "no such account" in venue.run("customer show 555", code=1).stderr
    assert "--auth" in admin(venue.coordinator, venue.staff["RISK"], "customer freeze alice", 1).stderr
    assert f"only account {alice.main}" in admin(venue.coordinator, venue.staff["RISK"], f"customer show {alice.main}").stderr
    assert "not a Coordinator" in admin(venue.address("A"), venue.staff["RISK"], f"customer show alice --auth {venue.auth}").stderr
    listed = Rest(venue.address("B"), alice.keys[alice.main]).signed("GET", "/sapi/v1/sub-account/list")
    assert [one["email"] for one in listed["subAccounts"]] == [str(alice.sub)]

    venue.run("customer cancel-orders alice", "RISK")
    assert alice.everywhere("openOrders") == {0} and alice.everywhere("status") == {"ACTIVE"}


def test_a_freeze_outlasts_an_outage_of_a_cluster_and_the_coordinator(venue, monkeypatch):
    bob = Customer(venue, "bob")
    assert bob.order_everywhere() == {200}
    venue.kill("B0")
    frozen = venue.run("customer freeze bob", "RISK", code=1)
    assert frozen.stdout.count("cluster A: DONE") == frozen.stdout.count("cluster B: PENDING") == 2
    assert "not responding" in frozen.stdout and "keeps trying" in frozen.stderr
    assert "cluster B is missing" in venue.run("--wait 0 customer show bob", code=1).stderr
    venue.run("halt --all", "RISK", code=1)
    venue.run("resume --all", "RISK", code=1)
    pending = json.loads(venue.run("--json actions", "SUPPORT").stdout)
    schema = OPENAPI_COORDINATOR["paths"]["/coordinator/v1/actions"]["get"]["responses"]["200"]["content"]["application/json"]["schema"]
    validator(schema, "openapi-coordinator.yaml").validate(pending)
    order = ["DISABLED", "DISABLED", "HALT", "TRADING"]
    assert [one["parameters"]["status"] for one in pending["actions"]] == order

    venue.kill("coordinator")
    venue.start(("B", 0))
    venue.await_leader("B")
    assert venue.account("B", bob.main)["status"] == "ACTIVE"
    monkeypatch.setenv("LOCKSTEP_COORDINATOR_API_KEY", venue.staff["ADMIN"]["apiKey"])
    monkeypatch.setenv("LOCKSTEP_COORDINATOR_API_SECRET", "wrong")
    venue.start_coordinator()
    wait_until(lambda: "PENDING code=-1022" in venue.admin("actions"))
    venue.kill("coordinator")
    monkeypatch.setenv("LOCKSTEP_COORDINATOR_API_SECRET", venue.staff["ADMIN"]["apiSecret"])
    venue.start_coordinator()
    venue.await_idle()
    assert bob.everywhere("status") == {"DISABLED"} and bob.everywhere("openOrders") == {0}
    assert bob.order_everywhere() == {400}
    for log in ("coordinator", "A0", "B0"):
        lines = map(json.loads, (venue.data / log / "audit.log").read_text().splitlines())
        assert [line["parameters"].get("status") for line in lines if line["kind"] == "INTENT" and "step" not in line["parameters"]][-4:] == order
    venue.run("customer unfreeze bob", "RISK")
    assert bob.order_everywhere() == {200}


def test_a_repeated_request_does_not_undo_a_later_action(venue):
    risk = Rest(venue.coordinator, venue.staff["RISK"])
    enable = {"accountId": 2, "status": "ACTIVE", "timestamp": now_ms(), "recvWindow": 60_000}
    first = risk.signed("PUT", "/admin/v1/account/status", **enable)
    validator({"$ref": "#/components/schemas/Action"}, "openapi-coordinator.yaml").validate(first)
    venue.run("account disable 2")
    assert risk.signed("PUT", "/admin/v1/account/status", **enable)["number"] == first["number"]
    assert venue.account("A", 2)["status"] == "DISABLED"
    venue.run("account enable 2")


def test_bad_actions_are_not_queued_and_refusals_block_nothing(venue):
    before = venue.run("actions --all").stdout
    assert "assetId" in venue.run("asset create SOL --scale 8", code=1).stderr
    for command in ("asset create sol --scale 8 --id 9", "asset create SOL --scale 9 --id 9", "account disable 0", "asset list --cluster Z"):
        assert "HTTP 400" in venue.run(command, code=1).stderr
    assert send(venue.coordinator, venue.staff["RISK"], "PUT", "/admin/v1/symbol/status", all=True, status="OPEN").status_code == 400
    assert venue.run("actions --all").stdout == before

    admin(venue.address("B"), venue.staff["ADMIN"], "asset create XRP --scale 6 --id 8")
    conflict = venue.run("asset create XRP --scale 8 --id 8", code=1).stdout
    assert "cluster A: DONE" in conflict and "cluster B: REFUSED code=-9003" in conflict
    assert venue.run("account enable 555", code=1).stdout.count("REFUSED") == 2
    for _ in range(2):
        assert venue.run("asset create SOL --scale 8 --id 9").stdout.count("DONE") == 2


def test_only_reading_roles_look_up_customers(venue):
    def look_up(key, **parameters):
        return send(venue.auth, key, "GET", "/auth/v1/customer", **({"name": "risk"} | parameters)).status_code

    assert [look_up(venue.staff[role]) for role in ROLES] == [200, 200, 200, 403, 403, 403, 200]
    support = venue.staff["SUPPORT"]
    assert look_up(support | {"apiSecret": "wrong"}) == look_up(support, timestamp=now_ms() - 60_000) == 401
    assert look_up(venue.new_key("support --permissions SUPPORT --address 192.0.2.1")) == 401
    assert look_up(support, accountId=10_001) == 400


def test_a_removed_role_stops_working(venue):
    key = venue.hire("rita", "RISK,SUPPORT")

    def statuses():
        return {send(address, key, "PUT", "/admin/v1/account/status").status_code for address in (venue.coordinator, venue.address("A"))}

    wait_until(lambda: statuses() == {400})
    assert "role FINANCE" in venue.manage("key create rita --permissions FINANCE", code=1)
    venue.manage("user roles rita TRADE", code=2)
    assert "roles=SUPPORT,CUSTODY" in venue.manage("user roles rita SUPPORT,CUSTODY")
    wait_until(lambda: statuses() == {401})
    admin(venue.coordinator, key, "actions")
    venue.manage("user roles rita NONE")
    assert venue.manage("key list rita") == ""


def test_withdraw_needs_an_allowlist_or_a_fresh_code(venue):
    carol = Customer(venue, "carol")
    venue.ask_auth("key", carol.token, status=400, permissions=["WITHDRAW"])
    venue.ask_auth("key", carol.token, "PUT", status=400, apiKey=carol.keys[carol.main]["apiKey"], addresses=[])
    login = {"name": "carol", "password": PASSWORD, "permissions": ["READ", "WITHDRAW"]}
    venue.ask_auth("login", status=403, **login)
    secret = venue.ask_auth("authenticator", carol.token, password=PASSWORD)["secret"]
    venue.ask_auth("authenticator", carol.token, "PUT", code=totp(secret))

    def apply(tokens):
        return requests.post(f"http://{venue.address('B')}/sapi/v1/capital/withdraw/apply", headers={"Authorization": f"Bearer {tokens['accessToken']}"}, timeout=5).json()["code"]

    tokens = venue.ask_auth("login", code=totp(secret, 1), **login)
    assert apply(tokens) == -1102
    assert apply(venue.ask_auth("refresh", refreshToken=tokens["refreshToken"])) == -2015


def test_money_is_managed_through_the_coordinator(venue):
    dave = Customer(venue, "dave")
    wallet = Rest(venue.address("B"), dave.keys[dave.main])
    venue.run("custody terms USDT ETH --min-withdrawal 2 --withdrawal-fee 1 --daily-limit 500 --daily-count 9 --approval-above 0 "
              "--second-approval-above 400 --address-delay-seconds 0 --withdraw-enable true")
    venue.run("custody add-address ETH 0xpool", "CUSTODY")
    assert "UNUSED_ADDRESSES" in venue.run("custody list", "SUPPORT").stdout
    for applied in ("false", "true"):
        assert f"alreadyApplied={applied}" in venue.run(f"custody deposit USDT ETH 50 --id tx1 --account {dave.main}", "CUSTODY").stdout
    venue.run(f"custody allow {dave.main} ETH 0xhome --tag 1.50", "FINANCE")
    first, second = (wallet.signed("POST", "/sapi/v1/capital/withdraw/apply", coin="USDT", network="ETH", address="0xhome", addressTag="1.50", amount=10)["id"] for _ in range(2))
    assert venue.run("withdrawal list --state HELD", "SUPPORT").stdout.count(" 1.50 ") == 2
    assert "APPROVED" in venue.run(f"withdrawal approve {first}", "FINANCE").stdout
    assert "REJECTED" in venue.run(f"withdrawal reject {second}", "FINANCE").stdout
    venue.run(f"custody disallow {dave.main} ETH 0xhome --tag 1.50", "FINANCE")

    for trader, side in (("maker", "BUY"), ("taker", "SELL")):
        Rest(venue.address("A"), venue.keys[trader]).signed("POST", "/api/v3/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity="0.1", price=60_000)
    assert "SPOT_FEES" in venue.run("funds list", "SUPPORT").stdout
    venue.run(f"funds collect SPOT_FEES 2 --asset USDT --account {dave.main} --cluster A", "FINANCE")

    def rows(command):
        return list(csv.DictReader(venue.run(command, "SUPPORT").stdout.splitlines()))

    wait_until(lambda: {row["cluster"]: float(row["balance"]) for row in rows(f"ledger --account {dave.main} --from 2020-01-01")} == {"A": 1002, "B": 1040})
    assert rows("ledger --to 2020-01-01T12:00") == []
    assert {row["cluster"] for row in rows("trial-balance")} == {"A", "B"}
    assert {row["cluster"] for row in rows("ledger --cluster A")} == {"A"}
    assert "not a time" in venue.run("ledger --from yesterday", code=2).stderr
    assert "incomplete" in venue.run("ledger --cluster Z", code=1).stderr
    page = send(venue.coordinator, venue.staff["SUPPORT"], "GET", "/admin/v1/ledger", format="csv", limit=1)
    assert page.headers["Content-Type"].startswith("text/csv") and page.headers["X-Lockstep-Next"]


def test_a_shortfall_restricts_the_customer_on_all_clusters_even_if_no_coordinator_saw_the_reversal(venue):
    erin = Customer(venue, "erin")
    lost = f"USDT PLAY 5000 --id lost --account {erin.sub}"
    venue.run("custody terms USDT PLAY")
    venue.run(f"custody deposit {lost}", "CUSTODY")
    venue.run(f"withdraw {erin.sub} USDT 5400 --source 6 --number 1 --cluster B")
    assert erin.order_everywhere() == {200}
    venue.kill("coordinator")
    assert "shortfall=4400" in admin(venue.address("B"), venue.staff["CUSTODY"], f"custody reverse {lost}").stdout
    assert {venue.account("B", number)["status"] for number in erin.keys} == {"DISABLED"}
    venue.start_coordinator()
    wait_until(lambda: erin.everywhere("status") == {"DISABLED"})
    assert erin.order_everywhere() == {400}
    assert {float(row["locked"]) for wallet in erin.wallets for row in venue.account(*wallet)["balances"]} == {0}

    # As docs/operate/custody.md collects the customer's other funds.
    venue.run(f"withdraw {erin.main} USDT 1000 --source 6 --number 2 --cluster A")
    venue.run(f"deposit {erin.sub} USDT 1000 --source 6 --number 2 --cluster B")
    assert "shortfall=3400" in venue.run(f"custody reverse {lost}", "CUSTODY").stdout
    assert "3400" in venue.run("custody deposits", "SUPPORT").stdout

    # The restriction ends with the debt, but an operator's freeze stays.
    venue.run(f"account disable {erin.main}")
    venue.run(f"custody deposit USDT PLAY 3400 --id paid --account {erin.sub}", "CUSTODY")
    wait_until(lambda: {venue.account(cluster, erin.sub)["status"] for cluster in "AB"} == {"ACTIVE"} and venue.run("actions").stdout == "none\n")
    assert {venue.account(cluster, erin.main)["status"] for cluster in "AB"} == {"DISABLED"}
    venue.run(f"account enable {erin.main}")
    assert erin.everywhere("status") == {"ACTIVE"}


def test_an_embedded_coordinator_closes_positions_and_updates_a_new_cluster(tmp_path):
    market = Market(Exchange("--dev-feeds"))
    first, second = market.exchange, None

    def run(command, code=0):
        return admin(first.address, first.keys["admin"], command, code)

    try:
        market.quote("SELL", 60_000)
        market.taker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity=1)
        market.feeds.stop()
        first.process.terminate()
        first.process.wait()
        first.options += ("--coordinator", "embedded", "--auth")
        first.start()
        market.feeds = Feeds(first.address, first.data, 60_000)
        market.maker = Rest(first.address, first.keys["maker"])
        wait_until(lambda: accepts_orders(market.maker))
        assert "positions:" in run("customer show 2").stdout
        assert "still open" in run("customer close-positions 2", 1).stderr  # the book is empty
        market.quote("BUY", 59_990)
        assert "remainingPositions=0" in run("customer close-positions 2").stdout

        for command in ("asset create SOL --scale 8 --id 9 --all-clusters", "account create 7", "customer freeze 7", "customer freeze 1", "customer unfreeze 1", "halt --all --all-clusters"):
            run(command)
        (tmp_path / "B.toml").write_text(f'[exchange]\nkeys = "{first.data}"\n')
        second = subprocess.Popen([LOCKSTEP, "exchange", "--config", tmp_path / "B.toml", "--data", tmp_path / "B", "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0",
                                   "--coordinator", first.address, "--cluster", "B"], stdout=subprocess.PIPE, text=True)
        ready = dict(part.split("=", 1) for part in next(line for line in second.stdout if line.startswith("ready")).split()[1:])
        run(f"cluster set B {ready['http']}/{ready['sbe']}")
        wait_until(lambda: run("actions").stdout == "none\n")
        assert "SOL" in run("asset list --cluster B").stdout
        assert "DISABLED" in run("account show 7 --cluster B").stdout
        assert run("actions --all").stdout.count("cluster B:") == 2
    finally:
        if second:
            second.kill()
            second.wait()
        market.stop()


def test_an_export_follows_redirects_and_waits_for_the_rate_limit():
    seen = []

    class Node(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            seen.append((self.path, time.monotonic()))
            status, headers, body = script.pop(0)
            self.send_response(status)
            for name, value in (headers | {"Content-Length": len(body)}).items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body)

    with http.server.HTTPServer(("127.0.0.1", 0), Node) as server:
        address = f"127.0.0.1:{server.server_port}"
        redirect = (307, {"Location": f"http://{address}/admin/v1/ledger"}, b"")
        script = [(404, {}, b""), redirect, (200, {"X-Lockstep-Next": "7"}, b"head\n1\n"), (429, {"Retry-After": 1}, b""), (200, {}, b"2\n"), *[redirect] * 5]
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        key = {"apiKey": "key", "apiSecret": "secret"}
        assert admin(address, key, "ledger").stdout == "head\n1\n2\n"
        assert "HTTP 307" in admin(address, key, "--wait 0 asset list", 1).stderr
        server.shutdown()
    assert seen[1][0] == seen[2][0]
    assert urllib.parse.parse_qs(seen[4][0])["after"] == ["7"] and seen[4][1] - seen[3][1] >= 1
