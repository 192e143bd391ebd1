"""Two clusters with a Coordinator, an edge and an Auth service, and their operators and customers."""

import contextlib
import os
import subprocess

import requests
from clusters import Clusters
from exchange import LOCKSTEP, wait_until
from rest import Rest, now_ms
from test_openapi_auth import PASSWORD

ROLES = ("SUPPORT", "RISK", "FINANCE", "CUSTODY", "EVENTS", "RELAY", "ADMIN")


def admin(address, key, command, code=0):
    environment = os.environ | {"LOCKSTEP_API_KEY": key["apiKey"], "LOCKSTEP_API_SECRET": key["apiSecret"]}
    done = subprocess.run([LOCKSTEP, "admin", "--http", address, *command.split()], env=environment, capture_output=True, text=True, timeout=60)
    print("$", command, "\n" + done.stdout[:3000] + done.stderr)
    assert done.returncode == code
    return done


def send(address, key, method, path, /, **parameters):
    return Rest(address, key).call(method, path, {"timestamp": now_ms()} | parameters, signed=True)


class Venue(Clusters):
    """Two clusters with an Auth service, and a user with a key for each role."""

    def __init__(self, auth, auth_data, sections=""):
        self.auth = auth
        self.auth_data = auth_data
        self.staff = {role: self.hire(role.lower(), role) for role in ROLES}
        super().__init__(nodes=1, sections=f'[auth]\nservice = "{auth}"\nsecret = "{auth_data}/secret"\n{sections}')

    def _run(self, label, *arguments):
        more = ["--auth", self.auth, "--feed-secret", f"{self.auth_data}/secret"] if label == "coordinator" else []
        super()._run(label, *arguments, *more)

    def manage(self, command, code=0):
        done = subprocess.run([LOCKSTEP, "auth", "--data", self.auth_data, *command.split()], input=PASSWORD + "\n", capture_output=True, text=True, timeout=30)
        assert done.returncode == code, done.stderr
        return done.stdout + done.stderr

    def new_key(self, arguments):
        return dict(zip(("apiKey", "apiSecret"), (line.split("=")[1] for line in self.manage(f"key create {arguments}").split())))

    def hire(self, name, roles):
        self.manage(f"user create --roles {roles} {name}")
        return self.new_key(f"{name} --permissions {roles}")

    def ask_auth(self, path, token=None, method="POST", status=200, **fields):
        response = requests.request(method, f"http://{self.auth}/auth/v1/{path}", json=fields, headers={"Authorization": f"Bearer {token}"}, timeout=20)
        assert response.status_code == status, response.text
        return response.json()

    def run(self, command, role="ADMIN", code=0):
        return admin(self.coordinator, self.staff[role], command + (f" --auth {self.auth}" if "customer " in command else ""), code)

    def await_idle(self):
        wait_until(lambda: self.admin("actions") == "none\n")

    def account(self, cluster, number):
        return send(self.address(cluster), self.staff["SUPPORT"], "GET", "/admin/v1/account", accountId=number).json()


class Customer:
    """A user with a sub-account. Both accounts have 1,000 USDT on each cluster."""

    def __init__(self, venue, name):
        self.venue = venue
        self.main = venue.ask_auth("user", name=name, password=PASSWORD)["accounts"][0]["accountId"]
        self.token = venue.ask_auth("login", name=name, password=PASSWORD)["accessToken"]
        self.sub = venue.ask_auth("account", self.token, label="bots")["accountId"]
        self.keys = {number: venue.new_key(f"{name} --account {number} --permissions READ,TRADE,WITHDRAW --address 127.0.0.1") for number in (self.main, self.sub)}
        self.wallets = [(cluster, number) for cluster in "AB" for number in self.keys]
        for cluster, number in self.wallets:
            wait_until(lambda: send(venue.address(cluster), self.keys[number], "GET", "/api/v3/account").ok)
            venue.run(f"deposit {number} USDT 1000 --source 5 --number {number} --cluster {cluster}")

    def order_everywhere(self):
        order = {"side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01", "price": 1000}
        return {send(self.venue.address(cluster), self.keys[number], "POST", "/api/v3/order", symbol=self.venue.symbols[cluster][0], **order).status_code
                for cluster, number in self.wallets}

    def everywhere(self, field):
        return {self.venue.account(*wallet)[field] for wallet in self.wallets}


@contextlib.contextmanager
def open_venue(data, kind=Venue, options=()):
    """`data` is an empty directory for the Auth service, which gets the `options`."""
    subprocess.run([LOCKSTEP, "auth", "feed-secret", data / "secret"], check=True)
    with subprocess.Popen([LOCKSTEP, "auth", "serve", "--data", data, "--listen", "127.0.0.1:0", "--feed-secret", data / "secret", *options], stdout=subprocess.PIPE, text=True) as service:
        running = None
        try:
            running = kind(dict(part.split("=", 1) for part in service.stdout.readline().split()[1:])["http"], data)
            yield running
        finally:
            service.terminate()
            if running:
                running.stop()
