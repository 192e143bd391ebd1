"""The routes of the Auth service and of the Coordinator."""

import base64
import hmac
import json
import socket
import time
from typing import Any

import requests
from case_runner import ROUTES, CaseRunner
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from local_processes import TIMEOUT_S
from operator_cases import NEW_IDS, PAIR, SYMBOL_CHANGES
from session_cases import SESSION_KEY
from sized_venue import FIRST_ACCOUNT, PASSWORD, SPOT


def one_time_code(secret: str) -> str:
    mac = hmac.digest(base64.b32decode(secret), (int(time.time()) // 30).to_bytes(8, "big"), "sha1")
    return f"{int.from_bytes(mac[mac[-1] & 15:][:4], 'big') % 2**31 % 10**6:06}"


def new_user(run: CaseRunner) -> None:
    """Leaves the user's key and accounts in the venue, as `user` and `sub`."""
    venue, session = run.venue, requests.Session()
    session.trust_env = False

    def call(route: str, **fields: Any) -> Any:
        def send() -> bytes:
            method, path = route.split()
            address = venue.http if path.startswith("/sapi") else venue.auth
            body, query = (fields, None) if "requestBody" in ROUTES[route][0] and address == venue.auth else (None, fields)
            response = session.request(method, f"http://{address}{path}", json=body, params=query, timeout=TIMEOUT_S)
            if not response.ok:
                raise RuntimeError(f"{route}: {response.text}")
            return response.content

        return json.loads(run.measure(route, send))

    login = {"name": f"user{next(NEW_IDS)}", "password": PASSWORD}
    venue.ids["user"] = call("POST /auth/v1/user", **login)["accounts"][0]["accountId"]
    tokens = call("POST /auth/v1/refresh", refreshToken=call("POST /auth/v1/login", **login)["refreshToken"])
    session.headers["Authorization"] = f"Bearer {tokens['accessToken']}"
    venue.ids["sub"] = call("POST /auth/v1/account", label="bots")["accountId"]
    spare = call("POST /auth/v1/key")["apiKey"]
    call("PUT /auth/v1/key", apiKey=spare, label="spare")
    call("DELETE /auth/v1/key", apiKey=call("POST /auth/v1/key/rotation", apiKey=spare)["apiKey"])
    feed = call("POST /auth/v1/key", permissions=["FEED"], password=PASSWORD)["apiKey"]
    venue.customers["feed"] = {"name": login["name"], "key": feed}
    run.call("POST /auth/v1/customer/grant", "operator", **venue.customers["feed"], permissions="FEED")
    key = call("POST /auth/v1/key", permissions=["READ", "TRADE", "TRANSFER"], password=PASSWORD)
    venue.keys["user"] = {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]}
    public_key = SESSION_KEY.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()
    venue.keys["session"] = call("POST /auth/v1/key", publicKey=public_key)
    codes = call("PUT /auth/v1/authenticator", code=one_time_code(call("POST /auth/v1/authenticator", password=PASSWORD)["secret"]))["recoveryCodes"]
    tokens = call("POST /auth/v1/login", **login, code=codes[1], permissions=["READ", "TRADE", "TRANSFER", "WITHDRAW"])
    session.headers["Authorization"] = f"Bearer {tokens['accessToken']}"
    venue.await_success("user", "GET /api/v3/account")
    venue.flood("admin", [venue.deposit(venue.ids["user"], venue.usdt, 10**6)])
    for method in run.rounds * ("POST", "DELETE"):
        call(f"{method} /sapi/v1/capital/withdraw/address", network="PLAY", address="one", timestamp=time.time_ns() // 1000)
    call("POST /auth/v1/authenticator/removal", password=PASSWORD, code=codes[0])
    call("PUT /auth/v1/password", password=PASSWORD, newPassword=PASSWORD + "!")
    for path in ("auth/v1/user", "auth/v1/keys", "auth/v1/sessions", ".well-known/jwks.json"):
        call(f"GET /{path}")
    run.read("GET /auth/v1/customer", "support", name=login["name"])
    call("DELETE /auth/v1/session")
    moved = f"moved{next(NEW_IDS)}"
    venue.customers["imported"] = {"name": moved}
    run.call("POST /auth/v1/import", "operator", name="old", users=f"{moved}:{'0' * 32}", codeDays=1)
    run.call("GET /auth/v1/import", "operator", after=moved)
    run.call("POST /auth/v1/import/lift-holds", "operator", name="old", after=moved)
    reset = run.call("POST /auth/v1/customer/reset", "support", name=moved, what="PASSWORD")
    call("POST /auth/v1/password", name=moved, oneTimeCode=reset["oneTimeCode"], newPassword=PASSWORD)
    run.call("POST /auth/v1/customer/lift-hold", "operator", name=moved)


def nodes(rest: str, sbe: str) -> str:
    return json.dumps([{"node": 0, "rest": f"http://{rest}", "webSocket": f"ws://{rest}", "sbe": sbe}])


def records_in_the_log(run: CaseRunner) -> None:
    venue = run.venue
    (folder := venue.folder / "auth-in-log").mkdir(0o700)
    for _ in range(run.rounds):
        run.measure("CommitRecords", lambda: venue.run("auth", "--data", folder, "--home", venue.http, "--home-secret", venue.secret, "skip-accounts", "1").encode())


def start_coordinator(run: CaseRunner) -> None:
    """Restarts the exchange as cluster A. The map gets a tenth of the symbols."""
    venue = run.venue
    venue.launch("coordinator", "--data", venue.folder / "coordinator", "--keys", venue.data, "--listen", venue.coordinator, "--auth", venue.auth,
                 "--feed-secret", venue.secret)
    venue.await_success("admin", "PUT /coordinator/v1/cluster", cluster="A", nodes=nodes(venue.http, venue.sbe))
    for symbol in venue.symbols[::10]:
        venue.ask("admin", "PUT /coordinator/v1/placement", symbol=f"S{symbol}USDT", symbolId=symbol, cluster="A")
    venue.ask("admin", "PUT /coordinator/v1/placement", symbol="BTCUSDT", symbolId=SPOT, cluster="A")
    venue.next_prices_at = float("inf")
    venue.processes["exchange"].stop()
    venue.settings["coordinator.service"] = venue.coordinator
    venue.start()
    venue.await_success("admin", "GET /coordinator/v1/assets", cluster="A")


def map_changes(run: CaseRunner) -> None:
    new = next(NEW_IDS)
    own = {"symbol": f"N{new}USDT"}
    run.call("PUT /coordinator/v1/cluster/custody", cluster="A")
    run.call("POST /coordinator/v1/asset", asset=f"N{new}", assetId=new, scale=8)
    run.call("PUT /coordinator/v1/asset/name", asset=f"N{new}", newName=f"R{new}")
    run.call("POST /coordinator/v1/symbol", **own, symbolId=new, cluster="A", status="HALT", **PAIR)
    for act, change in SYMBOL_CHANGES.items():
        run.call(f"PUT /coordinator/v1/symbol/{act}", **own, **change)
    run.call("DELETE /coordinator/v1/placement", **own)
    run.call("PUT /coordinator/v1/placement", **own, symbolId=new, cluster="A")
    run.call("PUT /coordinator/v1/owner", **own, cluster="A", migration=0)
    for status in ("DISABLED", "ACTIVE"):
        run.call("PUT /coordinator/v1/account/status", accountId=FIRST_ACCOUNT, status=status)
    for what in ("orders", "positions"):
        run.call(f"DELETE /coordinator/v1/account/{what}", accountId=FIRST_ACCOUNT)
    run.call("PUT /coordinator/v1/cluster", cluster=f"B{new}", nodes=nodes(run.venue.unused, run.venue.unused))
    run.call("DELETE /coordinator/v1/cluster", cluster=f"B{new}")


def map_reads(run: CaseRunner) -> None:
    def first_event() -> bytes:
        host, port = run.venue.coordinator.split(":")
        with socket.create_connection((host, int(port)), TIMEOUT_S) as connection, connection.makefile("rb") as stream:
            connection.sendall(b"GET /coordinator/v1/map/stream HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                               b"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n")
            while stream.readline().strip():
                pass
            length = stream.read(2)[1]
            return stream.read(length if length < 126 else int.from_bytes(stream.read(2 if length == 126 else 8), "big"))

    run.measure("GET /coordinator/v1/map/stream", first_event)
    run.read("GET /coordinator/v1/customer", "support", name="sam")
    run.read("POST /coordinator/v1/customer/grant", "operator", **run.venue.customers["feed"], permissions="FEED")
    run.read("POST /coordinator/v1/customer/reset", "support", **run.venue.customers["imported"], what="PASSWORD")
    run.read("POST /coordinator/v1/customer/lift-hold", "operator", name="sam")
    for path in ("map", "nodes", "exchangeInfo", "moves", "audit", "operator", "actions"):
        run.read(f"GET /coordinator/v1/{path}")


def aborted_moves(run: CaseRunner) -> None:
    """The target cluster is down, so each migration can still be aborted."""
    venue = run.venue
    venue.ask("admin", "PUT /coordinator/v1/cluster", cluster="B", nodes=nodes(venue.unused, venue.unused))
    for symbol in venue.symbols[::10][:run.rounds]:
        run.call("POST /coordinator/v1/move", symbol=f"S{symbol}USDT", to="B")
        run.call("DELETE /coordinator/v1/move", symbol=f"S{symbol}USDT")
