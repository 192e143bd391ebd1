"""A client of the binary protocol that knows only a schema file, and keeps every frame that it receives. Like a stock encoder, it writes every data field."""

import contextlib
import hmac
import io
import itertools
import socket
import struct
import threading
import time
from typing import Any
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from documents import ROOT
from exchange import wait_until

Fields = dict[str, Any]
FORMATS = {"uint8": "B", "uint16": "H", "uint32": "I", "uint64": "Q", "int32": "i", "int64": "q"}
REQUEST_IDS = itertools.count(1)


def unpack(layout: str, stream: io.BytesIO) -> tuple[Any, ...]:
    return struct.unpack(layout, stream.read(struct.calcsize(layout)))


class Schema:
    """A composite is a dict, a group a list of dicts, an enum a name, and a string or an array is bytes."""

    def __init__(self, name: str) -> None:
        self.path = ROOT / "schema" / name
        root = ElementTree.parse(self.path).getroot()
        self.version, self.package = int(root.attrib["version"]), root.attrib["package"]
        self.types = {node.attrib["name"]: node for node in root.iterfind("types/*")}
        self.messages = {node.attrib["name"]: node for node in root.iterfind("{*}message")}
        self.names = {int(node.attrib["id"]): name for name, node in self.messages.items()}

    def type_of(self, member: Element) -> Element:
        name = member.get("type") or member.attrib["primitiveType"]
        return self.types.get(name, Element("type", primitiveType=name))

    @staticmethod
    def _layout(kind: Element) -> str:
        return f"{kind.get('length')}s" if kind.get("length") else "<" + FORMATS[kind.get("encodingType") or kind.attrib["primitiveType"]]

    @staticmethod
    def _fixed(node: Element) -> dict[str, Element]:
        return {member.attrib["name"]: member for member in node if member.tag not in ("group", "data")}

    def _pack(self, node: Element, fields: Fields) -> bytes:
        assert fields.keys() <= {member.get("name") for member in node}
        block = b""
        for name, member in self._fixed(node).items():
            kind = self.type_of(member)
            if kind.tag == "composite":
                block += self._pack(kind, fields.get(name, {}))
            else:
                value = fields.get(name, b"" if kind.get("length") else 0)
                block += struct.pack(self._layout(kind), {one.get("name"): int(one.text) for one in kind}.get(value, value))
        return block

    def _unpack(self, node: Element, stream: io.BytesIO) -> Fields:
        fields = {}
        for name, member in self._fixed(node).items():
            kind = self.type_of(member)
            value = self._unpack(kind, stream) if kind.tag == "composite" else unpack(self._layout(kind), stream)[0]
            fields[name] = {int(one.text): one.get("name") for one in kind}[value] if kind.tag == "enum" else value
        return fields

    def encode(self, name: str, fields: Fields) -> bytes:
        message = self.messages[name]
        body = block = self._pack(message, fields)
        for group in message.iterfind("group"):
            rows = fields.get(group.attrib["name"], [])
            body += struct.pack("<2H", len(self._pack(group, {})), len(rows)) + b"".join(self._pack(group, row) for row in rows)
        for data in message.iterfind("data"):
            value = fields.get(data.attrib["name"], b"")
            body += bytes([len(value)]) + value
        return struct.pack(">IH", 14 + len(body), 0xEB50) + struct.pack("<4H", len(block), int(message.attrib["id"]), 7001, self.version) + body

    def decode(self, frame: bytes) -> Fields:
        """Adds the keys `message` and `version`."""
        stream = io.BytesIO(frame)
        block, template, _, version = unpack("<6x4H", stream)
        message = self.messages[self.names[template]]
        fields = self._unpack(message, io.BytesIO(stream.read(block))) | {"message": self.names[template], "version": version}
        for group in message.iterfind("group"):
            size, count = unpack("<2H", stream)
            fields[group.attrib["name"]] = [self._unpack(group, io.BytesIO(stream.read(size))) for _ in range(count)]
        return fields | {data.attrib["name"]: stream.read(unpack("B", stream)[0]) for data in message.iterfind("data")}


VERSION_1, VERSION_2 = Schema("lockstep.xml"), Schema("lockstep-client.xml")
SERVER_MESSAGES = {name: int(node.attrib["id"]) for name, node in VERSION_2.messages.items() if node.get("semanticType") != "client"}


class SchemaClient:
    def __init__(self, schema: Schema, port: int, keys: dict[str, str]) -> None:
        self.schema = schema
        self.frames: list[bytes] = []
        self.decoded: list[Fields] = []
        self.socket = socket.create_connection(("127.0.0.1", port))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        threading.Thread(target=self._read, daemon=True).start()
        challenge, now = self.expect("Challenge")["challenge"], time.time_ns()
        mac = hmac.digest(keys["apiSecret"].encode(), challenge + struct.pack("<q", now), "sha256")
        assert self.ask("Logon", "LogonAck", timestampNs=now, mac=mac, apiKey=keys["apiKey"].encode())["version"] == schema.version
        threading.Thread(target=self._beat, daemon=True).start()

    def _read(self) -> None:
        with contextlib.suppress(OSError), self.socket, self.socket.makefile("rb") as stream:
            while length := stream.read(4):
                self.frames.append(length + stream.read(int.from_bytes(length, "big") - 4))

    def _beat(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                self.socket.sendall(self.schema.encode("Heartbeat", {"echo": 1}))
                time.sleep(1)

    def received(self) -> list[Fields]:
        self.decoded += map(self.schema.decode, self.frames[len(self.decoded):])
        return self.decoded

    def expect(self, message: str, **fields: Any) -> Fields:
        """Waits until the session has had such a message."""
        def matches() -> list[Fields]:
            return [one for one in self.received() if (fields | {"message": message}).items() <= one.items()]

        wait_until(matches)
        return matches()[-1]

    def ask(self, request: str, response: str | None, /, **fields: Any) -> Fields:
        """Returns the first `response` that the request causes, and fails on a reject. With None, returns the first event of any kind."""
        if self.schema.messages[request][0].get("name") == "header":
            fields.setdefault("header", {"requestIdLow": next(REQUEST_IDS)})
        start, request_id = len(self.frames), fields.get("header", {}).get("requestIdLow")
        self.socket.sendall(self.schema.encode(request, fields))

        def responses() -> list[Fields]:
            return [one for one in self.received()[start:] if (not request_id or one.get("reply", one).get("requestIdLow") == request_id)
                    and (not response or one["message"] in (response, "Reject", "SessionReject"))]

        wait_until(responses)
        assert response in (None, responses()[0]["message"]), responses()[0]
        return responses()[0]
