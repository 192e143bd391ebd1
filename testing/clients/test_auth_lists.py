"""Nodes, Coordinators and relays that know several Auth services leave one that has gone silent."""

import contextlib
import json
import shutil
import signal

import requests
from bundled_exchange import PASSWORD, retried
from custody import api_at
from local_node import write_settings
from local_processes import LOCKSTEP, TIMEOUT_S, Process, fetch, free_ports, wait_until
from service_host import run


def test_everybody_leaves_a_silent_service(tmp_path):
    port = free_ports(5)
    node, _, first, second, coordinator = (f"127.0.0.1:{port + offset}" for offset in range(5))
    secret, services = tmp_path / "feed.secret", f"{first},{second}"
    run(LOCKSTEP, "auth", "feed-secret", secret)
    write_settings(tmp_path / "node.toml", port, tmp_path / "node", sections=f'[auth]\nservice = "{services}"\nsecret = "{secret}"')
    with contextlib.ExitStack() as stack:
        def serve(address, *command):
            process = Process(tmp_path / f"{address}.log", LOCKSTEP, *command, "--listen", address)
            stack.callback(process.kill)
            wait_until(lambda: fetch(f"http://{address}/healthz"), process.tail)
            return process.running

        serve(node, "exchange", "--dev", "--config", tmp_path / "node.toml")
        silent = serve(first, "auth", "--data", tmp_path / "first", "--home", node, "serve", "--feed-secret", secret)
        serve(coordinator, "coordinator", "--data", tmp_path / "coordinator", "--auth", services, "--feed-secret", secret)
        shutil.copytree(tmp_path / "first", tmp_path / "second")
        auth = ("auth", "--data", tmp_path / "second", "--home", node, "--home-secret", secret)
        run(LOCKSTEP, *auth, "user", "create", "olga", "--operator", input=PASSWORD)
        serve(second, *auth, "serve", "--feed-secret", secret)
        silent.send_signal(signal.SIGSTOP)

        def log_in():
            return requests.post(f"http://{node}/auth/v1/login", json={"name": "olga", "password": PASSWORD, "permissions": ["READ", "ADMIN"]}, timeout=TIMEOUT_S)

        token = {"Authorization": "Bearer " + wait_until(log_in, "a login through the node's relay").json()["accessToken"]}
        assert "olga" in wait_until(lambda: requests.get(f"http://{coordinator}/coordinator/v1/customer?name=olga", headers=token, timeout=TIMEOUT_S), "a lookup").text
        # This needs a reservation, and its confirmation in the key feed.
        operator = api_at(node, json.loads((tmp_path / "node/dev-keys.json").read_text())["admin"])
        retried(lambda: operator.call("POST", "/admin/v1/account", accountId=20_000))
        assert '"account":"20000"' in run(LOCKSTEP, *auth, "log")
