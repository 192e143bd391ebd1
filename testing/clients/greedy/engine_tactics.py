"""Tactics that fill the engine's pools, or make one command as large as possible."""

import contextlib
import functools
import itertools
import re
import time
from collections import Counter
from collections.abc import Iterable

from documents import ROOT
from greedy.connections import Binary, Call, Key, Node, Refused, binary_call, frames_named
from greedy.market import DUST, FIRST_SPARE, bid
from greedy.others import never_refused
from greedy.run import Run, at_most, windows_since
from greedy.venue import PASSING, TOO_FAST
from sdk_samples import SPOT_BID

LIMITS = {name: int(value.replace("'", "")) for name, value in re.findall(r" (kMax\w+) = ([\d']+);", (ROOT / "src/base/limits.h").read_text())}
SLICES_PER_ICEBERG = 100
SLOTS_PER_SERIES = 8
BATCH = 200
DISK_BYTES_PER_FILL = 1_024


def send_until_full(run: Run, batches: Iterable[tuple[Key, list[Call]]], new_series: bool = False) -> None:
    """Stops at the first batch that lacks room."""
    def send(key: Key, commands: list[Call], node: Node) -> set[str]:
        with Binary(node, key) as session:
            reasons = session.ask_all(commands, new_series)
        if (refusal := Refused(reasons)).mentions(*PASSING, *TOO_FAST):
            raise refusal
        return reasons

    for key, commands in batches:
        if run.venue.insist(functools.partial(send, key, commands), *TOO_FAST) & {"EXCHANGE_FULL", "REQUEST_TABLE_FULL"}:
            return


def judge_pool(run: Run, pool: str, share: float) -> None:
    run.others.work()
    metrics = run.venue.metrics()
    at_most(f"places of {pool}", metrics[f'engine_pool_used{{pool="{pool}"}}'], share * metrics[f'engine_pool_size{{pool="{pool}"}}'])


def cancel_all(run: Run, key: Key) -> list[bytes]:
    call = binary_call("CancelAll", symbol=0, side=0)
    return run.venue.insist(lambda node: run.venue.ask_once(node, key, call, Binary), *TOO_FAST)


def fill_the_order_pool(run: Run) -> None:
    """The main account bids dust until it is refused, and then a sub-account. One command then cancels each account's orders."""
    accounts = run.users.greedy[:2]
    for key in accounts:
        cancel_all(run, key)  # a list from an earlier flood would count as one order
    for key in accounts:
        send_until_full(run, ((key, [binary_call("NewOrder", symbol=DUST, price=run.choices.randint(1, 5_000), quantity=1) for _ in range(BATCH)])
                              for _ in range(run.venue.promised["engine.max_orders"] // BATCH + 1)))
    judge_pool(run, "orders", 0.6)
    entries = Counter(report[14:22] for key in accounts for report in frames_named("ExecutionReport", cancel_all(run, key)))  # by log position
    at_most("cancels in one entry", max(entries.values(), default=0), LIMITS["kMaxCancelsPerEntry"])


def sweep_icebergs(run: Run, excuses: Iterable[str] = TOO_FAST) -> int:
    """The main account buys more of its own slices than one order may meet. Returns the number of fills."""
    main, icebergs = run.users.greedy[0], LIMITS["kMaxFillsPerOrder"] // SLICES_PER_ICEBERG + 5
    order = SPOT_BID | {"symbol": "ICEBERGS", "price": 100, "selfTradePreventionMode": "NONE"}
    cancel_all(run, main)  # an earlier flood may have used up the share of the order pool
    for _ in range(icebergs):
        run.venue.ask(main, "POST /api/v3/order", *excuses, **order | {"side": "SELL", "quantity": "0.1", "icebergQty": "0.001"})
    fills = run.venue.ask(main, "POST /api/v3/order", *excuses, **order | {"quantity": icebergs / 10, "timeInForce": "IOC"})["fills"]
    cancel_all(run, main)
    return len(fills)


def make_one_long_order(run: Run) -> None:
    at_most("fills of one order", sweep_icebergs(run), LIMITS["kMaxFillsPerOrder"])
    run.others.work()


def fill_the_disk(run: Run) -> None:
    """Fills take the most history for each command. Requires a low disk."""
    venue, fills, started = run.venue, 0, time.time()
    free = venue.metrics()["data_disk_free_bytes"]
    share = (free - (venue.promised["customers.disk_reserve_mib"] << 20)) // 16
    allowed = share // DISK_BYTES_PER_FILL + LIMITS["kMaxFillsPerOrder"]
    with contextlib.suppress(Refused):
        while fills <= allowed:
            fills += sweep_icebergs(run, excuses=())
    at_most("fills on a low disk", fills, allowed * windows_since(started, 86_400))
    with never_refused("a cancel beyond the share of the disk"):
        cancel_all(run, run.users.greedy[0])
    run.others.work()


def trade_every_symbol(run: Run) -> None:
    """Each pair of an account and a symbol keeps its place for ever."""
    untouched, *symbols = range(FIRST_SPARE, FIRST_SPARE + min(run.size.spare_symbols, BATCH))
    for accounts in (run.users.greedy[1:], run.users.greedy[:1]):
        send_until_full(run, ((key, [binary_call("NewOrder", symbol=symbol, price=1, quantity=1) for symbol in symbols]) for key in accounts))
    with never_refused("the honest trader's first order in a symbol"):
        run.venue.ask(run.users.honest, "POST /api/v3/order", **SPOT_BID | {"symbol": f"SPARE{untouched}"})
    judge_pool(run, "account_symbols", 0.6)


def fill_the_request_table(run: Run) -> None:
    """Each command starts a series, whose places stay taken for two minutes. The accounts take turns."""
    commands = run.venue.promised["engine.max_requests"] // SLOTS_PER_SERIES
    paupers = list(itertools.chain(*run.users.crowd))
    for accounts, command, count in ((paupers, bid(Binary), commands // 6), (run.users.greedy, binary_call("ChangeHolding", change=12, value=1), commands)):
        send_until_full(run, zip(itertools.cycle(accounts), itertools.repeat([command] * (BATCH // 4), 4 * count // BATCH)), new_series=True)
    judge_pool(run, "requests", 0.7)
