"""A host's disk goes back with the Auth service's store, and revives a revoked key and a session. Only the other cluster knows better."""

import hmac
import json
import time

import pytest
import requests
from binary_client import BinaryClient
from bundled_exchange import BundledExchange, Customer
from customer_venue import send
from fix_client import FixClient
from local_node import addresses
from local_processes import TIMEOUT_S, free_ports, wait_until
from service_host import run
from test_admin_commands import FaultyProxy
from websockets.sync.client import connect

UNITS = ("auth", "node", "coordinator")
ON_HOLD = "checking its API keys"


def restart_with_copy(host, source, target, leaves_trace=False):
    for unit in UNITS:
        host.units[unit].kill()
    run("sh", "-ec", f"rm -rf {target}; cp -a {source} {target}", cwd=host.root)
    if not leaves_trace:
        (host.root / target / "lib/lockstep/original").unlink(missing_ok=True)
    for unit in UNITS:
        host.start(unit)
    for unit in UNITS:
        host.await_unit(unit)


def ask_websocket(address, key):
    parameters = {"apiKey": key["apiKey"], "timestamp": time.time_ns() // 10**6}
    text = "&".join(f"{name}={value}" for name, value in parameters.items())
    parameters["signature"] = hmac.new(key["apiSecret"].encode(), text.encode(), "sha256").hexdigest()
    with connect(f"ws://{address}/ws-api/v3") as socket:
        socket.send(json.dumps({"id": 1, "method": "account.status", "params": parameters}))
        return socket.recv(TIMEOUT_S)


def create_key(address, token):
    return requests.post(f"http://{address}/auth/v1/key", json={"permissions": ["READ", "TRADE"]}, headers={"Authorization": f"Bearer {token}"}, timeout=TIMEOUT_S)


def status_after_hold(request):
    """The node and the Auth service each end their own hold."""
    return wait_until(lambda: (status := request().status_code) != 503 and status, "the repair")


def test_a_revived_key_gets_in_on_no_port(tmp_path):
    with BundledExchange(tmp_path, 1) as site:
        site.open()
        home, peer = site.hosts
        node, fix = home.address(), f"127.0.0.1:{free_ports(1)}"
        config = home.root / "etc/lockstep/node.toml"
        config.write_text(config.read_text().replace("[timelines]\n", f'[fix]\norders = "{fix}"\n[timelines]\nwitness_wait_seconds = 3600\n'))
        alice, bob = Customer(site, "alice"), Customer(site, "bob")
        key = {"apiKey": alice.api.key, "apiSecret": alice.api.secret.decode()}
        bob.balances()
        restart_with_copy(home, "var", "snapshot")
        alice.balances()
        alice.auth("DELETE", f"key?apiKey={alice.api.key}", also=404)
        alice.auth("DELETE", "session", also=401)
        wait_until(lambda: send(peer.address(), key, "GET", "/api/v3/account").status_code == 401, "the revocation")

        peer.units["node"].kill()
        restart_with_copy(home, "snapshot", "var")
        site.leader()
        assert ON_HOLD in send(node, key, "GET", "/api/v3/account").text
        assert ON_HOLD in send(node, key, "DELETE", "/api/v3/openOrders", symbol="BTCUSDT").text
        assert ON_HOLD in requests.get(f"http://{node}/api/v3/account", headers={"Authorization": f"Bearer {alice.token}"}, timeout=TIMEOUT_S).text
        assert ON_HOLD in ask_websocket(node, key)
        with BinaryClient(addresses(home.port)["sbe"], key) as binary:
            assert binary.logon_error == "BACK_PRESSURED"
        with FixClient(fix, key, target="A") as session:
            session.send_logon({141: "Y"})
            assert ON_HOLD in session.expect("5")[58]
        # The Coordinator has the same key, and also a pass.
        admin = site.keys["admin"]
        assert ON_HOLD in send(node, admin, "POST", "/admin/v1/timeline", step="PROCEED", confirmsKeys="true").text
        assert ON_HOLD in send(home.address("coordinator"), admin, "PUT", "/admin/v1/account/status", accountId=bob.account, status="DISABLED").text
        assert ON_HOLD in send(home.address("auth"), admin, "GET", "/auth/v1/customer", accountId=bob.account).text
        assert ON_HOLD in create_key(home.address("auth"), alice.token).text

        peer.start("node")
        assert status_after_hold(lambda: send(node, key, "GET", "/api/v3/account")) == 401
        assert status_after_hold(lambda: create_key(home.address("auth"), alice.token)) == 401
        bob.log_in()
        bob.balances()
        site.admin(f"account disable {alice.account}")


def test_a_key_that_a_revived_session_creates_after_the_hold_ends_with_the_repair(tmp_path):
    with BundledExchange(tmp_path, 1) as site:
        site.open()
        home, peer = site.hosts
        config = home.root / "etc/lockstep/node.toml"
        config.write_text(config.read_text().replace("[timelines]\n", "[timelines]\nwitness_wait_seconds = 1\n"))
        alice = Customer(site, "alice")
        restart_with_copy(home, "var", "snapshot")
        alice.auth("DELETE", "session", also=401)
        bob = Customer(site, "bob")
        later = {"apiKey": bob.api.key, "apiSecret": bob.api.secret.decode()}
        wait_until(lambda: send(peer.address(), later, "GET", "/api/v3/account").ok, "the peer to know the logout")

        peer.units["node"].kill()
        restart_with_copy(home, "snapshot", "var")
        created = alice.auth("POST", "key", {"permissions": ["READ", "TRADE"]})
        key = {"apiKey": created["apiKey"], "apiSecret": created["secretKey"]}
        wait_until(lambda: send(home.address(), key, "GET", "/api/v3/account").ok, "the thief's key")
        peer.start("node")
        wait_until(lambda: send(home.address(), key, "GET", "/api/v3/account").status_code == 401, "the repair")
        alice.balances()


@pytest.mark.parametrize("witness", ["the copied directory", "a connector"])
def test_after_a_known_loss_only_the_peers_or_the_operator_end_the_hold(tmp_path, witness):
    with BundledExchange(tmp_path, 1) as site:
        site.open()
        home, peer = site.hosts
        node, admin, log = home.address(), site.keys["admin"], tmp_path / "A0-node.log"
        config = home.root / "etc/lockstep/node.toml"
        config.write_text(config.read_text().replace("[timelines]\n", "[timelines]\nwitness_wait_seconds = 1\n"))
        alice = Customer(site, "alice")
        key = {"apiKey": alice.api.key, "apiSecret": alice.api.secret.decode()}
        restart_with_copy(home, "var", "snapshot", leaves_trace=True)
        alice.auth("DELETE", f"key?apiKey={alice.api.key}", also=404)
        wait_until(lambda: send(peer.address(), key, "GET", "/api/v3/account").status_code == 401, "the revocation")

        def show_point(point):
            query = f"signedRoute=GET%20/admin/v1/timeline&timestamp={time.time_ns() // 10**6}"
            signature = hmac.new(admin["apiSecret"].encode(), query.encode(), "sha256").hexdigest()
            return requests.get(f"http://{node}/admin/v1/timeline?{query}&signature={signature}",
                                headers={"X-MBX-APIKEY": admin["apiKey"], "X-Lockstep-Point": point}, timeout=TIMEOUT_S)

        point = wait_until(lambda: show_point("none").headers.get("X-Lockstep-Point"), "a point")
        peer.units["node"].kill()
        restart_with_copy(home, "snapshot", "var", leaves_trace=witness == "the copied directory")
        site.leader()
        if witness == "a connector":
            wait_until(lambda: send(node, key, "GET", "/api/v3/account").ok, "the start to give up on its witnesses")
            wait_until(lambda: ON_HOLD in show_point(point).text, "the timeline")
        # The wait for the witnesses has a timer, which must not end this hold.
        since = time.monotonic()
        wait_until(lambda: ON_HOLD not in send(node, key, "GET", "/api/v3/account").text or time.monotonic() > since + 2, "two waits")
        assert ON_HOLD in send(node, key, "GET", "/api/v3/account").text, log.read_text()
        assert ON_HOLD in send(home.address("coordinator"), admin, "PUT", "/admin/v1/account/status", accountId=alice.account, status="ACTIVE").text

        def die():
            home.units["node"].kill()
            home.start("node")
            site.leader()

        proxy = FaultyProxy(home.port)
        end_hold = f"lockstep admin --http {proxy.address} --keys cluster/keys.json key end-hold --feed-secret "
        with proxy:
            with pytest.raises(AssertionError, match="the nodes' feed secret"):
                home.follow([end_hold + "/var/lib/lockstep-auth/master.key"])
            proxy.faults = [503, die]
            home.follow([end_hold + "/etc/lockstep/feed.secret"])
        assert not proxy.faults
        assert status_after_hold(lambda: show_point("none")) == 200  # the new start has waited for its witnesses too
        assert show_point("none").json()["moneyWaits"]
