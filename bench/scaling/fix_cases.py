"""The FIX messages of both dialects, on both ports. Each function is one round."""

import contextlib
from collections.abc import Iterator
from typing import Any

from case_runner import FIX_MESSAGES, CaseRunner
from fix_client import FixClient, limit_order, timestamp, unique_name
from sized_venue import BUY, SELL

ETH = {55: "ETHUSDT"}  # the account has no other orders there
REFUSALS = ("3", "9", "j", "Y", "XAR")


class MeteredSession:
    def __init__(self, run: CaseRunner, client: FixClient) -> None:
        self.run, self.client = run, client

    def case_of(self, message_type: str) -> str:
        return FIX_MESSAGES["Binance FIX" if self.client.binance else "FIX", message_type]

    def send(self, message_type: str, fields: Any, last: dict[int, Any] | None = None, variant: str = "") -> None:
        """Reads up to the response that has the fields `last`. Without them, a TestRequest follows and is measured too."""
        def exchange() -> bytes:
            self.client.send(message_type, fields)
            responses = [self.client.next()] if last else self.client.sync()
            while last and not is_refusal(responses[-1]) and any(responses[-1].get(tag) != str(value) for tag, value in last.items()):
                responses.append(self.client.next())
            if any(map(is_refusal, responses)):
                raise RuntimeError(f"{self.case_of(message_type)} was refused: {responses[-3:]}")
            return b"".join(response.raw for response in responses)

        self.run.measure(self.case_of(message_type) + variant, exchange)


def is_refusal(message: dict[int, str]) -> bool:
    return message[35] in REFUSALS or message.get(39) == "8" or 25016 in message


@contextlib.contextmanager
def fix_session(run: CaseRunner, who: str = "maker", binance: bool = False, market: bool = False) -> Iterator[MeteredSession]:
    with FixClient(run.venue.fix_market if market else run.venue.fix, run.venue.keys[who], None if binance else "scaling", binance=binance) as client:
        session, variant = MeteredSession(run, client), ", market data" * market
        run.measure(session.case_of("A") + variant, lambda: client.logon({141: "Y"}).raw)
        yield session
        run.measure(session.case_of("5") + variant, lambda: b"".join(message.raw for message in client.logout()))


def common_messages(session: MeteredSession) -> None:
    session.send("0", {})
    session.send("1", {112: "test"}, {112: "test"})
    session.send("3", {45: 1})
    session.send("q", {11: unique_name(), 530: 1} | ETH, {35: "r"})


def standard_orders(run: CaseRunner) -> None:
    first, second = unique_name(), unique_name()
    with fix_session(run) as session:
        session.send("D", limit_order(first, SELL, "0.01", 70_000), {150: 0})
        session.send("2", {7: 1, 16: 0}, {35: 8, 43: "Y"})
        session.send("H", {11: first, 55: "BTCUSDT", 54: SELL}, {150: "I"})
        session.send("G", limit_order(second, SELL, "0.01", 70_001) | {41: first}, {150: 5})
        session.send("F", {11: unique_name(), 41: second, 55: "BTCUSDT", 54: SELL, 60: timestamp()}, {150: 4})
        session.send("D", limit_order(first, SELL, "0.01", 7000) | ETH, {150: 0}, ", an empty book")
        session.send("AF", {584: "all", 585: 1} | ETH, {912: "Y"})
        session.send("4", {123: "Y", 36: session.client.next_out + 1})
        session.send("j", {372: "8", 380: 0})
        common_messages(session)


def binance_orders(run: CaseRunner) -> None:
    def order(name: str, side: int = SELL, price: int = 70_000) -> dict[int, Any]:
        return limit_order(name, side, "0.01", price) | {60: None}

    with fix_session(run, binance=True) as session:
        session.send("D", order("first"), {150: 0})
        session.send("XAK", {11: "second", 41: "first", 55: "BTCUSDT", 38: "0.005"}, {150: 5})
        session.send("XCN", order("third") | {25033: 1, 41: "second"}, {150: 0})
        session.send("F", {11: "end", 41: "third", 55: "BTCUSDT"}, {150: 4})
        session.send("E", [(73, 2), *(order("working", BUY, 1000) | ETH).items(), *(order("pending", SELL, 7000) | ETH).items(),
                           (25010, 1), (25011, 3), (25012, 0), (25013, 1), (1385, 2), (25014, "list")], {35: 8, 11: "pending"})
        session.send("XLQ", {6136: "limits"}, {35: "XLR"})
        common_messages(session)


def market_data(run: CaseRunner) -> None:
    for binance, deepest in ((False, 0), (True, 5000)):
        for depth in (10, deepest):
            with fix_session(run, binance=binance, market=True) as session:
                session.send("V", [(262, "book"), (263, 1), (264, depth), (267, 2), (269, 0), (269, 1), (146, 1), (55, "BTCUSDT")], {35: "W"}, f", depth {depth}")
                session.send("x", {320: "all", 559: 4}, {35: "y"})
                if not binance:
                    session.send("e", {324: "status", 55: "BTCUSDT", 263: 0}, {35: "f"})


ROUNDS = (standard_orders, binance_orders, market_data)
