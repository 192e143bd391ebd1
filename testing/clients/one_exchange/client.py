"""One account's requests over REST and the WebSocket API, at an edge or at an exchange."""

import collections
import contextlib
import json
from dataclasses import dataclass
from decimal import Decimal

import requests
from local_processes import wait_until
from rest import Rest, now_ms
from websockets.exceptions import WebSocketException
from websockets.sync.client import connect

UNKNOWN_CODES = (-1006, -1007)
SOCKET_ERRORS = (OSError, WebSocketException)
TIMEOUT_S = 20

Balance = collections.namedtuple("Balance", "free locked")


def balances_of(rows, fields=("asset", "free", "locked")):
    asset, free, locked = fields
    return {row[asset]: Balance(Decimal(row[free]), Decimal(row[locked])) for row in rows}


def without_zeros(balances):
    return {asset: balance for asset, balance in balances.items() if any(balance)}


@dataclass
class Response:
    """`status` is None if the connection ended first. `body` is the result or the error."""

    status: int | None
    body: object

    @property
    def ok(self):
        return self.status == 200

    @property
    def is_unknown(self):
        return self.status is None or (self.status >= 500 and self.body["code"] in UNKNOWN_CODES)


class Client:
    """Threads may share a client: each request on the WebSocket API takes an idle connection, or opens one."""

    def __init__(self, address, keys):
        self.address, self.keys = address, keys
        self._rest = Rest(address, keys)
        self._idle = collections.deque()
        self._sockets = contextlib.ExitStack()

    def close(self):
        self._rest.session.close()
        self._sockets.close()

    def rest(self, route, on_signed=None, **parameters):
        """`route` is "METHOD /path". `on_signed` gets the signature before the request leaves."""
        method, path = route.split()
        text = self._rest.signed_text(**parameters)
        if on_signed:
            on_signed(text.rpartition("=")[2])
        try:
            response = self._rest.session.request(method, f"http://{self.address}{path}?{text}", headers={"X-MBX-APIKEY": self._rest.key}, timeout=TIMEOUT_S)
        except requests.RequestException as error:
            return Response(None, repr(error))
        return Response(response.status_code, response.json())

    def read(self, route, **parameters):
        """Repeats a query while the server is unavailable."""
        def attempt():
            response = self.rest(route, **parameters)
            return response if response.status not in (None, 503) and (response.ok or response.body["code"] != -1021) else None

        return wait_until(attempt, f"{route} at {self.address}", 60)

    def connect(self):
        return connect(f"ws://{self.address}/ws-api/v3", proxy=None, compression=None, max_queue=None, close_timeout=1)

    def frame(self, method, request_id, **parameters):
        parameters |= {"apiKey": self._rest.key, "timestamp": now_ms()}
        signature = self._rest.sign("&".join(f"{name}={value}" for name, value in sorted(parameters.items())))
        return json.dumps({"id": request_id, "method": method, "params": parameters | {"signature": signature}})

    def _take_socket(self):
        try:
            while (socket := self._idle.pop()).close_code is not None:
                socket.close()
            return socket
        except IndexError:
            return self._sockets.enter_context(self.connect())

    def socket(self, method, request_id=1, **parameters):
        try:
            socket = self._take_socket()
        except SOCKET_ERRORS as error:
            return Response(503, {"code": -1001, "msg": f"The request was not sent: {error!r}"})
        try:
            socket.send(self.frame(method, request_id, **parameters))
            response = json.loads(socket.recv(TIMEOUT_S))
        except SOCKET_ERRORS as error:
            socket.close()
            return Response(None, repr(error))
        assert response["id"] == request_id, response
        self._idle.append(socket)
        return Response(response["status"], response["result"] if "result" in response else response["error"])

    def balances(self):
        response = self.read("GET /api/v3/account")
        assert response.ok, response
        return without_zeros(balances_of(response.body["balances"]))

    def open_orders(self):
        response = self.read("GET /api/v3/openOrders")
        assert response.ok, response
        return response.body
