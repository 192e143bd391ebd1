#!/usr/bin/env python3
"""Recomputes every balance from an exported ledger, and prints the balances as CSV.

Needs only Python's standard library. Memory grows with the accounts, not with the rows.
"""

import argparse
import collections
import csv
import decimal
import sys
from collections.abc import Iterator
from decimal import Decimal

ACCOUNT_BOOKS = ("SPOT", "FUTURES", "INSURANCE")
HOUSE = "0"

Row = dict[str, str]
Sums = dict[tuple[str, ...], Decimal]


class Mismatch(Exception):
    pass


def rows_of(path: str) -> Iterator[tuple[str, Row]]:
    """Yields each row with its place. Skips repeated headers, so that exports may be concatenated."""
    with open(path, newline="") as file:
        reader = csv.DictReader(file, restval="")
        for row in reader:
            if row["book"] != "book":
                yield f"{path}:{reader.line_num}", row


class Books:
    def __init__(self, is_partial: bool) -> None:
        self.is_partial = is_partial
        self.rows = 0
        self.balances: Sums = collections.defaultdict(Decimal)  # by cluster, account, book and asset
        self.debits: Sums = collections.defaultdict(Decimal)  # by cluster, book and asset
        self.credits: Sums = collections.defaultdict(Decimal)

    def post(self, place: str, row: Row) -> None:
        cluster, asset, amount = row["cluster"], row["asset"], Decimal(row["amount"])
        if row["book"] in ACCOUNT_BOOKS:
            key = (cluster, row["accountId"], row["book"], asset)
            if self.is_partial:
                self.balances.setdefault(key, Decimal(row["balance"]) - amount)
            if self.balances[key] + amount != Decimal(row["balance"]):
                raise Mismatch(f"{place}: the balance is {row['balance']}, but the rows give {self.balances[key] + amount:f}")
        for account, book, change in ((row["accountId"], row["book"], amount), (HOUSE, row["counterBook"], -amount)):
            self.balances[cluster, account, book, asset] += change
            (self.credits if change > 0 else self.debits)[cluster, book, asset] += abs(change)
        self.rows += 1

    def check_clearing(self) -> None:
        """What one account pays in a trade or transfer, another account must receive."""
        for (cluster, _, book, asset), balance in self.balances.items():
            if book == "CLEARING" and balance:
                raise Mismatch(f"cluster '{cluster}': the debits and credits of {asset} in CLEARING differ by {balance:f}")

    def check_trial_balance(self, path: str) -> None:
        unlisted = set(self.debits) | set(self.credits)
        totals: Sums = collections.defaultdict(Decimal)
        for place, line in rows_of(path):
            key = (line["cluster"], line["book"], line["asset"])
            opening, debits, credits, closing = (Decimal(line[name]) for name in ("opening", "debits", "credits", "closing"))
            if line["complete"] != "true":
                raise Mismatch(f"{place}: the node's history has a gap")
            if (debits, credits) != (self.debits[key], self.credits[key]) or closing != opening + credits - debits:
                raise Mismatch(f"{place}: the rows give debits of {self.debits[key]:f} and credits of {self.credits[key]:f}")
            totals[line["cluster"], line["asset"]] += closing
            unlisted.discard(key)
        if unlisted:
            raise Mismatch(f"{path}: no line for {min(unlisted)}")
        if any(totals.values()):
            raise Mismatch(f"{path}: the closing balances do not add up to 0")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ledger", nargs="+", help="CSV exports, oldest first")
    parser.add_argument("--trial-balance", metavar="CSV", help="also compare the rows with the trial balance of the same period")
    parser.add_argument("--partial", action="store_true", help="the export begins after the ledger opened: trust each balance before its first row")
    parser.add_argument("--statement", action="store_true", help="the export has only one account")
    arguments = parser.parse_args()
    decimal.getcontext().prec = 60
    books = Books(arguments.partial)
    try:
        for path in arguments.ledger:
            for place, row in rows_of(path):
                books.post(place, row)
        if not arguments.statement:
            books.check_clearing()
        if arguments.trial_balance:
            books.check_trial_balance(arguments.trial_balance)
    except (Mismatch, OSError) as error:
        sys.exit(str(error))
    except (KeyError, UnicodeError, csv.Error, decimal.InvalidOperation) as error:
        sys.exit(f"not a ledger export after {books.rows} rows: {error!r}")

    knows_house = not arguments.partial and not arguments.statement
    output = csv.writer(sys.stdout, lineterminator="\n")
    output.writerow(["cluster", "accountId", "book", "asset", "balance"])
    output.writerows([*key, f"{balance:f}"] for key, balance in sorted(books.balances.items()) if knows_house or key[1] != HOUSE)
    print(f"checked {books.rows} rows", file=sys.stderr)


if __name__ == "__main__":
    main()
