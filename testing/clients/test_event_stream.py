"""The event stream on real nodes: who may read it, its two forms, and a cursor on every node of two sites."""

import json
import os
import subprocess
import xml.etree.ElementTree as ElementTree

import pytest
from cluster import TIMEOUT_S
from event_pages import PATH, applied_position, definite_page, read_events, request_page, trade, trade_ids
from exchange import LOCKSTEP, ROOT, Exchange, wait_until
from rest import Rest, now_ms
from stock_sbe import JARS, JAVA, SOURCES, run
from test_openapi_auth import PASSWORD
from test_promotion import Sites, promote

SCHEMA = ROOT / "schema/lockstep-events.xml"


@pytest.fixture(scope="module")
def exchange(tmp_path_factory):
    settings = tmp_path_factory.mktemp("events") / "exchange.toml"
    settings.write_text('[auth]\nstore = "log"\n')
    running = Exchange("--auth", "--config", str(settings))
    yield running
    running.stop()


@pytest.fixture(scope="module")
def reader(exchange):
    def auth(*arguments):
        home = ("--home", exchange.address, "--home-secret", exchange.data / "master.key")
        return subprocess.check_output([LOCKSTEP, "auth", "--data", exchange.data / "auth", *home, *arguments], input=PASSWORD, text=True)

    auth("user", "create", "reports", "--roles", "EVENTS")
    printed = dict(line.split("=", 1) for line in auth("key", "create", "reports", "--permissions", "EVENTS").splitlines() if "=" in line)
    keys = {"apiKey": printed["LOCKSTEP_API_KEY"], "apiSecret": printed["LOCKSTEP_API_SECRET"]}
    wait_until(lambda: request_page(exchange.address, keys, "newest").ok)
    return keys


def events_command(nodes, keys, *options):
    environment = os.environ | {"LOCKSTEP_API_KEY": keys["apiKey"], "LOCKSTEP_API_SECRET": keys["apiSecret"]}
    return subprocess.Popen([LOCKSTEP, "events", "--http", ",".join(nodes), *options], env=environment, stdout=subprocess.PIPE, stderr=subprocess.PIPE)


def test_the_role_reads_the_stream_and_nothing_else(exchange, reader):
    assert request_page(exchange.address, exchange.keys["maker"], "newest").status_code == 401
    assert request_page(exchange.address, reader | {"apiSecret": "wrong"}, "newest").json()["code"] == -1022
    for method, path in (("GET", "/admin/v1/audit"), ("POST", "/admin/v1/account"), ("GET", "/api/v3/account"), ("POST", "/node/v1/revocation")):
        assert Rest(exchange.address, reader).call(method, path, {"timestamp": now_ms()}, signed=True).status_code == 401
    assert Rest(exchange.address, reader).call("POST", PATH, {}).status_code == 405
    for wrong in ({"cursor": "1-2"}, {"cursor": "0-0-0-0-1"}, {"cursor": "9" * 30}, {"format": "xml"}, {"wait": 10_001}, {"limit": 1}):
        assert request_page(exchange.address, reader, **({"cursor": "newest"} | wrong)).status_code == 400
    refused = events_command([exchange.address], exchange.keys["maker"])
    assert refused.wait() == 2 and b"permissions" in refused.stderr.read()


def test_both_forms_have_the_same_events_and_no_secret(exchange, reader, tmp_path):
    number = trade(exchange.address, exchange.keys)
    subprocess.run([LOCKSTEP, "admin", "--http", exchange.address, "--keys", exchange.data / "dev-keys.json", "halt", "--symbol", "ETHUSDT"], check=True)
    events, _ = read_events(exchange.address, reader, "oldest")
    sold, = (event for event in events if event["type"] == "trade" and event["tradeId"] == number)
    assert (sold["seller"], sold["buyer"], sold["price"], sold["quoteQuantity"], sold["takerSide"]) == (1, 2, "50000.00000000", "50.00000000", "BUY")
    assert [(event["account"], event["result"]) for event in events if event["type"] == "action" and " halt" in event["command"]] == [(1000, "DONE")]
    printed = events_command([exchange.address], reader, "--cursor", "oldest").communicate()[0]
    assert [event for event in map(json.loads, printed.splitlines()) if event["type"] != "cursor"] == events
    frames = events_command([exchange.address], reader, "--cursor", "oldest", "--format", "sbe").communicate()[0]
    assert not any(secret.encode() in printed + frames for secret in (*reader.values(), PASSWORD.strip(), "reports", "argon"))

    run(tmp_path, *JAVA, "-cp", JARS, "-Dsbe.java.generate.interfaces=true", "-Dsbe.validation.warnings.fatal=true", "uk.co.real_logic.sbe.SbeTool", SCHEMA)
    messages = {message.get("id"): message.get("name") for message in ElementTree.parse(SCHEMA).getroot() if message.tag.endswith("message")}
    cases = "".join(f"case {template} -> new lockstep.events.{name}Decoder();" for template, name in messages.items())
    (tmp_path / "Dispatch.java").write_text(
        f"class Dispatch {{ static org.agrona.sbe.MessageDecoderFlyweight decoder(int id) {{ return switch (id) {{ {cases} default -> null; }}; }} }}")
    run(tmp_path, "javac", "-cp", JARS, "-sourcepath", ".", "-d", ".", SOURCES / "ReadFrames.java")
    lengths = subprocess.run([*JAVA, "-cp", f"{JARS}:{tmp_path}", "ReadFrames"], input=frames, capture_output=True, check=True).stdout.split()
    assert sum(map(int, lengths)) == len(frames) and len(lengths) > len(events)


def test_a_reader_is_not_rate_limited_and_goes_on_after_an_idle_restart(tmp_path):
    settings = tmp_path / "exchange.toml"
    settings.write_text("[limits]\nweight_per_minute = 50\n")
    running = Exchange("--config", str(settings))
    try:
        keys = running.keys["admin"]
        trade(running.address, running.keys)
        cursor = read_events(running.address, keys, "oldest")[1]
        assert all(request_page(running.address, keys, cursor).ok for _ in range(120))
        assert any(request_page(running.address, running.keys["maker"], cursor).status_code == 429 for _ in range(120))
        running.process.terminate()
        running.process.wait()
        running.start()
        assert trade_ids(read_events(running.address, keys, cursor)[0]) == []
        assert any(event["type"] == "balance" for event in read_events(running.address, keys, "newest")[0])
    finally:
        running.stop()


@pytest.fixture
def sites():
    running = Sites()
    yield running
    running.stop()


def trade_at_leader(sites):
    return trade(sites.members[sites.await_leader()], sites.keys)


def test_a_cursor_holds_on_every_node_through_a_failover_and_a_planned_switch(sites):
    keys = sites.keys["admin"]
    start = read_events(sites.members[0], keys, "newest")[1]
    follower = events_command(sites.members, keys, "--follow", "--cursor", start)
    try:
        made = [trade_at_leader(sites)]
        for member in (0, sites.await_leader()):
            sites.kill(member)
            sites.start(member)
            wait_until(lambda: sites.serves(member), TIMEOUT_S)
            made.append(trade_at_leader(sites))
        followed = []
        while trade_ids(followed)[-1:] != made[-1:]:
            followed.append(json.loads(follower.stdout.readline()))
        assert trade_ids(followed) == made
    finally:
        follower.kill()
    end = sites.await_caught_up()["appliedPosition"]
    wait_until(lambda: all(applied_position(member) >= end for member in sites.members))
    events = read_events(sites.standby_address, keys, start)[0]
    assert trade_ids(events) == made and all(read_events(member, keys, start)[0] == events for member in sites.members)

    sites.kill_standby()
    made.append(trade_at_leader(sites))
    assert promote(sites.standby_config)["complete"]
    sites.start_standby()
    sites.await_order(sites.standby_address)
    made.append(sites.order(sites.standby_address, "taker")["fills"][0]["tradeId"])
    assert trade_ids(read_events(sites.standby_address, keys, start)[0]) == made


def test_after_a_lost_tail_the_reader_learns_the_fork(sites):
    keys = sites.keys["admin"]
    trade_at_leader(sites)
    sites.await_caught_up()
    before = read_events(sites.standby_address, keys, "newest")[1]
    sites.set_cut(True)
    wait_until(lambda: "receives no log entries" in request_page(sites.standby_address, keys, before).text)
    lost = trade_at_leader(sites)
    old = sites.members[sites.await_leader()]
    events, beyond = read_events(old, keys, before)
    assert trade_ids(events) == [lost]
    # Pages are empty while the node looks for the cursor's place.
    while (response := request_page(sites.standby_address, keys, beyond)).ok:
        assert response.headers["X-Lockstep-Next"] == beyond and b'isCaughtUp":true' not in response.content
    assert response.status_code == 503

    sites.kill_standby()
    report = promote(sites.standby_config)
    sites.start_standby()
    sites.reopen_promoted()
    response = definite_page(sites.standby_address, keys, beyond)
    assert (response.status_code, response.json()["code"], response.json()["forkPosition"]) == (409, -9202, report["position"])
    events, newest = read_events(sites.standby_address, keys, response.json()["cursor"])
    assert events[0]["type"] == "stateBegin" and trade_ids(events) == []
    assert [(event["cause"], event["lostAfter"]) for event in events if event["type"] == "timeline"] == [("PROMOTION", report["position"])]
    assert [event["type"] for event in read_events(sites.standby_address, keys, before)[0]].count("timeline") == 1
    position, time_ns, cluster = newest.split("-")
    assert definite_page(sites.standby_address, keys, f"{int(position) - 8}-{int(time_ns) - 1}-{int(cluster, 16) ^ 1:08x}").status_code == 400
