"""Deposits and withdrawals pass through the example connector, an unreliable proxy and the Coordinator, while processes are killed.
Afterwards the chain and the exchange must agree on every payment and every balance.

LOCKSTEP_PAYMENTS is the number of deposits plus withdrawals. LOCKSTEP_SEED repeats the amounts, but not the timing."""

import collections
import contextlib
import dataclasses
import os
import random
import time
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal

import pytest
from clusters import Clusters
from custody import NO_RATE_LIMITS, ConnectorProcess, UnreliableProxy, api_at, name_custody_cluster
from exchange import wait_until
from local_processes import TIMEOUT_S
from play_chain import RESERVE
from signed_api import Rejected, Unavailable

PAYMENTS = int(os.environ.get("LOCKSTEP_PAYMENTS", 400))
SEED = int(os.environ.get("LOCKSTEP_SEED", random.randrange(1 << 32)))
WAVES = max(2, PAYMENTS // 1000)
CUSTOMERS = ("maker", "taker")
UNIT = Decimal("0.00000001")
FEE = Decimal("0.01000003")
BAD_ADDRESS = "not-on-this-chain"
CANCELED, RELEASED, CONFIRMED = 1, 5, 6


@dataclasses.dataclass
class RoundTrip:
    """A deposit and a withdrawal. The withdrawal's amount is unique, and identifies its payments on the chain."""

    customer: str
    deposited: Decimal
    withdrawn: Decimal
    address: str
    tries_to_cancel: bool
    deposit_id: str = ""
    withdrawal_id: str = ""


def plan(rng):
    for units in rng.sample(range(1, 10**9), PAYMENTS // 2):
        customer = rng.choice(CUSTOMERS)
        address = BAD_ADDRESS if rng.random() < 0.08 else f"play-{customer}"
        yield RoundTrip(customer, rng.randrange(1, 10**9) * UNIT, units * UNIT, address, rng.random() < 0.08)


def insist(api, method, path, retry_on=Unavailable, **parameters):
    """Signs and sends the request again until its outcome is known."""
    deadline = time.monotonic() + TIMEOUT_S
    while True:
        try:
            return api.call(method, path, **parameters)
        except retry_on:
            assert time.monotonic() < deadline
            time.sleep(0.1)


class Venue:
    def __init__(self, clusters):
        self.clusters = clusters
        self.operator = api_at(clusters.coordinator, clusters.keys["admin"])
        self.customers = {name: api_at(clusters.edge, clusters.keys[name]) for name in CUSTOMERS}
        self.kills = collections.Counter()
        name_custody_cluster(clusters, "A")
        self.admin("PUT", "custody/terms", asset="USDT", network="PLAY", withdrawalFee=FEE, approvalAbove=10**9, dailyCount=PAYMENTS, addressDelaySeconds=0)
        for name, api in self.customers.items():
            for address in (f"play-{name}", BAD_ADDRESS):
                self.admin("POST", "custody/withdrawal-address", accountId=insist(api, "GET", "/api/v3/account")["uid"], network="PLAY", address=address)

    def admin(self, method, name, **parameters):
        return insist(self.operator, method, f"/admin/v1/{name}", **parameters)

    def capital(self, customer, method, name, **parameters):
        return insist(self.customers[customer], method, f"/sapi/v1/capital/{name}", **parameters)

    def balances(self):
        """Returns the USDT of each customer, and the operator's fees."""
        fees = sum(Decimal(row["balance"]) for row in self.admin("GET", "funds")["funds"] if row["asset"] == "USDT")
        return {"fees": fees} | {name: Decimal(row["free"]) for name, api in self.customers.items()
                                 for row in insist(api, "GET", "/api/v3/account")["balances"] if row["asset"] == "USDT"}

    def history(self, name):
        for customer in CUSTOMERS:
            offset = 0
            while page := self.capital(customer, "GET", name, offset=offset, limit=1000):
                offset += len(page)
                yield from (row for row in page if row["transferType"] == 0)  # without the opening balances

    def kill_leader(self):
        clusters = self.clusters
        wait_until(lambda: all(clusters._responds(f"http://{clusters.address(*node)}/healthz") for node in clusters.http))
        leader = clusters.await_leader("A")
        clusters.kill(f"A{leader}")
        clusters.await_leader("A")
        clusters.start(("A", leader))
        self.kills["leader"] += 1

    def kill_coordinator(self):
        self.clusters.kill("coordinator")
        self.clusters.start_coordinator()
        self.kills["Coordinator"] += 1


def run_wave(venue, connector, trips):
    """Each kill waits for the connector's next progress, so that it interrupts work."""
    chain = connector.chain
    addresses = {name: venue.capital(name, "GET", "deposit/address", retry_on=(Rejected, Unavailable), coin="USDT")["address"] for name in CUSTOMERS}

    def travel(trip):
        trip.deposit_id = chain.send(addresses[trip.customer], "USDT", f"{trip.deposited:f}")
        trip.withdrawal_id = venue.capital(trip.customer, "POST", "withdraw/apply", coin="USDT", address=trip.address, amount=trip.withdrawn + FEE,
                                           withdrawOrderId=trip.deposit_id)["id"]
        if trip.tries_to_cancel:
            with contextlib.suppress(Rejected):  # the connector's claim came first
                venue.capital(trip.customer, "POST", "withdraw/cancel", id=trip.withdrawal_id)

    def kill_connector():
        connector.kill()
        connector.start()
        venue.kills["connector"] += 1

    faults = [(" paid: ", kill_connector), (" paid: ", venue.kill_leader), (" credited: ", kill_connector), (" paid: ", venue.kill_coordinator)]
    with ThreadPoolExecutor(8) as pool:
        for index, (progress, kill) in enumerate(faults):
            before = connector.log.read_text().count(progress)
            running = pool.map(travel, trips[index::len(faults)])
            wait_until(lambda: connector.log.read_text().count(progress) > before)
            kill()
            list(running)
    wait_until(lambda: not chain.unreported_deposits() and not venue.admin("GET", "custody/withdrawals")["withdrawals"])


def check_books(venue, chain, trips, opening):
    """Returns how many withdrawals ended with each status."""
    deposits = sorted((row["txId"], Decimal(row["amount"])) for row in venue.history("deposit/hisrec"))
    assert deposits == sorted((trip.deposit_id, trip.deposited) for trip in trips)
    rows = list(venue.history("withdraw/history"))
    assert sorted(row["id"] for row in rows) == sorted(trip.withdrawal_id for trip in trips)
    withdrawals = {row["id"]: row for row in rows}
    expected, payments = dict(opening), []
    for trip in trips:
        row = withdrawals[trip.withdrawal_id]
        assert row["status"] == (RELEASED if trip.address == BAD_ADDRESS else CONFIRMED) or (trip.tries_to_cancel and row["status"] == CANCELED), row
        expected[trip.customer] += trip.deposited
        if row["status"] == CONFIRMED:
            expected[trip.customer] -= trip.withdrawn + FEE
            expected["fees"] += FEE
            payments.append((row["txId"], trip.address, trip.withdrawn))
    assert sorted((one["id"], one["address"], Decimal(one["amount"])) for one in chain.transfers() if one["sender"] == "wallet") == sorted(payments)
    assert venue.balances() == expected
    assert chain.holdings() == {"USDT": sum(expected.values())}
    return collections.Counter(row["status"] for row in rows)


@pytest.fixture
def clusters():
    # With the default time-outs, a busy machine would keep changing the leader.
    running = Clusters(nodes=3, names="A", sections=NO_RATE_LIMITS, consensus="heartbeat_timeout_ms = 1000\nheartbeat_interval_ms = 100\nelection_timeout_ms = 300")
    yield running
    print(running.tail())
    running.stop()


def test_the_books_agree_and_nothing_is_paid_twice(clusters):
    print(f"LOCKSTEP_SEED={SEED}")
    rng = random.Random(SEED)
    trips = list(plan(rng))
    venue = Venue(clusters)
    opening = venue.balances()
    with UnreliableProxy(venue.operator, rng) as proxy, ConnectorProcess(proxy.address, clusters.keys["admin"], clusters.data) as connector:
        connector.chain.send(RESERVE, "USDT", f"{sum(opening.values()):f}")
        for wave in range(WAVES):
            run_wave(venue, connector, trips[wave::WAVES])
    statuses = check_books(venue, connector.chain, trips, opening)
    print(f"{len(trips)} deposits; {statuses[CONFIRMED]} withdrawals paid, {statuses[RELEASED]} released, {statuses[CANCELED]} cancelled")
    print(f"kills: {dict(venue.kills)}; faults: {dict(proxy.faults)}")
