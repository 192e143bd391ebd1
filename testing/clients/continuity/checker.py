"""Judges a run by the invariants that README.md numbers. It knows nothing of how the exchange keeps them."""

from collections import Counter
from collections.abc import Iterator
from decimal import Decimal

from continuity.history import CLUSTERS, CONTRACT, FUTURES, HOME, PRICES, SPOT, Amounts, History, Outcome

IDENTIFIERS = {"registered": ("account",), "got address": ("address",), "withdrew": ("id",), "transferred": ("source", "target", "id"), "ordered": ("symbol", "id")}
ACTIVITIES = (*IDENTIFIERS, "deposited", "traded spot", "traded futures", "cancelled", "revoked", "frozen", "shut out", "migrated")


def worth(amounts: Amounts) -> Decimal:
    return sum((amount * PRICES[asset] for asset, amount in amounts.items()), Decimal())


def ids_have_one_meaning(history: History, _: Outcome) -> Iterator[str]:
    meanings = {}
    for event in history.of(*IDENTIFIERS):
        identifier = (event.kind, *(event[name] for name in IDENTIFIERS[event.kind]))
        first = meanings.setdefault(identifier, event)
        if (first.customer, first.facts) != (event.customer, event.facts):
            yield f"1: an id has a second meaning: {first} and {event}"


def bans_stay_in_force(history: History, outcome: Outcome) -> Iterator[str]:
    """A ban is a revocation or a freeze. It may be lost only if every cluster that was seen to know it has lost that moment."""
    for ban in history.of("revoked", "frozen"):
        sightings = [event for event in history.of("enforced") if event["ban"] == ban["ban"]]
        if history.losses_of(ban, HOME) and all(history.losses_of(event, event["cluster"]) for event in sightings):
            continue
        if missing := set(CLUSTERS) - outcome.enforcers[ban["ban"]]:
            yield f"2: {sorted(missing)} do not enforce {ban}"
        for entry in history.of("let in"):
            if entry["ban"] == ban["ban"] and {event["cluster"] for event in sightings if event.ended < entry.began} == set(CLUSTERS):
                yield f"2: a ban that was in force has lapsed: {entry}"


def acknowledged_orders_survive(history: History, outcome: Outcome) -> Iterator[str]:
    for event in history.of("ordered", "cancelled"):
        status = outcome.orders.get(event["name"])
        has_survived = status == event["status"] or (status and event["status"] == "NEW")
        if not has_survived and not history.losses_of(event, *([FUTURES] if event["symbol"] == CONTRACT else SPOT)):
            yield f"3: an order is {status or 'missing'} after {event}"
    listed = {name for name, status in outcome.orders.items() if status == "NEW"}
    if listed != outcome.open_orders:
        yield f"3: {sorted(listed - outcome.open_orders)} are open only in history, and {sorted(outcome.open_orders - listed)} only in the order books"


def symbols_have_one_owner(_: History, outcome: Outcome) -> Iterator[str]:
    return (f"4: {symbol} is open on {owners}" for symbol, owners in outcome.owners.items() if len(owners) != 1)


def payouts_were_requested(history: History, outcome: Outcome) -> Iterator[str]:
    requested = Counter((event["address"], event["asset"], event["amount"]) for event in history.of("withdrew", "may have withdrawn"))
    paid = Counter((row["address"], row["asset"], Decimal(row["amount"])) for row in outcome.chain if row["sender"] == "wallet")
    return (f"4: the chain has paid {payout} more often than requested" for payout in paid - requested)


def money_is_conserved(history: History, outcome: Outcome) -> Iterator[str]:
    """Only a cluster that goes back behind its off-site position may cost the operator money, and then exactly as much as was reported."""
    loss = outcome.reported_loss
    if any(loss.values()) and not any(one.is_behind_offsite for one in history.losses):
        yield f"4: the operator has lost {loss}"
    owners = {event["address"]: event.customer for event in history.of("got address", "withdrew", "may have withdrawn")}
    gains = {customer: worth(amounts) for customer, amounts in outcome.balances.items()}
    for row in outcome.chain:
        if row["address"] in owners:
            gains[owners[row["address"]]] += worth({row["asset"]: Decimal(row["amount"])}) * (1 if row["sender"] == "wallet" else -1)
    yield from (f"4: {customer} has lost {-gain} USDT" for customer, gain in gains.items() if gain < 0)
    if sum(gain for gain in gains.values() if gain > 0) != worth(loss):
        yield f"4: customers have gained {gains}, and the reported loss is {loss}"
    for asset in PRICES:
        owed = sum(amounts.get(asset, 0) for amounts in outcome.balances.values())
        if not owed - loss.get(asset, 0) == outcome.books.get(asset, 0) == outcome.holdings.get(asset, 0):
            yield f"4: customers own {owed} {asset}; the books have {outcome.books.get(asset)}, and the custody {outcome.holdings.get(asset)}"


def money_waits_after_a_loss(history: History, _: Outcome) -> Iterator[str]:
    """A Coordinator reconciles transfers by itself if none is lost."""
    for loss in history.losses:
        for event in history.of("withdrew", "transferred"):
            must_wait = loss.cluster == HOME if event.kind == "withdrew" else loss.is_behind_offsite and loss.cluster == event["source"]
            if must_wait and loss.until < event.began and event.ended < loss.reconciled:
                yield f"5: {loss.cluster} has moved money before it was reconciled: {event}"


def customers_log_in(history: History, outcome: Outcome) -> Iterator[str]:
    """A registration may be lost with its site, but not once the customer has a deposit address."""
    for event in history.of("registered"):
        account = outcome.logins[event.customer]
        has_address = any(other.customer == event.customer for other in history.of("got address"))
        may_be_lost = any(loss.is_behind_offsite or not has_address for loss in history.losses_of(event, HOME))
        if account != event["account"] and not (account is None and may_be_lost):
            yield f"6: the password opens account {account} after {event}"


def run_is_not_vacuous(history: History, outcome: Outcome) -> Iterator[str]:
    yield from (f"vacuous: nobody has {kind}" for kind in ACTIVITIES if not history.of(kind))
    if not any(row["sender"] == "wallet" for row in outcome.chain):
        yield "vacuous: the chain has paid nothing"
    for loss in history.losses:
        if not any(loss.covers(event) for event in history.of("ordered")):
            yield f"vacuous: nothing was at stake in {loss}"


RULES = (ids_have_one_meaning, bans_stay_in_force, acknowledged_orders_survive, symbols_have_one_owner, payouts_were_requested, money_is_conserved,
         money_waits_after_a_loss, customers_log_in, run_is_not_vacuous)


def violations(history: History, outcome: Outcome) -> list[str]:
    return [text for rule in RULES for text in rule(history, outcome)]
