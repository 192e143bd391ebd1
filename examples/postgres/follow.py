#!/usr/bin/env python3
"""Keeps one cluster's orders, trades and balances in PostgreSQL. Each page of events is stored together with its cursor, so
the program, the database and the exchange may be killed at any moment. Run one copy for each cluster."""

import argparse
import hmac
import http.client
import json
import os
import sys
import tempfile
import time
import urllib.parse
from pathlib import Path
from typing import IO, Any

import psycopg

PATH = "/events/v1/stream"
TOO_OLD, FORKED = -9201, -9202
SPOOL_BYTES, STATEMENT_BYTES = 64 << 20, 1 << 20
# Finds the primary among several hosts, and gives up on one that has gone silent. The connection string overrides these.
CONNECTION: dict[str, Any] = {"target_session_attrs": "read-write", "connect_timeout": 10, "tcp_user_timeout": 30_000, "keepalives_idle": 10}
TIMEOUTS = ["statement_timeout", "idle_in_transaction_session_timeout", "transaction_timeout"]
Event = dict[str, Any]

# For each type of event: the fields that identify its row, and the statement that stores a JSON array of such events.
TABLES = {
    "order": (("symbol", "orderId"), """
        INSERT INTO orders
        SELECT symbol, "orderId", account, "clientOrderId", side, "orderType", status, price, quantity, "executedQuantity",
               to_timestamp("createdNs" / 1e9), version, %(cluster)s, position
        FROM json_to_recordset(%(rows)s) AS e(symbol text, "orderId" bigint, account bigint, "clientOrderId" text, side text, "orderType" text,
             status text, price numeric, quantity numeric, "executedQuantity" numeric, "createdNs" bigint, version bigint, position bigint)
        ON CONFLICT (symbol, order_id) DO UPDATE
        SET (client_order_id, status, price, quantity, executed_quantity, version, cluster, position) =
            (excluded.client_order_id, excluded.status, excluded.price, excluded.quantity, excluded.executed_quantity, excluded.version,
             excluded.cluster, excluded.position)
        WHERE excluded.version >= orders.version  -- after a migration, the old cluster's events may arrive last"""),
    "trade": (("symbol", "tradeId"), """
        INSERT INTO trades
        SELECT symbol, "tradeId", to_timestamp("timeNs" / 1e9), price, quantity, "quoteQuantity", buyer, "buyerCustomer", "buyOrderId", "buyerFee",
               "buyerFeeAsset", seller, "sellerCustomer", "sellOrderId", "sellerFee", "sellerFeeAsset", %(cluster)s, position
        FROM json_to_recordset(%(rows)s) AS e(symbol text, "tradeId" bigint, "timeNs" bigint, price numeric, quantity numeric, "quoteQuantity" numeric,
             buyer bigint, "buyerCustomer" bigint, "buyOrderId" bigint, "buyerFee" numeric, "buyerFeeAsset" text, seller bigint,
             "sellerCustomer" bigint, "sellOrderId" bigint, "sellerFee" numeric, "sellerFeeAsset" text, position bigint)"""),
    "balance": (("account", "wallet", "assetNumber"), """
        INSERT INTO balances
        SELECT %(cluster)s, * FROM json_to_recordset(%(rows)s) AS e(account bigint, wallet text, "assetNumber" bigint, asset text, free numeric, locked numeric)
        ON CONFLICT (cluster, account, wallet, asset_id) DO UPDATE SET (asset, free, locked) = (excluded.asset, excluded.free, excluded.locked)"""),
    "asset": (("assetNumber",), """
        UPDATE balances SET asset = e.asset FROM json_to_recordset(%(rows)s) AS e("assetNumber" bigint, asset text)
        WHERE cluster = %(cluster)s AND asset_id = e."assetNumber" AND balances.asset <> e.asset"""),
}
# A state lists every balance and open order again.
FORGET_STATE = ("DELETE FROM balances WHERE cluster = %(cluster)s",
                "UPDATE orders SET status = 'UNKNOWN' WHERE cluster = %(cluster)s AND status IN ('NEW', 'PARTIALLY_FILLED', 'PENDING_NEW')")
UNDO_LOST = ("""WITH lost AS (DELETE FROM trades WHERE cluster = %(cluster)s AND position > %(fork)s RETURNING *)
                INSERT INTO lost_trades SELECT * FROM lost""",
             "DELETE FROM orders WHERE cluster = %(cluster)s AND position > %(fork)s")


class Stream:
    """Reads from the first node that has the page."""

    def __init__(self, urls: list[str]) -> None:
        self.key, self.secret = os.environ["LOCKSTEP_API_KEY"], os.environ["LOCKSTEP_API_SECRET"].encode()
        parts = [urllib.parse.urlsplit(url if "//" in url else f"http://{url}") for url in urls]
        self.nodes = [(http.client.HTTPSConnection if url.scheme == "https" else http.client.HTTPConnection)(url.netloc, timeout=15) for url in parts]

    def read(self, cursor: str) -> tuple[list[bytes], Event]:
        """Returns a page's events and its last line, or no events and an error that asking again will not change."""
        while True:
            refusals = []
            for _ in range(len(self.nodes)):
                try:
                    status, body = self._request(cursor)
                    *lines, last = body.splitlines()
                    end = json.loads(last)
                    if status == 200 or end.get("code") == FORKED:
                        return lines, end
                    problem = end["msg"]
                    refusals += [end] if status in (400, 401, 404, 410) else []
                except (OSError, http.client.HTTPException, ValueError, KeyError) as error:
                    problem = repr(error)
                print(f"{self.nodes[0].host}:{self.nodes[0].port}: {problem}", file=sys.stderr)
                self.nodes[0].close()
                self.nodes.append(self.nodes.pop(0))
            if len(refusals) == len(self.nodes):
                return [], refusals[-1]
            time.sleep(0.5)

    def _request(self, cursor: str) -> tuple[int, bytes]:
        query = urllib.parse.urlencode({"cursor": cursor, "signedRoute": f"GET {PATH}", "timestamp": time.time_ns() // 1000})
        signature = hmac.new(self.secret, query.encode(), "sha256").hexdigest()
        self.nodes[0].request("GET", f"{PATH}?{query}&signature={signature}", headers={"X-MBX-APIKEY": self.key})
        response = self.nodes[0].getresponse()
        return response.status, response.read()


def store(database: psycopg.Connection, cluster: str, lines: list[bytes]) -> None:
    latest: dict[str, dict[tuple[object, ...], bytes]] = {kind: {} for kind in TABLES}
    for line in lines:
        event = json.loads(line)
        if event["type"] in TABLES:
            latest[event["type"]][tuple(event[field] for field in TABLES[event["type"]][0])] = line
        elif event["type"] == "stateBegin":  # always the first event
            for statement in FORGET_STATE:
                database.execute(statement, {"cluster": cluster})
    for kind, rows in latest.items():
        if rows:
            database.execute(TABLES[kind][1], {"cluster": cluster, "rows": f"[{b','.join(rows.values()).decode()}]"})


def read_batch(stream: Stream, cursor: str, options: argparse.Namespace, spool: IO[bytes]) -> Event:
    """Writes the events up to the next complete page or fork to `spool`, and returns that page's last line."""
    while True:
        lines, end = stream.read(cursor)
        if end.get("code") == TOO_OLD and not options.accept_gap:
            sys.exit(f"{end['msg']} To do that, add --accept-gap.")
        if end.get("code", FORKED) not in (FORKED, TOO_OLD):
            sys.exit(end["msg"])
        if end.get("cluster", options.cluster) != options.cluster:
            sys.exit(f"These nodes belong to the cluster {end['cluster']}, not to {options.cluster}.")
        if "code" in end:  # a state follows, so the part of one that was read is useless
            spool.truncate(spool.seek(0))
        spool.writelines(line + b"\n" for line in lines)
        if end.get("isComplete") or end.get("code") == FORKED:
            return end
        cursor = end["cursor"]


def copy_next(database: psycopg.Connection, stream: Stream, options: argparse.Namespace, is_patient: bool) -> None:
    """Queries never see half of a state or of a log entry, and no transaction is open while the exchange is slow."""
    # After a failover, the cursor may have gone back together with the events.
    (cursor,), = database.execute("SELECT cursor FROM cursors WHERE cluster = %s", [options.cluster])
    with tempfile.SpooledTemporaryFile(SPOOL_BYTES) as spool:
        end = read_batch(stream, cursor, options, spool)
        spool.seek(0)
        with database.transaction():
            if is_patient:
                database.execute("SELECT set_config(name, '0', true) FROM pg_settings WHERE name = ANY(%s)", [TIMEOUTS])
            moved = database.execute("UPDATE cursors SET cursor = %s WHERE cluster = %s AND cursor = %s", [end["cursor"], options.cluster, cursor])
            if moved.rowcount == 0:  # a second copy of this program has stored these events
                return
            if end.get("code") == FORKED:
                print(end["msg"], file=sys.stderr)
                for statement in UNDO_LOST:
                    database.execute(statement, {"cluster": options.cluster, "fork": end["forkPosition"]})
            while lines := spool.readlines(STATEMENT_BYTES):
                store(database, options.cluster, lines)


def connect(options: argparse.Namespace) -> psycopg.Connection:
    settings = CONNECTION | psycopg.conninfo.conninfo_to_dict(options.database)
    # A pooler may give each transaction another session, which lacks the prepared statements.
    return psycopg.connect(psycopg.conninfo.make_conninfo("", **settings), autocommit=True, prepare_threshold=None)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cluster", default="A", help="the cluster's name")
    parser.add_argument("--database", default="", help="a connection string; default: PGHOST, PGDATABASE and the like")
    parser.add_argument("--accept-gap", action="store_true", help="if no node has the next events any more, go on from the oldest state")
    parser.add_argument("nodes", nargs="+", help="the HTTP addresses of the cluster's nodes and standby")
    options = parser.parse_args()
    if not {"LOCKSTEP_API_KEY", "LOCKSTEP_API_SECRET"} <= os.environ.keys():
        parser.error("set LOCKSTEP_API_KEY and LOCKSTEP_API_SECRET to a key with the role EVENTS")
    stream = Stream(options.nodes)
    is_patient = False  # after an error, which may have been a timeout that the same events would meet again
    while True:
        try:
            with connect(options) as database:
                with database.transaction():
                    database.execute("SELECT pg_advisory_xact_lock(7100)")  # one program at a time creates the tables
                    database.execute(Path(__file__).with_name("schema.sql").read_bytes())
                database.execute("INSERT INTO cursors VALUES (%s, 'oldest') ON CONFLICT DO NOTHING", [options.cluster])
                while True:
                    copy_next(database, stream, options, is_patient)
                    is_patient = False
        except (psycopg.OperationalError, psycopg.InternalError) as error:  # the second has "read-only" and some timeouts
            print(f"PostgreSQL: {error}", file=sys.stderr)
            is_patient = True
            time.sleep(1)


if __name__ == "__main__":
    main()
