"""Customers are imported into an exchange from the shipped bundles, through its Coordinators, while the leader is killed twice.

LOCKSTEP_CUSTOMERS sets their number."""

import os
import signal
import subprocess
import time

import psutil
import requests
from bundled_exchange import PASSWORD, BundledExchange, retried
from exchange import LOCKSTEP
from import_files import Customers, opening_rows, read_codes, write_files
from local_processes import TIMEOUT_S, fetch_json

CUSTOMERS = int(os.environ.get("LOCKSTEP_CUSTOMERS", "2000"))


def cpu_seconds():
    own = psutil.Process()
    return sum(own.cpu_times()[2:4]) + sum(sum(child.cpu_times()[:2]) for child in own.children() if child.status() != psutil.STATUS_ZOMBIE)


def test_the_ledger_equals_the_files_after_a_leader_was_killed(tmp_path):
    with BundledExchange(tmp_path, members=3) as site:
        site.open()
        admin = [LOCKSTEP, "admin", "--keys", tmp_path / "cluster/keys.json", "--http"]
        customers = Customers(CUSTOMERS, ["USDT", "BTC", "ETH", "SOL"], "PLAY")
        listings = write_files(tmp_path, assets="asset,scale\nSOL,8\nBTC,8\n", markets="symbol,base,quote,tickSize,stepSize,cluster\nSOLUSDT,SOL,USDT,0.01,0.001,B\n")
        command = [*admin, site.all("coordinator"), "import", "--auth", site.all("auth"), "--codes", tmp_path / "codes.csv", *listings, *customers.write(tmp_path)]
        began, cpu_before, killed = time.monotonic(), cpu_seconds(), []
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as tool:
            for line in tool.stdout:
                print(f"{time.monotonic() - began:6.1f} s  {line}", end="")
                if not killed and line.startswith("import: users: ") and int(line.split()[2]) >= (CUSTOMERS // 2 if CUSTOMERS > 20_000 else 0):
                    killed.append(site.leader())
                    killed[0].units["node"].kill()
                    killed[0].start("node")
                if len(killed) == 1 and line.startswith("import: balances: "):
                    tool.send_signal(signal.SIGSTOP)  # until the cluster can lose another member
                    try:
                        killed[0].await_unit("node")
                        killed.append(site.leader())
                    finally:
                        tool.send_signal(signal.SIGCONT)
                    killed[1].units["node"].kill()
        print(f"{CUSTOMERS} customers: {time.monotonic() - began:.1f} s, {cpu_seconds() - cpu_before:.1f} s of CPU in all processes")
        assert tool.returncode == 0 and len(killed) == 2

        coordinator = site.leader().address("coordinator")
        codes = read_codes(tmp_path / "codes.csv")
        ledger = retried(lambda: subprocess.run([*admin, coordinator, "ledger", "--cluster", "A"], capture_output=True, text=True, check=True).stdout,
                         subprocess.CalledProcessError)
        assert opening_rows(ledger, codes) == customers.balances
        assert {"symbol": "SOLUSDT", "cluster": "B"}.items() <= fetch_json(f"http://{coordinator}/coordinator/v1/map")["symbols"][-1].items()
        again = subprocess.run(command, capture_output=True, text=True, check=True)
        assert again.stdout.count(" 0 new") == 5 and read_codes(tmp_path / "codes.csv") == codes

        name = customers.names[-1]

        def through_edge(method, path, **options):
            response = requests.request(method, f"http://{site.edge}{path}", timeout=TIMEOUT_S, **options)
            assert response.ok, response.text
            return response.json()

        def log_in(code):
            through_edge("POST", "/auth/v1/password", json={"name": name, "oneTimeCode": code, "newPassword": PASSWORD})
            return through_edge("POST", "/auth/v1/login", json={"name": name, "password": PASSWORD})["accessToken"]

        token = {"Authorization": f"Bearer {log_in(codes[name]['code'])}"}
        shown = retried(lambda: through_edge("GET", "/sapi/v1/capital/deposit/address?coin=USDT", headers=token), AssertionError)
        assert shown["address"] == customers.addresses[name]
        reset = subprocess.run([*admin, coordinator, "customer", "reset-password", name], capture_output=True, text=True, check=True).stdout
        assert log_in(reset.split("oneTimeCode=")[1].split()[0])
