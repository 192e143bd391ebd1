"""Which faults a seed has. Any CYCLE consecutive seeds cover every pair of a part and a fault."""

from dataclasses import dataclass

from continuity.history import CLUSTERS

EVERYTHING = "everything"
HOST_FAULTS = ("killed", "cut off", "emptied", "rolled back")
CLUSTER_FAULTS = [(part, fault) for fault in ("promoted", "rolled back", "restored", "emptied", "killed", "cut off") for part in CLUSTERS]
CLUSTER_FAULTS += [(EVERYTHING, "emptied"), (EVERYTHING, "killed")]
# The connector has no disk of its own.
SERVICE_FAULTS = [(part, fault) for fault in HOST_FAULTS for part in ("auth", "coordinator", "edge")] + [("connector", "killed"), ("connector", "cut off")]
COPIES = {"promoted": "standby", "restored": "backup", "emptied": "backup"}
CYCLE = 2 * len(CLUSTER_FAULTS)


@dataclass(frozen=True)
class Plan:
    part: str
    fault: str
    is_variant: bool  # cluster_faults.py has two forms of some faults
    copy: str | None  # what the struck clusters have at the second site
    side_faults: tuple[tuple[str, str], ...]

    @property
    def clusters(self) -> tuple[str, ...]:
        return CLUSTERS if self.part == EVERYTHING else (self.part,)

    def __str__(self) -> str:
        return ", ".join(map(" ".join, (*self.side_faults, (self.part, self.fault)))) + (" (variant)" if self.is_variant else "")


def plan_of(seed: int) -> Plan:
    lap, index = divmod(seed - 1, len(CLUSTER_FAULTS))
    part, fault = CLUSTER_FAULTS[index]
    is_variant = lap % 2 == 1
    copy = COPIES.get(fault, "standby" if is_variant and part != EVERYTHING else None)
    side_faults = [SERVICE_FAULTS[(seed - 1) % len(SERVICE_FAULTS)]]
    if copy:
        side_faults.append((copy, HOST_FAULTS[(index + lap) % len(HOST_FAULTS)]))
    return Plan(part, fault, is_variant, copy, tuple(side_faults))
