"""Exchanges with both FIX ports open: one process, a three-node cluster, and two clusters."""

import itertools
import socket
import tempfile
import threading

import requests
from cluster import Cluster
from clusters import Clusters
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from exchange import Exchange, wait_until, write_certificate
from fix_client import FixClient
from rest import Rest

LOGIN = {"name": "firm", "password": "correct horse battery"}
FUNDS = {"USDT": 1_000_000, "BTC": 100, "ETH": 100}
# A node has ten ports, starting at its HTTP port. SBE and Aeron use the next seven.
ORDER_PORT_OFFSET, MARKET_PORT_OFFSET = 8, 9


def listens(address):
    host, port = address.split(":")
    with socket.socket() as probe:
        return probe.connect_ex((host, int(port))) == 0


class FixExchange(Exchange):
    """`tls` creates a certificate, whose file is `ca`. An `account` is "maker", "taker", or a key from `new_account` or `new_key`.
    Those two methods need the option --auth."""

    def __init__(self, *options, tls=False, environment=None):
        self.ca = self.token = None
        self.deposits = itertools.count(1)
        self.clients = []
        self.log = []  # the lines that the process has printed
        self.certificates = tempfile.TemporaryDirectory(prefix="lockstep-tls-")
        if tls:
            write_certificate(self.certificates.name, "fix")
            self.ca = f"{self.certificates.name}/chain.pem"
            options += ("--tls-cert", self.ca, "--tls-key", f"{self.certificates.name}/key.pem")
        super().__init__("--fix-orders", "127.0.0.1:0", "--fix-market", "127.0.0.1:0", *options, environment=environment)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        assert self.stop() == 0

    def start(self):
        super().start()
        threading.Thread(target=self.log.extend, args=[self.process.stdout], daemon=True).start()
        wait_until(lambda: listens(self.fix_address))

    def crash_and_restart(self):
        """The new process has other ports."""
        self.process.kill()
        self.process.wait()
        self.start()

    def stop(self):
        for client in self.clients:
            client.close()
        with self.certificates:
            return super().stop()

    def keys_of(self, account):
        return self.keys[account] if isinstance(account, str) else account

    def rest(self, account="maker"):
        return Rest(self.address, self.keys_of(account), ca=self.ca)

    def connect(self, account="maker", market=False, **options):
        """Returns a FixClient that has not logged on yet."""
        self.clients.append(FixClient(self.fix_market_address if market else self.fix_address, self.keys_of(account), ca=self.ca, **options))
        return self.clients[-1]

    def session(self, account="maker", logon=None, **options):
        """Returns a FixClient that has logged on. `logon` adds fields to its Logon."""
        client = self.connect(account, **options)
        client.logon(logon)
        return client

    def _call_auth(self, method, path, body):
        response = requests.request(method, f"{'https' if self.ca else 'http'}://{self.address}/auth/v1/{path}", json=body, verify=self.ca, timeout=60,
                                    headers={"Authorization": f"Bearer {self.token}"} if self.token else {})
        assert response.status_code == 200, response.text
        return response.json()

    def auth(self, method, path, body=None):
        """Calls /auth/v1/PATH as the user who owns all new accounts."""
        if not self.token:
            self._call_auth("POST", "user", LOGIN)
            self.token = self._call_auth("POST", "login", LOGIN)["accessToken"]
        return self._call_auth(method, path, body)

    def new_account(self, funds=FUNDS):
        """Creates a funded account, and returns an HMAC key for it."""
        account = self.auth("POST", "account", {"label": f"desk{next(self.deposits)}"})
        for asset, amount in funds.items():
            self.rest("admin").signed("POST", "/admin/v1/deposit", accountId=account["accountId"], asset=asset, amount=amount, source=1000,
                                      number=next(self.deposits))
        return self.new_key(account)

    def new_key(self, account, ed25519=False, permissions=("READ", "TRADE"), **settings):
        """Returns another key for an account from `new_account`: accountId, apiKey, and either apiSecret or privateKey."""
        private = Ed25519PrivateKey.generate()
        if ed25519:
            settings["publicKey"] = private.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()
        key = self.auth("POST", "key", {"accountId": account["accountId"], "permissions": permissions} | settings)
        return {"accountId": account["accountId"], "apiKey": key["apiKey"]} | ({"privateKey": private} if ed25519 else {"apiSecret": key["secretKey"]})


class FixPorts:
    """Opens the FIX ports on each node. A `node` is an index of `self.http`."""

    def __enter__(self):
        return self

    def __exit__(self, error, *_):
        if error:
            print(self.tail())
        self.stop()

    def fix_address(self, node):
        return f"127.0.0.1:{self.http[node] + ORDER_PORT_OFFSET}"

    def fix_market_address(self, node):
        return f"127.0.0.1:{self.http[node] + MARKET_PORT_OFFSET}"

    def node_options(self, node):
        return [*self.options, "--fix-orders", self.fix_address(node), "--fix-market", self.fix_market_address(node)]


class FixCluster(FixPorts, Cluster):
    """A node is a member's number."""

    def await_order_port(self):
        """Returns the leader's order port, once it listens."""
        found = []
        wait_until(lambda: found.append(self.fix_address(self.await_leader())) or listens(found[-1]))
        return found[-1]


class FixClusters(FixPorts, Clusters):
    """A node is (cluster, member). The standard dialect's TargetCompID is the cluster's name."""
