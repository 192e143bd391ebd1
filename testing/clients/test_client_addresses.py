"""Client addresses behind HAProxy and an edge: API key address lists, rate limits and bans apply to
the real client, and no client can spoof another address."""

import json
import subprocess
import tempfile

import pytest
import requests
import websockets
from clusters import Clusters
from exchange import LOCKSTEP, wait_until
from local_processes import free_ports
from rest import Rest, now_ms

HOME, ELSEWHERE, GREEDY = "127.0.0.2", "127.0.0.4", "127.0.0.5"
PROXY = "127.0.0.1"  # the address from which edges reach the nodes
LIMITS = "[limits]\nweight_per_minute = 18000\nrefusals_before_ban = 3\n"


@pytest.fixture(scope="module")
def service():
    """An Auth service with a key that works only from HOME."""
    with tempfile.TemporaryDirectory(prefix="lockstep-auth-") as data:
        address = f"127.0.0.1:{free_ports(10)}"
        subprocess.run([LOCKSTEP, "auth", "feed-secret", f"{data}/secret"], check=True, capture_output=True)

        def auth(*arguments, **more):
            return subprocess.run([LOCKSTEP, "auth", "--data", f"{data}/auth", *arguments], check=True, capture_output=True, text=True, **more).stdout

        process = subprocess.Popen([LOCKSTEP, "auth", "--data", f"{data}/auth", "serve", "--listen", address, "--feed-secret", f"{data}/secret"],
                                   stdout=subprocess.DEVNULL)
        try:
            wait_until(lambda: responds(f"http://{address}/healthz"))
            auth("user", "create", "olga", input="a long enough password\n")
            created = dict(line.split("=", 1) for line in auth("key", "create", "olga", "--permissions", "READ,TRADE", "--address", HOME).split())
            yield {"settings": f'[auth]\nservice = "{address}"\nsecret = "{data}/secret"\n',
                   "keys": {"apiKey": created["LOCKSTEP_API_KEY"], "apiSecret": created["LOCKSTEP_API_SECRET"]}}
        finally:
            process.kill()
            process.wait()


@pytest.fixture(scope="module")
def clusters(service):
    running = Clusters(nodes=1, sections=LIMITS + service["settings"], proxies=PROXY)
    try:
        home = Rest(running.edge, service["keys"], HOME)
        # Keys arrive through the key feed, and the exchange then creates their accounts.
        wait_until(lambda: account(home).status_code == 200)
        yield running
    finally:
        running.stop()


def responds(url):
    try:
        return requests.get(url, timeout=1).status_code == 200
    except requests.RequestException:
        return False


def account(client, **headers):
    client.session.headers.update(headers)
    return client.call("GET", "/api/v3/account", {"timestamp": now_ms()}, signed=True)


def test_an_ip_restricted_key_works_only_from_its_address(clusters, service):
    for address in (clusters.edge, clusters.address("A"), clusters.address("B")):
        assert account(Rest(address, service["keys"], HOME)).status_code == 200
        rejected = account(Rest(address, service["keys"], ELSEWHERE))
        assert (rejected.status_code, rejected.json()["code"]) == (401, -2015), rejected.text


def test_an_ip_restricted_key_reports_its_restrictions(clusters, service):
    restrictions = Rest(clusters.edge, service["keys"], HOME).signed("GET", "/sapi/v1/account/apiRestrictions")
    assert {name for name, value in restrictions.items() if value} == {"ipRestrict", "enableReading", "enableSpotAndMarginTrading", "enableFutures"}


def test_a_client_cannot_spoof_an_allowed_address(clusters, service):
    for address in (clusters.edge, clusters.address("A")):
        for claim in (HOME, f"{HOME}, {PROXY}"):
            claimed = account(Rest(address, service["keys"], ELSEWHERE), **{"X-Forwarded-For": claim})
            assert claimed.status_code == 401, (address, claim, claimed.text)
        # A spoofed header from the allowed address is ignored too.
        assert account(Rest(address, service["keys"], HOME), **{"X-Forwarded-For": ELSEWHERE}).status_code == 200


async def test_an_edge_websocket_keeps_the_clients_address(clusters, service):
    client = Rest(clusters.edge, service["keys"])
    for source, status in ((HOME, 200), (ELSEWHERE, 401)):
        async with websockets.connect(f"ws://{clusters.edge}/ws-api/v3", local_addr=(source, 0)) as socket:
            parameters = {"apiKey": client.key, "timestamp": now_ms()}
            parameters["signature"] = client.sign("&".join(f"{name}={value}" for name, value in parameters.items()))
            await socket.send(json.dumps({"id": 1, "method": "account.status", "params": parameters}))
            response = json.loads(await socket.recv())
            assert response["status"] == status, response


def test_a_ban_applies_to_the_client_and_not_to_the_edge(clusters, service):
    greedy, modest = (Rest(clusters.edge, service["keys"], source) for source in (GREEDY, HOME))

    def fetch_depth(client):
        return client.call("GET", "/api/v3/depth", {"symbol": "BTCUSDT", "limit": 5000})

    seen = []
    while 418 not in seen:
        seen.append(fetch_depth(greedy).status_code)
        assert len(seen) < 100, seen
    assert seen[0] == 200 and 429 in seen
    assert int(fetch_depth(greedy).headers["Retry-After"]) > 60
    assert fetch_depth(modest).status_code == 200
    # The ban applies at the node too, because the address is the same.
    assert fetch_depth(Rest(clusters.address("A"), service["keys"], GREEDY)).status_code == 418
    assert fetch_depth(Rest(clusters.address("A"), service["keys"])).status_code == 200
