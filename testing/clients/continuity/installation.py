"""The processes of the whole exchange, with the settings of deploy/ and small pools."""

import itertools
import re
import sys
from pathlib import Path
from typing import Any

from continuity.founders import Founders, key_variables
from continuity.history import CLUSTERS, HOME
from continuity.hosts import Host, insist, require
from continuity.plan import Plan
from greedy.venue import shipped_settings
from local_node import addresses, driver_directory, remove_drivers, toml_lines
from local_processes import LOCKSTEP, ROOT, fetch, fetch_json, free_ports
from play_chain import PlayChain
from standby import SiteLink

# All clients share one address, and how full this machine's disk is must not matter.
TEST_SETTINGS = {"limits.weight_per_minute": 0, "customers.disk_reserve_mib": 0, "rings.events_mib": 8, "rings.stall_limit_ms": 60_000,
                 "engine.max_accounts": 4096, "engine.max_orders": 16_384, "engine.max_account_symbols": 16_384, "engine.max_requests": 200_000}
STRICT = "--require-signed-routes"


def local(*ports: int) -> str:
    return ",".join(f"127.0.0.1:{port}" for port in ports)


class Cluster:
    """One node with a standby or a backup store. Without a `copy` it is a standalone exchange, which saves starting a JVM."""

    def __init__(self, directory: Path, name: str, copy: str | None, settings: dict[str, Any]) -> None:
        self.directory, self.name, self.copy = directory, name, copy
        self.settings = shipped_settings("node.toml" if copy else "exchange.toml") | TEST_SETTINGS | settings | {"coordinator.cluster": name}
        self.port = free_ports(20)
        self.ports = [self.port, self.port + 10] if copy == "standby" else [self.port]
        self.standby = self.backup = self.link = None
        self._stores = (directory / f"{name}-store{number}" for number in itertools.count())
        self.node = self._host(name)
        if copy:
            self.settings |= {"cluster.members": [{"id": 0} | addresses(self.port)], "cluster.log_term_mib": 4, "cluster.segment_mib": 4}
        else:
            self.settings["journal.segment_mib"] = 4
        if copy == "standby":
            self._add_standby()
        if copy == "backup":
            self.use_new_store()
        self.configure({})

    @property
    def config(self) -> Path:
        return self.node.disk.with_suffix(".toml")

    @property
    def hosts(self) -> list[Host]:
        return [host for host in (self.node, self.standby, self.backup) if host]

    def configure(self, changes: dict[str, Any]) -> None:
        self.settings |= changes
        self._write_settings(self.node, self.port, {})

    def use_new_store(self) -> None:
        store = next(self._stores)
        self.backup = Host(store, LOCKSTEP, "cluster", "store", "backup", store, "--config", self.config, "--work", store.with_suffix(".work"),
                           "--listen", local(self.port + 9))
        self.configure({"cluster.offsite_store": store})

    def await_leader(self) -> None:
        def leads() -> None:
            assert not self.node.has_exited(), self.node.process.tail()
            require(fetch(f"http://{local(self.port)}/leaderz") is not None, f"{self.name} has no leader")

        insist(leads)

    def position(self, port: int | None = None) -> int:
        status = fetch_json(f"http://{local(port or self.port)}/cluster/v1/status")
        require(status, f"{self.name} has no status")
        return status["appliedPosition"]

    def copied_position(self) -> float:
        if self.standby:
            return self.position(self.ports[1])
        found = re.search(r"^lockstep_backup_position (\S+)", fetch(f"http://{local(self.port + 9)}/metrics") or "", re.MULTILINE)
        return float(found[1]) if found else 0

    def _host(self, label: str) -> Host:
        return Host(self.directory / label, LOCKSTEP, "node" if self.copy else "exchange", "--config", self.directory / f"{label}.toml")

    def _add_standby(self) -> None:
        self.standby, self.link = self._host(f"{self.name}-standby"), SiteLink(self.ports)
        members = [{"id": 0} | addresses(self.port, peer_port=self.link.ports[0])]
        self._write_settings(self.standby, self.ports[1], {"cluster.member": "standby", "cluster.members": members, "standby": addresses(self.ports[1])})
        self.settings["standby"] = addresses(self.ports[1], peer_port=self.link.ports[1])

    def _write_settings(self, host: Host, port: int, changes: dict[str, Any]) -> None:
        own = {"exchange.listen": local(port), "exchange.sbe": local(port + 1), "exchange.data": host.disk, "exchange.keys": None,
               "cluster.driver_directory": driver_directory(port) if self.copy else None}
        host.disk.with_suffix(".toml").write_text(toml_lines(self.settings | own | changes))


class Installation:
    """Faults strike the first Auth service and the first Coordinator. The operator and the connector use the spare Coordinator."""

    def __init__(self, directory: Path, founders: Founders, plan: Plan) -> None:
        self.directory, self.founders = directory, founders
        first = free_ports(5)
        auths, coordinators = {"auth": first, "spare-auth": first + 1}, {"coordinator": first + 2, "spare-coordinator": first + 3}
        self.coordinator, self.edge = local(first + 3), local(first + 4)
        all_auths, all_coordinators = local(*auths.values()), local(*coordinators.values())
        settings = {"auth.service": all_auths, "auth.secret": founders.secret, "coordinator.service": all_coordinators}
        self.clusters = {name: Cluster(directory, name, plan.copy if name in plan.clusters else None, settings) for name in CLUSTERS}
        self.chain_file = directory / "chain.db"
        self.chain = PlayChain(str(self.chain_file), create=True)
        self.services: dict[str, Host] = {}
        home, shared = ("--home", local(*self.clusters[HOME].ports)), ("--feed-secret", founders.secret, STRICT)
        for name, port in auths.items():
            self._add(name, LOCKSTEP, "auth", "--data", directory / name, *home, "serve", "--listen", local(port), *shared, "--trusted-proxies", "127.0.0.1",
                      bundle=founders.bundle)
        for name, port in coordinators.items():
            self._add(name, LOCKSTEP, "coordinator", "--data", directory / name, *home, "--listen", local(port), *shared, "--auth", all_auths,
                      environment=key_variables(founders.operator, "LOCKSTEP_COORDINATOR"))
        self._add("edge", LOCKSTEP, "edge", "--coordinator", all_coordinators, "--auth", all_auths, "--listen", self.edge, "--map", directory / "edge/map",
                  "--gateway-loops", 1)
        self._add("connector", sys.executable, ROOT / "examples/custody/connector.py", "--url", f"http://{self.coordinator}", "--chain", self.chain_file,
                  "--poll-seconds", 0.2, environment=key_variables(founders.connector))

    @property
    def hosts(self) -> list[Host]:
        return [*(host for cluster in self.clusters.values() for host in cluster.hosts), *self.services.values()]

    def start_clusters(self, *names: str) -> None:
        for name in names:
            self.clusters[name].node.start()
        for name in names:
            self.clusters[name].await_leader()
            for host in self.clusters[name].hosts:
                host.start()

    def start(self) -> None:
        for host in self.services.values():
            host.start()
        self.start_clusters(*CLUSTERS)

    def close(self) -> None:
        for host in self.hosts:
            host.kill()
        for cluster in self.clusters.values():
            remove_drivers(*cluster.ports)
            if cluster.link:
                cluster.link.close()

    def _add(self, name: str, *command: object, **options: Any) -> None:
        self.services[name] = Host(self.directory / name, *command, **options)
