"""An order at the fill limit, on each port."""

import time

from binary_client import SAMPLES, BinaryClient, template_of
from case_runner import CaseRunner
from fix_cases import fix_session
from fix_client import limit_order, unique_name
from local_processes import TIMEOUT_S
from session_cases import over_websockets
from sized_venue import BUY, PRICE, SELL, SPOT, call_method, command, new_order

FILLS = 10_000
VARIANT = ", 10,000 fills"
QUANTITY, LOTS, LIMIT = 2, 20 * FILLS, PRICE + 10
ROUTE, SWEEP = f"POST /api/v3/order{VARIANT}", {"symbol": "BTCUSDT", "side": "BUY", "type": "MARKET", "quantity": QUANTITY}


def quote(run: CaseRunner) -> None:
    run.venue.flood("maker", (new_order(SPOT, SELL, 100 * PRICE + index % 1000, f"sweep{index}") for index in range(FILLS)))
    time.sleep(0.5)  # history writes these orders


def sweep_by_route(run: CaseRunner) -> None:
    order = run.call(ROUTE, "taker", **SWEEP)
    if len(order["fills"]) != FILLS:
        raise RuntimeError(f"the order had {len(order['fills'])} fills")


def sweep_by_command(client: BinaryClient) -> bytes:
    client.socket.sendall(command("NewOrder", "", symbol=SPOT, side=BUY, price=100 * LIMIT, quantity=LOTS))
    reports = (frame for frame in iter(client.receive, None) if template_of(frame) == SAMPLES["ExecutionReport"].template)
    return b"".join(next(reports) for _ in range(1 + FILLS))


def sweep_with_listener(run: CaseRunner) -> None:
    """The maker has a user data stream, which gets its reports in turns."""
    def sweep() -> bytes:
        with run.venue.websocket("/ws-api/v3") as listener:
            call_method(listener, "userDataStream.subscribe.signature", run.venue.signed("maker", {}))
            response = run.sender(ROUTE, "taker", SWEEP)()
            reports = (event for event in iter(lambda: listener.recv(TIMEOUT_S, decode=False), None) if b"executionReport" in event)
            return response + b"".join(next(reports) for _ in range(FILLS))

    run.measure(f"{ROUTE}, streamed", sweep)
    run.probe_if_long(f"{ROUTE}, streamed", sweep, lambda: quote(run))


def sweeps(run: CaseRunner) -> None:
    venue = run.venue
    quote(run)
    sweep_by_route(run)
    quote(run)
    sweep_with_listener(run)
    quote(run)
    with over_websockets(run):
        sweep_by_route(run)
    quote(run)
    with BinaryClient(venue.sbe, venue.keys["taker"]) as client:
        run.measure(f"NewOrder{VARIANT}", lambda: sweep_by_command(client))
    quote(run)
    with fix_session(run, "taker") as session:
        session.send("D", limit_order(unique_name(), BUY, QUANTITY, LIMIT), {39: 2}, VARIANT)
