"""Plays one of QuickFIX's session scripts against the order port.

A line is iCONNECT, iDISCONNECT, eDISCONNECT, I (send) or E (expect), perhaps with a connection's number. The scripts expect an acceptor that echoes
orders. Their symbols are unknown here, so an expected order stands for its one refusal."""

import contextlib
import re

from fix_client import SOH, logon_signature, logon_timestamp, timestamp, unique_name

LINE = re.compile(r"([iIeE])(?:(\d),)?(.*)")
TIME = re.compile(r"<TIME([+-]\d+)?>")
ANY_VALUE = {9, 10, 52, 58, 122}


class ScriptPlayer:
    """`heartbeat_s` replaces the script's HeartBtInt, so that a busy machine causes no unexpected Heartbeat."""

    def __init__(self, exchange, keys, heartbeat_s=None):
        self.exchange, self.keys, self.heartbeat_s = exchange, keys, heartbeat_s
        self.sender = unique_name()
        self.clients = {}

    def play(self, script):
        for line in script.splitlines():
            if not line.strip() or line.startswith("#"):
                continue
            action, connection, text = LINE.fullmatch(line).groups()
            client = self.clients.get(connection)
            if action == "I":
                with contextlib.suppress(ConnectionError):  # a script may respond to the exchange's last Logout
                    client.send_raw(self.encode(text))
            elif action == "E":
                self.check(client.receive(), text)
            elif action + text == "iCONNECT":
                self.clients[connection] = self.exchange.connect(self.keys)
            elif action + text == "iDISCONNECT":
                client.close()
            else:
                assert action + text == "eDISCONNECT" and client.until_closed() == [], client.received

    def fields_of(self, text):
        now = logon_timestamp() if f"{SOH}35=A{SOH}" in text else timestamp()
        text = TIME.sub(lambda found: timestamp(int(found[1])) if found[1] else now, text)
        names = {"TW44": self.sender, "ISLD": "LOCKSTEP"}
        pairs = (field.split("=", 1) for field in text.split(SOH) if field)
        return [(tag, str(self.heartbeat_s or value) if tag == "108" else names.get(value, value)) for tag, value in pairs]

    def encode(self, text):
        def body_length(pairs):
            return sum(len(tag) + len(value) + 2 for tag, value in pairs if tag not in ("8", "9", "10"))

        fields = self.fields_of(text)
        given = dict(fields)
        fields = [field for field in fields if field[0] != "10"]
        if given["35"] == "A" and given["49"] == self.sender:
            signature = logon_signature(self.keys, given["49"], given["56"], given["34"], given["52"])
            fields += [("95", str(len(signature))), ("96", signature), ("553", self.keys["apiKey"])]
        if "9" in given:  # it stays wrong by as many bytes as in the script, whose times have no milliseconds
            original = body_length(field.split("=", 1) for field in TIME.sub("YYYYMMDD-HH:MM:SS", text).split(SOH) if field)
            fields[fields.index(("9", given["9"]))] = ("9", str(int(given["9"]) + body_length(fields) - original))
        else:
            fields.insert(1, ("9", str(body_length(fields))))
        data = "".join(f"{tag}={value}{SOH}" for tag, value in fields).encode("latin-1")
        checksum = given.get("10", f"{sum(data) % 256:03}")
        return data + f"10={checksum}{SOH}".encode()

    def check(self, message, text):
        assert message is not None, f"the exchange closed the connection instead of sending {text}"
        wanted = {int(tag): value for tag, value in self.fields_of(text)}
        if wanted[35] == "D":
            message.check("8", {tag: wanted.get(tag) for tag in (34, 43, 11)})
        else:
            message.check(wanted[35], {tag: value for tag, value in wanted.items() if tag not in ANY_VALUE})
            assert wanted.keys() <= message.keys(), message
