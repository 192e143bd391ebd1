"""A standby follows a real Cluster through crashes, a bad link and the loss of the main site (docs/recover/standby.md)."""

import json
import pathlib
import shutil
import struct
import subprocess
import time

import pytest
import requests
from cluster import MEMBERS, TIMEOUT_S
from exchange import LOCKSTEP, wait_until
from rest import Rest
from standby import TwoSites
from websockets.sync.client import connect

ORDER = {"symbol": "BTCUSDT", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.001", "price": "60000"}
MARKET = ("/api/v3/historicalTrades?symbol=BTCUSDT&fromId=0", "/api/v3/trades?symbol=BTCUSDT", "/api/v3/depth?symbol=BTCUSDT")
# A chunk's header after its checksum: docs/reference/formats/backup.md.
HEADER = struct.Struct("<IIIQqqqqqQ")
FIELDS = ("version", "compressed", "plain", "cluster", "start", "end", "time", "committed", "digest_position", "digest")


@pytest.fixture(scope="module")
def running(tmp_path_factory):
    data = tmp_path_factory.mktemp("auth")
    subprocess.run([LOCKSTEP, "auth", "feed-secret", data / "secret"], check=True)
    with subprocess.Popen([LOCKSTEP, "auth", "serve", "--data", data, "--listen", "127.0.0.1:0", "--feed-secret", data / "secret"],
                          stdout=subprocess.PIPE, text=True) as auth:
        sites = None
        try:
            address = dict(part.split("=", 1) for part in auth.stdout.readline().split()[1:])["http"]
            sites = TwoSites("log_term_mib = 1\nsegment_mib = 1\nheartbeat_timeout_ms = 1000\nabsence_limit_seconds = 0\n"
                             f'[auth]\nservice = "{address}"\nsecret = "{data}/secret"\n', "[snapshot]\ninterval_seconds = 1\n")
            sites.auth, sites.auth_data = auth, data
            yield sites
        finally:
            auth.kill()
            if sites is not None:
                sites.stop()


@pytest.fixture
def sites(running):
    """The standby is running and has caught up."""
    if running.standby is None or running.standby.poll() is not None:
        running.start_standby()
    trade(running)
    running.await_caught_up()
    yield running
    repair_link(running)
    print(running.standby_output())


def repair_link(sites):
    sites.link.rewrite, sites.link.is_cut = lambda path, body: body, False


def send(address, keys, method, path, **parameters):
    text = Rest(address, keys).signed_text(recvWindow=60000, **parameters)
    return requests.request(method, f"http://{address}{path}?{text}", headers={"X-MBX-APIKEY": keys["apiKey"]}, timeout=20, allow_redirects=False)


def leader_of(sites):
    return f"127.0.0.1:{sites.http[sites.await_leader()]}"


def trade(sites):
    wait_until(lambda: send(leader_of(sites), sites.keys["maker"], "POST", "/api/v3/order", side="SELL", **ORDER | {"quantity": "0.002"}).ok)
    wait_until(lambda: send(leader_of(sites), sites.keys["taker"], "POST", "/api/v3/order", side="BUY", **ORDER).ok)


def market_at(address):
    return [requests.get(f"http://{address}{path}", timeout=20, allow_redirects=False).json() for path in MARKET]


def await_same_market(sites):
    assert sites.await_caught_up()["historyFault"] == ""
    wait_until(lambda: market_at(sites.standby_address) == market_at(leader_of(sites)))
    assert market_at(sites.standby_address)[0][0]["id"] <= 1


def log_files(sites):
    return sorted((sites.standby_data / "cluster/standby").iterdir())


def copies(sites):
    return sites.standby_output().count("took a base copy")


def crc32c(data):
    value = 0xFFFFFFFF
    for byte in data:
        value ^= byte
        for _ in range(8):
            value = value >> 1 ^ 0x82F63B78 * (value & 1)
    return value ^ 0xFFFFFFFF


def change_chunks(sites, change):
    """`change(header)` returns new values for a chunk's header fields or `entries`. The checksum stays valid."""
    def rewrite(path, body):
        if not path.startswith("/cluster/v1/log") or len(body) < HEADER.size or body.startswith(b"{"):
            return body
        chunk = dict(zip(FIELDS, HEADER.unpack_from(body, 5), strict=True), entries=body[5 + HEADER.size:])
        chunk |= change(chunk)
        changed = HEADER.pack(*(chunk[field] for field in FIELDS)) + chunk["entries"]
        return body[:1] + struct.pack("<I", crc32c(changed)) + changed

    sites.link.rewrite = rewrite


def start_over(sites):
    repair_link(sites)
    (sites.standby_data / "cluster").rename(sites.standby_data / f"cluster.{copies(sites)}")
    sites.start_standby()
    await_same_market(sites)


def test_serves_market_data_and_redirects_orders(sites):
    with connect(f"ws://{sites.standby_address}/ws") as stream:
        stream.send(json.dumps({"method": "SUBSCRIBE", "params": ["btcusdt@trade"], "id": 1}))
        assert json.loads(stream.recv(TIMEOUT_S))["id"] == 1
        trade(sites)
        assert float(json.loads(stream.recv(TIMEOUT_S))["p"]) == 60000
    await_same_market(sites)
    wait_until(lambda: leader_of(sites) in send(sites.standby_address, sites.keys["maker"], "POST", "/api/v3/order", side="SELL", **ORDER)
               .headers.get("Location", ""))
    wait_until(lambda: sites.from_standby("/healthz").ok)
    assert sites.from_standby("/leaderz").status_code == 503
    assert "libjvm" not in pathlib.Path(f"/proc/{sites.standby.pid}/maps").read_text()


def test_follows_when_its_source_or_the_leader_is_killed(sites):
    def source():
        return sites.link.ports.index(int(sites.await_standby(lambda status: status["standby"]["source"])["standby"]["source"].split(":")[-1]))

    for choose in (source, sites.await_leader):
        victim = choose()
        sites.kill(victim)
        trade(sites)
        await_same_market(sites)
        sites.await_standby(lambda status: status["leader"] == sites.leader())
        sites.start(victim)
        wait_until(lambda victim=victim: sites.serves(victim), TIMEOUT_S)


def test_trims_its_log_and_continues_after_a_torn_tail(sites):
    first, before = log_files(sites)[0], copies(sites)
    wait_until(lambda: not first.exists())
    sites.kill_standby()
    last = log_files(sites)[-1]
    last.write_bytes(last.read_bytes()[:-7])
    trade(sites)
    sites.start_standby()
    await_same_market(sites)
    assert copies(sites) == before


def test_applies_nothing_that_it_cannot_store(sites):
    log = sites.standby_data / "cluster/standby"
    hidden = log.rename(log.with_name("hidden"))
    sites.await_standby(lambda status: ".chunks" in status["standby"]["trouble"])
    end = max(sites.member_status(member)["appliedPosition"] for member in MEMBERS)
    trade(sites)
    assert sites.await_standby(lambda status: status["standby"]["lagMs"] > 1000)["appliedPosition"] <= end
    hidden.rename(log)
    await_same_market(sites)


def test_refuses_the_log_of_another_cluster(sites):
    change_chunks(sites, lambda chunk: {"cluster": chunk["cluster"] ^ 1})
    sites.await_standby(lambda status: "another cluster" in status["standby"]["trouble"])
    repair_link(sites)
    await_same_market(sites)


def test_outlasts_one_wrong_digest_but_stops_if_they_all_differ(sites):
    wrong = [{"digest": 1}]
    change_chunks(sites, lambda chunk: wrong.pop() if wrong and chunk["digest_position"] else {})
    wait_until(lambda: "0000000000000001 on a member" in sites.standby_output())
    await_same_market(sites)
    change_chunks(sites, lambda chunk: {"digest": 2})
    assert sites.standby.wait(TIMEOUT_S) == 5 and "ALARM: divergence" in sites.standby_output()
    repair_link(sites)
    assert sites.start_standby().wait(TIMEOUT_S) == 5
    start_over(sites)
    assert (sites.standby_data / "evidence/snapshots").exists()


def test_stops_at_unknown_rules(sites):
    def activate(chunk):
        command = struct.pack("<4H48xII", 56, 22, 7001, 1, 999, 999)  # ActivateRules
        entry = struct.pack("<4H16xIH2xI", 24, 30, 7001, 1, 1, 1, len(command)) + command
        plain = struct.pack("<qqQ", chunk["start"] + 32, time.time_ns(), len(entry)) + entry + bytes(-len(entry) % 8)
        frame = struct.pack("<IBBHx", 0xFD2FB528, 0x20, len(plain), len(plain) << 3 | 1) + plain  # Zstandard, one raw block
        return {"entries": frame, "compressed": len(frame), "plain": len(plain), "end": chunk["start"] + 32, "digest_position": 0}

    change_chunks(sites, activate)
    assert sites.standby.wait(TIMEOUT_S) == 4 and "activates rules 999" in sites.standby_output()
    start_over(sites)


def test_replaces_a_lost_history(sites):
    sites.await_standby(lambda status: status["snapshotPosition"] > 0)
    before = copies(sites)
    sites.kill_standby()
    shutil.rmtree(sites.standby_data / "history")
    sites.start_standby()
    wait_until(lambda: copies(sites) > before, TIMEOUT_S)
    sites.await_standby(lambda status: status["historyFault"] == "")
    await_same_market(sites)


def test_a_member_and_a_standby_refuse_each_others_data(sites, tmp_path):
    for config, part, message in ((sites.standby_config, "archive", "never replaces"), (sites.data / "node0.toml", "cluster/standby", "promote it first")):
        data = tmp_path / config.stem
        (data / part).mkdir(parents=True)
        done = subprocess.run([LOCKSTEP, "node", "--config", config, "--data", data], capture_output=True, text=True, timeout=TIMEOUT_S)
        assert done.returncode != 0 and message in done.stderr and (data / part).exists()


def test_keeps_its_old_data_until_a_copy_replaces_a_purged_log(sites):
    await_same_market(sites)
    old, before = market_at(sites.standby_address), copies(sites)
    sites.kill_standby()

    def lowest(field):
        return min(sites.member_status(member)[field] for member in MEMBERS)

    end = sites.member_status(sites.await_leader())["committedPosition"]
    while lowest("appliedPosition") < end + (1 << 20):
        subprocess.run([LOCKSTEP, "bench", "sbe", "--sbe", f"127.0.0.1:{sites.http[sites.await_leader()] + 1}", "--keys", sites.data / "keys/dev-keys.json",
                        "--rates", "10000", "--seconds", "3"], timeout=TIMEOUT_S)
    wait_until(lambda: sites.run_command("snapshot") == 0 and lowest("olderSnapshotPosition") >= end + (1 << 20), TIMEOUT_S)
    wait_until(lambda: sites.run_command("purge") == 0 and lowest("logStartPosition") > end, TIMEOUT_S)
    trade(sites)
    sites.link.rewrite = lambda path, body: None if "file=snapshots" in path else body
    sites.start_standby()
    wait_until((sites.standby_data / "incoming/snapshots").exists, TIMEOUT_S)
    sites.kill_standby()
    sites.link.is_cut = True
    sites.start_standby()
    sites.await_standby()
    assert market_at(sites.standby_address) == old
    repair_link(sites)
    await_same_market(sites)
    assert copies(sites) == before + 1


def test_outlives_the_main_site(sites):
    """Comes last, because it stops the cluster."""
    def auth(*arguments):
        return subprocess.check_output([LOCKSTEP, "auth", "--data", sites.auth_data, *arguments], input="a long enough password\n", text=True)

    def order(keys):
        return send(sites.standby_address, keys, "POST", "/api/v3/order", side="BUY", **ORDER).status_code

    auth("user", "create", "olga")
    key, secret = (line.split("=")[1] for line in auth("key", "create", "olga", "--permissions", "READ,TRADE").split())
    olga = {"apiKey": key, "apiSecret": secret}
    wait_until(lambda: order(olga) == 307)
    await_same_market(sites)
    market = market_at(sites.standby_address)
    sites.auth.kill()
    for member in MEMBERS:
        sites.kill(member)
    wait_until(lambda: sites.standby_lag_s() > 5)
    before = sites.await_standby()
    sites.kill_standby()
    with open(log_files(sites)[-1], "ab") as last:
        last.write(b"torn" * 30)
    sites.start_standby()
    after = sites.await_standby()
    assert all(after[field] == before[field] for field in ("appliedPosition", "digest", "clusterId"))
    assert after["standby"]["timeNs"] == before["standby"]["timeNs"]
    assert sites.standby_lag_s() > 5 and "s behind" in sites.from_standby("/healthz").text
    assert market_at(sites.standby_address) == market
    headers = sites.from_standby(MARKET[-1]).headers
    assert int(headers["X-Lockstep-Position"]) == after["appliedPosition"] and int(headers["X-Lockstep-Age-Ms"]) > 4000
    assert (order(olga), order(olga | {"apiKey": key[::-1]})) == (503, 401)
    sites.standby.terminate()
    assert sites.standby.wait(TIMEOUT_S) == 0
