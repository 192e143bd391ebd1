"""The methods of the WebSocket APIs and of the streams, and the binary protocol's session messages."""

import base64
import contextlib
import functools
import time
from collections.abc import Iterator

from binary_client import SAMPLES, BinaryClient
from case_runner import CaseRunner
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from sized_venue import BUY, SPOT, call_method, exchange_frames, new_order

SESSION_KEY = Ed25519PrivateKey.generate()


@contextlib.contextmanager
def over_websockets(run: CaseRunner) -> Iterator[None]:
    with contextlib.ExitStack() as stack:
        run.websockets = {path: stack.enter_context(run.venue.websocket(path)) for path in ("/ws-api/v3", "/ws-fapi/v1")}
        stack.callback(run.websockets.clear)
        yield


def call_methods(run: CaseRunner, path: str, calls: dict[str, object]) -> None:
    with run.venue.websocket(path) as connection:
        for method, parameters in calls.items():
            run.measure(f"{path} {method}", functools.partial(call_method, connection, method, parameters))


def websocket_sessions(run: CaseRunner) -> None:
    key, now_ms = run.venue.keys["session"]["apiKey"], time.time_ns() // 10**6
    signature = base64.b64encode(SESSION_KEY.sign(f"apiKey={key}&timestamp={now_ms}".encode())).decode()
    call_methods(run, "/ws-api/v3", {
        "session.logon": {"apiKey": key, "timestamp": now_ms, "signature": signature}, "session.status": {}, "userDataStream.subscribe": {},
        "userDataStream.subscribe.signature": run.venue.signed("maker", {}), "session.subscriptions": {}, "userDataStream.unsubscribe": {}, "session.logout": {}})
    streams = ["btcusdt@depth", "btcusdt@trade", "btcusdt@kline_1m"]
    call_methods(run, "/ws", {"SUBSCRIBE": streams, "LIST_SUBSCRIPTIONS": [], "SET_PROPERTY": ["combined", True], "GET_PROPERTY": ["combined"],
                              "UNSUBSCRIBE": streams})


def binary_session(run: CaseRunner) -> None:
    clients: list[BinaryClient] = []

    def logon() -> bytes:
        clients.append(BinaryClient(run.venue.sbe, run.venue.keys["maker"]))
        return b""

    def send(case: str, last: str, **fields: int) -> None:
        run.measure(case, lambda: b"".join(exchange_frames(client, [SAMPLES[case.partition(",")[0]].encode(**fields)], last)))

    def snapshot(kind: int, part: str) -> bytes:
        frames = exchange_frames(client, [SAMPLES["Subscribe"].encode(symbol=SPOT, kind=kind)], part)
        while SAMPLES[part].read(frames[-1], "more"):
            frames += exchange_frames(client, [], part)
        return b"".join(frames)

    def logout() -> bytes:
        client.socket.sendall(SAMPLES["Logout"].encode())
        return b"".join(client.until_closed())

    run.measure("Logon", logon)
    with clients[0] as client:
        send("Heartbeat", "Heartbeat", echo=1)
        report = exchange_frames(client, [new_order(SPOT, BUY, 3_000_000)])[-1]
        sequence = SAMPLES["ExecutionReport"].read(report, "reply") % 2**64  # the header's first field
        send("ResendRequest", "ResendEnd", fromSequence=sequence, toSequence=sequence)
        feed = SAMPLES["FeedResendEnd"].read(exchange_frames(client, [SAMPLES["FeedResendRequest"].encode()], "FeedResendEnd")[-1], "feedId")
        send("FeedResendRequest", "FeedResendEnd", feedId=feed, firstPacket=1)
        send("Subscribe, TRADES", "SubscribeAck", symbol=SPOT, kind=1)
        run.measure("Subscribe, DEPTH", lambda: snapshot(2, "DepthUpdate"))
        run.measure("Subscribe, ORDERS", lambda: snapshot(3, "BookSnapshot"))
        exchange_frames(client, [new_order(SPOT, BUY, 3_000_000)])  # frees the cached snapshots, so that no other case pays for that
        run.measure("Logout", logout)


ROUNDS = (websocket_sessions, binary_session)
