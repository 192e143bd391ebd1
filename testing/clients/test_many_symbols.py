"""An exchange with thousands of symbols serves a crowd, keeps its cached lists current, and restarts."""

import collections.abc
import contextlib
import http.client
import json
import pathlib
import resource
import socket
import subprocess
import typing

import pytest
from binary_client import SAMPLES, BinaryClient, template_of
from curl import Curl
from exchange import LOCKSTEP, Exchange, wait_until
from local_processes import TIMEOUT_S
from websockets.sync.client import connect

NAMES = [f"S{number}USDT" for number in range(4_000)]
INFO = "/api/v3/exchangeInfo"


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> collections.abc.Iterator[Exchange]:
    """Runs with the smallest event ring, so that intake has to wait for the readers."""
    settings = tmp_path_factory.mktemp("settings") / "exchange.toml"
    settings.write_text("[engine]\nmax_symbols = 4096\n[rings]\nevents_mib = 1\n")
    running = Exchange("--config", str(settings))
    try:
        with BinaryClient(running.binary_address, running.keys["admin"]) as admin:
            frames = [SAMPLES["CreateSymbol"].encode(symbol=number, name=int.from_bytes(name.encode(), "little")) for number, name in enumerate(NAMES, 100)]
            frames.reverse()  # the lists are sorted by id, not by age
            for first in range(0, len(frames), 100):
                admin.socket.sendall(b"".join(frames[first:first + 100]))
                for _ in range(100):
                    while (template := template_of(admin.receive())) == SAMPLES["Heartbeat"].template:
                        pass
                    assert template == SAMPLES["SymbolDefinition"].template
        yield running
    finally:
        assert running.stop() == 0


def request(exchange: Exchange, target: str, source: int = 1) -> http.client.HTTPConnection:
    connection = http.client.HTTPConnection(exchange.address, timeout=TIMEOUT_S, source_address=(f"127.0.0.{source}", 0))
    connection.request("GET", target)
    return connection


def read(exchange: Exchange, target: str) -> typing.Any:
    with contextlib.closing(request(exchange, target)) as connection:
        return json.load(connection.getresponse())


def names_in(rows: list[dict[str, typing.Any]]) -> list[str]:
    return [row["symbol"] for row in rows][-len(NAMES):]


def place_order(exchange: Exchange) -> None:
    placed = Curl(exchange.address, exchange.keys["maker"]).signed(
        "POST", "/api/v3/order", symbol="ETHUSDT", side="BUY", type="LIMIT", timeInForce="GTC", quantity="1", price="1000")
    assert placed.status == 200, placed.body


def test_a_crowd_shares_one_list(exchange: Exchange) -> None:
    """Copies for all bots would exceed the limit on unsent responses, and some bots would lose theirs."""
    bots = [request(exchange, INFO, source) for source in range(2, 102)]
    place_order(exchange)
    responses = [bot.getresponse() for bot in bots]
    sizes = [0] * len(bots)
    while not all(response.isclosed() for response in responses):
        sizes = [size + len(response.read(1 << 20)) for size, response in zip(sizes, responses, strict=True)]
    assert sizes == [int(response.headers["Content-Length"]) for response in responses]
    assert min(sizes) > 1_000 * len(NAMES)


def test_every_list_follows_a_change(exchange: Exchange) -> None:
    halted = f"{INFO}?symbolStatus=HALT"
    assert read(exchange, halted)["symbols"] == []
    assert read(exchange, f"{INFO}?symbol=S7USDT")["symbols"][0]["status"] == "TRADING"
    subprocess.run([LOCKSTEP, "admin", "--http", exchange.address, "--keys", str(exchange.data / "dev-keys.json"), "halt", "--symbol", "S7USDT"], check=True)
    one, = read(exchange, f"{INFO}?symbol=S7USDT")["symbols"]
    assert read(exchange, halted)["symbols"] == [one]
    assert read(exchange, f"{halted}&showPermissionSets=false")["symbols"] == [one | {"permissionSets": []}]
    listed = read(exchange, INFO)["symbols"]
    assert one in listed and names_in(listed) == NAMES
    with connect(f"ws://{exchange.address}/ws-api/v3", max_size=None) as api:
        api.send(json.dumps({"id": 1, "method": "exchangeInfo"}))
        assert json.loads(api.recv(TIMEOUT_S))["result"]["symbols"] == listed


def test_clients_cannot_take_the_last_descriptors(exchange: Exchange) -> None:
    pid = exchange.process.pid
    host, port = exchange.address.split(":")
    usual = resource.prlimit(pid, resource.RLIMIT_NOFILE)
    descriptors = pathlib.Path(f"/proc/{pid}/fd")
    limit = 2 * len(list(descriptors.iterdir())) + 100
    with contextlib.ExitStack() as stack:
        operator = stack.enter_context(contextlib.closing(request(exchange, "/healthz")))
        operator.getresponse().read()
        resource.prlimit(pid, resource.RLIMIT_NOFILE, (limit, usual[1]))
        stack.callback(resource.prlimit, pid, resource.RLIMIT_NOFILE, usual)
        for _ in range(limit):
            stack.enter_context(socket.create_connection((host, int(port))))

        def has_paused() -> bool:
            operator.request("GET", "/metrics")
            lines = operator.getresponse().read().decode().splitlines()
            return any(float(line.split()[-1]) > 0 for line in lines if line.startswith("lockstep_") and "accept_pauses" in line)

        wait_until(has_paused)
        assert len(list(descriptors.iterdir())) < limit - 10
    place_order(exchange)


def test_a_restart_lists_all_symbols(exchange: Exchange) -> None:
    exchange.process.kill()
    exchange.process.wait()
    exchange.start()
    assert names_in(read(exchange, "/api/v3/ticker/price")) == NAMES
    assert names_in(read(exchange, INFO)["symbols"]) == NAMES
    place_order(exchange)
