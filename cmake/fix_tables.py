#!/usr/bin/env python3
"""fix_tables.py STANDARD.xml BINANCE.xml OUTPUT: writes the dictionaries of schema/fix as the tables of src/gateway/fix/codec/dictionary.h."""

import sys
from pathlib import Path
from xml.etree import ElementTree

FORMATS = {
    "kText": "STRING CURRENCY EXCHANGE UTCDATEONLY UTCTIMEONLY",
    "kData": "DATA",
    "kChar": "CHAR",
    "kCharList": "MULTIPLEVALUESTRING",
    "kBoolean": "BOOLEAN",
    "kInt": "INT",
    "kCount": "LENGTH SEQNUM NUMINGROUP",
    "kDecimal": "FLOAT QTY PRICE AMT",
    "kTimestamp": "UTCTIMESTAMP",
}
FORMAT_OF_TYPE = {kind: name for name, kinds in FORMATS.items() for kind in kinds.split()}
CHECKED_BY_PARSER = ("BeginString", "BodyLength", "MsgType")


def values_of(field):
    return " ".join(value.attrib["enum"] for value in field)


def layout(name, node, fields):
    """Yields the definitions of the node's groups, then the definition of the node."""
    rules = []
    for member in node:
        member_name = member.attrib["name"]
        if member_name in CHECKED_BY_PARSER:
            continue
        field = fields[member_name]
        group = "nullptr"
        if member.tag == "group":
            yield from layout(name + member_name, member, fields)
            group = f"&{name}{member_name}"
        required = "true" if member.attrib["required"] == "Y" else "false"
        rules.append(f'  {{{field.attrib["number"]}, FieldFormat::{FORMAT_OF_TYPE[field.attrib["type"]]}, {required}, "{values_of(field)}", {group}}},')
    yield f"constexpr FieldRule {name}Rules[] = {{"
    yield from rules
    yield f"}};\nconstexpr FieldLayout {name}({name}Rules);"


def dictionary(prefix, path):
    root = ElementTree.parse(path).getroot()
    fields = {field.attrib["name"]: field for field in root.findall("fields/field")}
    messages = root.findall("messages/message")
    yield from layout(f"k{prefix}Header", root.find("header"), fields)
    for message in messages:
        yield from layout(f"k{prefix}{message.attrib['name']}", message, fields)
    yield f"const FieldLayout* {prefix}Body(MsgType type) {{\n  switch (static_cast<std::uint32_t>(type)) {{"
    for message in messages:
        yield f'    case PackMsgType("{message.attrib["msgtype"]}"): return &k{prefix}{message.attrib["name"]};'
    yield "    default: return nullptr;\n  }\n}"
    yield f'constexpr FixDictionary k{prefix}Dictionary{{&k{prefix}Header, {prefix}Body, "{values_of(fields["MsgType"])}"}};'


if __name__ == "__main__":
    output = Path(sys.argv[3])
    output.parent.mkdir(parents=True, exist_ok=True)
    output.write_text("\n".join([*dictionary("Standard", sys.argv[1]), *dictionary("Binance", sys.argv[2]), ""]))
