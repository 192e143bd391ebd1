"""One seed: each step runs on the standalone exchange first, and then at the edge, under faults and while other threads read."""

import collections
import contextlib
import itertools
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from local_processes import wait_until
from one_exchange.client import Client, balances_of
from one_exchange.expectation import Expectation, State
from one_exchange.script import ACCOUNTS, Script
from one_exchange.sender import Sender, send, split
from one_exchange.user_stream import UserStream
from one_exchange.venue import BASES, QUOTE, STANDALONE

STEPS = 20
READ_PAUSE_S = 0.004


def judge_account(expectation, body):
    return expectation.judge_balances(balances_of(body["balances"]))


READS = {
    "account": (lambda client: client.rest("GET /api/v3/account"), judge_account),
    "openOrders": (lambda client: client.rest("GET /api/v3/openOrders"), Expectation.judge_orders),
    "getUserAsset": (lambda client: client.rest("POST /sapi/v3/asset/getUserAsset"), lambda expectation, body: expectation.judge_balances(balances_of(body))),
    "account.status": (lambda client: client.socket("account.status"), judge_account),
    "openOrders.status": (lambda client: client.socket("openOrders.status"), Expectation.judge_orders),
}


def set_last_prices(venue):
    """A stop order needs a last price."""
    keys, _ = venue.new_customer()
    for symbol, cluster in venue.owners.items():
        for asset in (BASES[symbol], QUOTE):
            venue.deposit(keys, asset, 1000, cluster)
        for address in (venue.edge, venue.address((STANDALONE, 0))):
            maker = Client(address, keys)
            for side in ("SELL", "BUY"):
                response = maker.rest("POST /api/v3/order", symbol=symbol, side=side, type="LIMIT", timeInForce="GTC", price=100, quantity=1, selfTradePreventionMode="NONE")
            assert response.ok and response.body["status"] == "FILLED", response


class Run:
    """`findings` has the first story for each check that has fired. A view at rest gets `patience_s` to become right."""

    def __init__(self, venue, seed, patience_s):
        self.venue, self.seed, self.patience_s = venue, seed, patience_s
        self.findings, self.counts = {}, collections.Counter()
        self.place = "the start"
        self.forgiven = [collections.Counter() for _ in ACCOUNTS]  # events that a stream may have missed while it was disconnected

    def report(self, check, story):
        if story:
            self.findings.setdefault(check, f"seed {self.seed}, {self.place}: {story}")

    def play(self):
        keys = self.venue.new_customer()
        script = Script(self.seed, self.venue.sizes, [key["accountId"] for key in keys])
        for account, asset, amount, cluster in script.deposits():
            self.venue.deposit(keys[account], asset, amount, cluster)
        with contextlib.ExitStack() as stack:
            def opened(things):
                return [stack.enter_context(contextlib.closing(thing)) for thing in things]

            self.alone, self.edge = (opened(Client(address, key) for key in keys) for address in (self.venue.address((STANDALONE, 0)), self.venue.edge))
            stack.callback(self._clear_books)
            self.alone_streams, self.edge_streams = (opened(map(UserStream, clients)) for clients in (self.alone, self.edge))
            self.subscriptions = [stream.subscriptions for stream in self.edge_streams]
            self.states = self._look()
            for number, step in enumerate(script.steps(STEPS, lambda: self.states)):
                self.place = f"step {number}"
                print(self.place, step)
                if not self._play_step(step):
                    break

    def _clear_books(self):
        """The next seed uses the same markets."""
        self.venue.wire.heal()
        for client in (*self.alone, *self.edge):
            def is_clear():
                symbols = {order["symbol"] for order in client.open_orders()}
                for symbol in symbols:
                    client.rest("DELETE /api/v3/openOrders", symbol=symbol)
                return not symbols

            wait_until(is_clear, "empty books")

    def _look(self):
        return [State.read(client) for client in self.alone]

    def _play_step(self, step):
        """Returns False if the two exchanges have diverged."""
        accepted, history = set(), [self.states]
        for request in step.requests:
            if not request.is_between_clusters:
                while (response := send(self.alone[request.account], request)).status == 400 and response.body["code"] == -1021:
                    pass
                accepted |= {part.name for part, own in split(request, response) if own.ok}
                self.counts[f"{request.route} {'accepted' if response.ok else response.body['code']}"] += 1
                history.append(self._look())
        self.states = history[-1]
        expectations = [Expectation(states) for states in zip(*history)]
        self._play_at_edge(step, accepted, expectations)
        return all(self._settle(account, expectations[account]) for account in ACCOUNTS)

    def _play_at_edge(self, step, accepted, expectations):
        venue, is_done = self.venue, threading.Event()
        if step.killed:
            venue.await_members(step.killed)
        terms = venue.terms()
        venue.wire.delays_s.update(step.delays_s)
        with ThreadPoolExecutor(16) as pool:
            readers = [pool.submit(self._read, account, expectations[account], is_done) for account in ACCOUNTS]
            senders = [Sender(client, venue.wire, self.report, lambda: step.killed or venue.terms() != terms, self.counts) for client in self.edge]
            work = [pool.submit(senders[request.account].deliver, request, accepted) for request in step.requests]
            if step.migration:
                symbol, choice = step.migration
                work.append(pool.submit(venue.migrate, symbol, [name for name in venue.sizes if name != venue.owners[symbol]][choice]))
                self.counts["migrations"] += 1
            try:
                if step.killed:
                    time.sleep(step.kill_delay_s)
                    venue.kill_leader(step.killed)  # on this thread, because a process dies with the thread that has started it
                    self.counts["kills"] += 1
                for one in work:
                    one.result()
            finally:
                is_done.set()
                venue.wire.heal()
            for reader in readers:
                reader.result()

    def _read(self, account, expectation, is_done):
        """Each step begins with another kind of read."""
        kinds = itertools.islice(itertools.cycle(READS.items()), self.counts["reads"] % len(READS), None)
        while not is_done.wait(READ_PAUSE_S):
            name, (read, judge) = next(kinds)
            if (response := read(self.edge[account])).ok:
                self.counts["reads"] += 1
                self.report(name, judge(expectation, response.body))

    def _eventually(self, check, complaint):
        """A check that has fired is not waited for again."""
        deadline = time.monotonic() + (0 if check in self.findings else self.patience_s)
        while (story := complaint()) and time.monotonic() < deadline:
            time.sleep(0.01)
        self.report(check, story)
        return not story

    def _settle(self, account, expectation):
        final, stream, alone_stream = expectation.final, self.edge_streams[account], self.alone_streams[account]

        def rest_differs():
            state = State.read(self.edge[account])
            self.report("account", expectation.judge_balances(state.balances))
            return state.comparable() != final.comparable() and f"{state.comparable()} instead of {final.comparable()}"

        def reports_differ():
            expected, seen = alone_stream.reports(), stream.reports()
            if stream.subscriptions != self.subscriptions[account]:
                self.forgiven[account] = expected - seen
            surplus, missing = seen - expected, expected - seen - self.forgiven[account]
            return (surplus or missing) and f"surplus {list(surplus.elements())}, missing {list(missing.elements())}"

        if not self._eventually("REST at rest", rest_differs):
            return False
        wait_until(lambda: stream.is_live and alone_stream.balances == final.balances, "the streams")
        self._eventually("the stream's balances at rest", lambda: stream.balances != final.balances and f"{stream.balances} instead of {final.balances}")
        subscriptions = stream.subscriptions
        self._eventually("balanceUpdate and executionReport", reports_differ)
        self.counts["resubscriptions"] += subscriptions - self.subscriptions[account]
        self.subscriptions[account] = subscriptions
        for balances in stream.take_positions():
            self.counts["events"] += 1
            self.report("outboundAccountPosition", expectation.judge_balances(balances, is_whole=False))
        return True
