"""The writes or syncs of a process fail for a while. It acknowledges nothing meanwhile, and needs at most a supervisor afterwards.

testing/faults has the same errors for the nodes of a cluster, and the power losses that may follow them.
"""

import contextlib
import subprocess

import pytest
import requests
from clusters import Clusters
from custody import ConnectorProcess, api_at
from exchange import LOCKSTEP, wait_until
from machine import preloaded
from signed_api import Unavailable
from test_custody import Operator, code_of
from test_edge_accounts import WithAuth
from test_offsite import is_held, site  # noqa: F401
from test_promotion import page
from test_timelines import Site, unused_addresses


@pytest.fixture(params=["writes", "syncs"])
def failing(request, tmp_path, monkeypatch):
    """Returns a context in which the calls fail for the files that match a pattern. It must come before the processes."""
    link, count = tmp_path / "fault", tmp_path / "fault.count"
    monkeypatch.setenv("LD_PRELOAD", preloaded(tmp_path, "failing_disk")["LD_PRELOAD"])
    monkeypatch.setenv("LOCKSTEP_TEST_DISK_FAULT", str(link))

    @contextlib.contextmanager
    def context(pattern):
        link.symlink_to(f"{request.param}:{pattern}")
        yield
        wait_until(count.exists)
        link.unlink()
        count.unlink()

    return context


def test_a_standalone_exchange_exits_once_its_disk_works_again(failing, tmp_path):
    with Site(tmp_path) as exchange:
        acknowledged = exchange.order()
        with failing(f"{exchange.data}/journal/*"):
            with pytest.raises(Unavailable):
                exchange.order()
            wait_until(lambda: "storage" in page(exchange.address, "/healthz"))
            assert exchange.process.poll() is None
        assert exchange.process.wait(240) == 4
        exchange.start()
        assert exchange.order() > acknowledged


def test_the_audit_log_refuses_actions_only_while_it_fails(failing, tmp_path):
    with Site(tmp_path) as exchange:
        def set_terms():
            return subprocess.run([LOCKSTEP, "admin", "--http", exchange.address, "--keys", exchange.data / "dev-keys.json", "custody", "terms", "USDT", "PLAY"])

        with failing(f"{exchange.data}/audit.log"):
            assert set_terms().returncode != 0
        assert set_terms().returncode == 0
        exchange.restart()
        assert unused_addresses(api_at(exchange.address, exchange.keys["admin"])) == 0


def test_a_coordinator_changes_its_map_again(failing):
    venue = Clusters(1, edges=1)
    try:
        with failing(f"{venue.data}/coordinator/coordinator.db*"), pytest.raises(subprocess.CalledProcessError):
            venue.admin("cluster", "custody", "B")
        venue.admin("cluster", "custody", "B")
        changed = requests.get(f"http://{venue.coordinator}/coordinator/v1/map", timeout=60).json()
        venue.kill("coordinator")
        venue.start_coordinator()
        assert requests.get(f"http://{venue.coordinator}/coordinator/v1/map", timeout=60).json() == changed
    finally:
        venue.stop()


def test_the_auth_service_registers_users_again(failing, tmp_path):
    def send(path, name):
        return requests.post(f"http://{venue.auth}/auth/v1/{path}", json={"name": name, "password": "a long enough password"}, timeout=60)

    venue = WithAuth(tmp_path)
    try:
        with failing(f"{tmp_path}/auth/*.db*"):
            assert send("user", "olga").status_code >= 500
        assert send("user", "pavel").ok
        venue.kill("auth")
        venue._run("auth", *venue.auth_arguments)
        wait_until(lambda: venue._responds(f"http://{venue.auth}/.well-known/jwks.json"))
        assert send("login", "pavel").ok
    finally:
        venue.stop()


def test_the_backup_confirms_nothing_that_its_store_lacks(failing, site):  # noqa: F811
    site.open(has_standby=False, name_store=("node0",))
    site.start_backup()
    site.await_credit()
    with failing(f"{site.store.location}/*"):
        assert is_held(site.credit())
    if site.processes["backup"].poll() not in (None, 0, 2):
        site.start_backup()
    site.await_credit()


def test_the_example_connector_credits_a_deposit_once(failing, tmp_path):
    with Site(tmp_path) as exchange:
        admin = Operator(exchange.address, exchange.keys["admin"])
        admin.set_terms("PLAY")
        with ConnectorProcess(exchange.address, exchange.keys["admin"], tmp_path) as connector:
            customer = api_at(exchange.address, exchange.keys["maker"])
            wait_until(lambda: code_of(customer.call, "GET", "/sapi/v1/capital/deposit/address", coin="USDT") == 0)
            with failing(f"{connector.file}*"):
                connector.chain.send(customer.call("GET", "/sapi/v1/capital/deposit/address", coin="USDT")["address"], "USDT", "5")

            def has_reported():
                if connector.process.poll():
                    connector.start()
                return not connector.chain.unreported_deposits() and connector.process.poll() is None

            wait_until(has_reported)
            assert [row["amount"] for row in customer.call("GET", "/sapi/v1/capital/deposit/hisrec") if row["address"]] == ["5.00000000"]
