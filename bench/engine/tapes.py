#!/usr/bin/env python3
"""The flows on which the engine is measured, and the tapes that they replay. standard_flow.h has the format of a tape.

    tapes.py [FLOW…]    writes the tapes into build/tapes, and prints each flow's name, tape and options for `lockstep bench engine`

x1k, u100k and NASDAQ need ../shared/data. NASDAQ is AMZN on 2012-06-21, from LOBSTER's sample files, which must not be republished.
"""

import bisect
import gzip
import itertools
import random
import struct
import subprocess
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
DATA = ROOT.parent / "shared" / "data"
HEADER = struct.Struct("<8sQQqqQ16x")
RECORD = struct.Struct("<BBHIQqq")
LIMIT, IMMEDIATE, CANCEL = 1, 2, 3
OWNERS = 1_000
MIDDLE = 10_000  # the price around which the generated flows trade


class Resting(NamedTuple):
    is_buy: bool
    symbol: int
    owner: int
    price: int


class Recorder:
    """Records commands, and matches them so that it knows which orders are still open."""

    def __init__(self) -> None:
        self.records: list[bytes] = []
        self.open: dict[int, Resting] = {}
        self.levels: dict[tuple[int, bool], dict[int, dict[int, int]]] = {}  # by symbol and side, price and order: the open lots
        self.last_id = 0

    def place(self, kind: int, order: Resting, lots: int) -> list[int]:
        """Places the order with the id `last_id`. Returns the resting orders that it has filled."""
        self.last_id += 1
        self.records.append(RECORD.pack(kind, order.is_buy, order.symbol, order.owner, self.last_id, order.price, lots))
        opposite, filled = self.levels.setdefault((order.symbol, not order.is_buy), {}), []
        while lots and opposite:
            best = min(opposite) if order.is_buy else max(opposite)
            if best > order.price if order.is_buy else best < order.price:
                break
            maker = next(iter(opposite[best]))
            traded = min(lots, opposite[best][maker])
            lots -= traded
            opposite[best][maker] -= traded
            if not opposite[best][maker]:
                self.remove(maker)
                filled.append(maker)
        if lots and kind == LIMIT:
            self.levels.setdefault((order.symbol, order.is_buy), {}).setdefault(order.price, {})[self.last_id] = lots
            self.open[self.last_id] = order
        return filled

    def remove(self, order_id: int) -> int:
        order = self.open.pop(order_id)
        levels = self.levels[order.symbol, order.is_buy]
        lots = levels[order.price].pop(order_id)
        if not levels[order.price]:
            del levels[order.price]
        return lots

    def cancel(self, order_id: int) -> int:
        """Returns the lots that were open."""
        order = self.open[order_id]
        lots = self.remove(order_id)
        self.records.append(RECORD.pack(CANCEL, order.is_buy, order.symbol, order.owner, order_id, order.price, lots))
        return lots


def quote(is_buy: bool, symbol: int, owner: int, depth: int) -> Resting:
    return Resting(is_buy, symbol, owner, MIDDLE - depth if is_buy else MIDDLE + depth)


def many_symbols(tape: Recorder, rng: random.Random) -> Iterator[None]:
    """The flow of `bench reference`. Each owner keeps 100 orders on five of 200 symbols, and the busiest symbol has a sixth of them."""
    shares = list(itertools.accumulate(1 / rank for rank in range(1, 201)))
    symbols = {owner: [bisect.bisect(shares, shares[-1] * (own * OWNERS + owner - 1) / (5 * OWNERS)) for own in range(5)] for owner in range(1, OWNERS + 1)}
    orders = {owner: [0] * 100 for owner in symbols}
    vacant = {owner: list(range(100)) for owner in symbols}
    places: dict[int, tuple[int, int]] = {}
    for owner in itertools.cycle(rng.sample(list(symbols), OWNERS)):
        for _ in range(10):
            if not vacant[owner]:
                vacant[owner].append(rng.randrange(100))
                del places[orders[owner][vacant[owner][-1]]]
                tape.cancel(orders[owner][vacant[owner][-1]])
                continue
            index, is_buy, takes = vacant[owner][-1], rng.randrange(2) == 1, rng.randrange(20) == 0
            filled = tape.place(IMMEDIATE if takes else LIMIT, quote(is_buy, symbols[owner][index % 5], owner, -50 if takes else 1 + rng.randrange(50)), 1)
            if not takes:
                orders[owner][index], places[tape.last_id] = tape.last_id, (owner, vacant[owner].pop())
            for maker, its_index in map(places.pop, filled):
                vacant[maker].append(its_index)
        yield


def makers(tape: Recorder, rng: random.Random) -> Iterator[None]:
    """Each of 50 makers keeps five bids and five asks on each of 50 symbols. One order in a hundred is a customer's, and trades."""
    quotes: dict[tuple[int, int, bool, int], int] = {}
    while True:
        owner, symbol, is_buy, rank = key = (1 + rng.randrange(50), rng.randrange(50), rng.randrange(2) == 1, rng.randrange(5))
        if rng.randrange(100) == 0:
            tape.place(IMMEDIATE, quote(is_buy, symbol, 51 + rng.randrange(900), -50), 100)
        else:
            if quotes.get(key, 0) in tape.open:
                tape.cancel(quotes[key])
            tape.place(LIMIT, quote(is_buy, symbol, owner, 1 + 10 * rank + rng.randrange(10)), 1_000)
            quotes[key] = tape.last_id
        yield


def nasdaq(tape: Recorder, rng: random.Random) -> Iterator[None]:
    """Repeats one day. The data have no owners, so each order gets a random one."""
    with gzip.open(DATA / "lobster_flow" / "AMZN_2012-06-21_flow_L5.csv.gz", "rt") as file:
        rows = [line.split(",") for line in file]
    while True:
        ours: dict[str, int] = {}
        for _, event, theirs, side, price, shares, _ in rows:
            is_buy, cents = side == "B", int(price) // 100
            if event == "A":
                tape.place(LIMIT, Resting(is_buy, 0, 1 + rng.randrange(OWNERS), cents), int(shares))
                ours[theirs] = tape.last_id
            elif event == "X":
                tape.place(IMMEDIATE, Resting(not is_buy, 0, 1 + rng.randrange(OWNERS), cents), int(shares))
            elif event in "DR" and ours.get(theirs, 0) in tape.open:
                order = tape.open[ours[theirs]]
                left = tape.cancel(ours[theirs]) - int(shares)
                if event == "R" and left > 0:  # not every engine can reduce an order
                    tape.place(LIMIT, order, left)
                    ours[theirs] = tape.last_id
            yield
        for order_id in list(tape.open):
            tape.cancel(order_id)


def generated(steps: Callable[[Recorder, random.Random], Iterator[None]], prefill: int, usual: int) -> Callable[[int | None], bytes]:
    def make(commands: int | None) -> bytes:
        tape, records = Recorder(), prefill + (commands or usual)
        for _ in steps(tape, random.Random(1)):
            if len(tape.records) >= records:
                break
        return HEADER.pack(b"PEERFLW1", records, prefill, 1, 65_535, tape.last_id) + b"".join(tape.records[:records])

    return make


def standard(name: str) -> Callable[[int | None], bytes]:
    def make(commands: int | None) -> bytes:
        whole = subprocess.run(["zstd", "-dc", DATA / "flow" / f"{name}.bin.zst"], check=True, stdout=subprocess.PIPE).stdout
        magic, records, prefill, *rest = HEADER.unpack_from(whole)
        records = prefill + commands if commands else records
        return HEADER.pack(magic, records, prefill, *rest) + whole[HEADER.size : HEADER.size + records * RECORD.size]

    return make


TAPES = {
    "x1k": standard("x1k"),
    "u100k": standard("u100k"),
    "nasdaq": generated(nasdaq, 1_000, 1_900_000),
    "symbols": generated(many_symbols, 200_000, 2_000_000),
    "makers": generated(makers, 150_000, 500_000),
}


@dataclass(frozen=True)
class Flow:
    tape: str
    options: tuple[str, ...] = ()  # a flow without options has one spot symbol, so the peer engines can run it too

    def is_available(self) -> bool:
        return self.tape in ("symbols", "makers") or DATA.is_dir()

    def file(self, commands: int | None = None) -> Path:
        """The whole tape, or its prefill and this many commands. Writes the file unless it is newer than this program."""
        path = ROOT / "build" / "tapes" / f"{self.tape}{f'-{commands}' if commands else ''}.bin"
        if not path.exists() or path.stat().st_mtime < Path(__file__).stat().st_mtime:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.with_suffix(".part").write_bytes(TAPES[self.tape](commands))
            path.with_suffix(".part").replace(path)
        return path


FLOWS = {
    "x1k": Flow("x1k"),
    "u100k": Flow("u100k"),
    "nasdaq": Flow("nasdaq"),
    "unnumbered": Flow("nasdaq", ("--unnumbered",)),
    "symbols": Flow("symbols", ("--long-ids",)),
    "futures": Flow("makers", ("--futures",)),
}


def chosen(names: list[str]) -> dict[str, Flow]:
    """The flows of these names, or all. Says which of them lack their data, and leaves those out."""
    if unknown := [name for name in names if name not in FLOWS]:
        raise SystemExit(f"there is no flow {unknown[0]}; choose from {', '.join(FLOWS)}")
    wanted = {name: FLOWS[name] for name in names or FLOWS}
    if missing := [name for name, flow in wanted.items() if not flow.is_available()]:
        print(f"skipping {', '.join(missing)}, because ../shared/data does not exist", file=sys.stderr)
    return {name: flow for name, flow in wanted.items() if name not in missing}


if __name__ == "__main__":
    for flow_name, chosen_flow in chosen(sys.argv[1:]).items():
        print(flow_name, chosen_flow.file().relative_to(ROOT), *chosen_flow.options, flush=True)
