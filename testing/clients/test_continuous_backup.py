"""Continuous backup and point-in-time restore, with a real cluster and a real S3 server."""

import datetime
import hashlib
import hmac
import http.server
import json
import re
import shutil
import ssl
import struct
import subprocess
import threading
import time

import pytest
import requests
from backup_store import Store, await_base, node_status
from cluster import MEMBERS, TIMEOUT_S, Cluster
from event_pages import definite_page, read_events, trade_ids
from exchange import LOCKSTEP, issue_certificate, wait_until
from rest import Rest
from s3_server import BUCKET, FaultyProxy, S3Server

# A busy machine causes no election, and the log soon fills a segment, which only `cluster purge` removes.
SETTINGS = "heartbeat_timeout_ms = 3000\ncanvass_timeout_ms = 6000\nlog_term_mib = 1\nsegment_mib = 1\ntick_interval_ms = 2\nabsence_limit_seconds = 0\n"


def lockstep(*arguments):
    done = subprocess.run([LOCKSTEP, *map(str, arguments)], capture_output=True, text=True, timeout=TIMEOUT_S)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def await_members(cluster):
    wait_until(lambda: all(cluster.serves(member) and node_status(cluster, member).get("clusterId") for member in MEMBERS), TIMEOUT_S)
    cluster.await_leader()


def restart(cluster, change):
    for member in MEMBERS:
        cluster.kill(member)
    for member in MEMBERS:
        change(member)
        cluster.start(member)
    await_members(cluster)


def client(cluster, keys):
    return Rest(f"127.0.0.1:{cluster.http[cluster.await_leader()]}", keys)


def trader(cluster, name="maker"):
    return client(cluster, cluster.keys[name])


def trade(cluster):
    for name, side in (("maker", "SELL"), ("taker", "BUY")):
        order = trader(cluster, name).signed("POST", "/api/v3/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", price=100, quantity="0.1")
    assert order["status"] == "FILLED"


def balances_and_trades(cluster):
    return trader(cluster).signed("GET", "/api/v3/account")["balances"], trader(cluster).signed("GET", "/api/v3/myTrades", symbol="BTCUSDT")


def snapshot(cluster):
    position = node_status(cluster)["appliedPosition"]
    wait_until(lambda: cluster.run_command("snapshot") == 0, TIMEOUT_S)
    wait_until(lambda: all(node_status(cluster, member)["snapshotPosition"] > position for member in MEMBERS), TIMEOUT_S)


def digest_in(text):
    return re.findall(r"\b[0-9a-f]{16}\b", text)[0]


def segments(store):
    return sorted(store.location.glob("log/*.log"))


def flip_last_byte(path):
    content = path.read_bytes()
    path.write_bytes(content[:-1] + bytes([content[-1] ^ 1]))


def crc32c(content):
    crc = 0xFFFFFFFF
    for byte in content:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


@pytest.fixture(scope="module")
def cluster():
    running = Cluster(settings=SETTINGS)
    try:
        await_members(running)
        yield running
    finally:
        running.stop()


@pytest.fixture(scope="module")
def s3(tmp_path_factory):
    server = S3Server(tmp_path_factory.mktemp("s3"))
    yield server
    server.stop()


@pytest.fixture
def proxy(s3):
    with FaultyProxy(s3.port) as running:
        yield running
        running.shutdown()


@pytest.fixture
def store(tmp_path):
    return Store(tmp_path / "store", tmp_path)


@pytest.fixture(scope="module")
def finished_backup(cluster, tmp_path_factory):
    work = tmp_path_factory.mktemp("finished")
    store = Store(work / "store", work)
    snapshot(cluster)
    with store.backup(cluster, "--node", f"127.0.0.1:{cluster.http[0]}", "--keys", cluster.data / "keys/dev-keys.json") as process:
        await_base(process)
        for _ in range(6):
            trade(cluster)
            store.await_log(cluster)
        assert store.metric("age_seconds") < 3600 and store.metric("base_overdue_seconds") == 0
        process.terminate()
        assert process.wait(TIMEOUT_S) == 0
    return store.location


@pytest.fixture
def filled(finished_backup, store):
    shutil.copytree(finished_backup, store.location)
    return store


def test_a_sound_backup_is_verified_and_its_age_is_checked(filled):
    assert "digests equal the cluster's" in filled.run("verify")
    filled.run("status", "--max-age", "1d")
    assert "older than" in filled.run("status", "--max-age", "1ms", code=1)


def test_a_gap_and_a_lost_tail_are_named(filled):
    lost = segments(filled)[-3::2]
    for path in lost:
        path.unlink()
    bounds = [[int(number) for number in path.stem.split("-")] for path in lost]
    for output in (filled.run("verify", "--newest", code=1), filled.run("status", code=1)):
        assert all(f"from position {start} to {end} is missing" in output for start, end, _ in bounds)
    filled.run("restore", "seed", code=2)
    assert f"position {bounds[0][0]} (" in filled.run("restore", "seed", "--at", bounds[0][0])


def test_damaged_segments_are_named_and_a_damaged_tail_is_replaced(filled, cluster):
    flipped, cut = segments(filled)[-2:]
    flip_last_byte(flipped)
    cut.write_bytes(cut.read_bytes()[:-9])
    output = filled.run("verify", "--newest", code=1)
    assert flipped.name in output and cut.name in output
    filled.run("restore", "seed", code=1)
    assert list(filled.work.iterdir()) == [filled.location]
    with filled.backup(cluster):
        filled.await_log(cluster)
    filled.run("verify", "--newest")


def test_a_damaged_base_is_named_and_a_restore_starts_earlier(filled):
    part = max(filled.location.glob("bases/*.0"))
    flip_last_byte(part)
    assert part.stem in filled.run("verify", "--newest", code=1)
    assert "from the start of the log" in filled.run("restore", "seed")


def test_a_different_digest_fails_the_verification(filled):
    path = segments(filled)[-1]
    content = bytearray(path.read_bytes())
    content[64] ^= 1  # the first chunk's digest
    end = 72 + struct.unpack_from("<I", content, 8)[0]
    struct.pack_into("<I", content, 0, crc32c(content[4:end]))
    path.write_bytes(content)
    assert "DIFFERS" in filled.run("verify", "--newest", code=1)


def test_bad_input_changes_nothing(filled, cluster, tmp_path):
    config = ("--config", cluster.data / "node0.toml")
    for moment in ("", "yesterday", "2001-01-01", datetime.datetime.now(datetime.UTC).isoformat(), 10**15):
        filled.run("restore", "seed", "--at", moment, code=2)
    filled.run("restore", filled.location, code=2)
    filled.run("backup", *config, "--keep", "30", code=2)
    Store("s3:/bucket", tmp_path).run("backup", *config, code=2)
    assert "no backup store" in Store("absent", tmp_path).run("verify", code=1)
    assert list(tmp_path.iterdir()) == [filled.location]
    assert "neither empty" in Store(filled.location / "log", tmp_path).run("backup", *config, code=2)


def test_an_encrypted_store_needs_its_key(cluster, store, finished_backup, tmp_path):
    for name in ("key", "other"):
        lockstep("auth", "feed-secret", tmp_path / name)
    key, config = ("--key", tmp_path / "key"), ("--config", cluster.data / "node0.toml")
    with store.backup(cluster, *key) as process:
        await_base(process)
        for _ in range(2):
            store.await_log(cluster)
    assert [any(b"history/" in path.read_bytes() for path in location.glob("bases/*")) for location in (finished_backup, store.location)] == [True, False]
    store.run("status")
    store.run("verify", *key)
    assert "name its key" in store.run("restore", "seed", code=2)
    assert "name its key" in store.run("backup", *config, code=2)
    assert "another key" in store.run("verify", "--key", "other", code=2)
    assert "needs a new store" in Store(finished_backup, tmp_path).run("backup", *config, *key, code=2)
    shutil.copy(*segments(store)[-2:])
    assert "cannot be decrypted" in store.run("verify", *key, code=1)


def test_a_store_keeps_its_older_objects_when_its_key_is_replaced(cluster, store, tmp_path):
    old, new, both = (tmp_path / name for name in ("old", "new", "both"))
    for path in (old, new):
        lockstep("auth", "feed-secret", path)
    both.touch(0o600)
    both.write_bytes(new.read_bytes() + old.read_bytes())
    with store.backup(cluster, "--key", old) as process:
        await_base(process)
        store.await_log(cluster)
    before = set(segments(store))
    with store.backup(cluster, "--key", both):
        for _ in range(2):
            store.await_log(cluster)
    store.run("verify", "--key", both)
    store.run("restore", "seed", "--key", both)
    assert "a newer one" in store.run("verify", "--key", old, code=2)
    assert "a newer one" in store.run("backup", "--config", cluster.data / "node0.toml", "--key", old, code=2)
    # The new key alone reads exactly the new segments, so the old key did not seal them.
    unreadable = store.run("verify", "--key", new, code=1)
    assert {path for path in segments(store) if f"{path.name}: it cannot be decrypted" in unreadable} == before != set(segments(store))


def test_a_store_that_cannot_be_read_back_is_reported(cluster, s3, proxy, tmp_path):
    store = Store(f"s3://{BUCKET}/unreadable", tmp_path, s3.environment(proxy.server_port))
    with store.backup(cluster, "--check-every", "100ms") as process:
        await_base(process)
        for part in ("list-type", "/log/", "/bases/"):
            proxy.plan["GET", part] = [403] * 10**4
            wait_until(lambda: store.metric("unreadable") == 1, TIMEOUT_S)
            store.await_log(cluster)
            proxy.plan.clear()
            wait_until(lambda: store.metric("unreadable") == 0, TIMEOUT_S)


def test_a_restore_outlasts_a_busy_store_and_continues_after_a_failure(finished_backup, s3, proxy, tmp_path):
    for path in filter(lambda path: path.is_file(), finished_backup.rglob("*")):
        assert s3.put(f"/resumed/{path.relative_to(finished_backup)}", f"@{path}")
    store = Store(f"s3://{BUCKET}/resumed", tmp_path, s3.environment(proxy.server_port))
    last = max(finished_backup.glob("log/*")).name
    proxy.plan["GET", last] = [503] * 6 + [403]
    assert "HTTP 403" in store.run("restore", "seed", code=1)
    proxy.seen.clear()
    store.run("restore", "seed")
    assert [url.rpartition("/")[2] for _, url in proxy.seen if "/log/" in url or "/bases/" in url] == [last]
    assert [path.name for path in tmp_path.iterdir()] == ["seed"]


def test_a_virtual_host_names_the_bucket_and_a_token_may_hold_a_plus(tmp_path):
    """The server checks the signature as Amazon documents it, over the bytes that arrive."""
    class Bucket(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            path, _, query = self.path.partition("?")
            fields = dict(field.split("=") for field in self.headers["Authorization"].split()[1].split(","))
            scope, names = fields["Credential"].split("/")[1:], fields["SignedHeaders"]
            request = "\n".join(["GET", path, query, *(f"{name}:{self.headers[name]}" for name in names.split(";")), "", names, hashlib.sha256().hexdigest()])
            key = b"AWS4secret"
            for part in (*scope, "\n".join(["AWS4-HMAC-SHA256", self.headers["x-amz-date"], "/".join(scope), hashlib.sha256(request.encode()).hexdigest()])):
                key = hmac.digest(key, part.encode(), "sha256")
            seen.append((key.hex() == fields["Signature"], self.headers["Host"].split(":")[0], self.path))
            more = "false</IsTruncated>" if "token" in query else "true</IsTruncated><NextContinuationToken>a+b/c=</NextContinuationToken>"
            self.wfile.write(b"HTTP/1.0 200 -\r\n\r\n" + (f"<ListBucketResult><IsTruncated>{more}</ListBucketResult>" if query else '{"version":1,"clusterId":"1"}').encode())

    seen = []
    with http.server.HTTPServer(("127.0.0.1", 0), Bucket) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        environment = {"AWS_ENDPOINT_URL": f"http://localhost:{server.server_port}", "AWS_S3_ADDRESSING_STYLE": "virtual", "AWS_ACCESS_KEY_ID": "id", "AWS_SECRET_ACCESS_KEY": "secret"}
        assert "0 log segments" in Store("s3://bucket/main", tmp_path, environment).run("status", code=1)
        server.shutdown()
    assert seen[-1] == (True, "bucket.localhost", "/?continuation-token=a%2Bb%2Fc%3D&list-type=2&prefix=main%2F")


def test_the_backup_exports_when_its_stores_certificate_expires(cluster, s3, tmp_path):
    certificate = issue_certificate(tmp_path / "s3", 5)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(f"{certificate}.pem", f"{certificate}.key")
    with FaultyProxy(s3.port) as proxy:
        proxy.get_request = lambda: (context.wrap_socket((accepted := proxy.socket.accept())[0], server_side=True), accepted[1])
        origin = f"https://127.0.0.1:{proxy.server_port}"
        store = Store(f"s3://{BUCKET}/secure", tmp_path, s3.environment() | {"AWS_ENDPOINT_URL": origin, "AWS_CA_BUNDLE": f"{certificate}.pem"})
        with store.backup(cluster):
            text = requests.get(f"http://{store.metrics}/metrics", timeout=TIMEOUT_S).text
        proxy.shutdown()
    expires = float(re.search(rf'peer_certificate_expires_seconds{{peer="{origin}"}} (\S+)', text)[1])
    assert round((expires - time.time()) / 86_400) == 5


def test_s3_rejections_are_reported(s3, tmp_path):
    def status(code, bucket=BUCKET, **changes):
        return Store(f"s3://{bucket}/absent", tmp_path, s3.environment() | changes).run("status", code=code)

    assert "no backup store" in status(1)
    assert "SignatureDoesNotMatch" in status(1, AWS_SECRET_ACCESS_KEY="wrong")
    assert "NoSuchBucket" in status(1, bucket="other")
    assert "AWS_SECRET_ACCESS_KEY" in status(2, AWS_SECRET_ACCESS_KEY="")


def test_s3_backup_survives_errors_and_cut_transfers(cluster, s3, proxy, tmp_path):
    store = Store(f"s3://{BUCKET}/site/a", tmp_path, s3.environment(proxy.server_port))
    proxy.plan["PUT", "store.json"] = ["no conditional writes", "lost response"]
    proxy.plan["PUT", "/log/"] = [503, "cut upload", None, "garbled upload", None, "lost response", None, "stored but denied", None, 500, None, "silence"]
    proxy.plan["PUT", "/bases/"] = ["cut upload", None, "garbled upload", None, 403]
    with store.backup(cluster) as process:
        trade(cluster)
        await_base(process)
        wait_until(proxy.is_done, TIMEOUT_S)
        assert store.metric("errors_total") >= 2
    # These keys sort between the bases and the log, which moves to the second page.
    assert s3.put("/site/a/filler-[1-1000]")
    proxy.plan["GET", "continuation-token"] = [500, "invalid XML"]
    with store.backup(cluster):
        trade(cluster)
        store.await_log(cluster)
    proxy.plan["GET", "/log/"] = ["cut download"]
    proxy.plan["GET", "/bases/"] = [503, "cut download"]
    store.run("verify")
    assert proxy.is_done()


@pytest.mark.parametrize("kind", ["directory", "s3"])
def test_retention_removes_old_data_and_keeps_the_rest_restorable(kind, cluster, store, request):
    if kind == "s3":
        store = Store(f"s3://{BUCKET}/retention", store.work, request.getfixturevalue("s3").environment())
    with store.backup(cluster, "--base-every", "1s", "--keep", "1ms") as process:
        await_base(process)
        early = node_status(cluster)["appliedPosition"]
        store.await_log(cluster)
        snapshot(cluster)
        wait_until(lambda: any(int(start) > early for start in re.findall(r"restorable from position (\d+)", store.run("status", code=None))), TIMEOUT_S)
    store.run("verify")
    store.run("restore", "seed", "--at", early, code=2)


def test_s3_settings_come_from_a_file(s3, tmp_path):
    assert s3.put("/newer/store.json", json.dumps({"version": 3}))
    (tmp_path / "s3.env").write_text("".join(f'{name}="{value}"\r\n' for name, value in s3.environment().items()))
    assert "newer program" in Store(f"s3://{BUCKET}/newer/", tmp_path).run("status", "--s3-settings", "s3.env", code=1)
    assert "newer program" in Store(f"s3://{BUCKET}/newer/", tmp_path, {"LOCKSTEP_S3_SETTINGS": "s3.env"}).run("status", code=1)


def test_a_purged_log_leaves_a_gap_and_the_backup_continues(cluster, filled):
    end = int(segments(filled)[-1].stem.split("-")[1])
    wait_until(lambda: node_status(cluster)["appliedPosition"] >> 20 > end >> 20, TIMEOUT_S)
    snapshot(cluster)
    snapshot(cluster)
    wait_until(lambda: cluster.run_command("purge") == 0 and all(node_status(cluster, member)["logStartPosition"] > end for member in MEMBERS), TIMEOUT_S)
    with filled.backup(cluster) as process:
        await_base(process)
        wait_until(lambda: filled.metric("gaps") == 1, TIMEOUT_S)
    assert filled.run("status", code=1).count("restorable from") == 2
    filled.run("verify", "--newest")
    filled.run("restore", "seed", "--at", end + 1000, code=2)


def test_a_cluster_whose_disks_were_rolled_back_does_not_continue_the_store(cluster, store, tmp_path):
    def roll_back(member):
        shutil.rmtree(cluster.data / f"node{member}")
        shutil.move(tmp_path / f"node{member}", cluster.data)

    restart(cluster, lambda member: subprocess.run(["cp", "-a", "--sparse=always", cluster.data / f"node{member}", tmp_path], check=True))
    with store.backup(cluster):
        store.await_log(cluster)
    stored, end = segments(store), node_status(cluster)["appliedPosition"]
    restart(cluster, roll_back)
    wait_until(lambda: node_status(cluster)["appliedPosition"] > end, TIMEOUT_S)
    with store.backup(cluster) as process:
        process.terminate()  # it still attempts one upload
        assert process.wait(TIMEOUT_S) > 0
    assert segments(store) == stored


def leader_address(cluster):
    return f"127.0.0.1:{cluster.http[cluster.await_leader()]}"


def read_stream(cluster, cursor):
    return read_events(leader_address(cluster), cluster.keys["admin"], cursor)


def assert_fork(cluster, cursor, read):
    """Only the last trade that was read is lost, and the stream goes on with a new one. Returns the fork's position."""
    refusal = definite_page(leader_address(cluster), cluster.keys["admin"], cursor).json()
    assert refusal["code"] == -9202
    assert trade_ids(event for event in read if event["position"] > refusal["forkPosition"]) == trade_ids(read)[-1:]
    events, _ = read_stream(cluster, refusal["cursor"])
    assert events[0]["type"] == "stateBegin" and trade_ids(events) == [balances_and_trades(cluster)[1][-1]["id"]]
    return refusal["forkPosition"]


def test_a_restore_to_a_second_before_a_wrong_deposit(cluster, store, tmp_path):
    snapshot(cluster)
    with store.backup(cluster) as process:
        await_base(process)
    trade(cluster)
    before = balances_and_trades(cluster)
    with store.backup(cluster, "--base-every", "2s") as process:
        time.sleep(1.5)
        moment = (datetime.datetime.now(datetime.UTC) - datetime.timedelta(seconds=1)).isoformat()
        account = trader(cluster).signed("GET", "/api/v3/account")["uid"]
        client(cluster, cluster.keys["admin"]).signed("POST", "/admin/v1/deposit", accountId=account, asset="USDT", amount=999999, source=77, number=1)
        trade(cluster)
        # This base's snapshot is before the moment, but its history is after it.
        await_base(process, after=node_status(cluster)["appliedPosition"])
        leader = cluster.await_leader()
        cluster.kill(leader)
        store.await_log(cluster)
    assert balances_and_trades(cluster) != before
    read, cursor = read_stream(cluster, "oldest")

    output = store.run("restore", "seed", "--at", moment)
    assert digest_in(output) == digest_in(lockstep("inspect", "--at", moment, "digest", cluster.data / f"node{leader}"))
    restart(cluster, lambda member: lockstep("cluster", "restore", tmp_path / "seed", "--replace", "--config", cluster.data / f"node{member}.toml"))
    assert balances_and_trades(cluster) == before
    trade(cluster)
    assert len(balances_and_trades(cluster)[1]) == len(before[1]) + 1
    fork = assert_fork(cluster, cursor, read)

    # A single backup. Its log begins after the first fork, which a reader must still learn.
    assert cluster.run_command("backup", str(tmp_path / "single")) == 0
    trade(cluster)
    read_later, later = read_stream(cluster, "oldest")
    restart(cluster, lambda member: lockstep("cluster", "restore", tmp_path / "single", "--replace", "--config", cluster.data / f"node{member}.toml"))
    trade(cluster)
    assert assert_fork(cluster, later, read_later) > fork
    assert definite_page(leader_address(cluster), cluster.keys["admin"], cursor).json()["forkPosition"] == fork

    assert "needs a new store" in store.run("backup", "--config", cluster.data / "node0.toml", code=2)
    second = Store(tmp_path / "second", tmp_path)
    with second.backup(cluster) as process:
        await_base(process)
    second.run("verify")
    second.run("restore", "too-early", "--at", "2001-01-01", code=2)
