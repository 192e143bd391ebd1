"""Real servers send every message of the binary protocol, in both schema versions, and sbe-tool's decoders read each one to the end of its frame."""

import contextlib
import functools
import json
import os
import re
import shutil
import socket
import struct
import subprocess
import threading
import time

import pytest
from binary_client import LAYOUTS, template_of
from clusters import Clusters
from customer_venue import Customer, Venue, open_venue, send
from exchange import wait_until
from futures import FEEDS
from schema_client import SERVER_MESSAGES, VERSION_1, VERSION_2, SchemaClient
from stock_sbe import BUILDERS

SCHEMAS = (VERSION_1, VERSION_2)
COMPILERS = list(BUILDERS) if os.environ.get("LOCKSTEP_ALL_DECODERS") else ["javac"]
SPOT, ON_OTHER_CLUSTER, CONTRACT = 1, 2, 7
ONE = 10**8


def assert_has(message, fields):
    assert {name: (message.get("header", {}) | message)[name] for name in fields} == fields


def order(side, price, **more):
    return {"symbol": SPOT, "side": side, "orderType": "LIMIT", "timeInForce": "GTC", "price": price * 100, "quantity": 1_000} | more


class Tour:
    """Provokes the messages. Each account has a session in each version; `self.maker[1]` speaks version 2."""

    def __init__(self, venue):
        self.venue = venue
        self.sessions = []
        self.maker, self.taker, self.admin = (self.log_on(venue.keys[name]) for name in ("maker", "taker", "admin"))
        self.maker[1].ask("Query", "QueryEnd", kind="REFERENCE")
        self.spot = self.maker[1].expect("SymbolDefinition", symbol=SPOT)

    def log_on(self, keys, http=None):
        self.sessions += [SchemaClient(schema, (http or self.venue.http["A", 0]) + 1, keys) for schema in SCHEMAS]
        return self.sessions[-2:]

    def trade_spot(self):
        for maker, taker in zip(self.maker, self.taker):
            resting = maker.ask("NewOrder", "ExecutionReport", **order("SELL", 60_001, quantity=3_000))
            for kind, first in (("TRADES", "SubscribeAck"), ("DEPTH", "DepthUpdate"), ("ORDERS", "BookSnapshot"), ("STATUS", "StatusUpdate")):
                taker.ask("Subscribe", first, symbol=SPOT, kind=kind)
            maker.ask("NewOrder", "RequestReplayed", header={"requestIdLow": resting["reply"]["requestIdLow"]}, **order("SELL", 60_001))
            maker.ask("ReplaceOrder", "ExecutionReport", symbol=SPOT, orderId=resting["orderId"], newPrice=6_000_000)
            taker.ask("NewOrder", "ExecutionReport", **order("BUY", 60_000))
            maker.ask("CancelReplace", "ExecutionReport", cancelOrderId=resting["orderId"], **order("SELL", 60_100 + maker.schema.version))
            maker.ask("NewOrder", "Reject", **order(9, 1, clientOrderId=b"\xff"))
            maker.ask("NewOrder", "Redirect", **order("BUY", 1, symbol=ON_OTHER_CLUSTER))
            maker.ask("CreateAccount", "SessionReject", newAccount=77)
            leg = {"side": 2, "timeInForce": 1, "quantity": 1_000}
            maker.ask("PlaceOrderList", "OrderListReport", symbol=SPOT, first=leg | {"orderType": 4, "stopPrice": 5_900_000}, second=leg | {"orderType": 3, "price": 6_100_000})
            taker.expect("Trade")

    def use_named_fields(self):
        maker = self.maker[1]
        for fields in (order("SELL", 58_000, orderType="STOP_LOSS_LIMIT", stopPrice=5_900_000, trailingDelta=50), order("BUY", 59_000, displayQuantity=200, strategyId=5, strategyType=1_000_001)):
            assert_has(maker.ask("NewOrder", "ExecutionReport", **fields), fields)
        peg = {"pegType": "PRIMARY", "pegOffset": 1}
        pegged = maker.ask("NewOrder", "ExecutionReport", **order("SELL", 0, **peg))
        assert_has(pegged, peg | {"price": 6_010_200})
        assert maker.ask("NewOrder", "Reject", **order("SELL", 0, pegType="PRIMARY", pegOffset=127))["reason"] == "INVALID_PEG"
        assert maker.ask("CancelOrder", "Reject", symbol=SPOT, orderId=pegged["orderId"], restriction="ONLY_PARTIALLY_FILLED")["reason"] == "CANCEL_RESTRICTED"
        assert_has(maker.ask("NewOrder", "SessionReject", **order("BUY", 61_000, stopPrice=6_100_000)), {"sessionError": "MALFORMED", "closing": 0})

    def administer(self):
        for number, admin in enumerate(self.admin, 70):
            admin.ask("CreateAsset", "AssetDefinition", asset=number, scale=8, name=b"COIN%d" % number)
            admin.ask("CreateAccount", "AccountDefinition", newAccount=number)
            for step, command in enumerate(("Deposit", "Withdraw"), 1):
                admin.ask(command, "BalanceUpdate", targetAccount=number, asset=number, amount=1, source=number, number=step)
            admin.ask("SetAccountStatus", "AccountDefinition", targetAccount=number, status="DISABLED")
            admin.ask("SetFeeTier", "FeeTier", tier=1, volume=10**9, asset=self.spot["quoteAsset"])
            admin.ask("SetAccountTerms", "AccountTerms", targetAccount=number, term="TRADE_GROUP", tradeGroup=3)
            admin.ask("SetAccountTerms", "AccountTerms", targetAccount=number, term="FUTURES_FEES", makerFeePpm=100, takerFeePpm=200)
            admin.ask("SetSymbolRules", "SymbolDefinition", symbol=SPOT, filters=self.spot["filters"])
        self.admin[1].expect("AccountTerms", futuresMakerFeePpm=100, futuresTakerFeePpm=200, hasOwnFuturesFees=1)
        limits = {"maxPosition": 10**15, "maxTriggerOrders": 200, "maxIcebergs": 201, "maxOrderLists": 202}
        assert_has(self.admin[1].ask("SetSymbolRules", "SymbolDefinition", symbol=SPOT, filters=self.spot["filters"], **limits), limits | {"limits": b""})

    @contextlib.contextmanager
    def contract(self):
        """Lists a contract, whose index follows `self.index`."""
        assets = {name: self.spot[name] for name in ("baseAsset", "quoteAsset")}
        self.admin[1].ask("CreateSymbol", "SymbolDefinition", symbol=CONTRACT, name=b"BTCUSDT.P", priceScale=2, quantityScale=3, status="TRADING", **assets)
        tables = {"tiers": [{"notionalFloor": 0, "maxLeverage": 50, "maintenanceMarginPpm": 10_000}, {"notionalFloor": 10**6 * ONE, "maxLeverage": 20, "maintenanceMarginPpm": 20_000}],
                  "feeds": [{"account": account, "weight": 1, "isOwnMarket": 0} for account in FEEDS]}
        assert_has(self.admin[1].ask("SetContract", "ContractDefinition", symbol=CONTRACT, firstMark=60_000 * ONE, fundAccount=2_000, fundingHours=8, fundingCap=100_000, **tables), tables)
        self.venue.admin("symbol", "place", "BTCUSDT.P", "--id", str(CONTRACT), "--cluster", "A")
        keys = [json.loads((self.venue.data / f"keys/feed-{account}.json").read_text()) for account in FEEDS]
        feeds = [session for key in keys for session in self.log_on({"apiKey": key["apiKey"], "apiSecret": key["secretKey"]})]
        self.index, stopped = 60_000, threading.Event()

        def post():
            while not stopped.wait(0.2):
                for feed in feeds:
                    feed.ask("PostPrice", None, symbol=CONTRACT, number=time.time_ns(), feedTimeNs=time.time_ns(), price=self.index * ONE)

        poster = threading.Thread(target=post)
        poster.start()
        try:
            yield
        finally:
            stopped.set()
            poster.join()

    def trade_contract(self):
        maker, taker = self.maker[1], self.taker[1]
        maker.ask("ChangeHolding", "HoldingUpdate", change="WALLET", value=100_000 * ONE)
        taker.ask("ChangeHolding", "HoldingUpdate", change="WALLET", value=1_210 * ONE)
        wait_until(lambda: maker.ask("NewOrder", None, **order("SELL", 60_000, symbol=CONTRACT))["message"] == "ExecutionReport")
        taker.ask("ChangeHolding", "HoldingUpdate", symbol=CONTRACT, change="LEVERAGE", value=50)
        taker.ask("NewOrder", "ExecutionReport", **order("BUY", 60_000, symbol=CONTRACT))
        for flag in ("triggerOnMark", "postOnly", "priceProtect", "endsWithPosition"):
            fields = order("BUY", 62_000, symbol=CONTRACT, orderType="STOP_LOSS_LIMIT", stopPrice=6_200_000, reduceOnly=1, **{flag: 1})
            assert_has(maker.ask("NewOrder", "ExecutionReport", **fields), fields | {"isContract": 1})
        fields = order("BUY", 59_000, symbol=CONTRACT, quantity=1, expireTimeSeconds=int(time.time()) + 3_600)
        assert_has(maker.ask("NewOrder", "ExecutionReport", **fields), fields)
        taker.ask("NewOrder", "ExecutionReport", **order("SELL", 59_000, symbol=CONTRACT, quantity=1))
        maker.expect("ExecutionReport", profit=ONE)
        maker.expect("HoldingUpdate", totalProfit=ONE)
        self.index = 59_450
        for session in self.taker:
            session.ask("Subscribe", "MarkPriceUpdate", symbol=CONTRACT, kind="MARK_PRICE")
            session.expect("MarginCall")

    def transfer(self):
        customer = Customer(self.venue, "alice")
        keys = self.venue.new_key("alice --permissions READ,TRANSFER")
        wait_until(lambda: send(self.venue.address("A"), keys, "GET", "/api/v3/account").ok)
        self.venue.kill("B0")  # so that the transfers to B stay open
        for session in self.log_on(keys):
            session.ask("InternalTransfer", "PaymentReport", targetAccount=customer.sub, asset=self.spot["quoteAsset"], amount=ONE)
            session.ask("TransferOut", "TransferReport", target=b"B", asset=self.spot["quoteAsset"], amount=ONE)
            session.ask("Query", "TransferRow", kind=6)

    def query_and_resend(self):
        for session in self.maker:
            for kind in range(40):  # also the kinds that only gateways may send
                session.ask("Query", "QueryEnd", kind=kind)
            assert session.ask("ResendRequest", "ResendEnd", fromSequence=1)["sentCount"] > 0
            feed = session.ask("FeedResendRequest", "FeedResendEnd")["feedId"]
            assert session.ask("FeedResendRequest", "FeedResendEnd", feedId=feed, firstPacket=1, count=256)["sentCount"] > 0
        for session in self.maker:
            session.ask("CancelAll", "CancelAllReport")

    def change_leader(self, cluster):
        leader = cluster.await_leader("A")
        sessions = self.log_on(cluster.keys["maker"], cluster.http["A", (leader + 1) % 3])
        for session in sessions:
            session.ask("NewOrder", None, **order("BUY", 50_000))
        cluster.kill(f"A{leader}")
        for session in sessions:
            session.expect("NewLeaderEvent")


@contextlib.contextmanager
def udp_receiver(frames):
    """Yields its port."""
    def receive():
        while packet := receiver.recv(2_000):
            while packet:
                frames.append(packet[:int.from_bytes(packet[:4], "big")])
                packet = packet[len(frames[-1]):]

    with socket.socket(type=socket.SOCK_DGRAM) as receiver:
        receiver.bind(("127.0.0.1", 0))
        thread = threading.Thread(target=receive, daemon=True)
        thread.start()
        yield receiver.getsockname()[1]
        receiver.sendto(b"", receiver.getsockname())
        thread.join()


@pytest.fixture(scope="module")
def frames(tmp_path_factory):
    """The frames of the sessions, by schema, and those of the UDP feed."""
    udp = []
    with udp_receiver(udp) as port, open_venue(tmp_path_factory.mktemp("auth"), functools.partial(Venue, sections=f'[udp_feed]\naddress = "127.0.0.1:{port}"')) as venue:
        tour = Tour(venue)
        with tour.contract():
            tour.trade_spot()
            tour.use_named_fields()
            tour.administer()
            tour.transfer()
            tour.trade_contract()
        tour.query_and_resend()
    cluster = Clusters(nodes=3, names="A")
    try:
        tour.change_leader(cluster)
    finally:
        cluster.stop()
    return {schema: [frame for session in tour.sessions if session.schema is schema for frame in session.frames] for schema in SCHEMAS} | {"udp": udp}


each_version = pytest.mark.parametrize("schema", SCHEMAS, ids=lambda schema: f"version {schema.version}")


@each_version
def test_the_server_has_sent_exactly_the_messages_of_the_client_schema(frames, schema):
    assert {VERSION_1.names[template_of(frame)] for frame in frames[schema]} ^ SERVER_MESSAGES.keys() == set()


@each_version
@pytest.mark.parametrize("compiler", COMPILERS)
def test_generated_decoders_read_each_frame_to_its_end(frames, schema, compiler, tmp_path):
    if not shutil.which(compiler):
        pytest.skip(f"{compiler} is not installed")
    command, sent = BUILDERS[compiler](schema, tmp_path), frames[schema] + frames["udp"]
    ends = subprocess.run(command, input=b"".join(sent), stdout=subprocess.PIPE, check=True, timeout=300).stdout.split()
    assert {schema.names[template_of(frame)] for frame, end in zip(sent, ends, strict=True) if int(end) != len(frame)} == set()

    cut = next(frame for frame in sent if template_of(frame) == SERVER_MESSAGES["ExecutionReport"])[:-1]
    assert subprocess.run(command, input=struct.pack(">I", len(cut)) + cut[4:], capture_output=True, timeout=300).returncode != 0


def test_the_manual_gives_the_offsets_of_the_terms_of_version_1(frames):
    def reports(schema):
        decoded = (schema.decode(frame) for frame in frames[schema] if template_of(frame) == SERVER_MESSAGES["ExecutionReport"])
        return {(one["header"]["timestampNs"], one["header"]["symbol"], one["executionId"]): one for one in decoded if one["executionId"]}

    rows = re.findall(r"^\| (\d+) \| ([a-z]\w+) \| u?int(\d+) \|", LAYOUTS, re.M)
    old, new = map(reports, SCHEMAS)
    assert len(rows) == 22 and len(old.keys() & new.keys()) > 20
    for key in old.keys() & new.keys():
        terms = {name: int.from_bytes(old[key]["terms"][int(offset):][:int(bits) // 8], "little", signed=True) for offset, name, bits in rows}
        assert_has(new[key], terms | {"holdingSide": ("BOTH", "LONG", "SHORT")[terms["holdingSide"]]})


def test_both_versions_find_the_limits_in_a_definition_of_the_udp_feed(frames):
    definitions = [frame for frame in frames["udp"] if template_of(frame) == SERVER_MESSAGES["SymbolDefinition"]]
    frame = next(frame for frame in definitions if VERSION_2.decode(frame)["maxIcebergs"] == 201)
    assert VERSION_1.decode(frame)["limits"] == struct.pack("<q3I4x", 10**15, 200, 201, 202)
