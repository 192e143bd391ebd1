#!/usr/bin/env python3
"""fix_tables.py FIX44.txt STANDARD.xml BINANCE.xml OUTPUT: writes the dictionaries of schema/fix as the tables of src/gateway/fix/codec/dictionary.h."""

import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

FORMATS = {
    "kText": "STRING CURRENCY EXCHANGE COUNTRY",
    "kData": "DATA",
    "kChar": "CHAR",
    "kCharList": "MULTIPLEVALUESTRING",
    "kBoolean": "BOOLEAN",
    "kInt": "INT",
    "kCount": "LENGTH SEQNUM NUMINGROUP",
    "kDecimal": "FLOAT QTY PRICE AMT PRICEOFFSET PERCENTAGE",
    "kTimestamp": "UTCTIMESTAMP",
    "kDate": "LOCALMKTDATE UTCDATEONLY",
    "kTime": "UTCTIMEONLY",
    "kMonth": "MONTHYEAR",
}
FORMAT_OF_TYPE = {kind: name for name, kinds in FORMATS.items() for kind in kinds.split()}
MSG_TYPE = 35
CHECKED_BY_PARSER = (8, 9, MSG_TYPE, 10)
# Engines also send the reasons of later FIX versions, and a Reject must not get a Reject for that.
SESSION_REJECT_REASON = 373


class Field(NamedTuple):
    name: str
    type: str
    values: list[str]


class Member(NamedTuple):
    required: bool
    group: Layout


Layout = dict[int, Member]


@dataclass
class Dictionary:
    fields: dict[int, Field] = field(default_factory=dict)
    layouts: dict[str, Layout] = field(default_factory=dict)  # by message type, and "header" and "trailer"
    tags: set[int] = field(default_factory=set)


def read_xml(path: Path) -> Dictionary:
    root = ElementTree.parse(path).getroot()
    fields = {int(node.attrib["number"]): Field(node.attrib["name"], node.attrib["type"], [value.attrib["enum"] for value in node])
              for node in root.findall("fields/field")}
    numbers = {definition.name: tag for tag, definition in fields.items()}

    def members(node: ElementTree.Element) -> Layout:
        return {numbers[child.attrib["name"]]: Member(child.attrib["required"] == "Y", members(child)) for child in node}

    nodes = root.findall("header") + root.findall("trailer") + root.findall("messages/message")
    return Dictionary(fields, {node.get("msgtype", node.tag): members(node) for node in nodes}, set(fields))


def read_table(path: Path) -> Dictionary:
    rows = [line.split() for line in re.sub(r"\n +", " ", path.read_text()).splitlines() if line]
    layouts = {row[1]: row[2:] for row in rows if row[0] == "layout"}

    def members(words: Iterator[str]) -> Layout:
        found: Layout = {}
        while (word := next(words, "]")) != "]":
            if word == "[":
                found[next(reversed(found))] = Member(False, members(words))
            else:
                found |= {int(word): Member(False, {})} if word.isdigit() else members(iter(layouts[word]))
        return found

    ranges = [text.split("-") for row in rows if row[0] == "tags" for text in row[1:]]
    return Dictionary({int(row[1]): Field(row[2], row[3], row[4:]) for row in rows if row[0] == "field"},
                      {name: members(iter(words)) for name, words in layouts.items()},
                      {tag for first, last in ranges for tag in range(int(first), int(last) + 1)})


def widen(ours: Layout, standard: Layout) -> Layout:
    """Our members come first, so that a usual message touches few rules."""
    absent = Member(False, {})
    return {tag: Member(ours.get(tag, absent).required, widen(ours.get(tag, absent).group, standard.get(tag, absent).group)) for tag in ours | standard}


def merge(ours: Dictionary, standard: Dictionary) -> Dictionary:
    fields = standard.fields | {tag: own for tag, own in ours.fields.items() if own.values or tag not in standard.fields or tag == SESSION_REJECT_REASON}
    return Dictionary(fields, {name: widen(own, standard.layouts[name]) for name, own in ours.layouts.items()}, ours.tags | standard.tags)


def tags_of(layout: Layout) -> Iterator[int]:
    for tag, member in layout.items():
        yield tag
        yield from tags_of(member.group)


class Tables:
    def __init__(self) -> None:
        self.lines: list[str] = []
        self.layouts: dict[str, str] = {}  # messages share most of their groups

    def layout(self, members: Layout, fields: dict[int, Field]) -> str:
        """Defines a FieldLayout, and returns its address."""
        rules = "".join(f'  {{{tag}, FieldFormat::{FORMAT_OF_TYPE[fields[tag].type]}, {str(required).lower()}, "{" ".join(fields[tag].values)}", '
                        f"{self.layout(group, fields)}}},\n" for tag, (required, group) in members.items() if tag not in CHECKED_BY_PARSER)
        if not rules:
            return "nullptr"
        if rules not in self.layouts:
            name = self.layouts[rules] = f"kLayout{len(self.layouts)}"
            self.lines.append(f"constexpr FieldRule {name}Rules[] = {{\n{rules}}};\nconstexpr FieldLayout {name}({name}Rules);")
        return "&" + self.layouts[rules]

    def by_type(self, signature: str, addresses: dict[str, str]) -> None:
        self.lines.append(f"const {signature}(MsgType type) {{\n  switch (static_cast<std::uint32_t>(type)) {{")
        self.lines += [f'    case PackMsgType("{kind}"): return {address};' for kind, address in addresses.items()]
        self.lines.append("    default: return nullptr;\n  }\n}")

    def dictionary(self, prefix: str, source: Dictionary) -> None:
        bodies = {name: self.layout(members, source.fields) for name, members in source.layouts.items()}
        header, trailer = bodies.pop("header"), bodies.pop("trailer", "nullptr")
        self.by_type(f"FieldLayout* {prefix}Body", bodies)
        self.lines.append(f'constexpr FixDictionary k{prefix}Dictionary{{{header}, {trailer}, {prefix}Body, "{" ".join(source.fields[MSG_TYPE].values)}"}};')

    def core_tags(self, ours: Dictionary) -> None:
        bodies = dict(ours.layouts)
        frame = bodies.pop("header") | bodies.pop("trailer")
        for index, body in enumerate(bodies.values()):
            self.lines.append(f"constexpr StandardTags kCoreTags{index}{{{', '.join(map(str, tags_of(frame | body)))}}};")
        self.by_type("StandardTags* CoreTags", {kind: f"&kCoreTags{index}" for index, kind in enumerate(bodies)})

    def names(self, source: Dictionary) -> None:
        self.lines.append("constexpr FieldName kFieldNames[] = {")
        self.lines += [f'  {{{tag}, "{source.fields[tag].name if tag in source.fields else ""}"}},' for tag in sorted(source.tags)]
        self.lines.append("};")


def main(fix44: Path, standard: Path, binance: Path, output: Path) -> None:
    ours = read_xml(standard)
    merged = merge(ours, read_table(fix44))
    tables = Tables()
    tables.dictionary("Standard", merged)
    tables.dictionary("Binance", read_xml(binance))
    tables.core_tags(ours)
    tables.names(merged)
    output.parent.mkdir(parents=True, exist_ok=True)
    output.write_text("\n".join([*tables.lines, ""]))


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
