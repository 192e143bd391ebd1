"""A small blocking FIX 4.4 client that shows a test every message, and lets it send invalid ones.

Fields are a dict from tag to value, or a list of (tag, value) pairs where tags repeat. A value of None omits the field."""

import base64
import datetime
import hmac
import secrets
import socket
import ssl
import sys
import time

SOH = "\x01"
TIMEOUT_S = 60  # long enough for a busy machine
TRAILER_BYTES = len("10=000\x01")


def timestamp(offset_s=0):
    moment = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=offset_s)
    return moment.strftime("%Y%m%d-%H:%M:%S.%f")[:-3]


def logon_timestamp():
    """Waits for a new millisecond. A port without TLS accepts each signature once, and two Logons may differ only in their SendingTime."""
    time.sleep(0.001)
    return timestamp()


def unique_name():
    """Returns a SenderCompID or ClOrdID that is valid in both dialects."""
    return secrets.token_hex(4)


def pairs_of(fields):
    return [(tag, value) for tag, value in (fields.items() if isinstance(fields, dict) else fields) if value is not None]


def frame(fields):
    """Adds BeginString, BodyLength and CheckSum."""
    body = "".join(f"{tag}={value}{SOH}" for tag, value in pairs_of(fields))
    data = f"8=FIX.4.4{SOH}9={len(body)}{SOH}{body}".encode("latin-1")
    return data + b"10=%03d\x01" % (sum(data) % 256)


def logon_signature(keys, sender, target, number, sending_time):
    """`keys` has either an apiSecret or an Ed25519 privateKey."""
    payload = SOH.join(map(str, ("A", sender, target, number, sending_time))).encode("latin-1")
    signature = keys["privateKey"].sign(payload) if "privateKey" in keys else hmac.digest(keys["apiSecret"].encode(), payload, "sha256")
    return base64.b64encode(signature).decode()


def limit_order(client_id, side, quantity, price, symbol="BTCUSDT"):
    """Returns the body of a NewOrderSingle in the standard dialect. `side` is 1 (buy) or 2 (sell)."""
    return {11: client_id, 55: symbol, 54: side, 60: timestamp(), 38: quantity, 40: 2, 44: price, 59: 1}


class Message(dict):
    """Maps each tag to its first value, as text. `fields` has all pairs in order, and `raw` the bytes."""

    def __init__(self, raw):
        self.raw = raw
        super().__init__(reversed(self.fields))
        self.type = self[35]
        self.number = int(self[34])

    @property
    def fields(self):
        # Computed on demand, with shared values, because a soak test keeps several hundred thousand messages.
        return [(int(tag), sys.intern(value)) for tag, _, value in (field.partition("=") for field in self.raw.decode("latin-1").split(SOH)[:-1])]

    def __repr__(self):
        return self.raw.decode("latin-1").replace(SOH, "|")

    def all(self, tag):
        return [value for other, value in self.fields if other == tag]

    def group(self, count_tag):
        """Returns the entries of a repeating group as dicts. The last entry also has the fields that follow the group."""
        if self.get(count_tag, "0") == "0":
            return []
        rest = self.fields[self.fields.index((count_tag, self[count_tag])) + 1:-1]
        entries = []
        for tag, value in rest:
            if tag == rest[0][0]:
                entries.append({})
            entries[-1].setdefault(tag, value)
        assert len(entries) == int(self[count_tag]), self
        return entries

    def check(self, message_type, fields=None):
        """Asserts the type and the given fields, and returns the message. A value of None asserts that the field is absent."""
        wanted = {tag: None if value is None else str(value) for tag, value in ({35: message_type} | (fields or {})).items()}
        assert {tag: self.get(tag) for tag in wanted} == wanted, f"expected {wanted}, received {self}"
        return self


class FixClient:
    """Connects at once. `ca` is a certificate file, and turns on TLS. `binance` selects Binance's dialect.
    `next_out` is the next MsgSeqNum to send. `received` has all messages so far; the client does not check their numbers."""

    def __init__(self, address, keys, sender=None, target=None, binance=False, ca=None, newest_tls=ssl.TLSVersion.TLSv1_3):
        self.newest_tls = newest_tls
        self.address, self.keys, self.binance, self.ca = address, keys, binance, ca
        self.sender = sender or unique_name()
        self.target = target or ("SPOT" if binance else "LOCKSTEP")
        self.next_out = 1
        self.received = []
        self.socket = None
        self.connect()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def connect(self, address=None):
        """Opens a new connection, and keeps the sequence number."""
        self.close()
        self.address = address or self.address
        host, port = self.address.rsplit(":", 1)
        self.buffer = bytearray()
        self.socket = socket.create_connection((host, int(port)), TIMEOUT_S)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if self.ca:
            context = ssl.create_default_context(cafile=self.ca)
            context.maximum_version = self.newest_tls
            self.socket = context.wrap_socket(self.socket, server_hostname=host)

    def close(self):
        if self.socket:
            self.socket.close()

    def encode(self, message_type, fields=(), header=None):
        """`header` adds or replaces header fields. The message uses up a sequence number unless `header` has tag 34."""
        full_header = {35: message_type, 49: self.sender, 56: self.target, 34: self.next_out, 52: timestamp()} | (header or {})
        self.next_out += 34 not in (header or {})
        return frame(pairs_of(full_header) + pairs_of(fields))

    def encode_logon(self, fields=None, header=None):
        header = {49: self.sender, 56: self.target, 52: logon_timestamp()} | (header or {})
        signature = logon_signature(self.keys, header[49], header[56], header.get(34, self.next_out), header[52])
        body = {98: 0, 108: 30, 95: len(signature), 96: signature, 553: self.keys["apiKey"]} | ({141: "Y", 25035: 2} if self.binance else {})
        return self.encode("A", body | (fields or {}), header)

    def send_raw(self, data):
        self.socket.sendall(data)

    def send(self, message_type, fields=(), header=None):
        self.send_raw(self.encode(message_type, fields, header))

    def send_logon(self, fields=None, header=None):
        self.send_raw(self.encode_logon(fields, header))

    def logon(self, fields=None, header=None):
        self.send_logon(fields, header)
        return self.expect("A")

    def logout(self):
        """Returns the remaining messages, once the exchange has closed the connection."""
        self.send("5")
        return self.until_closed()

    def _take_message(self):
        head = bytes(self.buffer[:32]).split(b"\x01", 2)
        if len(head) < 3:
            return None
        assert head[0] == b"8=FIX.4.4" and head[1].startswith(b"9="), self.buffer
        size = len(head[0]) + len(head[1]) + 2 + int(head[1][2:]) + TRAILER_BYTES
        if len(self.buffer) < size:
            return None
        raw = bytes(self.buffer[:size])
        del self.buffer[:size]
        assert raw.endswith(b"\x0110=%03d\x01" % (sum(raw[:-TRAILER_BYTES]) % 256)), raw
        return Message(raw)

    def receive(self, timeout_s=TIMEOUT_S):
        """Returns the next message of any type, or None if the exchange has closed the connection. Raises TimeoutError."""
        self.socket.settimeout(timeout_s)
        while (message := self._take_message()) is None:
            try:
                data = self.socket.recv(1 << 16)
            except (ConnectionError, ssl.SSLEOFError):
                return None
            if not data:
                return None
            self.buffer += data
        self.received.append(message)
        return message

    def next(self, keep=None):
        """Returns the next message. Answers TestRequests, and skips periodic Heartbeats and gap fills, unless their type is `keep`."""
        deadline = timestamp(TIMEOUT_S)
        while timestamp() < deadline:
            message = self.receive()
            assert message is not None, f"the exchange closed the connection after {self.received[-3:]}"
            is_routine = message.type == "1" or (message.type == "0" and 112 not in message) or message.get(123) == "Y"
            if message.type == keep or not is_routine:
                return message
            if message.type == "1":
                self.send("0", {112: message[112]})
        raise TimeoutError(f"only routine messages arrived: {self.received[-3:]}")

    def expect(self, message_type, fields=None):
        return self.next(keep=message_type).check(message_type, fields)

    def sync(self):
        """Sends a TestRequest, and returns what `next` yields before the response."""
        token = unique_name()
        self.send("1", {112: token})
        messages = []
        while (message := self.next()).get(112) != token:
            messages.append(message)
        return messages

    def until_closed(self):
        """Returns all messages up to the end of the connection."""
        messages = list(iter(self.receive, None))
        self.close()
        return messages
