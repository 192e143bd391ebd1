"""Sends signed and public REST requests of one account, as simply as possible."""

import hashlib
import hmac
import time
import urllib.parse

import requests
from requests.adapters import HTTPAdapter


def now_ms():
    """Returns a later millisecond than any earlier call, because the exchange deduplicates requests with identical bytes."""
    called = time.time_ns() // 1_000_000
    while (now := time.time_ns() // 1_000_000) == called:
        time.sleep(0.0002)
    return now


def text_of(value):
    return str(value).lower() if isinstance(value, bool) else str(value)


class SourceAddressAdapter(HTTPAdapter):
    def __init__(self, source):
        self.source = source
        super().__init__()

    def init_poolmanager(self, *arguments, **more):
        super().init_poolmanager(*arguments, source_address=(self.source, 0), **more)


class Rest:
    """`source` is the local address to send requests from. `ca` is a certificate file, and turns on TLS."""

    def __init__(self, address, keys, source=None, ca=None):
        self.ca = ca
        self.address = address
        self.key = keys["apiKey"]
        self.secret = keys["apiSecret"]
        self.session = requests.Session()
        self.session.trust_env = False  # loopback needs no proxy, and looking for one slows every request
        if source:
            self.session.mount("http://", SourceAddressAdapter(source))

    def sign(self, text):
        return hmac.new(self.secret.encode(), text.encode(), hashlib.sha256).hexdigest()

    def signed_text(self, **parameters):
        text = urllib.parse.urlencode({name: text_of(value) for name, value in ({"timestamp": now_ms()} | parameters).items()})
        return f"{text}&signature={self.sign(text)}"

    def call(self, method, path, parameters, signed=False):
        text = urllib.parse.urlencode({name: text_of(value) for name, value in parameters.items()})
        if signed:
            text += f"&signature={self.sign(text)}"
        url = f"{'https' if self.ca else 'http'}://{self.address}{path}" + (f"?{text}" if text else "")
        return self.session.request(method, url, headers={"X-MBX-APIKEY": self.key}, timeout=20, verify=self.ca)

    def signed(self, method, path, **parameters):
        response = self.call(method, path, {"timestamp": now_ms()} | parameters, signed=True)
        assert response.status_code == 200, response.text
        return response.json()
