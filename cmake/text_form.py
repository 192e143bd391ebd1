"""Generates the tables of src/protocol/text/text_schema.cc: text_form.py SCHEMA TEXT_FORM OUTPUT.

The schema supplies each field's type and each enum's values; schema/text_form.txt supplies the keys and their order.
"""

import re
import sys
from pathlib import Path
from xml.etree import ElementTree

ENTRY = re.compile(r"(?:(?P<key>\w+)=)?(?P<field>\w+)(?:\[(?P<row>\d+)\])?(?:\.(?P<member>\w+))?(?::(?P<enum>\w+))?(?P<bare>!)?")
# The record types of the tables that the schema declares as plain bytes (src/protocol/contracts.h).
ROWS = {"Tiers192": "TierRow", "Feeds72": "FeedRow"}
# The composites whose fields text_schema.cc lists itself, because many messages share them.
SHARED = ("CommandHeader", "EventHeader", "ReplyHeader", "SymbolFilters")
# Data fields that contain a record instead of text; text.cc writes their members.
TRAILING_RECORDS = ("terms", "labels", "limits", "totals", "futuresFees")


class Schema:
    def __init__(self, path: str) -> None:
        root = ElementTree.parse(path).getroot()
        self.types = {node.attrib["name"]: node for node in root.iterfind("types/*")}
        self.messages = {node.attrib["name"]: node for node in root if node.tag.endswith("message")}

    def kind(self, type_name: str) -> str:
        node = self.types.get(type_name)
        return "k" + (node.attrib["encodingType"] if node is not None and node.tag == "enum" else type_name).capitalize()

    def enum_name(self, type_name: str) -> str:
        if type_name == "template":
            return "TemplateName"
        node = self.types.get(type_name)
        if node is None or node.tag != "enum":
            return "nullptr"
        values = {int(value.text or ""): value.attrib["name"] for value in node}
        if sorted(values) != list(range(len(values))):
            sys.exit(f"the values of {type_name} must begin at 0 and have no gaps")
        return f"NameOf<sbe::{type_name}, sbe::{type_name}::{values[len(values) - 1]}>"


def key_of(entry: re.Match[str]) -> str:
    return entry["key"] or re.sub("[A-Z]", lambda letter: "_" + letter[0].lower(), entry["member"] or entry["field"])


def field_row(schema: Schema, message: str, type_name: str, entry: re.Match[str]) -> str:
    offset, member = f"AT({message}, {entry['field']})", entry["member"]
    if entry["row"]:
        row = ROWS[type_name]
        offset += f" + {entry['row']} * sizeof({row}) + offsetof({row}, {member})"
        kind = f"KindOf<decltype({row}::{member})>()"
    else:
        if member:
            offset += f" + AT({type_name}, {member})"
            type_name = {node.attrib["name"]: node.attrib["primitiveType"] for node in schema.types[type_name]}[member]
        kind = "kRequestId" if entry["field"].endswith("IdHigh") else schema.kind(type_name)
    return f'    {{"{key_of(entry)}", {offset}, {kind}, {schema.enum_name(entry["enum"] or type_name)}, {"true" if entry["bare"] else "false"}}},'


def message_tables(schema: Schema, message: str, word: str, words: list[str]) -> tuple[str, str]:
    """Returns the definitions of a message's tables, and its row in kMessages."""
    fields = {node.attrib["name"]: node.attrib["type"] for node in schema.messages[message].iterfind("field")}
    data = [node.attrib["name"] for node in schema.messages[message].iterfind("data") if node.attrib["name"] not in TRAILING_RECORDS]
    hidden = {word[1:] for word in words if word.startswith("-")}
    entries = [ENTRY.fullmatch(word) or sys.exit(f"{message}: cannot parse '{word}'") for word in words if not word.startswith("-")]
    listed = hidden | {entry["field"] for entry in entries}
    if unknown := listed - {*fields, *data}:
        sys.exit(f"{message} has no field {', '.join(sorted(unknown))}")
    others = [name for name in [*fields, *data] if name not in listed and fields.get(name) not in SHARED and not name.startswith("reserved")]
    entries += filter(None, map(ENTRY.fullmatch, others))

    rows = [field_row(schema, message, fields[entry["field"]], entry) for entry in entries if entry["field"] in fields]
    keys = [f'"{key_of(entry)}"' for name in data for entry in entries if entry["field"] == name]
    definitions = "\n".join([f"constexpr Field k{message}Fields[] = {{", *rows, "};"])
    if keys:
        definitions += f"\nconstexpr std::string_view k{message}Data[] = {{{', '.join(keys)}}};"
    header = next((f"k{name}" for name in ("CommandHeader", "ReplyHeader", "EventHeader") if name in fields.values()), "{}")
    filters = f"AT({message}, filters)" if "SymbolFilters" in fields.values() else "0"
    return definitions, f'    Message<sbe::{message}>("{word}", {header}, k{message}Fields, {f"k{message}Data" if keys else "{}"}, {filters}),'


def command_ids(schema: Schema) -> str:
    """Lists the template ids of all commands, so that the compiler finds one that has no row in protocol/commands.h."""
    ids = [message.attrib["id"] for name, message in schema.messages.items()
           if name != "Query" and any(field.attrib["type"] == "CommandHeader" for field in message.iterfind("field"))]
    return f"#pragma once\n#include <cstdint>\nnamespace lockstep::sbe {{\ninline constexpr std::uint16_t kCommandIds[] = {{{', '.join(ids)}}};\n}}\n"


def main(schema_path: str, text_form_path: str, output: str) -> None:
    schema = Schema(schema_path)
    text = re.sub(r"#.*", "", Path(text_form_path).read_text())
    lines = [line.split() for line in re.sub(r"\n +", " ", text).splitlines() if line.strip()]
    tables = [message_tables(schema, message, word, words) for message, word, *words in lines]
    includes = "".join(f'#include "lockstep_sbe/{line[0]}.h"\n' for line in lines)
    body = "\n".join([*(definitions for definitions, _ in tables), "constexpr MessageText kMessages[] = {", *(row for _, row in tables), "};"])
    Path(output).mkdir(parents=True, exist_ok=True)
    Path(output, "codecs.h").write_text("#pragma once\n" + includes)
    Path(output, "command_ids.h").write_text(command_ids(schema))
    Path(output, "tables.inc").write_text(body + "\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
