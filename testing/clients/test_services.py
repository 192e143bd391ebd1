"""What holds for every long-running service. The list of services comes from the program's help, so a new one fails here until it is started below."""

import json
import os
import re
import signal
import socket
import ssl
import subprocess
import time

import pytest
import requests
from exchange import LOCKSTEP, ROOT, issue_certificate, wait_until
from futures import open_contract
from local_node import addresses, remove_drivers, write_settings
from local_processes import TIMEOUT_S, free_ports

PASSING = [getattr(signal, f"SIG{name}") for name in "HUP USR1 USR2 ALRM PIPE WINCH CONT CHLD URG".split()]
ROOT_DAYS, INTERMEDIATE_DAYS = 5, 9


def services_of(*command):
    """Yields each command below `command` that runs until SIGTERM."""
    text = subprocess.check_output([LOCKSTEP, *command, "--help"], text=True)
    if "until SIGTERM" in text.partition("Usage:")[0]:
        yield " ".join(command)
    for name in re.findall(r"^  ([a-z][\w-]*)", text.partition("Subcommands:")[2], re.MULTILINE):
        if name != "bench":  # a separate program
            yield from services_of(*command, name)


class Site:
    """One process of each service, each in a process group of its own. Those with a client port have TLS, and both settings of that port."""

    def __init__(self, directory):
        self.directory, self.processes = directory, {}
        first = free_ports(40)
        self.ports = {"node": first, "exchange": first + 20, "auth serve": first + 30, "coordinator": first + 31, "edge": first + 32}
        self.backup = f"127.0.0.1:{first + 33}"
        root = issue_certificate(directory / "root", ROOT_DAYS)
        intermediate = issue_certificate(directory / "intermediate", INTERMEDIATE_DAYS, root)
        issue_certificate(directory / "own", 90, intermediate)
        (directory / "chain.pem").write_text((directory / "own.pem").read_text() + (directory / "intermediate.pem").read_text())
        self.ca = f"{root}.pem"
        self.environment = os.environ | {"SSL_CERT_FILE": self.ca}

    def url(self, name):
        return f"https://127.0.0.1:{self.ports[name]}"

    def get(self, name, path):
        return requests.get(self.url(name) + path, verify=self.ca, timeout=TIMEOUT_S)

    def log(self, name):
        return (self.directory / f"{name}.log").read_text()

    def launch(self, name, *options, ready="ready"):
        with open(self.directory / f"{name}.log", "wb") as log:
            process = subprocess.Popen([LOCKSTEP, *name.split(), *options], cwd=self.directory, env=self.environment, stdout=log, stderr=log, process_group=0)
        self.processes[name] = process
        wait_until(lambda: process.poll() is not None or ready in self.log(name))
        assert process.poll() is None, self.log(name)

    def start(self):
        tls = ["--tls-cert", "chain.pem", "--tls-key", "own.key", "--allow-tls12"]
        for name, members in (("exchange", []), ("node", [addresses(self.ports["node"], rest=self.url("node"))])):
            write_settings(self.directory / f"{name}.toml", self.ports[name], self.directory / name, sections="[limits]\nidle_timeout_seconds = 1", members=members)
            self.launch(name, "--dev", "--dev-feeds", "--config", f"{name}.toml", *tls)
        for name, options in (("auth serve", ["--data", "auth"]), ("coordinator", ["--data", "coordinator"]), ("edge", ["--coordinator", self.url("coordinator")])):
            self.launch(name, *options, "--listen", f"127.0.0.1:{self.ports[name]}", "--idle-timeout-seconds", "1", *tls)
        wait_until(lambda: self.get("node", "/api/v3/depth?symbol=BTCUSDT").ok and (self.directory / "node/dev-keys.json").exists())
        self.launch("cluster store backup", "store", "--work", "work", "--config", "node.toml", "--listen", self.backup, ready="backing up")
        open_contract(self.url("exchange"), self.directory / "exchange", 60_000, environment=self.environment)
        (self.directory / "prices.csv").write_text("time,price\n1700000000,60000\n1700086400,60000\n")
        self.launch("feeder", "--http", self.url("exchange"), "--symbol", "BTCUSDT.P", "--feed", "exchange/feed-901.json", "file:prices.csv", ready="")


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    running = Site(tmp_path_factory.mktemp("services"))
    try:
        running.start()
        yield running
    finally:
        for process in running.processes.values():
            process.kill()
            process.wait()
        remove_drivers(running.ports["node"])


def test_every_service_runs_here_and_has_a_unit(site):
    services = set(services_of())
    assert services == set(site.processes)
    commands = [re.search(r"^ExecStart=(.*)", unit.read_text(), re.MULTILINE)[1].split() for unit in ROOT.glob("deploy/*.service")]
    assert sorted(name for name in services for command in commands if set(name.split()) <= set(command)) == sorted(services)
    assert len(commands) == len(services)


def test_every_client_port_admits_tls_1_2_and_closes_an_idle_connection(site):
    context = ssl.create_default_context(cafile=site.ca)
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    # The timeout is below the default of the setting.
    connections = [context.wrap_socket(socket.create_connection(("127.0.0.1", port), 60), server_hostname="127.0.0.1") for port in site.ports.values()]
    for connection in connections:
        connection.sendall(b"GET /healthz HTTP/1.1\r\n\r\n")
    for connection in connections:
        with connection, connection.makefile("rb") as stream:
            response = stream.read()
            assert response.startswith(b"HTTP/1.1 ") and b"Connection: close" not in response


def test_every_port_exports_the_web_metrics_and_the_expiry_of_each_chain(site):
    def names(text):
        return set(re.findall(r"^lockstep_web_\w+(?= )", text, re.MULTILINE))

    def days_left(text, series):
        found = re.search(rf"^lockstep_web_tls_{re.escape(series)} (\S+)", text, re.MULTILINE)
        return found and round((float(found[1]) - time.time()) / 86_400)

    texts = {name: site.get(name, "/metrics").text for name in site.ports}
    assert {days_left(text, "certificate_expires_seconds") for text in texts.values()} == {INTERMEDIATE_DAYS}
    backup = requests.get(f"http://{site.backup}/metrics", timeout=TIMEOUT_S).text
    assert len(names(texts["node"])) > 10 and all(names(text) >= names(texts["node"]) for text in (*texts.values(), backup))
    assert days_left(backup, f'peer_certificate_expires_seconds{{peer="127.0.0.1:{site.ports["node"]}"}}') == ROOT_DAYS
    series = f'peer_certificate_expires_seconds{{peer="127.0.0.1:{site.ports["coordinator"]}"}}'
    wait_until(lambda: days_left(site.get("edge", "/metrics").text, series) == ROOT_DAYS)


def test_the_program_carries_the_notice_of_each_library_in_its_web_ui(site):
    if site.get("edge", "/").status_code == 404:
        pytest.skip("the program was built without its web UI")
    packages = json.loads((ROOT / "web/package-lock.json").read_text())["packages"]
    libraries = {path.removeprefix("node_modules/") for path, package in packages.items() if path and not package.get("dev")}
    notices = dict(re.findall(r"^==== (\S+) (.*?)(?=^====|\Z)", site.get("edge", "/assets/licences.txt").text, re.MULTILINE | re.DOTALL))
    assert set(notices) == libraries and all("Copyright" in notice for notice in notices.values())


def test_no_passing_signal_ends_a_service_or_its_snapshot(site):
    """Stops the services, so it comes last."""
    wait_until(lambda: "posts prices" in site.log("feeder"))
    command = [LOCKSTEP, "cluster", "--node", site.url("node"), "--keys", site.directory / "node/dev-keys.json", "snapshot"]
    with subprocess.Popen(command, env=site.environment) as snapshot:
        while True:
            for process in site.processes.values():
                for number in PASSING:
                    os.killpg(process.pid, number)
            if snapshot.poll() is not None:
                break
            time.sleep(0.001)
    assert snapshot.returncode == 0 and "exited early" not in site.log("node")
    assert all(site.get(name, "/metrics").ok for name in site.ports)
    wait_until(lambda: site.get("node", "/leaderz").ok)  # the signals may have starved it of its lease
    for name, process in reversed(site.processes.items()):
        assert process.poll() is None, f"{name}: {site.log(name)}"
        process.terminate()
        assert process.wait(TIMEOUT_S) == 0, f"{name}: {site.log(name)}"
