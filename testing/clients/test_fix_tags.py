"""Every tag that FIX 4.4 allows in a request is accepted or refused by name, as docs/reference/fix-tags.md says."""

import re
import runpy

import pytest
from exchange import ROOT
from fix_client import limit_order, timestamp, unique_name
from fix_exchange import FixExchange

TABLES = runpy.run_path(ROOT / "cmake/fix_tables.py")
STANDARD = TABLES["read_table"](ROOT / "schema/fix/fix44.txt")
OURS = TABLES["read_xml"](ROOT / "schema/fix/lockstep-fix44.xml")
PAGE = (ROOT / "docs/reference/fix-tags.md").read_text().partition("## Tags that are checked")[2].partition("## Tags that are refused")[0]
ACCEPTED = {int(tag) for name, tag in re.findall(r"(\w+) \((\d+)\)", PAGE) if STANDARD.fields[int(tag)].name == name}
TRUE_VALUES = {1: 1, 15: "USDT", 120: "USDT", 167: "FOR"}
SAMPLES = {"BOOLEAN": "Y", "UTCTIMESTAMP": "20300101-00:00:00", "LOCALMKTDATE": "20300101", "MONTHYEAR": "203001", "DATA": "a\x01b", "LENGTH": 3}
INSTRUMENT = {55: "BTCUSDT"}
REQUESTS = {
    "D": limit_order("a", 1, "0.01", 50000) | {59: 3},
    "G": limit_order("b", 1, "0.01", 50000) | {41: "none"},
    "F": {11: "b", 41: "none"} | INSTRUMENT,
    "H": {11: "none", 54: 1} | INSTRUMENT,
    "q": {11: "b", 530: 1} | INSTRUMENT,
    "AF": {584: "b", 585: 1} | INSTRUMENT,
    "V": {262: "b", 263: 0, 264: 1, 267: 1, 269: 0, 146: 1} | INSTRUMENT,
    "e": {324: "b", 263: 0} | INSTRUMENT,
    "x": {320: "b", 559: 0} | INSTRUMENT,
}


@pytest.fixture(scope="module")
def venue():
    with FixExchange() as exchange:
        yield exchange


def sample(tag, member):
    """Returns a field, or a group with two full entries."""
    field = STANDARD.fields[tag]
    if member.group:
        return [(tag, 2), *2 * [pair for inner in member.group.items() for pair in sample(*inner)]]
    return [(tag, TRUE_VALUES.get(tag) or (field.values[-1] if field.values else SAMPLES.get(field.type, 7)))]


def extra_fields(kind):
    """Yields the part of the message, the tag, and the fields that send it."""
    for part in ("header", kind, "trailer"):
        layout = STANDARD.layouts[part] | (STANDARD.layouts[part][146].group if part == "V" else {})
        fields = []
        for tag, member in layout.items():
            if tag not in TABLES["tags_of"](OURS.layouts[part]):
                fields += sample(tag, member)
                if STANDARD.fields[tag].type != "LENGTH":
                    yield part, tag, fields
                    fields = []


def connect(venue, kind):
    return venue.session(market=kind in "Vxe", sender="TAGS")


def respond(client, kind, fields):
    client.send(kind, fields)
    return client.sync()[0]


@pytest.mark.parametrize("kind", REQUESTS)
def test_each_standard_tag_is_accepted_or_refused_by_name(venue, kind):
    client, request = connect(venue, kind), list(REQUESTS[kind].items())
    plain = respond(client, kind, request)
    for part, tag, fields in extra_fields(kind):
        response = respond(client, kind, fields + request if part == "header" else request + fields)
        if tag in ACCEPTED:
            response.check(plain.type, {150: plain.get(150), 58: plain.get(58)})
        else:
            first = fields[0][0]
            assert response.type != "3" and f"{STANDARD.fields[first].name} ({first}) would have no effect" in response.get(58, ""), (tag, response)
    for tag, value in re.findall(r"`(\d+)=(\w)`", PAGE):
        if int(tag) in STANDARD.layouts[kind]:
            respond(client, kind, [*request, (tag, value)]).check(plain.type, {58: plain.get(58)})
    client.logout()


@pytest.mark.parametrize(("kind", "fields", "text"), [
    ("D", {1: 2}, "Account (1) must be 1"),
    ("D", {15: "EUR"}, "Currency (15) must be USDT"),
    ("D", {15: "BTC", 40: 1, 38: None, 44: None, 152: 10}, "Currency (15) must be USDT"),
    ("D", {120: "BTC"}, "SettlCurrency (120) must be USDT"),
    ("D", {167: "FUT"}, "SecurityType (167) must be FOR"),
    ("D", {48: "ETHUSDT", 22: 8}, "SecurityID (48) must be BTCUSDT"),
    ("q", {530: 7, 55: None, 167: "FUT"}, "SecurityType (167) requires a Symbol (55)"),
    ("V", {167: "FUT"}, "SecurityType (167) must be FOR"),
    ("x", {559: 4, 55: None, 15: "USDT"}, "Currency (15) requires a Symbol (55)"),
])
def test_a_false_description_is_refused(venue, kind, fields, text):
    client = connect(venue, kind)
    response = respond(client, kind, REQUESTS[kind] | fields)
    client.logout()
    assert text in response[58]


@pytest.mark.parametrize("market", [False, True])
def test_both_ports_name_an_invalid_tag_and_refuse_routing_in_a_logon(venue, market):
    client = venue.connect(market=market)
    client.logon(header={627: 1, 628: unique_name(), 629: timestamp()})
    for tag in (0, -1, 999, 5000):
        respond(client, "0", {tag: "x"}).check("3", {371: tag, 373: 0})
    routed = venue.connect(market=market)
    routed.send_logon({141: "Y"}, {128: "BROKER"})
    assert "DeliverToCompID (128)" in routed.expect("5")[58]
