"""Revoked keys and frozen accounts, whose holders keep trying."""

import contextlib
import time

from continuity.customer import Customer
from continuity.history import CLUSTERS, SYMBOLS
from continuity.hosts import REFUSALS, require
from continuity.installation import local
from continuity.operations import Operator
from signed_api import Rejected, SignedApi, Unavailable

INVALID_KEY = -2015


class Ban:
    """`name` is the holder's name for a freeze, and the holder's key for a revocation."""

    def __init__(self, operator: Operator, holder: Customer, name: str) -> None:
        self.operator, self.holder, self.name = operator, holder, name

    def enforcers(self) -> set[str]:
        return set(filter(self._is_enforced_by, CLUSTERS))

    def require_enforced(self) -> None:
        """Records each cluster that knows the ban."""
        missing = set(CLUSTERS)
        for cluster in CLUSTERS:
            began = time.monotonic()
            with contextlib.suppress(*REFUSALS):
                if self._is_enforced_by(cluster):
                    self.holder.history.record("enforced", self.holder.name, began, ban=self.name, cluster=cluster)
                    missing.remove(cluster)
        require(not missing, f"{missing} do not enforce the ban of {self.holder}")

    def try_to_pass(self) -> None:
        holder = self.holder
        for attempt, *arguments in ((holder.withdraw, "USDT", 1), *((holder.transfer, CLUSTERS[index - 1], target, 1) for index, target in enumerate(CLUSTERS)),
                                    *((holder.order, symbol, "BUY", "IOC") for symbol in SYMBOLS)):
            began = time.monotonic()
            with contextlib.suppress(Unavailable):
                try:
                    attempt(*arguments)
                    holder.history.record("let in", holder.name, began, ban=self.name, attempt=(attempt.__name__, *arguments))
                except Rejected:
                    holder.history.record("shut out", holder.name, began, ban=self.name)

    def _is_enforced_by(self, cluster: str) -> bool:
        if self.name == self.holder.name:
            return self.operator.overview(cluster, self.holder)["status"] == "DISABLED"
        try:
            SignedApi(f"http://{local(self.holder.installation.clusters[cluster].port)}", *self.holder.key).call("GET", "/api/v3/account")
        except Rejected as refusal:
            if refusal.code != INVALID_KEY:
                raise
            return True
        return False
