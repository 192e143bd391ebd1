"""An account keeps its owner, whatever an operator does to the Auth service. src/services/auth/store_repair_test.cc has the rules of a repair."""

import contextlib
import json
import re
import shutil
import time

import pytest
from binary_client import COMMANDS, SAMPLES, BinaryClient, error_of
from customer_venue import admin, send
from exchange import wait_until
from fix_client import FixClient, limit_order, unique_name
from local_node import addresses, member_tables
from local_processes import LOCKSTEP, Process, fetch, free_ports
from service_host import run
from test_openapi_auth import PASSWORD


class Installation:
    """A standalone exchange with a separate Auth service. Nothing runs at first."""

    def __init__(self, directory):
        self.directory = directory
        self.port = free_ports(4)
        self.address, self.binary_address, self.auth_address, self.fix_address = (f"127.0.0.1:{self.port + offset}" for offset in range(4))
        self.store, self.settings, self.processes = directory / "auth", directory / "exchange.toml", []
        run(LOCKSTEP, "auth", "feed-secret", directory / "secret")
        self.configure(f'[auth]\nservice = "{self.auth_address}"\nsecret = "{directory}/secret"\n')

    def configure(self, sections):
        self.settings.write_text(f'[exchange]\nlisten = "{self.address}"\nsbe = "{self.binary_address}"\ndata = "{self.directory}/data"\n{sections}')

    def _serve(self, url, *arguments):
        self.processes.append(Process(self.directory / f"{len(self.processes)}.log", LOCKSTEP, *arguments))
        wait_until(lambda: fetch(url))
        return self.processes[-1]

    def start_auth(self, *options):
        return self._serve(f"http://{self.auth_address}/healthz", "auth", "--data", self.store, "serve", "--listen", self.auth_address, "--feed-secret", self.directory / "secret",
                           *options)

    def start_exchange(self, *options):
        process = self._serve(f"http://{self.address}/api/v3/depth?symbol=BTCUSDT", "exchange", "--dev", "--config", self.settings, "--data", self.directory / "data", *options)
        self.operator = json.loads((self.directory / "data/dev-keys.json").read_text())["admin"]
        return process

    def auth(self, command, code=0):
        return run(LOCKSTEP, "auth", "--data", self.store, *command.split(), input=PASSWORD + "\n", code=code)

    def new_user(self, name):
        return int(re.search(r"accounts=(\d+)", self.auth(f"user create {name}"))[1])

    def new_key(self, arguments, permissions="READ"):
        key = dict(zip(("apiKey", "apiSecret"), re.findall("=(.*)", self.auth(f"key create {arguments} --permissions {permissions}"))))
        wait_until(lambda: self.balances(key) is not None)
        return key

    def balances(self, key):
        response = send(self.address, key, "GET", "/api/v3/account", omitZeroBalances=True)
        return [float(one["free"]) for one in response.json()["balances"]] if response.ok else None

    def admin(self, command, code=0):
        return admin(self.address, self.operator, command, code)

    def doctor(self):
        return "\n".join(line for line in run(LOCKSTEP, "doctor", "--config", self.settings, code=None).splitlines() if "accounts" in line)


@pytest.fixture
def site(tmp_path):
    installation = Installation(tmp_path)
    yield installation
    for process in installation.processes:
        process.kill()


def test_no_user_gets_an_id_that_an_operator_has_opened(site):
    service = site.start_auth()
    site.start_exchange()
    site.admin("account create 10002")
    with BinaryClient(site.binary_address, site.operator) as client:
        assert error_of(client.ask(COMMANDS["CreateAccount"].encode(newAccount=10_003))[-1]) is None
        assert [site.new_user(name) for name in ("first", "second")] == [10_001, 10_004]

        service.kill()
        assert error_of(client.ask(COMMANDS["CreateAccount"].encode(newAccount=10_006))[-1]) == "BACK_PRESSURED"
    assert "-9026" in site.admin("--wait 0 account create 10007", code=1).stderr
    site.admin("account create 7")
    site.admin("account disable 10008")


def test_a_service_on_an_empty_volume_gives_nothing_away_and_can_go_back_to_the_right_one(site):
    service = site.start_auth()
    site.start_exchange()
    account = site.new_user("alice")
    key = site.new_key("alice")
    site.admin(f"deposit {account} USDT 50000 --source 2 --number 1")
    service.kill()

    site.store.rename(site.directory / "volume")
    service = site.start_auth()
    wait_until(lambda: re.search(r"^lockstep_key_feed_gone_back_timestamp_seconds [1-9]", fetch(f"http://{site.address}/metrics"), re.M))
    assert site.new_user("stranger") > account
    assert site.balances(site.new_key("stranger")) == []
    assert site.balances(key) == [50_000]
    assert f"no user owns {account}" in site.doctor()
    site.new_user("alice")
    site.auth(f"user attach alice {account}")
    assert "belongs to alice" in site.auth(f"user attach stranger {account}", code=1)
    assert "ATTACH_ACCOUNT" in site.auth("log")
    assert site.balances(site.new_key(f"alice --account {account}")) == [50_000]
    assert "no account was in use before its owner got it" in site.doctor()
    service.kill()

    shutil.rmtree(site.store)
    (site.directory / "volume").rename(site.store)
    site.start_auth()
    assert site.balances(site.new_key("alice")) == site.balances(key) == [50_000]
    assert site.new_user("third") == account + 3


def test_an_older_installation_reserves_its_accounts_and_doctor_finds_a_collision(site):
    with_auth = site.settings.read_text()
    site.configure("")
    exchange = site.start_exchange()
    for account in (10_001, 10_002):
        site.admin(f"account create {account}")
    exchange.stop()
    time.sleep(0.6)  # doctor allows for clocks that differ
    site.store.mkdir()
    assert site.new_user("early") == 10_001

    site.settings.write_text(with_auth)
    site.start_auth()
    site.start_exchange()
    wait_until(lambda: "RESERVE_ACCOUNT" in site.auth("log"))
    assert site.new_user("late") == 10_003
    assert "in use before their owners got them: 10001. " in site.doctor()


def test_without_the_service_old_keys_only_cancel_and_halt(site):
    site.settings.write_text(site.settings.read_text() + "max_age_seconds = 3\n")
    service = site.start_auth()
    site.start_exchange()
    account = site.new_user("rita --roles RISK")
    key = site.new_key("rita", "READ,TRADE,RISK")
    site.admin(f"deposit {account} USDT 100 --source 2 --number 1")
    order = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01", "price": 1000}
    wait_until(lambda: send(site.address, key, "POST", "/api/v3/order", newClientOrderId="old", **order).ok)
    assert send(site.address, key, "POST", "/api/v3/order", newClientOrderId="other", **order).ok
    service.kill()
    wait_until(lambda: site.balances(key) is None)
    assert send(site.address, key, "POST", "/api/v3/order", **order).status_code == 401
    assert send(site.address, key, "DELETE", "/api/v3/order", symbol="BTCUSDT", origClientOrderId="old").json()["status"] == "CANCELED"
    with BinaryClient(site.binary_address, key) as client:
        assert error_of(client.ask(COMMANDS["NewOrder"].encode())[-1]) == "PERMISSION_DENIED"
        report = client.ask(COMMANDS["CancelAll"].encode(side=0), "CancelAllReport")[-1]
        assert SAMPLES["CancelAllReport"].read(report, "cancelledCount") == 1
    admin(site.address, key, "halt --symbol BTCUSDT")
    for command in ("resume --symbol BTCUSDT", "account enable 1"):
        assert "-2015" in admin(site.address, key, command, 1).stderr
    site.start_auth()
    wait_until(lambda: site.balances(key) == [100])


def test_without_the_service_fix_sessions_stay_and_only_cancel(site):
    def log_on(with_key, binance):
        session = stack.enter_context(FixClient(site.fix_address, with_key, binance=binance))
        session.send_logon()
        return session

    def bid(session, time_in_force=3):
        session.sync()
        session.send("D", limit_order(unique_name(), 1, "0.01", 1000) | {59: time_in_force} | ({60: None} if session.binance else {}))
        return session.expect("8")

    site.settings.write_text(site.settings.read_text() + f'max_age_seconds = 3\n[fix]\norders = "{site.fix_address}"\n')
    service = site.start_auth()
    site.start_exchange()
    site.admin(f"deposit {site.new_user('rita')} USDT 100 --source 2 --number 1")
    without_read = dict(zip(("apiKey", "apiSecret"), re.findall("=(.*)", site.auth("key create rita --permissions TRADE"))))
    key = site.new_key("rita", "READ,TRADE")
    with contextlib.ExitStack() as stack:
        sessions = [log_on(key, binance) for binance in (False, True)]
        assert [session.next().type for session in sessions] == ["A", "A"]
        orders = []
        wait_until(lambda: ((report := bid(sessions[0], 1))[150] == "0" and orders.append(report[11])) or len(orders) == 4)
        service.kill()
        wait_until(lambda: site.balances(key) is None)
        sessions += [log_on(key, binance) for binance in (False, True)]
        assert [session.next().type for session in sessions[2:]] == ["A", "A"]
        assert "READ" in log_on(without_read, True).until_closed()[-1][58]
        for session, order in zip(sessions, orders, strict=True):
            wait_until(lambda: re.search("NOT_PERMITTED|Invalid API-key", bid(session).get(58, "")))
            session.send("F", {11: unique_name(), 41: order, 55: "BTCUSDT"})
            session.expect("8", {150: 4})
        sessions[0].sync()
        sessions[0].send("AF", {584: "all", 585: 7})
        assert "NOT_PERMITTED" in sessions[0].next()[58]
        site.start_auth()
        for session in sessions:
            wait_until(lambda: bid(session)[150] != "8")


def test_an_embedded_service_moves_out_with_its_users(site):
    separate, site.store = site.settings.read_text(), site.directory / "data/auth"
    site.configure('[auth]\nservice = "embedded"\n')
    exchange = site.start_exchange()
    account = site.new_user("alice")
    key = site.new_key("alice")
    site.admin(f"deposit {account} USDT 100 --source 2 --number 1")
    exchange.stop()
    site.store = site.store.rename(site.directory / "auth")
    site.settings.write_text(separate)
    site.start_auth()
    site.start_exchange()
    assert site.new_user("bob") == account + 1
    assert site.balances(site.new_key("alice")) == site.balances(key) == [100]


def test_several_members_cannot_embed_the_auth_service(site):
    first = free_ports(30)
    members = member_tables(addresses(port) for port in range(first, first + 30, 10))
    site.configure(f'[auth]\nservice = "embedded"\n[cluster]\nmember = 0\n{members}')
    for command in (["node"], ["cluster", "seed", "--from-journal", site.directory / "data", site.directory / "seed"], ["doctor"]):
        assert "cannot embed the Auth service" in run(LOCKSTEP, *command, "--config", site.settings, code=None)
    assert not (site.directory / "data/cluster").exists() and not (site.directory / "seed").exists()
