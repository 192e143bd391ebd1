"""Tactics that take time and log: the greedy customer and the crowd repeat calls as fast as they can."""

from collections.abc import Callable

from greedy.connections import BinanceFix, Binary, BinaryOverHttp, Call, CancellingBinary, Fix, FixMarket, Http, Key, SpotWebSocket, UserStream, binary_call
from greedy.flood import Line
from greedy.market import bid, cancel
from greedy.run import Run

ORDER_PORTS = (Http, SpotWebSocket, Binary, BinaryOverHttp, Fix, BinanceFix)


def any_sub_account(run: Run) -> Key:
    return run.choices.choice(run.users.greedy[1:])


def any_pauper(run: Run) -> Key:
    return run.choices.choice(run.choices.choice(run.users.crowd))


def send_refused_commands(run: Run) -> None:
    run.flood([Line(port, key, [bid(port, btc=100), cancel(port, 1)]) for port in ORDER_PORTS for key in (any_sub_account(run), any_pauper(run))], is_useless=True)


def ask_questions(run: Run) -> None:
    questions = ((Binary, binary_call("Query", kind=4)), (Binary, binary_call("Query", kind=3)), (Fix, Call("1", {112: "{}"})), (Fix, Call("AF", {584: "{}", 585: 7})))
    run.flood([Line(port, key, [call]) for port, call in questions for key in (any_sub_account(run), any_pauper(run))], is_useless=True)


def place_orders(run: Run) -> None:
    run.flood([Line(port, any_sub_account(run), [bid(port, rests=False)]) for port in ORDER_PORTS])


def move_funds(run: Run) -> None:
    """Each of these commands changes a balance, and none is an order."""
    run.flood([Line(Binary, any_sub_account(run), [binary_call("ChangeHolding", change=12, value=1)]) for _ in range(3)])


def log_on_and_leave(run: Run) -> None:
    run.flood([Line(port, key, []) for port in (CancellingBinary, Fix, BinanceFix, FixMarket, UserStream) for key in (any_sub_account(run), any_pauper(run))])


def send_every_call(run: Run) -> None:
    run.flood([Line(port, key, calls) for port, calls in run.calls.items() for key in (run.users.greedy[0], any_pauper(run))])


def repeat_one_call(run: Run) -> None:
    lines = [Line(port, run.users.greedy[0], [run.choices.choice(calls)]) for port, calls in run.calls.items()]
    print("  " + ", ".join(line.calls[0].name for line in lines))
    run.flood(lines)


FLOODS: list[Callable[[Run], None]] = [send_refused_commands, ask_questions, log_on_and_leave, move_funds, place_orders, send_every_call, repeat_one_call]
