"""A connection to each port. `encode` returns a call's bytes for a flood; `ask` sends the call and returns its result, or raises Refused."""

import http.client
import itertools
import json
import os
import re
import select
import socket
import struct
import time
import urllib.parse
from dataclasses import dataclass, field
from typing import Any, Self

import websocket
from binary_client import MANUAL, REQUEST_ID, SAMPLES, error_of, logon_frame, template_of
from documents import endpoint_table
from fix_client import TIMEOUT_S, FixClient, Message
from permission_ports import signature
from rest import text_of

Key = dict[str, Any]  # apiKey, apiSecret and accountId; or accessToken

ENDPOINTS = endpoint_table()
PUBLIC_ROUTES = {f"{one.method.upper()} {one.path}" for one in ENDPOINTS if not one.signed or one.path.endswith("listenKey")}
PUBLIC_METHODS = {one.name for one in ENDPOINTS if not one.signed} | {"session.logon"}
REJECT_REASONS = {int(value): name for value, name in re.findall(r"^\| (\d+) \| ([A-Z_]+) \|", MANUAL.partition("## Engine reject reasons")[2], re.M)}
SOURCES = itertools.cycle([f"127.2.{high}.{low}" for high in range(100) for low in range(1, 250)])  # each has its own limits
DURABLE_SESSIONS_PER_ACCOUNT = 16


@dataclass(frozen=True)
class Call:
    name: str
    fields: Any = field(default_factory=dict)


@dataclass(frozen=True)
class Node:
    http: int
    binary: int
    fix_orders: int
    fix_market: int


class Refused(Exception):
    def mentions(self, *words: str) -> bool:
        return any(word in str(self) for word in words)


def connect(port: int, source: str | None = None) -> socket.socket:
    opened = socket.create_connection(("127.0.0.1", port), TIMEOUT_S, (source or next(SOURCES), 0))
    opened.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    # A flood that is held back encodes little in vain, and leaves nothing behind when it closes.
    opened.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 1 << 15)
    opened.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    return opened


def upgrade(opened: socket.socket, path: str) -> websocket.WebSocket:
    try:
        return websocket.create_connection(f"ws://127.0.0.1{path}", TIMEOUT_S, socket=opened, skip_utf8_validation=True)
    except websocket.WebSocketBadStatusException as error:
        raise Refused(f"{path}: {error}") from None


def websocket_frame(opcode: int, payload: bytes) -> bytes:
    """A mask of zeros costs the sender nothing."""
    length = bytes([0x80 | len(payload)]) if len(payload) < 126 else struct.pack(">BH", 0xFE, len(payload))
    return bytes([0x80 | opcode]) + length + bytes(4) + payload


def signing_time() -> dict[str, str]:
    return {"timestamp": str(time.time_ns() // 1000), "recvWindow": "60000"}


class Connection:
    flood_rate: int  # the max calls a second that a flood offers
    socket: socket.socket

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.socket.close()

    def is_open(self) -> bool:
        poll = select.poll()
        poll.register(self.socket, select.POLLRDHUP)
        return not poll.poll(0)

    def encode(self, call: Call) -> bytes:
        raise NotImplementedError

    def ask(self, call: Call) -> Any:
        raise NotImplementedError


class Http(Connection):
    """A call's name is its method and path."""

    flood_rate = 2_000

    def __init__(self, node: Node, key: Key, source: str | None = None) -> None:
        self.socket, self.key = connect(node.http, source), key

    def encode(self, call: Call) -> bytes:
        has_body = call.name.startswith(("POST /auth", "PUT /auth"))
        body = json.dumps(call.fields) if has_body else ""
        fields = {} if has_body else {name: text_of(value) for name, value in call.fields.items()}
        if "apiSecret" in self.key and call.name not in PUBLIC_ROUTES:
            query = urllib.parse.urlencode(fields | signing_time() | ({"signedRoute": call.name} if " /admin" in call.name else {}))
            query += f"&signature={signature(self.key, query)}"
        else:
            query = urllib.parse.urlencode(fields)
        credential = "".join(f"{start}{self.key[name]}\r\n" for name, start in (("apiKey", "X-MBX-APIKEY: "), ("accessToken", "Authorization: Bearer "))
                             if name in self.key)
        return f"{call.name}?{query} HTTP/1.1\r\nHost: exchange\r\n{credential}Content-Length: {len(body)}\r\n\r\n{body}".encode()

    def ask(self, call: Call) -> Any:
        self.socket.sendall(self.encode(call))
        with http.client.HTTPResponse(self.socket) as response:
            response.begin()
            body = response.read()
        if response.status != 200:
            raise Refused(f"{call.name}: status {response.status} {body.decode()}")
        return json.loads(body)


class Streams(Connection):
    flood_rate = 45  # the port closes a connection at 50
    path = "/stream"

    def __init__(self, node: Node, key: Key, source: str | None = None) -> None:
        self.socket, self.key, self.last_id = connect(node.http, source), key, 0
        self.websocket = upgrade(self.socket, self.path)

    def encode(self, call: Call) -> bytes:
        self.last_id += 1
        return websocket_frame(1, json.dumps({"id": self.last_id, "method": call.name, "params": call.fields}).encode())

    def ask(self, call: Call) -> Any:
        self.socket.sendall(self.encode(call))
        while text := self.websocket.recv():
            if (response := json.loads(text)).get("id") == self.last_id:
                if "error" in response:
                    raise Refused(f"{call.name}: {text}")
                return response["result"]
        raise ConnectionError("the exchange closed the WebSocket")


class FuturesStreams(Streams):
    path = "/fstream/stream"


class ListenKeyStream(Streams):
    def __init__(self, node: Node, key: Key, source: str | None = None) -> None:
        with Http(node, key) as rest:
            self.path = "/fstream/private/ws/" + rest.ask(Call("POST /fapi/v1/listenKey"))["listenKey"]
        super().__init__(node, key, source)
        self.ask(Call("LIST_SUBSCRIPTIONS", []))


class SpotWebSocket(Streams):
    flood_rate = 1_900  # the port closes a connection at 2,000
    path = "/ws-api/v3"

    def encode(self, call: Call) -> bytes:
        fields = {name: text_of(value) for name, value in call.fields.items()}
        if call.name not in PUBLIC_METHODS:
            fields["apiKey"] = self.key["apiKey"]
            if not re.fullmatch(r"userDataStream\.(start|ping|stop)", call.name):
                fields |= signing_time()
                fields["signature"] = signature(self.key, "&".join(f"{name}={value}" for name, value in sorted(fields.items())))
        return super().encode(Call(call.name, fields))


class FuturesWebSocket(SpotWebSocket):
    path = "/ws-fapi/v1"


class UserStream(SpotWebSocket):
    def __init__(self, node: Node, key: Key, source: str | None = None) -> None:
        super().__init__(node, key, source)
        self.ask(Call("userDataStream.subscribe.signature"))


def binary_call(name: str, **values: int) -> Call:
    """Returns a sample of the manual with other values. A command has no client order ids, and the request id 0."""
    frame = bytearray(SAMPLES[name].encode(**values))
    if "header" in SAMPLES[name].fields:
        frame[REQUEST_ID] = bytes(16)
    start = end = 14 + struct.unpack_from("<H", frame, 6)[0]
    strings = 0
    while end < len(frame):
        end, strings = end + 1 + frame[end], strings + 1
    return Call(name, struct.pack(">I", start + strings) + frame[4:start] + bytes(strings))


def frames_named(name: str, frames: list[bytes]) -> list[bytes]:
    return [frame for frame in frames if template_of(frame) == SAMPLES[name].template]


def refusal_in(frame: bytes) -> str | None:
    if template_of(frame) == SAMPLES["Reject"].template:
        reason = SAMPLES["Reject"].read(frame, "reason")
        return REJECT_REASONS.get(reason, f"reason {reason}")
    return "NOT_LEADER" if template_of(frame) == SAMPLES["Redirect"].template else error_of(frame)


class Binary(Connection):
    flood_rate = 200_000
    cancels_on_disconnect = False
    LAST_RESPONSES = {"Query": "QueryEnd", "CancelAll": "CancelAllReport", "ResendRequest": "ResendEnd", "Subscribe": "SubscribeAck",
                      "FeedResendRequest": "FeedResendEnd", "Heartbeat": "Heartbeat"}

    def __init__(self, node: Node, key: Key, source: str | None = None) -> None:
        self.unread = bytearray()
        self._connect(node, source)
        self.socket.sendall(self.encode(Call("Logon", logon_frame(self._accepted("Logon"), key, self.cancels_on_disconnect, counts_requests=True))))
        self._accepted("Logon")

    def _connect(self, node: Node, source: str | None) -> None:
        self.socket = connect(node.binary, source)

    def _read(self) -> bytes:
        return self.socket.recv(1 << 16)

    def _receive(self) -> bytes:
        while len(self.unread) < (size := max(int.from_bytes(self.unread[:4], "big"), 4)):
            if not (data := self._read()):
                raise ConnectionError("the exchange closed the binary session")
            self.unread += data
        frame = bytes(self.unread[:size])
        del self.unread[:size]
        return frame

    def _accepted(self, name: str) -> bytes:
        if refusal := refusal_in(frame := self._receive()):
            raise Refused(f"{name}: {refusal}")
        return frame

    def encode(self, call: Call) -> bytes:
        return call.fields

    def ask(self, call: Call) -> list[bytes]:
        """Returns the frames up to the call's last response, or to the first with its request id."""
        request, last = bytearray(call.fields), self.LAST_RESPONSES.get(call.name)
        if "header" in SAMPLES[call.name].fields:
            request[REQUEST_ID] = os.urandom(16)
        self.socket.sendall(self.encode(Call(call.name, bytes(request))))
        frames = [self._accepted(call.name)]
        while not (template_of(frames[-1]) == SAMPLES[last].template if last else request[REQUEST_ID] in frames[-1]):
            frames.append(self._accepted(call.name))
        return frames

    def ask_all(self, commands: list[Call], new_series: bool = False) -> set[str]:
        """Sends the commands at once, and returns the reasons of their refusals. `new_series` makes each the first of a series."""
        requests = [bytearray(command.fields) for command in commands]
        for request in requests:
            request[16], request[REQUEST_ID] = new_series, os.urandom(8) + struct.pack("<Q", 1)
        self.socket.sendall(b"".join(requests))
        reasons, waiting = set(), {bytes(request[REQUEST_ID]) for request in requests}
        while waiting:
            reasons.add(refusal_in(frame := self._receive()))
            waiting -= {frame[14:30], frame[78:94]}  # where the gateway and the engine put the request id
        return reasons - {None}


class CancellingBinary(Binary):
    cancels_on_disconnect = True


class BinaryOverHttp(Binary):
    flood_rate = SpotWebSocket.flood_rate

    def _connect(self, node: Node, source: str | None) -> None:
        self.socket = connect(node.http, source)
        self.websocket = upgrade(self.socket, "/sbe")

    def _read(self) -> bytes:
        return self.websocket.recv()

    def encode(self, call: Call) -> bytes:
        return websocket_frame(2, call.fields)


class ConnectedFixClient(FixClient):
    """Takes an open socket as its address."""

    def connect(self, address: None = None) -> None:
        self.socket, self.buffer = self.address, bytearray()


class Fix(Connection):
    """A call's name is its MsgType. In the fields, {} stands for a text that is new in each message."""

    flood_rate = 10_000
    is_binance = is_market = False
    numbers = itertools.count()

    def __init__(self, node: Node, key: Key, source: str | None = None) -> None:
        self.socket = connect(node.fix_market if self.is_market else node.fix_orders, source)
        is_durable = not self.is_binance and not self.is_market
        sender = f"D{next(key.setdefault('logons', itertools.count())) % DURABLE_SESSIONS_PER_ACCOUNT}" if is_durable else None
        self.client = ConnectedFixClient(self.socket, key, sender, binance=self.is_binance)
        self.client.send_logon({141: "Y", 108: 60})
        self._accepted("A")

    def _accepted(self, name: str) -> Message:
        if (message := self.client.receive()) is None:
            raise ConnectionError("the exchange closed the FIX session")
        if message.type in ("3", "5", "9", "j", "Y", "XAR") or message.get(150) == "8" or message.get(531) == "0" or message.get(431) == "7":
            raise Refused(f"{name}: {message}")
        return message

    def _encode(self, call: Call, token: str) -> bytes:
        pairs = list(call.fields.items()) if isinstance(call.fields, dict) else call.fields
        gap_end = [(36, self.client.next_out + 1)] if call.name == "4" else []
        return self.client.encode(call.name, [(tag, str(value).format(token)) for tag, value in pairs] + gap_end)

    def encode(self, call: Call) -> bytes:
        return self._encode(call, f"n{next(self.numbers)}n")

    def ask(self, call: Call) -> Message:
        """Returns the first message that repeats the call's new text. A call without one is followed by a TestRequest."""
        token = f"n{next(self.numbers)}n"
        self.socket.sendall(request := self._encode(call, token))
        if token.encode() not in request:
            return self.ask(Call("1", {112: "{}"}))
        while token.encode() not in (message := self._accepted(call.name)).raw:
            pass
        return message


class BinanceFix(Fix):
    is_binance = True


class FixMarket(Fix):
    is_market = True


class BinanceFixMarket(BinanceFix):
    is_market = True
