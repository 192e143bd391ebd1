"""What happens to the clusters of a plan, and how the operator brings them back. The operator forgets to stop the connector first."""

import time

from continuity.history import Loss
from continuity.hosts import insist, require
from continuity.installation import Cluster, local
from continuity.plan import EVERYTHING, Plan
from continuity.workload import Workload


class ClusterFaults:
    def __init__(self, plan: Plan, workload: Workload) -> None:
        self.plan, self.workload, self.operator, self.installation = plan, workload, workload.operator, workload.installation
        self.clusters = [self.installation.clusters[name] for name in plan.clusters]
        self.cluster = self.clusters[0]
        self.services = list(self.installation.services.values()) if plan.part == EVERYTHING else []

    def strike(self) -> None:
        faults = {"killed": self._kill, "cut off": self._cut_off, "emptied": self._empty, "rolled back": self._roll_back, "restored": self._restore,
                  "promoted": self._promote}
        faults[self.plan.fault]()

    def _kill(self) -> None:
        self.workload.do_everything()
        self._crash()
        self.workload.try_everything()
        self._start()

    def _cut_off(self) -> None:
        self.workload.do_everything()
        self.workload.get_busy()
        self.cluster.node.cut_off()
        self.workload.try_everything()
        self.cluster.node.reconnect()

    def _empty(self) -> None:
        """Only the backup stores survive. In the variant, a single node first starts on its empty disk."""
        self.workload.do_everything()
        since = self._await_second_site()
        self._crash()
        self._lose(since, is_behind_offsite=False)
        for host in [cluster.node for cluster in self.clusters] + self.services:
            host.empty()
        if self.plan.is_variant and not self.services:
            self._start()
            self.workload.try_everything()
            self.cluster.node.kill()
            self._lose(since, is_behind_offsite=False)
        for cluster in self.clusters:
            self._restore_from_store(cluster)
        self._resume()

    def _roll_back(self) -> None:
        """Nobody runs a command before the start. In the variant, the copy leaves no trace, like a disk snapshot, and the node's standby is ahead of it."""
        self.workload.get_busy()
        since = time.monotonic()
        self.cluster.node.copy_disk()
        self._go_on_and_lose(since)
        if self.plan.is_variant:
            self._start_from_disk_snapshot()
        else:
            self.cluster.node.roll_back()
            self._start()
        self.workload.try_everything()
        if self.cluster.standby:
            self.cluster.standby.empty()
            self.cluster.standby.start()
        self.operator.reconcile()

    def _start_from_disk_snapshot(self) -> None:
        """Customers carry on before any witness has called."""
        self.cluster.node.roll_back(keeping="original")
        self.cluster.standby.cut_off()
        witnesses = [host for name, host in self.installation.services.items() if name.endswith(("coordinator", "connector"))]
        for host in witnesses:
            host.cut_off()
        self.cluster.node.start()
        self.cluster.await_leader()
        self.workload.try_everything()
        for host in (self.cluster.standby, *witnesses):
            host.reconnect()
        insist(lambda: require(self.operator.at(self.cluster.name, "GET", "timeline")["timeline"], "no witness has noticed the rollback"))

    def _restore(self) -> None:
        """Goes back to a position in the backup store, or in the variant to a single backup."""
        self._await_second_site()
        self.workload.get_busy()
        since, position = time.monotonic(), insist(self.cluster.position)
        if self.plan.is_variant:
            insist(self.operator.run, "cluster", "--node", local(self.cluster.port), "backup", self.cluster.node.disk.with_suffix(".seed"))
        self._go_on_and_lose(since)
        if self.plan.is_variant:
            self._install_seed(self.cluster)
        else:
            self._restore_from_store(self.cluster, "--at", position)
        self._resume()

    def _promote(self) -> None:
        """The sites lose contact, and the old one trades on. It is then lost, or in the variant runs until after the new one has started."""
        cluster, old = self.cluster, self.cluster.node
        self.workload.do_everything()
        since = self._await_second_site()
        self.workload.get_busy()
        cluster.link.is_cut = True
        self.workload.try_everything()
        if not self.plan.is_variant:
            old.kill()
        cluster.standby.kill()
        cluster.node, cluster.standby, cluster.port = cluster.standby, old, cluster.ports[1]
        print(self.operator.run("cluster", "promote", "--config", cluster.config))
        cluster.node.start()
        if self.plan.is_variant:
            cluster.await_leader()
            self.workload.try_everything()
            old.kill()
        cluster.standby = None
        self._lose(since, is_behind_offsite=False)
        self._resume()

    def _await_second_site(self) -> float:
        """Returns a time before which nothing may be lost."""
        now = time.monotonic()
        for cluster in self.clusters:
            position = insist(cluster.position)
            insist(lambda: require(cluster.copied_position() >= position, f"the copy of {cluster.name} is behind"))
        return now

    def _crash(self) -> None:
        self.workload.get_busy()
        for host in [cluster.node for cluster in self.clusters] + self.services:
            host.kill()

    def _go_on_and_lose(self, since: float) -> None:
        self.workload.buy_and_withdraw()
        self.workload.do_everything()
        self._crash()
        self._lose(since, is_behind_offsite=True)

    def _lose(self, since: float, is_behind_offsite: bool) -> None:
        self.workload.history.losses += [Loss(cluster.name, since, time.monotonic(), is_behind_offsite) for cluster in self.clusters]

    def _restore_from_store(self, cluster: Cluster, *options: object) -> None:
        cluster.backup.kill()
        print(self.operator.run("cluster", "store", "restore", cluster.backup.disk, cluster.node.disk.with_suffix(".seed"), *options, "--config", cluster.config))
        self._install_seed(cluster)

    def _install_seed(self, cluster: Cluster) -> None:
        cluster.backup.kill()
        self.operator.run("cluster", "restore", cluster.node.disk.with_suffix(".seed"), "--replace", "--config", cluster.config)
        cluster.use_new_store()

    def _start(self) -> None:
        for host in self.services:
            host.start()
        self.installation.start_clusters(*self.plan.clusters)
        for name in self.plan.clusters:
            insist(self.operator.at, name, "GET", "assets")

    def _resume(self) -> None:
        """Customers come back before the operator reconciles."""
        self._start()
        self.workload.try_everything()
        self.operator.reconcile()
