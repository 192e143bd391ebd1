"""A standalone exchange with an Auth service, filled to a chosen size."""

import contextlib
import dataclasses
import itertools
import json
import re
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from binary_client import COMMANDS, REQUEST_ID, SAMPLES, BinaryClient, error_of, template_of
from local_processes import TIMEOUT_S, Process, fetch, free_ports, wait_until
from rest import Rest, text_of
from websockets.sync.client import ClientConnection, connect

UNIT = 10**8
BUY, SELL = 1, 2
SPOT, CONTRACT = 1, 3  # the ids of BTCUSDT and BTCUSDT.P
PRICE = 60_000
FEEDS = (901, 902, 903)
FIRST_ACCOUNT = 10**10  # above the ids of the Auth service
PASSWORD = "correct horse battery"
WINDOW = 500  # commands in flight during a fill
Settings = dict[str, int | str]  # by "section.name"


@dataclasses.dataclass(frozen=True)
class Size:
    symbols: int
    contracts: int  # among the symbols
    assets: int
    accounts: int
    open_orders: int
    trades: int

    def times(self, factor: int) -> Size:
        return Size(*(factor * count for count in dataclasses.astuple(self)))


def command(message: str, /, *texts: str, **fields: int | bytes) -> bytes:
    """Encodes the manual's sample with other fields. `texts` replace all its strings."""
    frame = COMMANDS[message].encode(**{name: int.from_bytes(value, "little") if isinstance(value, bytes) else value for name, value in fields.items()})
    body = frame[4:14 + int.from_bytes(frame[6:8], "little")] + b"".join(bytes([len(text)]) + text.encode() for text in texts)
    return (4 + len(body)).to_bytes(4, "big") + body


def new_order(symbol: int, side: int, price: int, client_id: str = "") -> bytes:
    return command("NewOrder", client_id, symbol=symbol, side=side, price=price, quantity=1 if symbol == CONTRACT else 20)


def exchange_frames(client: BinaryClient, frames: list[bytes], last: str | None = None) -> list[bytes]:
    """Returns the responses up to the message named `last`; default: the first about the last frame. A refusal is an error."""
    client.socket.sendall(b"".join(frames))
    responses = []
    while response := client.receive():
        responses.append(response)
        template = template_of(response)
        reason = next((SAMPLES[name].read(response, "reason") for name in ("Reject", "QueryEnd") if template == SAMPLES[name].template), None)
        if refusal := reason or error_of(response):
            raise RuntimeError(f"template {template_of(frames[-1])} was refused with reason {refusal}")
        if template == SAMPLES[last].template if last else frames[-1][REQUEST_ID] in response:
            return responses
    raise RuntimeError("the exchange closed the binary connection")


def call_method(connection: ClientConnection, method: str, parameters: object) -> bytes:
    """Returns the result as JSON, and skips events. A refusal is an error."""
    connection.send(json.dumps({"id": 1, "method": method, "params": parameters}))
    while "id" not in (response := json.loads(connection.recv(TIMEOUT_S))):
        pass
    if "result" not in response:
        raise RuntimeError(f"{method} {parameters}: {response}")
    return json.dumps(response["result"], separators=(",", ":")).encode()


class SizedVenue(contextlib.ExitStack):
    """`maker` and `taker` own the orders and the trades in equal parts. The other accounts have only a balance."""

    def __init__(self, program: str, settings: Settings) -> None:
        super().__init__()
        self.program = program
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="lockstep-scaling-")))
        self.data, self.secret = self.folder / "data", self.folder / "secret"
        first = free_ports(20)
        self.aeron_port = first + 10
        self.http, self.sbe, self.fix, self.fix_market, self.auth, self.coordinator, self.unused = (f"127.0.0.1:{first + index}" for index in range(7))
        feed = self.enter_context(socket.socket(type=socket.SOCK_DGRAM))
        feed.bind(("127.0.0.1", 0))
        self.settings: Settings = {"exchange.listen": self.http, "exchange.sbe": self.sbe, "fix.orders": self.fix, "exchange.gateway_loops": 1,
                                   "fix.market": self.fix_market, "udp_feed.address": f"127.0.0.1:{feed.getsockname()[1]}",
                                   "journal.sync": "none", "limits.weight_per_minute": 0, "limits.requests_per_5_minutes": 0, **settings}
        self.processes: dict[str, Process] = {}
        self.keys: dict[str, dict[str, str]] = {}
        self.clients: dict[tuple[str, str], Rest] = {}
        self.customers: dict[str, dict[str, str]] = {}  # the parameters with which an operator names each
        self.numbers = itertools.count(1)
        self.next_prices_at = float("inf")

    def run(self, *arguments: object) -> str:
        return subprocess.run([self.program, *map(str, arguments)], input=PASSWORD + "\n", stdout=subprocess.PIPE, text=True, check=True).stdout

    def launch(self, name: str, *arguments: object, subcommand: str = "") -> None:
        log = self.folder / f"{name}-{next(self.numbers)}.log"
        process = self.processes[name] = Process(log, self.program, subcommand or name, *arguments)
        self.callback(process.kill)
        wait_until(lambda: process.running.poll() is not None or re.search("^ready", log.read_text(), re.M), process.tail)
        if process.running.poll() is not None:
            raise RuntimeError(process.tail())

    def start_auth(self) -> None:
        store = ("--data", self.folder / "auth")
        store[1].mkdir(0o700)
        self.run("auth", "feed-secret", self.secret)
        for who, name, role in (("support", "sam", "SUPPORT"), ("operator", "olga", "ADMIN")):
            self.run("auth", *store, "user", "create", name, "--roles", role)
            key, secret = (line.split("=")[1] for line in self.run("auth", *store, "key", "create", name, "--permissions", role).split())
            self.keys[who] = {"apiKey": key, "apiSecret": secret}
        self.launch("auth", "serve", *store, "--listen", self.auth, "--feed-secret", self.secret)
        self.settings |= {"auth.service": self.auth, "auth.secret": str(self.secret)}

    def start(self) -> None:
        """With a setting of [cluster], the exchange is a cluster of one node."""
        config = self.folder / "exchange.toml"
        text = "".join(f"{name} = {json.dumps(value)}\n" for name, value in self.settings.items())
        if is_node := any(name.startswith("cluster.") for name in self.settings):
            text += (f'cluster.member = 0\ncluster.driver_directory = "{self.folder}/driver"\n'
                     f'cluster.members = [{{id = 0, host = "127.0.0.1", port = {self.aeron_port}, rest = "{self.http}", sbe = "{self.sbe}"}}]\n')
        config.write_text(text)
        self.launch("exchange", "--dev", "--dev-feeds", "--config", config, "--data", self.data, subcommand="node" if is_node else "exchange")
        wait_until(lambda: fetch(f"http://{self.http}/healthz"), self.processes["exchange"].tail)
        self.clients.clear()
        self.keys |= json.loads((self.data / "dev-keys.json").read_text())
        for feed in FEEDS:
            key = json.loads((self.data / f"feed-{feed}.json").read_text())
            self.keys[f"feed-{feed}"] = {"apiKey": key["apiKey"], "apiSecret": key["secretKey"]}
        self.await_success("taker", "GET /api/v3/openOrders", symbol="BTCUSDT")
        self.ids = {who: self.ask(who, "GET /api/v3/account")["uid"] for who in ("maker", "taker")}
        self.usdt = next(asset["assetId"] for asset in self.ask("admin", "GET /admin/v1/assets") if asset["asset"] == "USDT")

    def send(self, who: str, route: str, parameters: dict[str, Any], is_signed: bool = True) -> bytes:
        method, path = route.split()
        address = {"auth": self.auth, "coordinator": self.coordinator}.get(path.split("/")[1], self.http)
        client = (self.keys[who]["apiKey"], address)
        if client not in self.clients:
            self.clients[client] = Rest(address, self.keys[who])
        stamp = {"timestamp": time.time_ns() // 1000, "recvWindow": 60_000} if is_signed else {}
        response = self.clients[client].call(method, path, parameters | stamp, is_signed)
        if not response.ok:
            raise RuntimeError(f"{route} {parameters}: {response.status_code} {response.text}")
        return response.content

    def websocket(self, path: str) -> ClientConnection:
        return connect(f"ws://{self.http}{path}", max_size=None, max_queue=None, proxy=None)

    def signed(self, who: str, parameters: dict[str, Any]) -> dict[str, Any]:
        """Returns the parameters of a signed request to the WebSocket API."""
        stamped = parameters | {"apiKey": self.keys[who]["apiKey"], "timestamp": time.time_ns() // 1000, "recvWindow": 60_000}
        text = "&".join(f"{name}={text_of(value)}" for name, value in sorted(stamped.items()))
        return stamped | {"signature": Rest(self.http, self.keys[who]).sign(text)}

    def ask(self, who: str, route: str, /, **parameters: Any) -> Any:
        return json.loads(self.send(who, route, parameters))

    def await_success(self, who: str, route: str, /, **parameters: Any) -> None:
        refusals: list[RuntimeError] = []

        def succeeds() -> bool:
            self.post_prices()
            try:
                return bool(self.send(who, route, parameters))
            except RuntimeError as refusal:
                refusals.append(refusal)
                return False

        wait_until(succeeds, lambda: refusals[-1], 20)

    def post_prices(self) -> None:
        """Keeps the contract's index alive. No thread does that, so that it never happens during a measurement."""
        if time.monotonic() >= self.next_prices_at:
            self.next_prices_at = time.monotonic() + 0.5
            for feed in FEEDS:
                self.ask(f"feed-{feed}", "POST /fapi/v1/feedPrice", symbol="BTCUSDT", price=PRICE)

    def await_index(self) -> None:
        self.next_prices_at = 0
        self.await_success("taker", "POST /fapi/v1/order", symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="IOC", quantity="0.001", price=50_000)

    def flood(self, who: str, frames: Iterable[bytes]) -> None:
        remaining = iter(frames)
        with BinaryClient(self.sbe, self.keys[who]) as client:
            while window := list(itertools.islice(remaining, WINDOW)):
                self.post_prices()
                exchange_frames(client, window)

    def deposit(self, account: int, asset: int, amount: int) -> bytes:
        return command("Deposit", targetAccount=account, asset=asset, amount=amount * UNIT, source=77, number=next(self.numbers))

    def new_symbol(self, symbol: int, name: str, base: int = 4) -> bytes:
        return command("CreateSymbol", symbol=symbol, name=name.encode(), baseAsset=base, quoteAsset=self.usdt, filters=0)

    def open_contract(self, symbol: int, pair: str) -> None:
        self.ask("admin", "POST /admin/v1/symbol", symbol=f"{pair}.P", symbolId=symbol, baseAsset="BTC", quoteAsset="USDT", priceScale=2, quantityScale=3,
                 maxNumOrders=0, takerFee="0.0005", makerFee="0.0002")
        self.ask("admin", "PUT /admin/v1/contract", symbol=f"{pair}.P", feeds=",".join(map(str, FEEDS)), fundAccountId=FIRST_ACCOUNT - symbol, firstMark=PRICE,
                 tiers="0:50:0.01")

    def fill(self, size: Size) -> None:
        """Half of the open orders rest in BTCUSDT. The symbols after the contracts are named after their ids: S99USDT."""
        assets = range(4, size.assets + 1)
        self.symbols = range(CONTRACT + size.contracts, size.symbols + 1)
        self.flood("admin", (command("CreateAsset", asset=asset, name=f"A{asset}".encode()) for asset in assets))
        self.flood("admin", (self.deposit(account, asset, 10**9) for account in self.ids.values() for asset in range(1, size.assets + 1)))
        for index in range(size.contracts):
            self.open_contract(CONTRACT + index, f"C{index}USDT" if index else "BTCUSDT")
            self.next_prices_at = 0
        self.flood("admin", [command("SetSymbolRules", symbol=SPOT, filters=0),
                             *(self.new_symbol(symbol, f"S{symbol}USDT", assets[symbol % len(assets)]) for symbol in self.symbols)])
        accounts = range(FIRST_ACCOUNT, FIRST_ACCOUNT + size.accounts)
        self.flood("admin", (command("CreateAccount", newAccount=account) for account in accounts))
        self.flood("admin", (self.deposit(account, self.usdt, 1000) for account in accounts))
        for who in self.ids:
            self.flood(who, (new_order(SPOT if index % 2 else self.symbols[index // 2 % len(self.symbols)], BUY, 3_000_000 + index)
                             for index in range(size.open_orders // 2)))
        self.trade(SPOT, size.trades // 2)
        if size.contracts:
            for who in self.ids:
                self.ask(who, "POST /sapi/v1/futures/transfer", asset="USDT", amount=10**8, type=1)
            self.await_index()
            self.trade(CONTRACT, size.trades // 2)
            self.flood("taker", (new_order(CONTRACT, BUY, 3_000_000 + index) for index in range(size.open_orders // 200)))

    def trade(self, symbol: int, count: int) -> None:
        for done in range(0, count, 2 * WINDOW):
            for who, side in (("maker", SELL), ("taker", BUY)):
                self.flood(who, (new_order(symbol, side, 100 * PRICE) for _ in range(min(2 * WINDOW, count - done))))
