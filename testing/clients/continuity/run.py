"""One seed from the installation to the outcome."""

import random
import time
from collections import Counter
from concurrent.futures import wait
from decimal import Decimal
from pathlib import Path

from continuity.cluster_faults import ClusterFaults
from continuity.customer import Customer
from continuity.founders import Founders
from continuity.history import CLUSTERS, SYMBOLS, Amounts, History, Outcome
from continuity.hosts import Host, insist, require
from continuity.installation import Installation
from continuity.operations import Operator
from continuity.plan import plan_of
from continuity.workload import OUTAGE_S, Workload

HAVE_SPARES = ("auth", "coordinator")


class Run:
    def __init__(self, directory: Path, founders: Founders, seed: int) -> None:
        self.plan, self.history = plan_of(seed), History()
        self.installation = Installation(directory, founders, self.plan)
        self.operator = Operator(self.installation, self.history)
        self.workload = Workload(self.operator, random.Random(seed))

    def play(self) -> Outcome:
        """Fails if something never works again. The directory keeps the history and the processes' logs."""
        try:
            for step in (self.installation.start, self.operator.open_exchange, self._copy_disks, self.workload.start, self._trade_without_services,
                         self._strike_side_parts, ClusterFaults(self.plan, self.workload).strike, self._reconnect_services, self.workload.do_everything,
                         self.workload.finish, self._settle):
                print(f"{time.monotonic():.3f} {step.__qualname__}")
                step()
            for host in self.installation.hosts:
                assert not host.has_exited(), f"{host.disk.name} has exited with {host.process.running.returncode}: {host.process.tail()}"
            return self._outcome()
        finally:
            self.workload.stop()
            self.installation.close()
            (self.installation.directory / "history.txt").write_text("".join(f"{line}\n" for line in self.history.losses + self.history.events))

    def _host(self, part: str) -> Host:
        return self.installation.services.get(part) or getattr(self.installation.clusters[self.plan.clusters[0]], part)

    def _copy_disks(self) -> None:
        for part, fault in self.plan.side_faults:
            if fault == "rolled back":
                self._host(part).copy_disk()

    def _trade_without_services(self) -> None:
        """Checks invariant 7."""
        self.operator.await_settlement()
        others = set(self.installation.hosts) - {cluster.node for cluster in self.installation.clusters.values()}
        for host in others:
            host.cut_off()
        for symbol, cluster in SYMBOLS.items():
            self.workload.quote_at(cluster, symbol)
        for host in others:
            host.reconnect()

    def _strike_side_parts(self) -> None:
        """Checks invariant 3: a service with a spare stays dead, or stays cut off until the clusters have recovered."""
        requests = self.workload.get_busy()
        for part, fault in self.plan.side_faults:
            {"killed": Host.kill, "cut off": Host.cut_off, "emptied": Host.empty, "rolled back": Host.roll_back}[fault](self._host(part))
        returning = [self._host(part) for part, fault in self.plan.side_faults if part not in HAVE_SPARES or fault in ("emptied", "rolled back")]
        wait(requests, OUTAGE_S)
        for host in returning:
            host.reconnect()
            host.start()

    def _reconnect_services(self) -> None:
        for host in self.installation.services.values():
            host.reconnect()

    def _settle(self) -> None:
        self.operator.await_settlement()
        insist(lambda: require(not (payments := self.operator.payments_under_way()), payments))

    def _outcome(self) -> Outcome:
        chain, customers = self.installation.chain, {customer.name: customer for customer in self.workload.customers}
        books, owners, orders, open_orders = Counter(), {symbol: [] for symbol in SYMBOLS}, {}, set()
        for cluster in CLUSTERS:
            books.subtract({row["asset"]: Decimal(row["closing"]) for row in insist(self.operator.at, cluster, "GET", "trial-balance")["rows"]
                            if row["book"] == "CUSTODY"})
            for row in insist(self.operator.at, cluster, "GET", "symbols"):
                if row["status"] == "TRADING":
                    owners[row["symbol"]].append(cluster)
        for name, symbol in {(event.customer, event["symbol"]) for event in self.history.of("ordered")}:
            orders |= insist(customers[name].orders, "allOrders", symbol, limit=1000)
            open_orders.update(insist(customers[name].orders, "openOrders", symbol))
        return Outcome(chain=chain.transfers(), holdings=chain.holdings(), books=books, reported_loss=self.operator.reported_loss, orders=orders, owners=owners,
                       open_orders=open_orders, balances={name: insist(self._balances, customer) for name, customer in customers.items()},
                       logins={event.customer: insist(customers[event.customer].log_in) for event in self.history.of("registered")},
                       enforcers={ban.name: insist(ban.enforcers) for ban in self.workload.bans})

    def _balances(self, customer: Customer) -> Amounts:
        amounts = Counter()
        for cluster in CLUSTERS:
            overview = self.operator.overview(cluster, customer)
            amounts.update({row["asset"]: Decimal(row["free"]) + Decimal(row["locked"]) for row in overview["balances"]})
            amounts["USDT"] += Decimal(overview["futuresWallet"])
        return amounts
