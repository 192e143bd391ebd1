"""The files of an import, and what the ledger must show after it."""

import collections
import csv
import io
import random
from decimal import Decimal

CUTOFF = "2020-01-01T00:00:00Z"


def write_files(directory, **texts):
    """Returns the options that name the files, and last the cutoff of their balances."""
    for kind, text in texts.items():
        (directory / f"{kind}.csv").write_text(text)
    cutoff = ["--cutoff", CUTOFF] if "balances" in texts else []
    return [part for kind in texts for part in (f"--{kind}", str(directory / f"{kind}.csv"))] + cutoff


class Customers:
    """Each has two balances and an address, and the balances are in no order."""

    def __init__(self, count, assets, network, seed=1):
        draw = random.Random(seed)
        self.names = [f"customer{number}@example.com" for number in range(count)]
        self.balances = {(name, asset): Decimal(draw.randrange(1, 10**12)).scaleb(-8) for name in self.names for asset in draw.sample(assets, 2)}
        self.addresses = {name: f"0x{draw.getrandbits(160):040x}" for name in self.names}
        self.network, self.draw = network, draw

    def write(self, directory):
        rows = [f"{name},{asset},{amount:f}\n" for (name, asset), amount in self.balances.items()]
        self.draw.shuffle(rows)
        totals = collections.Counter()
        for (_, asset), amount in self.balances.items():
            totals[asset] += amount
        return write_files(directory, users="user\n" + "".join(f"{name}\n" for name in self.names), balances="user,asset,amount\n" + "".join(rows),
                           totals="asset,total\n" + "".join(f"{asset},{total:f}\n" for asset, total in totals.items()),
                           addresses="user,network,address\n" + "".join(f"{name},{self.network},{address}\n" for name, address in self.addresses.items()))


def read_codes(path):
    return {row["user"].removeprefix("'"): row for row in csv.DictReader(io.StringIO(path.read_text()))}


def opening_rows(ledger, codes, name="import"):
    """Returns an import's rows of a ledger in CSV, by user and asset. Fails if one is there twice."""
    users = {row["accountId"]: user for user, row in codes.items()}
    rows = [((users[row["accountId"]], row["asset"]), Decimal(row["amount"]))
            for row in csv.DictReader(io.StringIO(ledger)) if row["reason"] == "OPENING" and row["note"] == f"'{name}"]
    assert len(rows) == len(dict(rows))
    return dict(rows)
