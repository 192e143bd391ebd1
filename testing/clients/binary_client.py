"""A small blocking client of the binary protocol. Its messages are the samples of docs/reference/protocol-messages.md, with changed fields."""

import contextlib
import dataclasses
import hmac
import os
import re
import socket
import struct
import threading
import time

from documents import ROOT
from local_processes import TIMEOUT_S

MANUAL = (ROOT / "docs/trade/protocol.md").read_text()
LAYOUTS = (ROOT / "docs/reference/protocol-messages.md").read_text()
REQUEST_ID = slice(30, 46)


@dataclasses.dataclass(frozen=True)
class Sample:
    template: int
    frame: bytes
    fields: dict  # offset and size, by name

    def encode(self, **values):
        """Ignores the fields that the message lacks. A command gets a new request id."""
        frame = bytearray(self.frame)
        for name in values.keys() & self.fields.keys():
            offset, size = self.fields[name]
            frame[offset:offset + size] = values[name].to_bytes(size, "little")
        if "header" in self.fields:
            frame[REQUEST_ID] = os.urandom(16)
        return bytes(frame)

    def read(self, frame, name):
        offset, size = self.fields[name]
        return int.from_bytes(frame[offset:offset + size], "little")


def samples_in(text):
    return {name: Sample(int(template), bytes.fromhex("".join(re.findall(r"^ +\d+: (.*)$", section, re.M))),
                         {field: (int(offset), int(size)) for offset, size, field in re.findall(r"^\| (\d+) \| (\d+) \| (\w+) \|", section, re.M)})
            for name, template, section in re.findall(r"^### (\w+) \((\d+)\)\n(.*?)(?=^##|\Z)", text, re.M | re.S)}


SAMPLES = samples_in(LAYOUTS)
COMMANDS = samples_in(LAYOUTS.partition("<!-- begin commands -->")[2].partition("<!-- end commands -->")[0])
ERRORS = {int(value): name for value, name in re.findall(r"^\| (\d+) \| ([A-Z_]+) \| (?:yes|no|before)", MANUAL, re.M)}


def template_of(frame):
    return struct.unpack_from("<H", frame, 8)[0]


def error_of(frame):
    """Returns the name of a SessionReject's error, and None for any other message."""
    reject = SAMPLES["SessionReject"]
    return ERRORS[reject.read(frame, "sessionError")] if template_of(frame) == reject.template else None


def logon_frame(challenge, keys, cancel_on_disconnect=False, counts_requests=False):
    now, key = struct.pack("<q", time.time_ns()), keys["apiKey"].encode()
    body = (SAMPLES["Logon"].frame[4:14] + now + struct.pack("<8xBxB5x", cancel_on_disconnect, counts_requests) +
            hmac.digest(keys["apiSecret"].encode(), challenge[30:62] + now, "sha256") + bytes([len(key)]) + key)
    return struct.pack(">I", 4 + len(body)) + body


class BinaryClient:
    """Connects and logs on. `logon_error` is None if the exchange has accepted the key."""

    def __init__(self, address, keys, cancel_on_disconnect=False):
        host, port = address.split(":")
        self.socket = socket.create_connection((host, int(port)), TIMEOUT_S)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.stream = self.socket.makefile("rb")
        self.socket.sendall(logon_frame(self.receive(), keys, cancel_on_disconnect))
        self.logon_error = error_of(self.receive())

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stream.close()
        self.socket.close()

    def keep_alive(self):
        """Sends heartbeats until the connection ends."""
        def beat():
            with contextlib.suppress(OSError):
                while True:
                    self.socket.sendall(SAMPLES["Heartbeat"].encode(echo=0))
                    time.sleep(1)

        threading.Thread(target=beat, daemon=True).start()

    def receive(self):
        """Returns the next frame, or None once the exchange has closed the connection."""
        length = self.stream.read(4)
        return length + self.stream.read(int.from_bytes(length, "big") - 4) if length else None

    def ask(self, frame, last=None):
        """Returns the frames up to a SessionReject, or to the message named `last`; default: the first with the request's id."""
        self.socket.sendall(frame)
        frames = [self.receive()]
        while not error_of(frames[-1]) and not (template_of(frames[-1]) == SAMPLES[last].template if last else frame[REQUEST_ID] in frames[-1]):
            frames.append(self.receive())
        return frames

    def until_closed(self):
        return list(iter(self.receive, None))


def fill_log(address, keys, kib, symbol=1):
    """Sends orders that do not compress, and that the engine rejects. The node needs `overhead_per_second = 0`."""
    with BinaryClient(address, keys) as client:
        for _ in range(kib // 8):
            orders = [COMMANDS["NewOrder"].encode(symbol=symbol, **{name: int.from_bytes(os.urandom(8)) for name in ("price", "quantity", "quoteQuantity")})
                      for _ in range(200)]
            client.socket.sendall(b"".join(orders[:-1]))
            client.ask(orders[-1])
