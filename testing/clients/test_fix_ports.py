"""The FIX ports as docs/operate/fix-operations.md describes them: Logons, keys, limits, settings, shutdown and the end of a tenure."""

import concurrent.futures
import contextlib
import pathlib
import re
import resource
import signal
import socket
import subprocess

import pytest
import requests
from documents import ROOT
from exchange import LOCKSTEP, Exchange, wait_until
from fix_client import FixClient, frame, limit_order, timestamp, unique_name
from fix_exchange import FixCluster, FixExchange, listens

RESET = {141: "Y"}
UNPACED = "[customers]\noverhead_per_second = 0\nring_percent = 0\n"
SESSION_KINDS = [{"binance": binance, "market": market} for binance in (False, True) for market in (False, True)]


def settings_file(directory, text):
    (directory / "settings.toml").write_text(text)
    return "--config", str(directory / "settings.toml")


@pytest.fixture(scope="module")
def plain(tmp_path_factory):
    settings = settings_file(tmp_path_factory.mktemp("fix"), "[exchange]\ngateway_loops = 2\n[rings]\ningress_mib = 1\n" + UNPACED)
    with FixExchange("--auth", *settings) as started:
        yield started


@pytest.fixture(scope="module")
def secure(tmp_path_factory):
    with FixExchange(*settings_file(tmp_path_factory.mktemp("fix"), "[fix]\npasswords = true\n" + UNPACED), tls=True) as started:
        yield started


def metrics(exchange):
    lines = requests.get(f"http://{exchange.address}/metrics", timeout=60).text.splitlines()
    return {name.removeprefix("lockstep_fix_"): float(value) for name, value in (line.split() for line in lines if line.startswith("lockstep_fix_"))}


@contextlib.contextmanager
def refusals(exchange, reason, count=1):
    name = f'logon_failures_total{{reason="{reason}"}}'
    before = metrics(exchange)[name]
    yield
    assert metrics(exchange)[name] == before + count


def logout_text(client):
    return client.until_closed()[-1].check("5")[58]


def refusal_text(client, fields=None, header=None):
    client.send_logon(RESET | (fields or {}), header)
    client.expect("5", {34: 1})
    assert client.until_closed() == []
    return client.received[-1][58]


def open_orders(exchange):
    return exchange.rest().signed("GET", "/api/v3/openOrders")


def test_a_client_that_never_logs_on_is_closed_and_logged(plain):
    with refusals(plain, "timeout"):
        client = plain.connect()
        client.send_raw(b"8=FIX.4.4\x019=")
        assert client.until_closed() == []
    wait_until(lambda: "Z WARN fix: refused the Logon of ? from 127.0.0.1: No Logon arrived in time.\n" in "".join(plain.log))


@pytest.mark.parametrize(("reason", "text", "fields", "header"), [
    ("malformed", "must be LOCKSTEP", {}, {56: "OTHER"}),
    ("malformed", "SenderCompID", {}, {49: "x" * 33}),
    ("malformed", "SenderCompID", {}, {49: "two\nlines"}),
    ("malformed", "34", {}, {34: 0}),
    ("malformed", "HeartBtInt", {108: 0}, {}),
    ("malformed", "HeartBtInt", {108: 61}, {}),
    ("malformed", "98", {98: 1}, {}),
    ("malformed", "9999", {9999: 1}, {}),
    ("credentials", "Invalid API key", {553: "unknown"}, {}),
    ("credentials", "Invalid API key", {553: "x" * 1000}, {}),
    ("credentials", "Invalid API key", {96: "A" * 43 + "="}, {}),
    ("credentials", "Invalid API key", {95: 1, 96: "!"}, {}),
    ("credentials", "RawData", {95: None, 96: None}, {}),
    ("credentials", "no Password", {554: "secret"}, {}),
    ("clock", "SendingTime", {}, {52: timestamp(-6)}),
    ("clock", "SendingTime", {}, {52: "21000101-00:00:00"}),
    ("permission", "drop copy", {9406: "Y", 8013: "Y"}, {}),
])
def test_a_refused_logon_gets_its_reason_only_with_a_reset(plain, reason, text, fields, header):
    with refusals(plain, reason, 2):
        assert text in refusal_text(plain.connect(), fields, header)
        client = plain.connect()
        client.send_logon(fields, {34: 2} | header)
        assert client.until_closed() == []


@pytest.mark.parametrize(("text", "fields", "header"), [
    ("must be SPOT", {}, {56: "LOCKSTEP"}),
    ("SenderCompID", {}, {49: "ninechars"}),
    ("MsgSeqNum", {}, {34: 2}),
    ("HeartBtInt", {108: 4}, {}),
    ("ResetSeqNumFlag", {141: None}, {}),
    ("ExecutionReportType", {25045: 2}, {}),
    ("RecvWindow", {}, {25000: 60001}),
])
def test_binance_clients_always_get_the_reason(plain, text, fields, header):
    assert text in refusal_text(plain.connect(binance=True), fields, header)


@pytest.mark.parametrize("data", [b"GET / HTTP/1.1\r\n\r\n", b"8=FIX.4.4\x019=99999\x0135=A\x01", frame({35: "0", 34: 1, 141: "Y"})])
def test_the_first_message_must_be_a_logon(plain, data):
    with refusals(plain, "malformed"):
        client = plain.connect()
        client.send_raw(data)
        assert client.until_closed() == []


def test_a_signature_works_once_without_tls(plain):
    client = plain.connect()
    logons = [client.encode_logon(RESET, {34: 1, 52: timestamp(ahead)}) for ahead in (3, 4)]  # the second resets the session
    for logon in logons:
        client.send_raw(logon)
        client.expect("A")
    for logon in logons:
        client.connect()  # the two loops take turns
        client.send_raw(logon)
        assert "SendingTime" in client.expect("5")[58]


def test_logons_signed_in_quick_succession_are_all_accepted(plain):
    client = plain.connect()
    for logon in [client.encode_logon(RESET, {34: 1}) for _ in range(5)]:
        client.connect()
        client.send_raw(logon)
        client.expect("A")
        client.next_out = 2
        client.logout()


def test_a_binance_sender_comp_id_is_unique_among_the_active_sessions_of_an_account(plain):
    same = {"binance": True, "sender": unique_name()}
    first = plain.session(**same)
    for market in (False, False, True):  # the two loops take turns
        with refusals(plain, "already_connected"):
            second = plain.connect(market=market, **same)
            second.send_logon()
            second.expect("3", {34: 1, 45: 1, 25016: -1033})
            assert "currently in use" in logout_text(second)
    plain.session("taker", **same).logout()
    plain.session(sender=first.sender).logout()  # the standard dialect has its own names
    first.logout()[-1].check("5", {58: "Logout acknowledgment."})

    def logs_on():
        with plain.connect(**same) as client:
            client.send_logon()
            return client.next().type == "A"

    assert logs_on()
    wait_until(logs_on)  # that client has left without a Logout


def test_only_tls_lets_recv_window_admit_an_older_logon(plain, secure):
    header = {52: timestamp(-10), 25000: 60000}
    secure.connect(binance=True).logon(header=header)
    assert "SendingTime" in refusal_text(plain.connect(binance=True), header=header)


def test_a_password_replaces_the_signature(secure):
    right, wrong = ({554: secure.keys[account]["apiSecret"]} for account in ("maker", "taker"))
    unsigned = {95: None, 96: None}
    secure.session(logon=unsigned | right)
    for fields in (unsigned | wrong, wrong, right | {96: "A" * 43 + "="}):
        assert "Invalid API key" in refusal_text(secure.connect(), fields)


def test_permissions_and_allowlists(plain):
    account = plain.new_account()
    trade_only = plain.new_key(account, permissions=["TRADE"])
    assert "READ" in refusal_text(plain.connect(trade_only))
    plain.session(trade_only, market=True)
    assert "drop copy" in refusal_text(plain.connect(plain.new_key(account, permissions=["READ"])), {8013: "Y"})
    assert "needs CancelOnDisconnect" in refusal_text(plain.connect(account), {20004: "Y"})
    assert "order port" in refusal_text(plain.connect(account, market=True), {8013: "Y"})
    assert "IP address" in refusal_text(plain.connect(plain.new_key(account, addresses=["192.0.2.1"])))
    plain.session(plain.new_key(account, ed25519=True, addresses=["127.0.0.1"]))


def test_a_change_of_the_key_ends_the_sessions_that_it_forbids(plain):
    key = plain.new_account()
    trader, drop_copy, market = plain.session(key), plain.session(key, {9406: "Y"}), plain.session(key, market=True)
    plain.auth("PUT", "key", {"apiKey": key["apiKey"], "permissions": ["READ"]})
    assert "API key" in logout_text(trader)
    assert drop_copy.sync() == market.sync() == []
    plain.auth("PUT", "key", {"apiKey": key["apiKey"], "addresses": ["192.0.2.1"]})
    assert "API key" in logout_text(drop_copy) == logout_text(market)

    key = plain.new_key(key)
    clients = [plain.session(key, **kind) for kind in SESSION_KINDS]
    plain.auth("DELETE", f"key?apiKey={key['apiKey']}")
    assert all("API key" in logout_text(client) for client in clients)


@pytest.mark.parametrize("kind", SESSION_KINDS)
def test_split_messages_are_joined_and_oversized_ones_end_the_session(secure, kind):
    client = secure.connect(**kind)
    client.send_logon()
    for byte in client.encode("1", {112: "split"}):
        client.send_raw(bytes([byte]))
    client.expect("A")
    client.expect("0", {112: "split"})
    client.send("1", {112: "x" * 100_000})
    assert "too large" in logout_text(client)


def test_no_session_ticket_can_cross_a_logon(secure):
    assert not secure.session(binance=True).socket.session.has_ticket


def test_tls_records_of_binance_sessions_hold_whole_messages(secure):
    client = secure.session(binance=True)
    count = 5_000
    # The responses exceed the socket buffers, so the exchange must resume short writes.
    client.send_raw(b"".join(client.encode("1", {112: "x" * (i % 3 * 1_900 + 1)}) for i in range(count)))
    received = 0
    while received < count:
        record = client.socket.recv(1 << 16)
        assert len(record) <= 4_096 and re.fullmatch(rb"8=FIX.*\x0110=\d{3}\x01", record)
        received += record.count(b"\x01112=x")


def test_a_burst_larger_than_the_command_ring_loses_nothing(plain):
    client = plain.session(plain.new_account())
    ids = [f"{i:060}" for i in range(20_000)]
    burst = b"".join(client.encode("1", {112: one}) for one in ids)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        pool.submit(client.send_raw, burst)
        assert [client.receive()[112] for _ in ids] == ids


def test_a_client_that_does_not_read_is_dropped_alone(plain):
    slow, other = plain.session(market=True), plain.session(market=True)
    with pytest.raises(ConnectionError):
        for _ in range(50_000):
            slow.send("1", {112: "x" * 8_000})
    assert metrics(plain)["slow_consumers_total"] == 1
    assert other.sync() == []


def test_connections_from_one_address_are_limited(plain):
    for client in plain.clients:
        client.close()
    wait_until(lambda: metrics(plain)["connections"] == metrics(plain)["sessions"] == 0)
    clients = [plain.session(market=True) for _ in range(256)]
    assert plain.connect(market=True).until_closed() == []
    assert metrics(plain)["connections_refused_total"] == 1
    plain.session()  # the order port has its own limit
    for client in clients:
        client.close()


def test_the_alerts_use_existing_metrics(plain):
    used = set(re.findall(r"lockstep_fix_(\w+)", pathlib.Path(ROOT, "deploy/alerts.yml").read_text()))
    assert used and used <= {name.split("{")[0] for name in metrics(plain)}


def test_each_port_is_closed_unless_it_has_an_address(tmp_path):
    exchange = Exchange(*settings_file(tmp_path, '[exchange]\ngateway_loops = 16\n[fix]\nmarket = "127.0.0.1:0"\n'))
    try:
        assert exchange.fix_address is None and "order_port_listening" not in metrics(exchange)
        with FixClient(exchange.fix_market_address, exchange.keys["maker"]) as client:
            client.logon()
    finally:
        assert exchange.stop() == 0


@pytest.mark.parametrize(("setting", "error"), [
    ('orders = "nowhere"', "fix.orders must be an address"),
    ("passwords = true", "fix.passwords needs TLS"),
    ('market = "tls://127.0.0.1:0"', "TLS needs a certificate"),
    ('orders = "127.0.0.1:{taken}"', "cannot listen on 127.0.0.1"),
])
def test_wrong_settings_stop_the_start(tmp_path, setting, error):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        settings = settings_file(tmp_path, "[fix]\n" + setting.format(taken=taken.getsockname()[1]))
        done = subprocess.run([LOCKSTEP, "exchange", "--data", tmp_path / "data", "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0", *settings],
                              capture_output=True, text=True, timeout=120)
    assert done.returncode in (1, 2) and error in done.stderr


def test_sigterm_logs_all_sessions_out():
    with FixExchange() as exchange:
        trader = exchange.session(logon={8013: "Y"})
        trader.send("D", limit_order(unique_name(), 1, "0.01", 20_000))
        trader.expect("8", {150: 0})
        clients = [exchange.session("taker", **kind) for kind in SESSION_KINDS]
        silent = exchange.connect()
        exchange.process.terminate()
        assert exchange.process.wait(120) == 0
        assert all("shutting down" in logout_text(client) for client in [trader, *clients])
        assert silent.until_closed() == []
        exchange.start()
        assert open_orders(exchange) == []


def test_a_failed_disk_closes_only_the_order_port():
    with FixExchange() as exchange:
        durable, binance, market = exchange.session(), exchange.session(binance=True), exchange.session(market=True)
        resource.prlimit(exchange.process.pid, resource.RLIMIT_FSIZE, (0, resource.RLIM_INFINITY))
        durable.send("D", limit_order(unique_name(), 1, "0.01", 20_000))
        assert durable.until_closed() == []
        assert "no longer accepts orders" in logout_text(binance)
        assert not listens(exchange.fix_address) and metrics(exchange)["order_port_listening"] == 0
        assert market.sync() == []
        exchange.crash_and_restart()


def test_the_order_port_follows_the_tenure():
    with FixCluster() as cluster, contextlib.ExitStack() as stack:
        nodes = range(len(cluster.nodes))
        wait_until(lambda: all(listens(cluster.fix_market_address(node)) for node in nodes))
        address = cluster.await_order_port()
        [leader] = [node for node in nodes if cluster.fix_address(node) == address]
        wait_until(lambda: sum(listens(cluster.fix_address(node)) for node in nodes) == 1)
        durable = stack.enter_context(FixClient(address, cluster.keys["maker"]))
        durable.logon()
        market = stack.enter_context(FixClient(cluster.fix_market_address(leader), cluster.keys["maker"]))
        market.logon()

        with contextlib.ExitStack() as paused:
            for follower in set(nodes) - {leader}:
                cluster.nodes[follower].send_signal(signal.SIGSTOP)
                paused.callback(cluster.nodes[follower].send_signal, signal.SIGCONT)
            assert durable.until_closed() == []
            assert not listens(address)
            assert market.sync() == []

        def continues():
            with contextlib.suppress(ConnectionError):  # another election may follow
                durable.connect(cluster.await_order_port())
                durable.send_logon()
                return durable.receive() is not None
            return False

        wait_until(continues)
        assert durable.received[-1].check("A").number > 1
