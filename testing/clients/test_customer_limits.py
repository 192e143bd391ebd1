"""The limits of [customers] on real ports (docs/trade/rate-limits.md)."""

import contextlib
import json
import re
import socket
import ssl
import struct
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import requests
from binary_client import COMMANDS, REQUEST_ID, SAMPLES, BinaryClient, error_of
from exchange import wait_until
from fix_client import limit_order, unique_name
from fix_exchange import LOGIN, FixExchange
from futures import Market
from rest import Rest, now_ms
from websockets.sync.client import connect

BID = {"symbol": "BTCUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.001", "price": 50_000}
PORTS = ("rest", "websocket", "binary", "fix", "binance_fix")


def start(directory: Path, settings: str, *options: str, tls: bool = False) -> FixExchange:
    """Waits out the end of a day, at which the order counts start again."""
    if (left_s := -time.time() % 86_400) < 60:
        time.sleep(left_s)
    (directory / "exchange.toml").write_text('[exchange]\ngateway_loops = 2\n[journal]\nsync = "none"\nsegment_mib = 4\n' + settings)
    return FixExchange("--config", str(directory / "exchange.toml"), *options, tls=tls)


def hits(exchange: FixExchange, limit: str) -> float:
    text = requests.get(f"http://{exchange.address}/metrics", timeout=20).text
    return float(re.findall(rf'^lockstep_customer_limited_total{{limit="{limit}"}} (\S+)', text, re.M)[0])


def signed(rest: Rest, method: str, path: str, **parameters: Any) -> requests.Response:
    return rest.call(method, path, parameters | {"timestamp": now_ms()}, signed=True)


def websocket_request(rest: Rest, method: str, **parameters: Any) -> str:
    parameters |= {"apiKey": rest.key, "timestamp": now_ms(), "recvWindow": 60_000}
    signature = rest.sign("&".join(f"{name}={value}" for name, value in sorted(parameters.items())))
    return json.dumps({"id": unique_name(), "method": method, "params": parameters | {"signature": signature}})


def binary_bid(reduce_only: bool = False, **fields: int) -> bytes:
    frame = SAMPLES["NewOrder"].encode(**{"price": 5_000_000, "quantity": 100} | fields)[:-8] + unique_name().encode()
    frame += bytes([64, *bytes(57), 1, *bytes(6)]) if reduce_only else b""
    return len(frame).to_bytes(4, "big") + frame[4:]


def fix_bid(binance: bool) -> dict:
    return limit_order(unique_name(), 1, "0.001", 50_000) | ({60: None} if binance else {})


def is_limited(exchange: FixExchange, key: Any, port: str) -> bool:
    """Sends one order."""
    rest = exchange.rest(key)
    if port == "rest":
        return signed(rest, "POST", "/api/v3/order", **BID).json().get("code") == -1015
    if port == "websocket":
        with connect(f"ws://{exchange.address}/ws-api/v3") as websocket:
            websocket.send(websocket_request(rest, "order.place", **BID))
            return json.loads(websocket.recv())["status"] == 429
    if port == "binary":
        with BinaryClient(exchange.binary_address, exchange.keys_of(key)) as client:
            return error_of(client.ask(binary_bid())[-1]) == "TOO_MANY_REQUESTS"
    with exchange.session(key, binance=port == "binance_fix") as session:
        session.send("D", fix_bid(session.binance))
        return session.expect("8").get(58, "").startswith(("TOO_MANY_ORDERS", "Too many new orders"))


def test_all_ports_and_sub_accounts_share_one_order_limit(tmp_path: Path) -> None:
    with start(tmp_path, "[limits]\norders_per_day = 5\n[customers]\nmarket_makers = [1]\nmarket_maker_factor = 2\n", "--auth") as exchange:
        keys = [exchange.new_account() for _ in PORTS]
        for expected in (False, True):
            assert [is_limited(exchange, key, port) for key, port in zip(keys, PORTS, strict=True)] == [expected] * 5
        assert [len(exchange.rest(key).signed("GET", "/api/v3/openOrders")) for key in keys] == [1] * 5
        assert [is_limited(exchange, "maker", port) for port in PORTS * 3] == [False] * 10 + [True] * 5
        day = exchange.rest().signed("GET", "/api/v3/rateLimit/order")[-1]
        assert (day["limit"], day["count"]) == (10, 10)

        session, rest = exchange.session(keys[0], binance=True), exchange.rest(keys[0])
        session.send("XLQ", {6136: "limits"})
        assert session.expect("XLR").group(25003)[-1].items() >= {25004: "1", 25005: "5", 25006: "5", 25008: "d"}.items()
        order_id = rest.signed("GET", "/api/v3/openOrders")[0]["orderId"]
        for mode, left in ((1, 1), (2, 0)):  # DO_NOTHING, CANCEL_ONLY
            session.send("XCN", fix_bid(True) | {25033: 1, 25034: "gone", 37: order_id, 25038: mode})
            session.expect("9" if left else "8", {11: "gone"})
            session.expect("8", {150: 8, 25016: -1015})
            assert len(rest.signed("GET", "/api/v3/openOrders")) == left


def test_orders_that_never_trade_use_up_the_free_commands_and_a_fill_renews_them(tmp_path: Path) -> None:
    with start(tmp_path, "[customers]\nfree_commands_per_day = 20\n") as exchange:
        maker = exchange.rest("maker")
        answers = [signed(maker, "POST", "/api/v3/order", **BID).json() for _ in range(21)]
        assert [answer.get("code") for answer in answers] == [None] * 20 + [-1008]
        with BinaryClient(exchange.binary_address, exchange.keys["maker"]) as client:
            assert error_of(client.ask(binary_bid())[-1]) == "BACK_PRESSURED"
        with exchange.session("maker") as session:
            session.send("D", fix_bid(False))
            assert "share of the disk" in session.expect("8")[58]
        maker.signed("DELETE", "/api/v3/order", symbol="BTCUSDT", orderId=answers[0]["orderId"])
        exchange.rest("taker").signed("POST", "/api/v3/order", **BID | {"side": "SELL"})
        wait_until(lambda: signed(maker, "POST", "/api/v3/order", **BID).ok)


@pytest.mark.parametrize(("options", "settings", "is_refused"), [
    (("--coordinator", "embedded"), "max_position_per_cluster = false", True), (("--coordinator", "embedded"), "", False), ((), "max_position_per_cluster = false", False)])
def test_a_max_position_is_refused_where_other_clusters_could_evade_it(tmp_path: Path, options: tuple[str, ...], settings: str, is_refused: bool) -> None:
    with start(tmp_path, f"[customers]\n{settings}\n", *options) as exchange:
        operator = exchange.rest("admin")
        wait_until(lambda: signed(operator, "PUT", "/admin/v1/symbol/filters", symbol="BTCUSDT", maxPosition=0).ok)
        new_symbol = {"symbol": "ETHBTC", "baseAsset": "ETH", "quoteAsset": "BTC", "priceScale": 4, "quantityScale": 4} | ({"cluster": "A", "symbolId": 9} if options else {})
        for answer in (signed(operator, "PUT", "/admin/v1/symbol/filters", symbol="BTCUSDT", maxPosition=5),
                       signed(operator, "POST", "/admin/v1/symbol", **new_symbol, maxPosition=5)):
            assert (not answer.ok, "max_position_per_cluster" in answer.text) == (is_refused, is_refused), answer.text
        with BinaryClient(exchange.binary_address, exchange.keys["admin"]) as client:
            for command in ("CreateSymbol", "SetSymbolRules"):
                message = COMMANDS[command].encode()[4:] + struct.pack("<Bq16x", 24, 5)  # with `limits`
                assert (b"max_position_per_cluster" in client.ask(struct.pack(">I", 4 + len(message)) + message)[-1]) == is_refused


@pytest.mark.parametrize("settings", ["[limits]\norders_per_10_seconds = 100000\norders_per_day = 200000000\n",
                                      "[limits]\norders_per_day = 1\n[customers]\norders_per_day = 0\n"])
def test_an_installation_can_keep_its_order_limits_to_http(tmp_path: Path, settings: str) -> None:
    with start(tmp_path, settings) as exchange:
        assert not any(is_limited(exchange, "maker", port) for port in PORTS[1:])
        assert exchange.rest().signed("GET", "/api/v3/rateLimit/order")[-1]["count"] == 1


def test_cancels_closing_orders_prices_and_operators_pass_limits_and_bans(tmp_path: Path) -> None:
    market = Market(start(tmp_path, "[limits]\nrefusals_before_ban = 1\n[customers]\norders_per_day = 3\n", "--dev-feeds"))
    exchange, taker = market.exchange, market.taker
    try:
        market.quote("SELL", 60_000)
        taker.signed("POST", "/fapi/v1/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity=1)
        assert [is_limited(exchange, "taker", "rest") for _ in range(3)] == [False, False, True]
        with BinaryClient(exchange.binary_address, exchange.keys["taker"]) as client:
            assert error_of(client.ask(binary_bid(True))[-1]) == "TOO_MANY_REQUESTS", "a spot order closes nothing"
            assert error_of(client.ask(binary_bid(True, symbol=3, side=2, price=6_100_000))[-1]) is None
        wait_until(lambda: taker.call("GET", "/api/v3/depth", {"symbol": "BTCUSDT", "limit": 5000}).status_code == 418)
        taker.signed("POST", "/fapi/v1/order", **BID | {"side": "SELL", "price": 61_000, "reduceOnly": True})
        taker.signed("DELETE", "/fapi/v1/allOpenOrders", symbol="BTCUSDT")
        market.feeds.feeds[0].signed("POST", "/fapi/v1/feedPrice", symbol="BTCUSDT", price=60_000)
        exchange.rest("admin").signed("PUT", "/admin/v1/symbol/status", symbol="ETHUSDT", status="HALT")
        assert signed(taker, "GET", "/admin/v1/symbols").status_code == 418
    finally:
        market.stop()


@pytest.fixture(scope="module")
def paced(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FixExchange]:
    with start(tmp_path_factory.mktemp("paced"), "[customers]\noverhead_per_second = 100\n") as exchange:
        yield exchange


def flood_until_paced(exchange: FixExchange) -> Iterator[range]:
    before = hits(exchange, "overhead")
    for _ in range(100):
        yield range(60)
        if hits(exchange, "overhead") > before:
            return
    pytest.fail("the flood was not paced")


@pytest.mark.parametrize("message", ["CancelAll", "Query"])
def test_paced_binary_messages_are_all_answered_in_order(paced: FixExchange, message: str) -> None:
    with BinaryClient(paced.binary_address, paced.keys["taker"]) as client:
        for batch in flood_until_paced(paced):
            frames = [SAMPLES[message].encode() for _ in batch]
            client.socket.sendall(b"".join(frames))
            for frame in frames:
                while frame[REQUEST_ID] not in (response := client.receive()):
                    pass
                assert error_of(response) is None


@pytest.mark.parametrize("binance", [False, True])
def test_paced_fix_messages_are_all_answered_in_order(paced: FixExchange, binance: bool) -> None:
    with paced.session("taker", binance=binance) as session:
        for batch in flood_until_paced(paced):
            session.send_raw(b"".join(session.encode("1", {112: number}) for number in batch))
            assert [int(session.next()[112]) for _ in batch] == list(batch)


def test_a_cancel_does_not_overtake_its_paced_order(paced: FixExchange) -> None:
    rest = paced.rest()
    with connect(f"ws://{paced.address}/ws-api/v3", max_queue=None) as websocket:
        for batch in flood_until_paced(paced):
            texts = [websocket_request(rest, "order.test", **BID) for _ in batch]
            texts += [websocket_request(rest, "order.place", **BID, newClientOrderId="last"),
                      websocket_request(rest, "order.cancel", symbol="BTCUSDT", origClientOrderId="last")]
            for text in texts:
                websocket.send(text)
            assert {json.loads(websocket.recv())["status"] for _ in texts} == {200}


def test_sessions_are_limited_and_silent_connections_keep_nobody_out(tmp_path: Path) -> None:
    with start(tmp_path, "[limits]\nbinary_connections = 64\n[customers]\nsessions = 1\n") as exchange, contextlib.ExitStack() as stack:
        host, port = exchange.binary_address.split(":")
        for _ in range(80):
            stack.enter_context(socket.create_connection((host, int(port))))
        clients = [stack.enter_context(BinaryClient(exchange.binary_address, exchange.keys[name])) for name in ("maker", "maker", "taker", "admin", "admin")]
        assert [client.logon_error for client in clients] == [None, "TOO_MANY_CONNECTIONS", None, None, None]
        first, second = exchange.session(), exchange.connect(binance=True)
        second.send_logon()
        assert "Too many sessions" in second.until_closed()[-1][58]
        first.logout()
        exchange.session()
        for status in (200, 429):
            websocket = stack.enter_context(connect(f"ws://{exchange.address}/ws-api/v3"))
            websocket.send(websocket_request(exchange.rest(), "userDataStream.subscribe.signature"))
            assert json.loads(websocket.recv())["status"] == status


def test_unfinished_tls_handshakes_keep_nobody_out(tmp_path: Path) -> None:
    with start(tmp_path, "[limits]\nbinary_connections = 32\n[customers]\nsessions = 1\n", tls=True) as exchange, contextlib.ExitStack() as stack:
        host, port = exchange.binary_address.split(":")
        sockets = [stack.enter_context(socket.create_connection((host, int(port)), 60)) for _ in range(40)]
        with ssl.create_default_context(cafile=exchange.ca).wrap_socket(sockets[-1], server_hostname=host) as newest:
            assert error_of(newest.recv(1_000)) is None


def test_an_operator_gets_through_a_full_http_port(tmp_path: Path) -> None:
    with start(tmp_path, "[limits]\nconnections_per_address = 1\n") as exchange, connect(f"ws://{exchange.address}/ws-api/v3"):
        assert exchange.rest().call("GET", "/api/v3/ping", {}).status_code == 503
        exchange.rest("admin").signed("PUT", "/admin/v1/symbol/status", symbol="ETHUSDT", status="HALT")


@pytest.mark.parametrize("settings", ["", "[customers]\nauth_changes_per_hour = 100\n"])
def test_auth_changes_are_limited_by_choice_and_revocations_never(tmp_path: Path, settings: str) -> None:
    with start(tmp_path, settings, "--auth") as exchange, requests.Session() as session:
        key = exchange.new_account({})
        session.trust_env = False
        session.headers["Authorization"] = f"Bearer {exchange.token}"
        assert any(session.post(f"http://{exchange.address}/auth/v1/key", json={"label": 1}).json()["code"] == -9107 for _ in range(1_001)) == bool(settings)
        exchange.auth("DELETE", f"key?apiKey={key['apiKey']}")


@pytest.mark.parametrize("settings", ["", "[customers]\ntrade_moves_funds = false\n"])
def test_trade_alone_moves_funds_on_the_binary_port_unless_the_operator_forbids_it(tmp_path: Path, settings: str) -> None:
    leverage, margin, wallet, fund = 8, 11, 12, 13
    with start(tmp_path, settings, "--auth") as exchange:
        exchange.new_account({})
        for permissions, denied in ((["TRADE"], {wallet, fund} if settings else set()), (["TRANSFER"], {leverage, margin})):
            key = exchange.auth("POST", "key", {"permissions": permissions})
            with BinaryClient(exchange.binary_address, {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]}) as client:
                errors = {change: error_of(client.ask(COMMANDS["ChangeHolding"].encode(change=change))[-1]) for change in (leverage, margin, wallet, fund)}
            assert {change: error for change, error in errors.items() if error} == dict.fromkeys(denied, "PERMISSION_DENIED")


def test_the_auth_service_keeps_the_reserve_of_the_disk_for_logins_and_revocations(tmp_path: Path) -> None:
    with start(tmp_path, "", "--auth") as exchange, requests.Session() as session:
        key = exchange.new_account({})
        with (tmp_path / "exchange.toml").open("a") as settings:
            settings.write("[customers]\ndisk_reserve_mib = 1000000000\n")
        exchange.crash_and_restart()
        url = f"http://{exchange.address}/auth/v1"
        session.trust_env = False
        session.headers["Authorization"] = f"Bearer {exchange.auth('POST', 'login', LOGIN)['accessToken']}"
        assert session.post(f"{url}/user", json=LOGIN | {"name": "another"}).status_code == 429
        assert session.post(f"{url}/key", json={}).status_code == 429
        # Even a failed revocation adds a line to the audit log.
        assert [session.delete(f"{url}/key?apiKey={key['apiKey']}").status_code for _ in range(128)] == [200] + [404] * 126 + [429]
