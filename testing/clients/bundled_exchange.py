"""A whole exchange on 127.0.0.1, from the bundles of `lockstep cluster init`: cluster A with its services, a second cluster B, and an edge.

Each host is a directory. This module stands in for `cluster install` and systemd, and leaves out TLS and the tunnel;
testing/deploy/production_test.py covers those."""

import contextlib
import json
import os
import re
import shutil
import signal
import sys
import tomllib
import uuid
from decimal import Decimal

import requests
from custody import EXAMPLE, api_at
from exchange import LOCKSTEP, ROOT
from local_node import addresses, driver_directory, remove_drivers, toml_lines
from local_processes import TIMEOUT_S, Process, fetch, fetch_json, free_ports, wait_until
from play_chain import PlayChain
from service_host import run
from signed_api import Rejected, Unavailable

PASSWORD = "correct horse battery"
NAMES = ["192.0.2.1", "192.0.2.2", "192.0.2.3"]
# The shipped timeouts need an idle machine.
TIMEOUTS = {} if "LOCKSTEP_SHIPPED_TIMEOUTS" in os.environ else {"heartbeat_timeout_ms": 1000, "heartbeat_interval_ms": 50, "election_timeout_ms": 200}
PORTS = {"node": 0, "peer": 10, "auth": 11, "coordinator": 12, "backup": 13}


def manual(heading, page="docs/operate/production.md"):
    """Returns the blocks of commands in a section of a page."""
    section = (ROOT / page).read_text().split(f"# {heading}\n")[1].split("\n#")[0]
    return [block.splitlines() for block in re.findall(r"```sh\n(.*?)```", section, re.DOTALL)]


def retried(attempt, on=(Unavailable, Rejected)):
    problems = []

    def once():
        try:
            return [attempt()]
        except on as problem:
            problems.append(problem)

    return wait_until(once, lambda: repr(problems[-1]))[0]


class Host:
    def __init__(self, site, cluster, member, port):
        self.site, self.cluster, self.member, self.port = site, cluster, member, port
        self.root = site.directory / f"hosts/{cluster}{member}"
        self.bundle = site.directory / "cluster" / NAMES[member]
        self.program = site.first_program
        self.units = {}

    def address(self, unit="node"):
        return f"127.0.0.1:{self.port + PORTS[unit]}"

    def here(self, text):
        """Replaces the paths and addresses of a real host."""
        text = re.sub(r"/(etc|var)/", rf"{self.root}/\1/", text).replace("/mnt/backups/main", f"{self.site.directory}/stores/{self.cluster}")
        units = {"8080": "node", "9110": "peer", "8070": "auth", "8060": "coordinator"}
        home = self.site.home
        return re.sub(r"(?:https://)?(?:192\.0\.2|198\.19\.0)\.(\d):(\d+)", lambda at: home[(int(at[1]) - 1) % len(home)].address(units[at[2]]), text)

    def place_files(self):
        for folder in ("etc/lockstep", "var/lib/lockstep-auth", "var/tmp"):
            (self.root / folder).mkdir(parents=True, exist_ok=True)
        etc, auth = self.root / "etc/lockstep", self.root / "var/lib/lockstep-auth"
        for name, to in (("feed.secret", etc), ("backup.key", etc), ("feed.secret", etc / "auth-feed.secret"), ("auth-master.key", auth / "master.key"), ("first-records.db", auth), ("auth.db", auth)):
            if (self.bundle / name).exists():
                shutil.copy(self.bundle / name, to)
        key = self.site.keys["admin"]
        coordinator = f"LOCKSTEP_COORDINATOR_API_KEY={key['apiKey']}\nLOCKSTEP_COORDINATOR_API_SECRET={key['apiSecret']}\n"
        if (self.bundle / "auth-home.env").exists():
            (etc / "auth.env").write_text(self.here((self.bundle / "auth-home.env").read_text()))
            coordinator += f"LOCKSTEP_COORDINATOR_HOME={self.site.all('peer')}\n"
        (etc / "coordinator.env").write_text(coordinator)
        settings = tomllib.loads((self.bundle / "node.toml").read_text())
        del settings["tls"]
        settings["exchange"] |= {"listen": self.address(), "sbe": addresses(self.port)["sbe"]}
        members = [addresses(host.port, id=host.member, peer_port=host.port + PORTS["peer"]) for host in self.site.hosts if host.cluster == self.cluster]
        settings["cluster"] |= TIMEOUTS | {"members": members, "driver_directory": driver_directory(self.port)}
        settings["coordinator"] = {"service": self.site.all("coordinator"), "cluster": self.cluster}
        settings["limits"] = {"weight_per_minute": 0, "requests_per_5_minutes": 0}  # all processes share one address
        settings.get("customers", {}).pop("disk_reserve_mib", None)
        (etc / "node.toml").write_text(self.here("".join(f"[{name}]\n{toml_lines(values)}" for name, values in settings.items())))

    def start(self, unit):
        service = f"--listen {self.address(unit)} --feed-secret /etc/lockstep/feed.secret"
        auth = tomllib.loads((self.root / "etc/lockstep/node.toml").read_text())["auth"]["service"]
        command = {"node": "node --config /etc/lockstep/node.toml",
                   "auth": f"auth --data /var/lib/lockstep-auth serve {service}",
                   "coordinator": f"coordinator --data /var/lib/lockstep-coordinator --auth {auth} {service}",
                   "backup": f"cluster store backup /mnt/backups/main --config /etc/lockstep/node.toml --work /var/tmp/work --log-every 100ms --listen {self.address(unit)}"}
        variables = self.root / f"etc/lockstep/{unit}.env"
        self.units[unit] = self.site.launch(f"{self.root.name}-{unit}", self.program, *self.here(command[unit]).split(),
                                            env=dict(line.split("=", 1) for line in variables.read_text().split()) if variables.exists() else {})

    def stop(self, unit):
        process = self.units.pop(unit).running
        process.terminate()
        assert process.wait(TIMEOUT_S) == 0

    def await_unit(self, unit):
        wait_until(lambda: self.units[unit].running.poll() is not None or fetch(f"http://{self.address(unit)}/healthz"), f"the {unit} of {self.root.name}")
        assert self.units[unit].running.poll() is None

    def has_services(self):
        return self.cluster == "A" and (self.bundle / "unit-auth.conf").exists()

    def install(self, starts=True):
        self.place_files()
        if starts and self.has_services():
            self.start("auth")
        if starts:
            self.start("node")

    def follow(self, lines):
        """Runs commands of the manual on this host, and returns their output."""
        output = ""
        for line in lines:
            if order := re.fullmatch(r"systemctl (start|stop) lockstep-(\w+)", line):
                getattr(self, order[1])(order[2])
            elif line.startswith("lockstep cluster install "):
                self.install(starts="--no-start" not in line)
            else:
                output += run("sh", "-ec", self.here(line), cwd=self.site.directory, env=os.environ | {"PATH": f"{os.path.dirname(self.program)}:{os.environ['PATH']}"})
        return output

    def status(self):
        return fetch_json(f"http://{self.address()}/cluster/v1/status") or {}

    def vanish(self, silently=False):
        """A silent host keeps its connections open, and never responds."""
        for process in self.units.values():
            process.running.send_signal(signal.SIGSTOP if silently else signal.SIGKILL)

    def erase(self):
        while self.units:
            self.units.popitem()[1].kill()
        remove_drivers(self.port)
        shutil.rmtree(self.root, ignore_errors=True)


class BundledExchange(contextlib.ExitStack):
    """A trades BTCUSDT and has custody; B trades ETHUSDT. The end of a `with` block kills all processes."""

    def __init__(self, directory, members, program=LOCKSTEP):
        super().__init__()
        self.directory, self.first_program = directory, program
        run(program, "cluster", "init", "--operator", "olga", *(["--one-operator"] if program == LOCKSTEP else []), *NAMES, cwd=directory, input=PASSWORD)
        self.keys = json.loads((directory / "cluster/keys.json").read_text())
        first = free_ports(61)
        self.home = [Host(self, "A", member, first + 15 * member) for member in range(members)]
        self.hosts = [*self.home, Host(self, "B", 0, first + 45)]
        self.edge = f"127.0.0.1:{first + 60}"
        self.chain = PlayChain(str(directory / "chain.db"), create=True)
        self.outside = {}  # processes on other machines
        for host in self.hosts:
            self.callback(host.erase)
        self.push(lambda error, *_: self.print_logs() if error else None)

    def print_logs(self):
        for log in sorted(self.directory.glob("*.log")):
            print(f"{log.name}:", *log.read_text().splitlines()[-12:], sep="\n  ")

    def launch(self, name, *command, env=None):
        process = Process(self.directory / f"{name}.log", *command, env=env)
        self.callback(process.kill)
        return process

    def all(self, unit):
        return ",".join(host.address(unit) for host in self.home)

    def leader(self):
        return wait_until(lambda: next((host for host in self.home if fetch(f"http://{host.address()}/leaderz")), None), "a leader")

    def start_routing(self):
        hosts = [host for host in self.home if host.has_services()]
        wait_until(lambda: all(host.status().get("rules") for host in self.hosts), "the rules")
        for host in hosts:
            host.await_unit("auth")
            host.start("coordinator")
        for host in hosts:
            host.await_unit("coordinator")
        self.start_edge()

    def start_edge(self):
        self.outside["edge"] = self.launch("edge", self.home[0].program, "edge", "--coordinator", self.all("coordinator"), "--auth", self.all("auth"), "--listen", self.edge)

    def start_connectors(self):
        """A connector knows one address, so there is one for each host. They share the record of payments."""
        key = {"LOCKSTEP_API_KEY": self.keys["admin"]["apiKey"], "LOCKSTEP_API_SECRET": self.keys["admin"]["apiSecret"]}
        for host in self.home:
            name = f"connector{host.member}"
            self.outside[name] = self.launch(name, sys.executable, EXAMPLE / "connector.py", "--url", f"http://{host.address('coordinator')}",
                                             "--chain", self.directory / "chain.db", "--poll-seconds", "0.2", env=key)

    def admin(self, line):
        def attempt():
            try:
                return run(host.program, "admin", "--http", host.address("coordinator"), "--keys", self.directory / "cluster/keys.json", *line.split())
            except AssertionError as problem:
                if "-9003" not in str(problem):  # an earlier attempt has created it
                    raise

        host = self.home[0]
        return retried(attempt, AssertionError)

    def open(self):
        for host in self.hosts:
            host.install()
        self.start_routing()
        for name in "AB":
            self.admin(f"cluster set {name} " + " ".join("{rest}/{sbe}".format_map(addresses(host.port)) for host in self.hosts if host.cluster == name))
        self.admin("cluster custody A")
        for number, asset in enumerate(("USDT", "BTC", "ETH"), 1):
            self.admin(f"asset create {asset} --scale 8 --id {number}")
            self.admin(f"custody terms {asset} PLAY --approval-above 1000000 --address-delay-seconds 0")
        for number, (base, name) in enumerate((("BTC", "A"), ("ETH", "B")), 1):
            self.admin(f"symbol create {base}USDT --base {base} --quote USDT --price-scale 2 --quantity-scale 5 --id {number} --cluster {name}")


class Customer:
    """Knows only the edge's address, and repeats a request whose outcome is unknown."""

    def __init__(self, site, name):
        self.site, self.name, self.token = site, name, ""
        self.auth("POST", "user", {"name": name, "password": PASSWORD}, also=409)
        self.log_in()
        # A release that asks for no password here also accepts none.
        terms = {"permissions": ["READ", "TRADE", "TRANSFER", "WITHDRAW"], "addresses": ["127.0.0.1"]}
        key = self.auth("POST", "key", terms | ({"password": PASSWORD} if site.home[0].program == LOCKSTEP else {}))
        self.account, self.api = key["accountId"], api_at(site.edge, {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]})

    def auth(self, method, path, body=None, also=200):
        def attempt():
            response = requests.request(method, f"http://{self.site.edge}/auth/v1/{path}", json=body, headers={"Authorization": f"Bearer {self.token}"}, timeout=TIMEOUT_S)
            if response.status_code in (429, 503):
                raise Unavailable(response.text)
            assert response.status_code in (200, also), response.text
            return response.json()

        return retried(attempt, (Unavailable, requests.ConnectionError))

    def log_in(self):
        self.token = self.auth("POST", "login", {"name": self.name, "password": PASSWORD})["accessToken"]

    def call(self, method, path, **parameters):
        """A new key or market may not have reached the node yet, so a refusal is retried too."""
        return retried(lambda: self.api.call(method, path, **parameters))

    def change(self, path, **parameters):
        """The nonce makes the exchange execute the request only once."""
        def attempt():
            response = requests.post(f"http://{self.site.edge}{path}", parameters, headers={"Authorization": f"Bearer {self.token}"}, timeout=TIMEOUT_S)
            if 400 <= response.status_code < 500:
                parameters["nonce"] = uuid.uuid4().hex
            if not response.ok:
                raise Unavailable(response.text)
            return response.json()

        parameters["nonce"] = uuid.uuid4().hex
        return retried(attempt, (Unavailable, requests.RequestException))

    def balances(self, address=None):
        api = api_at(address or self.site.edge, {"apiKey": self.api.key, "apiSecret": self.api.secret.decode()})
        rows = retried(lambda: api.call("GET", "/api/v3/account"))["balances"]
        return {row["asset"]: total for row in rows if (total := Decimal(row["free"]) + Decimal(row["locked"]))}

    def deposit(self, **amounts):
        address = self.call("GET", "/sapi/v1/capital/deposit/address", coin="USDT")["address"]
        for asset, amount in amounts.items():
            self.site.chain.send(address, asset, str(amount))
        self.site.admin(f"custody allow {self.account} PLAY play-{self.name}")
        wait_until(lambda: self.balances() == amounts, "the deposits")

    def order(self, side, symbol):
        return self.change("/api/v3/order", symbol=symbol, side=side, type="LIMIT", timeInForce="GTC", quantity=1, price=10)["status"]

    def transfer(self, asset, amount):
        target = self.site.hosts[-1].address()
        expected = self.balances(target).get(asset, 0) + amount
        self.change("/sapi/v1/asset/transfer", type="ISOLATEDMARGIN_ISOLATEDMARGIN", fromSymbol="A", toSymbol="B", asset=asset, amount=amount)
        wait_until(lambda: self.balances(target).get(asset) == expected, "the transfer")

    def withdraw(self, amount):
        expected = self.site.chain.holdings()["USDT"] - amount
        self.call("POST", "/sapi/v1/capital/withdraw/apply", coin="USDT", address=f"play-{self.name}", amount=amount, withdrawOrderId=uuid.uuid4().hex)
        wait_until(lambda: self.site.chain.holdings()["USDT"] == expected, "the payment")
