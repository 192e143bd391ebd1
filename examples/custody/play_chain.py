#!/usr/bin/env python3
"""A blockchain for play money, and the operator's wallet on it, in one SQLite file. Valid addresses start with "play"."""

import argparse
import contextlib
import csv
import os
import re
import secrets
import sqlite3
import sys
import threading
from collections.abc import Iterator
from decimal import Decimal

RESERVE = "play-reserve"  # the wallet's own address; funds sent there are not a customer's deposit
SCHEMA = """
PRAGMA journal_mode = WAL;
PRAGMA synchronous = FULL;
CREATE TABLE IF NOT EXISTS transfers (id TEXT PRIMARY KEY, sender TEXT, address TEXT, tag TEXT, asset TEXT, amount TEXT);
CREATE TABLE IF NOT EXISTS wallet (claimant INTEGER);
CREATE TABLE IF NOT EXISTS holdings (asset TEXT PRIMARY KEY, amount TEXT);
CREATE TABLE IF NOT EXISTS addresses (address TEXT PRIMARY KEY);
CREATE TABLE IF NOT EXISTS unreported (id TEXT PRIMARY KEY);
CREATE TABLE IF NOT EXISTS arrivals (id TEXT PRIMARY KEY, seconds TEXT);  -- of deposits, like the time of a block
CREATE TABLE IF NOT EXISTS losses (id TEXT PRIMARY KEY, is_reversed INTEGER);  -- deposits that a reorganization has removed
CREATE TABLE IF NOT EXISTS payouts (withdrawal INTEGER PRIMARY KEY, content TEXT, transfer TEXT);  -- no transfer: refused permanently
CREATE TABLE IF NOT EXISTS notes (payment TEXT PRIMARY KEY, account INTEGER, point TEXT);
INSERT INTO wallet SELECT 1 + abs(random() % 1000000000) WHERE NOT EXISTS (SELECT * FROM wallet);
"""


def is_valid_address(address: str) -> bool:
    return re.fullmatch(r"play[\w-]+", address, re.ASCII) is not None


class PlayChain:
    """Each method is one durable transaction. Amounts are decimal text.

    Threads: any, in any number of processes."""

    network = "PLAY"

    def __init__(self, path: str, create: bool = False) -> None:
        if not create and not os.path.exists(path):
            raise ValueError(f"{path} does not exist: create it with `play_chain.py {path} init`")
        self._lock = threading.Lock()
        self._database = sqlite3.connect(path, timeout=60, isolation_level=None, check_same_thread=False)
        self._database.row_factory = sqlite3.Row
        self._sql = self._database.execute
        self._database.executescript(SCHEMA)
        # After a failed sync, Linux may hold a part of the write-ahead log only in its cache. This writes that part again.
        self._sql("PRAGMA wal_checkpoint(TRUNCATE)")
        # The claimant is stored with the payouts, so a wallet that lacks these payouts cannot take over their claims.
        self.claimant: int = self._sql("SELECT claimant FROM wallet").fetchone()[0]

    # ---- what the connector needs from a wallet ----

    def new_address(self) -> str:
        address = f"play{secrets.token_hex(12)}"
        with self._transaction():
            self._sql("INSERT INTO addresses VALUES (?)", [address])
        return address

    def unreported_deposits(self) -> list[dict[str, str]]:
        """Returns only deposits that look final, because a customer can spend one at once."""
        with self._lock:
            return [dict(row) for row in self._sql("SELECT id, address, asset, amount, seconds "
                                                   "FROM unreported CROSS JOIN transfers USING (id) LEFT JOIN arrivals USING (id) WHERE id NOT IN (SELECT id FROM losses)")]

    def mark_reported(self, deposit: str) -> None:
        with self._transaction():
            self._sql("DELETE FROM unreported WHERE id = ?", [deposit])

    def lost_deposits(self) -> list[dict[str, str]]:
        """`is_unreported` means that no report was answered. `account` is known once one was."""
        with self._lock:
            return [dict(row) for row in self._sql("SELECT id, address, asset, amount, account, id IN unreported AS is_unreported "
                                                   "FROM losses CROSS JOIN transfers USING (id) LEFT JOIN notes ON payment = id WHERE NOT is_reversed")]

    def mark_reversed(self, deposit: str) -> None:
        with self._transaction():
            self._sql("UPDATE losses SET is_reversed = 1 WHERE id = ?", [deposit])
            self._sql("DELETE FROM unreported WHERE id = ?", [deposit])

    def note_payment(self, payment: str, account: int | None, point: str | None) -> None:
        """Stores what the exchange could forget: a payment's account, and a point of the log that includes the payment."""
        with self._transaction():
            self._sql("INSERT INTO notes VALUES (?, ?, ?) ON CONFLICT (payment) DO UPDATE SET point = excluded.point", [payment, account, point])

    def last_point(self) -> str:
        with self._lock:
            return self._sql("SELECT max(point) FROM notes").fetchone()[0] or ""

    def pay_once(self, withdrawal: int, address: str, tag: str, asset: str, amount: str) -> str | None:
        """Returns the payment's transaction id, or None if the withdrawal will never be paid. Raises an exception if it cannot decide yet.

        A withdrawal always gets the same result, even None: a release may still be on its way to the exchange."""
        content = f"{amount} {asset} to {address} {tag}"
        with self._transaction():
            if earlier := self._sql("SELECT * FROM payouts WHERE withdrawal = ?", [withdrawal]).fetchone():
                if earlier["content"] != content:
                    raise ValueError(f"the id was used for {earlier['content']}: was the exchange restored from a backup?")
                return earlier["transfer"]
            transfer = None
            if is_valid_address(address):
                self._change_holdings(asset, -Decimal(amount))
                transfer = self._transfer("wallet", address, tag, asset, amount)
            self._sql("INSERT INTO payouts VALUES (?, ?, ?)", [withdrawal, content, transfer])
            return transfer

    # ---- the rest of the world ----

    def send(self, address: str, asset: str, amount: str) -> str:
        """Creates play money at an address, and returns the transaction id."""
        if not is_valid_address(address):
            raise ValueError(f"'{address}' is not a play address, such as play-alice")
        if not re.fullmatch(r"[A-Z0-9_.-]{1,16}", asset):
            raise ValueError(f"'{asset}' is not an asset's name, such as USDT")
        if not re.fullmatch(r"[0-9]{1,12}(\.[0-9]{1,8})?", amount) or Decimal(amount) == 0:
            raise ValueError(f"'{amount}' is not a positive amount with at most 12 digits and 8 decimals")
        with self._transaction():
            return self._transfer("outside", address, "", asset, amount)

    def reorganize(self, deposit: str) -> None:
        """Removes a deposit from the chain, as a reorganization does."""
        with self._transaction():
            lost = self._sql("SELECT * FROM transfers JOIN addresses USING (address) WHERE id = ? AND id NOT IN (SELECT id FROM losses)", [deposit]).fetchone()
            if lost is None:
                raise ValueError(f"the chain has no deposit '{deposit}'")
            self._change_holdings(lost["asset"], -Decimal(lost["amount"]))
            self._sql("INSERT INTO losses VALUES (?, 0)", [deposit])

    def holdings(self) -> dict[str, Decimal]:
        with self._lock:
            return {asset: Decimal(amount) for asset, amount in self._sql("SELECT * FROM holdings ORDER BY asset")}

    def transfers(self) -> list[dict[str, str]]:
        with self._lock:
            return [dict(row) for row in self._sql("SELECT * FROM transfers ORDER BY rowid")]

    def payments(self) -> list[tuple[object, ...]]:
        """The paid withdrawals, the deposits and the holdings after them, under a header, as `lockstep admin reconcile --custody` reads them."""
        with self._lock:
            rows = self._sql("""
                SELECT 'withdrawal', withdrawal, account, asset, amount, id, :network, address, ''
                FROM payouts JOIN transfers ON id = transfer LEFT JOIN notes ON payment = CAST(withdrawal AS TEXT)
                UNION ALL SELECT iif(id IN (SELECT id FROM losses), 'reversed', iif(payment IS NULL AND id IN unreported, 'pending', 'deposit')),
                id, account, asset, amount, id, :network, address, seconds
                FROM transfers JOIN addresses USING (address) LEFT JOIN arrivals USING (id) LEFT JOIN notes ON payment = id
                UNION ALL SELECT 'holding', '', '', asset, amount, '', '', '', '' FROM holdings""", {"network": self.network})
            return [("kind", "id", "account", "asset", "amount", "txId", "network", "address", "time"), *map(tuple, rows)]

    @contextlib.contextmanager
    def _transaction(self) -> Iterator[None]:
        with self._lock, self._database:
            self._sql("BEGIN IMMEDIATE")
            yield

    def _transfer(self, sender: str, address: str, tag: str, asset: str, amount: str) -> str:
        transfer = secrets.token_hex(16)
        self._sql("INSERT INTO transfers VALUES (?, ?, ?, ?, ?, ?)", [transfer, sender, address, tag, asset, amount])
        is_deposit = self._sql("SELECT * FROM addresses WHERE address = ?", [address]).fetchone() is not None
        if is_deposit:
            self._sql("INSERT INTO unreported VALUES (?)", [transfer])
            self._sql("INSERT INTO arrivals VALUES (?, strftime('%s'))", [transfer])
        if is_deposit or address == RESERVE:
            self._change_holdings(asset, Decimal(amount))
        return transfer

    def _change_holdings(self, asset: str, change: Decimal) -> None:
        row = self._sql("SELECT amount FROM holdings WHERE asset = ?", [asset]).fetchone()
        total = Decimal(row["amount"] if row else 0) + change
        if total < 0:
            raise ValueError(f"the wallet is short of {-total:f} {asset}: send funds to {RESERVE}")
        self._sql("REPLACE INTO holdings VALUES (?, ?)", [asset, f"{total:f}"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file")
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("init", help="create the file, unless it exists")
    send = commands.add_parser("send", help=f"send play money to a deposit address, or to {RESERVE}")
    for name in ("address", "asset", "amount"):
        send.add_argument(name)
    commands.add_parser("reorganize", help="remove a deposit from the chain; connector.py then reverses it").add_argument("id")
    commands.add_parser("holdings", help="print the wallet's funds as CSV")
    commands.add_parser("transfers", help="print all transfers, oldest first")
    commands.add_parser("payments", help="print the record of payments as CSV, for `lockstep admin reconcile --custody`")
    options = parser.parse_args()
    try:
        chain = PlayChain(options.file, create=options.command == "init")
        if options.command == "send":
            print(chain.send(options.address, options.asset, options.amount))
        elif options.command == "reorganize":
            chain.reorganize(options.id)
        elif options.command == "holdings":
            print("asset,amount", *(f"{asset},{amount:f}" for asset, amount in chain.holdings().items()), sep="\n")
        elif options.command == "payments":
            csv.writer(sys.stdout, lineterminator="\n").writerows(chain.payments())
        elif options.command == "transfers":
            for transfer in chain.transfers():
                print("{id} {amount} {asset} from {sender} to {address}".format_map(transfer))
    except (ValueError, sqlite3.Error) as problem:
        parser.error(str(problem))


if __name__ == "__main__":
    main()
