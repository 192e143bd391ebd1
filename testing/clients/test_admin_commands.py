"""The repairs of `lockstep admin`, its commands of several requests under separate duties, and every kind of command during an election."""

import contextlib
import http.client
import http.server
import itertools
import json
import re
import shutil
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal

import pytest
import requests
from cluster import MEMBERS, TIMEOUT_S, Cluster, await_rules
from customer_venue import admin, open_venue, send
from exchange import LOCKSTEP, wait_until
from futures import open_contract
from import_files import Customers, opening_rows, read_codes
from local_node import addresses, write_settings
from local_processes import free_ports
from rest import Rest
from standby import TwoSites
from test_import import Venue
from test_log_store import Venue as EmbeddedAuth
from test_openapi_auth import PASSWORD, totp
from test_timelines import Site
from test_upgrade import unpack

SET_UP_CUSTODY = "custody terms USDT ETH --address-delay-seconds 0 --approval-above 1000"


def signed(address, key, method, path, /, **parameters):
    return Rest(address, key).signed(method, path, **parameters)


def free_usdt(address, key):
    return next(Decimal(row["free"]) for row in signed(address, key, "GET", "/api/v3/account")["balances"] if row["asset"] == "USDT")


def fund_balance(address, key):
    return sum(Decimal(fund["balance"]) for fund in signed(address, key, "GET", "/admin/v1/funds")["funds"] if fund["book"] == "INSURANCE")


def withdraw(address, key, amount):
    return signed(address, key, "POST", "/sapi/v1/capital/withdraw/apply", coin="USDT", network="ETH", address="0xa", amount=amount)["id"]


class TwoOperators(Venue):
    def __init__(self, directory):
        (directory / "exchange.toml").write_text("[operators]\nseparate_duties = true\n")
        super(Venue, self).__init__("--auth", "--config", str(directory / "exchange.toml"))
        self.olga, self.peter = self.hire("olga", "ADMIN"), self.hire("peter", "ADMIN")
        self.peters_file = directory / "peter.key"
        self.peters_file.write_text(self.manage("key create peter --permissions ADMIN"))
        wait_until(lambda: subprocess.run([LOCKSTEP, "admin", "--http", self.address, "--keys", self.peters_file, "asset", "list"]).returncode == 0)
        self.account = signed(self.address, self.keys["maker"], "GET", "/api/v3/account")["uid"]
        self.both(SET_UP_CUSTODY)

    def both(self, command, second=None, code=0):
        assert "another operator sends the same request" in self.admin(*command.split(), key=self.olga, code=1)
        return self.admin(*(second or command).split(), key=self.peter, code=code)

    def turns(self, *command):
        """Returns how many runs the command takes."""
        for turn in range(1, 9):
            with self.command(*command, key=(self.peter, self.olga)[turn % 2]) as process:
                output = process.stdout.read()
            if process.returncode == 0:
                return turn
            assert "operator must" in output and "--second-keys" in output, output
        raise AssertionError(output)


@pytest.fixture(scope="module")
def venue(tmp_path_factory):
    running = TwoOperators(tmp_path_factory.mktemp("settings"))
    yield running
    assert running.stop() == 0


def test_two_operators_confirm_one_claim_and_release_another(venue):
    maker = venue.keys["maker"]
    venue.admin("custody", "allow", venue.account, "ETH", "0xa")
    before = free_usdt(venue.address, maker)
    paid, unpaid = withdraw(venue.address, maker, 10), withdraw(venue.address, maker, 200)
    for number in (paid, unpaid):
        for key in (venue.olga, venue.peter):
            send(venue.address, key, "POST", "/admin/v1/custody/withdrawal/claim", id=number, claimant=7)
    assert "-9021" in venue.both(f"withdrawal release {paid} --claimant 8", code=1)
    assert "state=CONFIRMED" in venue.both(f"withdrawal confirm {paid} --claimant 7 --tx 0xfeed")
    venue.both(f"withdrawal release {unpaid} --claimant 7")
    assert free_usdt(venue.address, maker) == before - 10
    assert json.loads(venue.admin("--json", "withdrawal", "list"))["withdrawals"] == []


def test_one_turn_of_each_operator_repairs_transfers_in_both_directions(venue):
    maker, account = venue.keys["maker"], venue.account
    before = free_usdt(venue.address, maker)
    for amount in (1, 20, 300):
        venue.admin("transfer", account, "USDT", amount, "--to", "B")
    first, second = f"1:{account}:USDT:0.5", f"2:{account}:USDT:4000"
    venue.both(f"transfers repair B --credited 1,3 --refused 2 --receive {first},{second}",
               f"transfers repair B --receive {second} --receive {first} --refused 2 --credited 3,1")
    expected = before - 301 + Decimal("4000.5")
    assert free_usdt(venue.address, maker) == expected
    assert json.loads(venue.admin("--json", "transfers"))["transfers"] == []

    venue.both(f"transfers repair B --refused 2 --receive {second}")
    assert "an earlier number is missing" in venue.both(f"transfers repair B --receive 4:{account}:USDT:1", code=1)
    for wrong in ("", "--credited 5 --refused 5", "--receive 3:7:USDT", "--receive 3:7:NOPE:1", "--receive 3:7:USDT:-1", "--receive 3:7:USDT:0.000000001"):
        venue.admin("transfers", "repair", "B", *wrong.split(), code=2)
    assert free_usdt(venue.address, maker) == expected


def test_a_payment_goes_from_the_keys_futures_wallet_to_the_fund(venue):
    maker = venue.keys["maker"]
    venue.admin(*"symbol create BTCUSDT.P --base BTC --quote USDT --price-scale 2 --quantity-scale 3".split())
    venue.both("contract set BTCUSDT.P --feeds 901,902,903 --fund 2000 --mark 60000 --tiers 0:50:0.01")
    signed(venue.address, maker, "POST", "/sapi/v1/futures/transfer", asset="USDT", amount=100, type=1)
    for name in ("BTCUSDT.P", "BTCUSDT"):
        assert "has received" in venue.admin("funds", "pay", name, 40, key=maker)
    venue.admin("funds", "pay", "BTCUSDT.P", 40, key=maker, code=1)
    assert fund_balance(venue.address, venue.olga) == 80


@pytest.mark.parametrize("name", ["turns", "together"])
def test_two_operators_import_and_reconcile(venue, tmp_path, name):
    customers = Customers(0, [], "ETH", seed=len(name))
    customers.names = [f"{name}{number}" for number in range(600)]  # two batches of each kind
    customers.balances = {(user, "USDT"): Decimal(5) for user in customers.names}
    customers.addresses = {user: f"0x{user}" for user in customers.names}
    more = ["--second-keys", venue.peters_file] if name == "together" else []
    assert venue.turns("import", "--name", name, "--codes", tmp_path / "codes.csv", *customers.write(tmp_path), *more) == (1 if more else 4)
    assert opening_rows(venue.admin("ledger"), read_codes(tmp_path / "codes.csv"), name) == customers.balances
    assert venue.turns("reconcile", "--apply", *more) == (1 if more else 2)
    assert not signed(venue.address, venue.olga, "GET", "/admin/v1/timeline")["held"]

    user = customers.names[-1]
    venue.auth("password", name=user, oneTimeCode=read_codes(tmp_path / "codes.csv")[user]["code"], newPassword=PASSWORD)
    assert "another operator must lift 1 holds" in venue.admin("customer", "lift-import-holds", name, key=venue.olga, code=1)
    assert "lifted=1\n" in venue.admin("customer", "lift-import-holds", name, key=venue.peter)


class StaffedSite(Site):
    manage, hire = Venue.manage, Venue.hire


def test_a_restore_gives_one_operator_no_second_threshold_and_no_used_approval(tmp_path):
    with StaffedSite(tmp_path, '[timelines]\ndetect_copies = true\n[operators]\nseparate_duties = true\nsecond_operator_above = "USDT=1000"\n') as site:
        site.options += ("--auth",)
        site.restart()
        olga, peter = site.hire("olga", "ADMIN"), site.hire("peter", "ADMIN")
        account = signed(site.address, site.keys["maker"], "GET", "/api/v3/account")["uid"]

        def credit(key, amount):
            return send(site.address, key, "POST", "/admin/v1/deposit", accountId=account, asset="USDT", amount=amount, source=amount, number=1).json().get("code")

        def set_fee(key):
            return send(site.address, key, "PUT", "/admin/v1/account/fees", accountId=account, makerFee=0, takerFee=0).json().get("code")

        assert [credit(peter, 5000), set_fee(peter)] == [-9022, -9022]
        site.back_up()
        wait_until(lambda: send(site.address, olga, "GET", "/admin/v1/operator").ok)
        assert [credit(olga, 5000), set_fee(olga), credit(olga, 1000)] == [None, None, None]
        day = time.time() // 86_400
        site.roll_back()
        wait_until(lambda: send(site.address, olga, "GET", "/admin/v1/operator").ok)
        assert [credit(olga, 5000), set_fee(olga)] == [-9022, -9022]
        assert credit(olga, 1000) == -9022 or time.time() // 86_400 != day
        assert [credit(peter, 5000), set_fee(peter)] == [None, None]


# Each list runs at once, and its leader dies.
ELECTIONS = (
    ["asset create SOL --scale 8", "asset rename OLD NEW", "symbol create CCCUSDT --base BTC --quote USDT --tick-size 0.01 --step-size 0.001",
     "symbol fees BTCUSDT --maker-fee 0.0005", "symbol delist AAAUSDT", "contract set BBBUSDT.P --feeds 901,902,903 --fund 2001 --mark 5 --tiers 0:50:0.01",
     "account create 72", "account disable 70", "account fees 71 --maker-fee 0 --taker-fee 0", "fees tier 1 --volume 9 --asset USDT --maker-fee 0 --taker-fee 0",
     "deposit {account} USDT 100 --source 7 --number 1", "withdraw {account} USDT 4000 --source 8 --number 1", "transfer {account} USDT 50000 --to B",
     "transfers repair C --refused 1", "transfers repair D --receive 1:{account}:USDT:0.5", "custody deposit USDT ETH 0.25 --id TX --account {account}",
     "custody terms BTC BTC --withdrawal-fee 0.001", "custody add-address ETH 0xb", "withdrawal confirm {paid} --claimant 7 --tx 0xfeed",
     "withdrawal release {unpaid} --claimant 7", "withdrawal approve {held}", "funds pay BTCUSDT.P 30", "ledger", "custody approve DUST",
     "account futures-fees 71 --maker-fee 0 --taker-fee 0", "account group 71 3"],
    ["halt --all", "customer freeze 71", "customer cancel-orders 72", "customer close-positions 72", "account enable 70", "symbol relist AAAUSDT",
     "symbol filters BTCUSDT --min-notional 7", "custody retire-address ETH 0xb", "custody disallow {account} ETH 0xa", "reconcile --apply"],
    ["resume --all", "contract delist BTCUSDT.P", "custody reverse USDT ETH 0.25 --id TX --account {account}", "withdrawal reject {held}", "customer unfreeze 71",
     "account standard-fees 71", "account standard-futures-fees 71", "funds collect INSURANCE 4 --symbol BTCUSDT.P --account {account}"],
    ["symbol status CCCUSDT POST_ONLY", "cancel-only --symbol BTCUSDT", "auction --symbol ETHUSDT", "custody allow {account} ETH 0xc"])
# These run one after the other, and each loses its first response.
OF_SERVICES = ["symbol displace ETHUSDT", "symbol place ETHUSDT --id 2 --cluster B", "cluster set C {nowhere}", "cluster remove C --abandon", "cluster custody A",
               "symbol move BTCUSDT --to B", "cluster drain B --to A", "customer lift-hold alice", "customer lift-import-holds old",
               "customer grant alice --key {key} --permissions FEED"]
READS = ["asset list", "symbol list", "actions", "account show", "fees list", "customer show", "custody list", "custody deposits", "withdrawal list", "funds list",
         "trial-balance", "audit show", "audit verify"]
ELSEWHERE = {
    "key revoke": "test_a_nodes_own_actions_survive_a_503_and_a_lost_response",
    "import": "test_import_failover.py kills its leaders",
    "key end-hold": "test_key_hold.py kills its leader",
    "symbol stay": "test_a_migration_is_called_off_despite_a_lost_response",
    "customer reset-password": "test_a_reset_survives_the_death_of_the_auth_service",
    "customer reset-authenticator": "test_a_reset_survives_the_death_of_the_auth_service",
}


def subcommands(*path):
    text = subprocess.run([LOCKSTEP, "admin", *path, "--help"], capture_output=True, text=True, check=True).stdout
    names = re.findall(r"^  ([a-z-]+) ", text.partition("Subcommands:")[2], re.M)
    return [leaf for name in names for leaf in subcommands(*path, name)] if names else [" ".join(path)]


def test_no_subcommand_is_left_out_of_the_elections():
    listed = [*itertools.chain(*ELECTIONS), *OF_SERVICES, *READS, *ELSEWHERE]
    names = subcommands()
    assert [name for name in names if not any(f"{command} ".startswith(f"{name} ") for command in listed)] == []
    assert {*READS, *ELSEWHERE} <= set(names)


class LosingProxy(http.server.ThreadingHTTPServer):
    """Stands for the leader. It forwards each request, but withholds the response to an action until `dies` is set, and then hangs up."""

    request_queue_size = 128

    def __init__(self, port):
        super().__init__(("127.0.0.1", 0), LostRequest)
        self.leader_port, self.statuses, self.dies = port, [], threading.Event()
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()


class LostRequest(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.server.leader_port, timeout=TIMEOUT_S)) as leader:
            leader.request(self.command, self.path, headers=dict(self.headers))
            response = leader.getresponse()
            body = response.read()
        if self.command == "GET" and not self.path.startswith("/admin/v1/ledger"):
            self.wfile.write(b"HTTP/1.0 %d -\r\nContent-Length: %d\r\n\r\n%s" % (response.status, len(body), body))
        else:
            self.server.statuses.append((response.status, body))
            self.server.dies.wait()

    do_POST = do_PUT = do_DELETE = do_GET  # noqa: N815


def kill_the_leader_during(cluster, commands, environment):
    """The leader executes each command's first action, and dies before the command has the response. Returns the new leader's address."""
    wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)
    leader = cluster.await_leader()
    with LosingProxy(cluster.http[leader]) as proxy:
        servers = ",".join(f"127.0.0.1:{port}" for port in (proxy.server_port, *cluster.http))
        running = {command: subprocess.Popen([LOCKSTEP, "admin", "--http", servers, *command.split()], env=environment(command), text=True,
                                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT) for command in commands}
        wait_until(lambda: len(proxy.statuses) == len(commands), TIMEOUT_S)
        cluster.kill(leader)
        proxy.dies.set()
        proxy.shutdown()
    assert [body for status, body in proxy.statuses if status != 200] == []
    outputs = {command: process.communicate(timeout=TIMEOUT_S)[0] for command, process in running.items()}
    assert all(process.returncode == 0 for process in running.values()), "".join(f"$ {command}\n{output}" for command, output in outputs.items())
    assert all("trying again after" in output for output in outputs.values())
    cluster.start(leader)
    return f"127.0.0.1:{cluster.http[cluster.await_leader()]}"


def test_every_kind_of_command_survives_the_death_of_its_leader_and_executes_once():
    cluster = Cluster()
    try:
        operator, maker = cluster.keys["admin"], cluster.keys["maker"]
        address = f"127.0.0.1:{cluster.http[cluster.await_leader()]}"

        def environment(command):
            key = maker if command.startswith("funds pay") else operator
            return {"LOCKSTEP_API_KEY": key["apiKey"], "LOCKSTEP_API_SECRET": key["apiSecret"]}

        account = signed(address, maker, "GET", "/api/v3/account")["uid"]
        open_contract(address, cluster.data / "keys", 60_000)
        for command in (SET_UP_CUSTODY, f"custody allow {account} ETH 0xa", "asset create OLD --scale 2", "account create 70", "account create 71",
                        "symbol create AAAUSDT --base BTC --quote USDT --price-scale 2 --quantity-scale 3", f"transfer {account} USDT 1 --to C",
                        "symbol create BBBUSDT.P --base OLD --quote USDT --price-scale 2 --quantity-scale 2", "custody terms USDT TRX --min-deposit 5",
                        f"custody deposit USDT TRX 2 --id DUST --account {account}"):
            admin(address, operator, command)
        signed(address, maker, "POST", "/sapi/v1/futures/transfer", asset="USDT", amount=100, type=1)
        paid, unpaid, held = (withdraw(address, maker, amount) for amount in (3, 20, 5000))
        for number in (paid, unpaid):
            signed(address, operator, "POST", "/admin/v1/custody/withdrawal/claim", id=number, claimant=7)
        before = free_usdt(address, maker)

        numbers = {"account": account, "paid": paid, "unpaid": unpaid, "held": held}
        rounds = ([command.format(**numbers) for command in commands] for commands in ELECTIONS)
        address = kill_the_leader_during(cluster, next(rounds), environment)
        assert free_usdt(address, maker) == before + 100 - 4000 - 50_000 + 1 + Decimal("0.75") + 20 + 2
        assert fund_balance(address, operator) == 30
        assert admin(address, operator, "asset list").stdout.count("SOL") == 1

        address = kill_the_leader_during(cluster, next(rounds), environment)
        assert "TRADING" not in admin(address, operator, "symbol list").stdout
        assert not signed(address, operator, "GET", "/admin/v1/timeline")["held"]

        before = free_usdt(address, maker)
        address = kill_the_leader_during(cluster, next(rounds), environment)
        assert free_usdt(address, maker) == before + 5000 - Decimal("0.25") + 4
        kill_the_leader_during(cluster, next(rounds), environment)
    except BaseException:
        print(cluster.tail())
        raise
    finally:
        cluster.stop()


class FaultyProxy(http.server.ThreadingHTTPServer):
    """Forwards to `port`. Each action takes the next of `faults`: 503 refuses it, and a function runs in place of the response.
    A status names the members at the ports of `others`."""

    def __init__(self, port, others=()):
        super().__init__(("127.0.0.1", 0), FaultyRequest)
        self.port, self.others, self.faults, self.actions = port, others, [], 0
        self.address = f"127.0.0.1:{self.server_port}"
        self.worker = ThreadPoolExecutor(1)  # a Process dies with the thread that has started it
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


class FaultyRequest(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        proxy, is_action = self.server, self.command != "GET"
        proxy.actions += is_action
        fault = proxy.faults.pop(0) if is_action and proxy.faults else None
        status, body = 503, b'{"code":-1001,"msg":"Not now."}'
        if fault != 503:
            with contextlib.suppress(OSError), contextlib.closing(http.client.HTTPConnection("127.0.0.1", proxy.port, timeout=TIMEOUT_S)) as node:
                node.request(self.command, self.path, headers=dict(self.headers))
                response = node.getresponse()
                status, body = response.status, response.read()
        if callable(fault):
            proxy.worker.submit(fault).result()
            return
        for other in proxy.others:
            body = body.replace(b':%d"' % other.port, b':%d"' % other.server_port)
        self.wfile.write(b"HTTP/1.0 %d -\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s" % (status, len(body), body))

    do_POST = do_PUT = do_DELETE = do_GET  # noqa: N815


def lose():
    pass


@contextlib.contextmanager
def behind_proxies(cluster):
    """Yields a proxy for each member, and a function that runs `lockstep cluster` through them. Stops the cluster."""
    proxies = []

    def run(*command):
        subprocess.run([LOCKSTEP, "cluster", "--node", proxies[0].address, "--keys", cluster.data / "keys/dev-keys.json", *command], check=True, timeout=TIMEOUT_S)

    with contextlib.ExitStack() as stack:
        stack.callback(cluster.stop)
        stack.callback(lambda: print(cluster.tail()))
        proxies += [stack.enter_context(FaultyProxy(port, proxies)) for port in cluster.http]
        yield proxies, run


def status_of(cluster, member):
    with contextlib.suppress(requests.RequestException):
        return requests.get(f"http://127.0.0.1:{cluster.http[member]}/cluster/v1/status", timeout=5).json()
    return {}


def test_a_nodes_own_actions_survive_a_503_and_a_lost_response():
    cluster = Cluster()
    with behind_proxies(cluster) as (proxies, run):
        def disturb(*faults):
            for proxy in proxies:
                proxy.faults, proxy.actions = list(faults), 0

        wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)
        leader = cluster.await_leader()
        term = status_of(cluster, leader)["term"]
        disturb(503, lose)
        run("step-down")
        assert status_of(cluster, cluster.await_leader())["term"] > term
        assert [member for member in MEMBERS if proxies[member].actions] == [leader], "the new leader got a copy"

        wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)
        disturb(503, lose)
        wait_until(lambda: run("snapshot") or all(status_of(cluster, member)["olderSnapshotPosition"] > 0 for member in MEMBERS), TIMEOUT_S)
        disturb(503, lose)
        run("purge")
        assert [proxy.actions for proxy in proxies] == [3, 3, 3]

        disturb(503, lose)
        maker = cluster.keys["maker"]
        assert admin(",".join(proxy.address for proxy in proxies), cluster.keys["admin"], f"key revoke {maker['apiKey']}").stdout.count(": revoked") == 3
        assert send(f"127.0.0.1:{cluster.http[cluster.await_leader()]}", maker, "GET", "/api/v3/account").status_code == 401

        for member in MEMBERS:
            cluster.kill(member)
        shutil.rmtree(cluster.data / "node0")
        for member in (0, 1):
            cluster.start(member)
        wait_until(lambda: "member 2 must respond" in status_of(cluster, 0).get("waitsFor", "") and "logTerm" in status_of(cluster, 1), TIMEOUT_S)
        disturb(503, lose)
        proxies[1].faults = [503, cluster.await_leader]  # the copy arrives when the recovery is over
        run("recover", "--accept-loss")
        assert signed(f"127.0.0.1:{cluster.http[cluster.await_leader()]}", cluster.keys["admin"], "GET", "/admin/v1/timeline")["cause"] == "RECOVERY"


def test_an_activation_of_rules_survives_the_death_of_its_leader(tmp_path):
    cluster = Cluster(unpack("75be805", tmp_path))
    with behind_proxies(cluster) as (proxies, run):
        await_rules([f"http://127.0.0.1:{port}" for port in cluster.http])
        for member in MEMBERS:
            wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)
            cluster.shut_down(member)
            cluster.programs[member] = LOCKSTEP
            cluster.start(member)
        wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)
        leader = cluster.await_leader()
        before = status_of(cluster, leader)
        assert before["rules"] < before["newestRules"]
        proxies[leader].faults = [503, lambda: (cluster.kill(leader), cluster.start(leader))]
        run("upgrade", "--activate")
        assert not proxies[leader].faults
        assert status_of(cluster, cluster.await_leader())["rules"] == before["newestRules"]


def test_the_commands_of_a_coordinator_and_the_auth_service_survive_a_lost_response(tmp_path):
    with open_venue(tmp_path) as venue, FaultyProxy(int(venue.coordinator.partition(":")[2])) as coordinator, FaultyProxy(int(venue.auth.partition(":")[2])) as auth:
        venue.manage("user create alice")
        port = free_ports(2)
        values = {"nowhere": f"127.0.0.1:{port}/127.0.0.1:{port + 1}", "key": venue.new_key("alice --permissions READ")["apiKey"]}
        admin(venue.coordinator, venue.hire("peter", "ADMIN"), f"{OF_SERVICES[-1]} --auth {venue.auth}".format(**values), code=1)
        for command in OF_SERVICES:
            proxy, more = (auth, f" --auth {auth.address}") if command.startswith("customer") else (coordinator, "")
            proxy.faults = [lose]
            assert "trying again after" in admin(coordinator.address, venue.staff["ADMIN"], command.format(**values) + more).stderr
        assert {row["cluster"] for row in requests.get(f"http://{venue.coordinator}/coordinator/v1/map", timeout=20).json()["symbols"]} == {"A"}


def test_a_migration_is_called_off_despite_a_lost_response(tmp_path):
    with open_venue(tmp_path) as venue, FaultyProxy(int(venue.coordinator.partition(":")[2])) as coordinator:
        def current_map():
            return requests.get(f"http://{venue.coordinator}/coordinator/v1/map", timeout=20).json()

        def restart_everything():
            venue.kill("coordinator")
            venue.start_coordinator()
            venue.start(("B", 0))

        venue.kill("B0")
        with ThreadPoolExecutor() as threads:
            move = threads.submit(admin, venue.coordinator, venue.staff["ADMIN"], "symbol move BTCUSDT --to B", code=1)
            wait_until(lambda: current_map().get("moves"))
            coordinator.faults = [503, restart_everything]
            assert "trying again after" in admin(coordinator.address, venue.staff["ADMIN"], "symbol stay BTCUSDT").stderr
        assert "aborted, cluster A trades BTCUSDT" in move.result().stdout
        assert {row["symbol"]: row["cluster"] for row in current_map()["symbols"]}["BTCUSDT"] == "A"
        assert "TRADING" in admin(venue.address("A"), venue.staff["ADMIN"], "symbol list").stdout


def test_a_reset_survives_the_death_of_the_auth_service(tmp_path):
    with EmbeddedAuth(tmp_path) as venue, FaultyProxy(venue.port) as proxy:
        nodes = [venue.start("log", is_node=True)]

        def die():
            nodes[-1].kill()
            nodes.append(venue.start("log", is_node=True))

        def hire(name):
            command = [LOCKSTEP, "auth", "--data", venue.data / "auth", "--home-secret", venue.secret, "--home", venue.address]
            subprocess.run([*command, "user", "create", name, "--roles", "SUPPORT"], input=PASSWORD, text=True, check=True)
            printed = venue.cli("--home", venue.address, "key", "create", name, "--permissions", "SUPPORT")
            return dict(zip(("apiKey", "apiSecret"), re.findall(r"LOCKSTEP_API_\w+=(\S+)", printed), strict=True))

        await_rules([f"http://{venue.address}"])
        token, _ = venue.register("alice")
        secret = venue.auth("POST", "authenticator", token, password=PASSWORD)["secret"]
        venue.auth("PUT", "authenticator", token, code=totp(secret))
        proxy.faults = [die]
        admin(proxy.address, hire("sam"), "customer reset-authenticator alice")
        proxy.faults = [die]
        code = re.search(r"oneTimeCode=(\S+)", admin(proxy.address, hire("sue"), "customer reset-password alice").stdout)[1]
        assert len(nodes) == 3
        venue.auth("POST", "password", name="alice", oneTimeCode=code, newPassword=PASSWORD)
        assert venue.auth("POST", "login", name="alice", password=PASSWORD)["accessToken"]
        assert venue.cli("--home", venue.address, "log").count("RESET_AUTHENTICATOR") == 1


def test_an_offsite_waiver_survives_an_election():
    cluster = TwoSites()
    with behind_proxies(cluster) as (proxies, _):
        numbers = itertools.count(1)

        def credit():
            address = f"127.0.0.1:{cluster.http[cluster.await_leader()]}"
            return send(address, cluster.keys["admin"], "POST", "/admin/v1/deposit", accountId=2, asset="USDT", amount=1, source=9, number=next(numbers))

        wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)
        assert "second site" in credit().text
        config, leader = cluster.data / "through-proxies.toml", cluster.await_leader()
        members = [addresses(port, peer_port=proxy.server_port) for port, proxy in zip(cluster.http, proxies, strict=True)]
        write_settings(config, cluster.http[0], cluster.data / "node0", cluster.data / "keys", members=members, standby=addresses(cluster.http[0] + 32))
        for proxy in proxies:
            proxy.faults = [503, lose]
        proxies[leader].faults = [503, lambda: (cluster.kill(leader), cluster.await_leader(), cluster.start(leader))]
        subprocess.run([LOCKSTEP, "cluster", "waive-offsite", "--config", config], check=True, timeout=TIMEOUT_S)
        assert not any(proxy.faults for proxy in proxies)
        assert credit().ok
        wait_until(lambda: all(map(cluster.serves, MEMBERS)), TIMEOUT_S)
        assert all("lockstep_offsite_waived 1" in requests.get(f"http://127.0.0.1:{port}/metrics", timeout=20).text for port in cluster.http)
