"""Our standard dictionary agrees with FIX 4.4, so that a client may keep its own."""

import os
import runpy
from pathlib import Path
from xml.etree import ElementTree

import pytest

ROOT = Path(__file__).resolve().parents[2]
FIX44 = Path(os.environ.get("LOCKSTEP_SHARED_DIR", ROOT.parent / "shared")) / "data/fix/FIX44.xml"
FIRST_CUSTOM_TAG = 5000
REQUESTS = {"D", "F", "G", "H", "AF", "q", "V", "e", "x"}

pytestmark = pytest.mark.skipif(not FIX44.exists(), reason=f"{FIX44} does not exist")


class Dictionary:
    def __init__(self, path):
        root = ElementTree.parse(path).getroot()
        self.fields = {field.get("name"): field for field in root.findall("fields/field")}
        self.components = {component.get("name"): component for component in root.findall("components/component")}
        self.layouts = {message.get("msgtype"): self.members(message) for message in root.findall("messages/message")}
        self.layouts |= {part: self.members(root.find(part)) for part in ("header", "trailer")}

    def members(self, node, may_require=True):
        """Maps each tag to whether it is required, and to the members of its group."""
        members = {}
        for child in node:
            required = may_require and child.get("required") == "Y"
            if child.tag == "component":
                members |= self.members(self.components[child.get("name")], required)
            else:
                members[int(self.fields[child.get("name")].get("number"))] = (required, self.members(child))
        return members


def dictionaries():
    return Dictionary(ROOT / "schema/fix/lockstep-fix44.xml"), Dictionary(FIX44)


def required_tags(members):
    return {tag for tag, (required, _) in members.items() if required}


def test_fields_have_the_standard_number_type_and_values():
    ours, standard = dictionaries()
    for name, field in ours.fields.items():
        if int(field.get("number")) < FIRST_CUSTOM_TAG:
            assert field.attrib == standard.fields[name].attrib
            assert {value.get("enum") for value in field} in (set(), {value.get("enum") for value in standard.fields[name]}), name


def test_messages_are_standard_but_for_custom_tags_in_requests():
    ours, standard = dictionaries()
    for kind, members in ours.layouts.items():
        expected = standard.layouts[kind]
        assert all(tag >= FIRST_CUSTOM_TAG and kind in REQUESTS | {"A"} for tag in members.keys() - expected.keys()), kind
        assert required_tags(members) <= required_tags(expected) <= (members.keys() if kind in REQUESTS else required_tags(members)), kind
        for tag in members.keys() & expected.keys():
            group, expected_group = members[tag][1], expected[tag][1]
            assert list(group) == [member for index, member in enumerate(expected_group) if index == 0 or member in group], (kind, tag)
            assert required_tags(group) == required_tags(expected_group), (kind, tag)


def test_our_table_of_the_standard_is_complete_and_exact():
    def shape(members):
        return [(tag, shape(group)) for tag, (_, group) in members.items()]

    ours, standard = dictionaries()
    table = runpy.run_path(ROOT / "cmake/fix_tables.py")["read_table"](ROOT / "schema/fix/fix44.txt")
    assert table.tags == {int(field.get("number")) for field in standard.fields.values()}
    for kind in ours.layouts:
        assert shape(table.layouts[kind]) == shape(standard.layouts[kind]), kind
    for tag, (name, kind, values) in table.fields.items():
        assert standard.fields[name].attrib == {"number": str(tag), "name": name, "type": kind}
        assert kind == "BOOLEAN" or set(values) == {value.get("enum") for value in standard.fields[name]}, name
