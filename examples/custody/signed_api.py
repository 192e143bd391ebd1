"""Sends signed requests to an exchange, a node, an edge or a Coordinator, and follows redirects to the leader."""

import contextlib
import hmac
import http.client
import json
import threading
import time
import urllib.parse
from typing import Any

MAX_REDIRECTS = 4
TIMEOUT_S = 10
TRADING_ROOTS = ("/api/", "/sapi/", "/fapi/", "/dev/")


class Rejected(Exception):
    """The exchange rejected the request, and changed nothing."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(f"code {code}: {message}")
        self.code = code


class Unavailable(Exception):
    """The request may or may not have been executed. Repeat it after `pause_s`."""

    def __init__(self, message: str, pause_s: float = 0.2) -> None:
        super().__init__(message)
        self.pause_s = pause_s


class SignedApi:
    """Threads: any."""

    def __init__(self, url: str, key: str, secret: str) -> None:
        if not url.startswith(("http://", "https://")):
            raise ValueError(f"'{url}' must start with http:// or https://")
        self.url = url.rstrip("/")
        self.key = key
        self.secret = secret.encode()
        # The newest point of the exchange's log that a response has named. None: do not ask for points.
        self.point: str | None = None
        self.claimant = 0  # of a connector that vouches for the unused deposit addresses
        self._timeline: str | None = None
        self._lock = threading.Lock()

    def call(self, method: str, path: str, **parameters: object) -> Any:
        """Returns the response's JSON, or raises Rejected or Unavailable."""
        if not path.startswith(TRADING_ROOTS):
            parameters["signedRoute"] = f"{method} {path}"  # so that nobody can send a claim again as a release
        query = urllib.parse.urlencode(parameters | {"timestamp": time.time_ns() // 1000})
        signature = hmac.new(self.secret, query.encode(), "sha256").hexdigest()
        try:
            response, body = self.send(method, f"{path}?{query}&signature={signature}")
            self._keep_point(response)
            if response.status in (418, 429):
                raise Unavailable("the rate limit is reached", float(response.getheader("Retry-After", "60")))
            if response.status == 200:
                return json.loads(body)
            if 400 <= response.status < 500:
                error = json.loads(body)
                raise Rejected(error["code"], error["msg"])
            raise Unavailable(f"HTTP {response.status}: {body.decode()}")
        except (OSError, http.client.HTTPException, ValueError, KeyError) as problem:
            raise Unavailable(f"no usable response from {self.url}: {problem}") from problem

    def send(self, method: str, target: str) -> tuple[http.client.HTTPResponse, bytes]:
        """Sends a path and query that are already signed. A redirect cannot switch TLS off."""
        url = urllib.parse.urlsplit(self.url + target)
        headers = {"X-MBX-APIKEY": self.key}
        with self._lock:
            if self.point is not None:
                headers["X-Lockstep-Point"] = self.point or "none"
            if self.claimant and self._timeline is not None:  # the point comes from a response, and not from the wallet
                headers["X-Lockstep-Watching"] = str(self.claimant)
        for _ in range(MAX_REDIRECTS + 1):
            uses_tls = url.scheme == "https" or self.url.startswith("https:")
            connect = http.client.HTTPSConnection if uses_tls else http.client.HTTPConnection
            with contextlib.closing(connect(url.netloc, timeout=TIMEOUT_S)) as connection:
                connection.request(method, f"{url.path}?{url.query}", headers=headers)
                response = connection.getresponse()
                body = response.read()
            if response.status != 307:
                break
            url = urllib.parse.urlsplit(response.getheader("Location", ""))
        return response, body

    def _keep_point(self, response: http.client.HTTPResponse) -> None:
        """Parallel responses arrive in any order. Within one timeline, the later point has the greater text."""
        if point := response.getheader("X-Lockstep-Point"):
            with self._lock:
                timeline = response.getheader("X-Lockstep-Timeline")
                self.point = max(self.point or "", point) if timeline == self._timeline else point
                self._timeline = timeline
