#!/usr/bin/env python3
"""Checks that schema/lockstep-client.xml is schema/lockstep.xml with the changes of schema/client_changes.xml."""

import argparse
import copy
import itertools
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from common import finish

LOG_SCHEMA, CHANGES, CLIENT_SCHEMA = "schema/lockstep.xml", "schema/client_changes.xml", "schema/lockstep-client.xml"
VERSION = "2"
FIRST_NEW_ID = 101  # above all field ids of the log's schema
PLACE_IN_MESSAGE = {"group": 1, "data": 2}
HEAD = """<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The messages of Lockstep's binary protocol. Generate your codecs from this file; docs/trade/protocol.md describes a session.
  tools/checks/client_schema.py writes this file, so do not edit it.

  A message's semanticType names its sender. Set every field that you do not use to 0, which means "none" or "not given". Units:
    price          ticks: units of 10^-priceScale of the symbol
    quantity       lots: units of 10^-quantityScale of the symbol
    amount         the asset's smallest unit: 10^-scale of the asset
    *Ns            nanoseconds since 1970-01-01 UTC
-->
"""


def named(parent: Element, name: str) -> Element:
    return {child.get("name"): child for child in parent}[name]


def set_attributes(target: Element, change: Element) -> None:
    """An empty value removes the attribute."""
    target.attrib = {key: value for key, value in (target.attrib | change.attrib).items() if value and key != "replaces"}


def apply_change(target: Element, change: Element, changes: Element) -> None:
    set_attributes(target, change)
    ids = itertools.count(FIRST_NEW_ID)
    steps = [step for child in change for step in (named(changes, child.attrib["set"]) if child.tag == "include" else [child])]
    for step in copy.deepcopy(steps):
        if step.tag == "drop":
            for name in step.attrib["names"].split():
                target.remove(named(target, name))
        elif "replaces" in step.attrib or any(member.get("name") == step.get("name") for member in target):
            member = named(target, step.get("replaces", step.attrib["name"]))
            if member.tag != step.tag:
                member.tag, member.attrib = step.tag, {}
            set_attributes(member, step)
        else:
            for new in step.iter():
                new.attrib = {"name": new.attrib["name"], "id": str(next(ids))} | new.attrib
            step.set("sinceVersion", VERSION)
            target.append(step)
    target[:] = sorted(target, key=lambda member: PLACE_IN_MESSAGE.get(member.tag, 0))


def client_schema(schema: Element, changes: Element, senders: dict[str, str]) -> str:
    types, *messages = schema
    types.extend(changes.findall("types/*"))
    for change in changes:
        if change.tag in ("message", "composite", "type"):
            apply_change(named(schema if change.tag == "message" else types, change.attrib["name"]), change, changes)
    for message in messages:
        message.set("semanticType", senders[message.attrib["name"]])
        if message.get("semanticType") == "internal":
            schema.remove(message)
    used = {"messageHeader"} | {node.get(key) for node in schema.iter() for key in ("type", "dimensionType")}
    types[:] = [one for one in types if one.get("name") in used]
    schema.attrib |= {"package": f"lockstep.sbe.v{VERSION}", "version": VERSION, "semanticVersion": f"{VERSION}.0"}
    ElementTree.register_namespace("sbe", "http://fixprotocol.io/2016/sbe")
    ElementTree.indent(schema)
    return f"{HEAD}{ElementTree.tostring(schema, encoding='unicode')}\n"


def check(root: Path, writes: bool) -> tuple[list[str], int]:
    schema, changes = (ElementTree.parse(root / path).getroot() for path in (LOG_SCHEMA, CHANGES))
    senders = {name: sender.attrib["name"] for sender in changes.iterfind("sender") for name in (sender.text or "").split()}
    names = {message.attrib["name"] for message in schema.iterfind("{*}message")}
    findings = [f"{CHANGES}: {name} has no sender" for name in sorted(names - senders.keys())]
    findings += [f"{CHANGES}: {name} is not in {LOG_SCHEMA}" for name in sorted(senders.keys() - names)]
    if not findings:
        fresh = client_schema(schema, changes, senders)
        if writes:
            (root / CLIENT_SCHEMA).write_text(fresh, encoding="utf-8")
        elif fresh != (root / CLIENT_SCHEMA).read_text(encoding="utf-8"):
            findings.append(f"{CLIENT_SCHEMA} is stale: run tools/checks/client_schema.py --write")
    return findings, len(names)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("root", nargs="?", default=".", type=Path)
    parser.add_argument("--write", action="store_true", help="rewrite the client schema")
    options = parser.parse_args()
    finish("client_schema", *check(options.root, options.write))
