"""Sends the calls of the cases through the meter, and knows which routes and commands must have a case."""

import functools
import json
import re
from collections.abc import Callable
from typing import Any
from xml.etree import ElementTree

from binary_client import BinaryClient
from cpu_meter import CpuMeter, on_order_threads
from documents import DOCUMENTS, ROOT, endpoint_table, operations
from sized_venue import SizedVenue, call_method, command, exchange_frames
from websockets.sync.client import ClientConnection

ROUTES = {f"{method.upper()} {path.replace('{act}', act)}": (operation, document) for name, document in DOCUMENTS.items() if name.startswith("openapi")
          for method, path, operation in operations(document) for act in ("status", "filters", "fees")}
SCHEMA_COMMANDS = {message.attrib["name"] for message in ElementTree.parse(ROOT / "schema/lockstep.xml").iterfind(".//field[@type='CommandHeader']/..")}
SESSION_MESSAGES = {message.attrib["name"] for message in ElementTree.parse(ROOT / "schema/lockstep.xml").iterfind("{*}message")
                    if 80 <= int(message.attrib["id"]) < 94}
SESSION_MESSAGES -= {"Challenge", "LogonAck", "SessionReject", "ResendEnd", "Redirect", "NewLeaderEvent", "SubscribeAck", "FeedResendEnd"}  # the exchange's
# The methods of the WebSocket APIs, by route if they have one.
METHODS = {f"{one.method.upper()} {one.path}" if one.path else one.name: f"{'/ws-fapi/v1' if one.path.startswith('/fapi') else '/ws-api/v3'} {one.name}"
           for one in endpoint_table() if one.name}
STREAM_METHODS = {f"/ws {name}" for name in re.findall(r"method: \{enum: \[(.*)\]", (ROOT / "docs/reference/asyncapi.yaml").read_text())[0].split(", ")}
FIX_RESPONSES = ("8", "9", "r", "W", "X", "Y", "y", "f")
FIX_MESSAGES = {(dialect, message.attrib["msgtype"]): f"{dialect} {message.attrib['name']}"
                for dialect, name in (("FIX", "lockstep-fix44"), ("Binance FIX", "binance-requests"))
                for message in ElementTree.parse(ROOT / f"schema/fix/{name}.xml").iter("message") if message.attrib["msgtype"] not in FIX_RESPONSES}
REQUIRED = {*ROUTES, *SCHEMA_COMMANDS, *SESSION_MESSAGES, *METHODS.values(), *STREAM_METHODS, *FIX_MESSAGES.values()}
# The commands that the binary port does not accept, and the case that sends each one.
CARRIERS = {
    "RenameAsset": "PUT /admin/v1/asset/name", "DelistSymbol": "PUT /admin/v1/symbol/delisting",
    "Tick": "an idle second", "SetPoolSizes": "a restart", "ActivateRules": "the first start", "SessionStep": "FIX NewOrderSingle",
    "TransferOut": "POST /admin/v1/transfer", "TransferIn": "POST /admin/v1/transfers/in", "TransferDone": "POST /admin/v1/transfers/end, credited",
    "TransferBack": "POST /admin/v1/transfers/end, refused", "MoveSymbol": "POST /admin/v1/moves/step, EXPORT_SYMBOL",
    "ImportAhead": "POST /admin/v1/moves/import, ahead", "ImportChunk": "POST /admin/v1/moves/import", "SetCustodyTerms": "PUT /admin/v1/custody/terms",
    "AddDepositAddress": "POST /admin/v1/custody/deposit-address", "AssignDepositAddress": "GET /sapi/v1/capital/deposit/address, new",
    "ListWithdrawalAddress": "POST /sapi/v1/capital/withdraw/address", "CreditDeposit": "POST /admin/v1/custody/deposit",
    "RequestWithdrawal": "POST /sapi/v1/capital/withdraw/apply", "AdvanceWithdrawal": "POST /admin/v1/custody/withdrawal/approve",
    "InternalTransfer": "POST /sapi/v1/sub-account/universalTransfer", "CollectFunds": "POST /admin/v1/funds/collection",
    "SetNetworkRules": "PUT /admin/v1/custody/terms, rules", "ChangeDepositAddress": "DELETE /admin/v1/custody/deposit-address",
    "CreditExactDeposit": "POST /admin/v1/custody/deposit, dust", "ReverseDeposit": "POST /admin/v1/custody/deposit/reverse",
    "ApproveDeposit": "POST /admin/v1/custody/deposit/approve",
    "ApproveOpening": "POST /admin/v1/import/approval", "CreditOpening": "POST /admin/v1/import/balances",
    "CopyTerm": "POST /admin/v1/terms", "ApproveAction": "POST /admin/v1/import/approval",  # which runs the same check
    "SetDepositCutoff": "POST /admin/v1/import/cutoffs",
    "TimelineStep": "POST /admin/v1/timeline", "ClosePositions": "DELETE /admin/v1/account/positions"}
UNSIGNED = ("listenKey", "/map", "/nodes", "exchangeInfo", "coordinator/v1/moves")
PROBED_ABOVE_US = 10_000


class CaseRunner:
    """A case is named after its route or command. A comma and a variant may follow."""

    def __init__(self, venue: SizedVenue, rounds: int) -> None:
        self.venue, self.rounds = venue, rounds
        self.meter = CpuMeter()
        self.short_reads: list[tuple[str, Callable[[], bytes]]] = []
        self.websockets: dict[str, ClientConnection] = {}  # by path. While they are open, they carry the routes that have a method

    def named(self, case: str) -> str:
        route, comma, variant = case.partition(",")
        return METHODS.get(route, route) + comma + variant if self.websockets else case

    def watch(self) -> None:
        self.meter.watch(process.running.pid for process in self.venue.processes.values())

    def measure(self, case: str, call: Callable[[], bytes]) -> bytes:
        self.venue.post_prices()
        return self.meter.measure(self.named(case), call)

    def sender(self, case: str, who: str | None, parameters: dict[str, Any]) -> Callable[[], bytes]:
        route = case.partition(",")[0]
        is_operators = " /admin" in route or " /coordinator" in route
        is_signed = (is_operators or "security" in ROUTES[route][0]) and not route.endswith(UNSIGNED)
        if self.named(route) != route:
            path, method = self.named(route).split()
            key = {"apiKey": self.venue.keys[who or "maker"]["apiKey"]} if route.endswith("listenKey") else {}
            return lambda: call_method(self.websockets[path], method, self.venue.signed(who or "maker", parameters) if is_signed else parameters | key)
        return functools.partial(self.venue.send, who or ("admin" if is_operators else "maker"), route, parameters, is_signed)

    def call(self, case: str, who: str | None = None, /, **parameters: Any) -> Any:
        """Measures one request, and returns its response."""
        return json.loads(self.measure(case, self.sender(case, who, parameters)))

    def read(self, case: str, who: str | None = None, /, **parameters: Any) -> None:
        """Measures all rounds of a request that changes nothing, unless that has been done."""
        send, cost = self.sender(case, who, parameters), self.meter.costs[self.named(case)]
        while len(cost.calls) < self.rounds:
            self.measure(case, send)
        self.probe_if_long(self.named(case), send)
        if cost.probed_us is None:
            self.short_reads.append((case, send))

    def probe_if_long(self, case: str, repeat: Callable[[], bytes], prepare: Callable[[], None] = lambda: None) -> None:
        cost = self.meter.costs[case]
        if cost.probed_us is None and on_order_threads(cost.cpu_us) > PROBED_ABOVE_US:
            self.meter.probe(case, repeat, lambda: self.venue.ask("taker", "POST /api/v3/order", symbol="BTCUSDT", side="BUY", type="LIMIT", timeInForce="IOC",
                                                                  quantity="0.001", price=50_000), prepare)

    def binary(self, client: BinaryClient, case: str, /, *texts: str, **fields: int | bytes) -> None:
        name = case.partition(",")[0]
        frame, last = command(name, *texts, **fields), {"Query": "QueryEnd", "CancelAll": "CancelAllReport"}.get(name)
        self.measure(case, lambda: b"".join(exchange_frames(client, [frame], last)))

    def without_case(self) -> list[str]:
        measured = {name for case in self.meter.costs for name in (case, case.partition(",")[0])}
        return sorted(name for name in REQUIRED if CARRIERS.get(name, name) not in measured)
