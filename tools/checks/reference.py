#!/usr/bin/env python3
"""Checks that docs/reference/settings.md and docs/reference/metrics.md agree with the code, or rewrites their generated parts.

settings  The table in exchange_config.cc has the names, and the files in deploy/ describe them: `name = value # meaning; default: value`.
          Without `default:` or `required`, an active line shows the default, and a commented line shows an example.
metrics   Each registration in src/ has the name, the help text and the names of the labels as literals.
options   They come from the program's --help, and are left as they are without --program."""

import argparse
import os
import re
import subprocess
from typing import NamedTuple

from common import finish, read, walk

SETTINGS_TABLE = "src/node/config/exchange_config.cc"
SETTINGS_FILES = ("deploy/exchange.toml", "deploy/node.toml")
PAGES = ("docs/reference/settings.md", "docs/reference/metrics.md")
HELP_COLUMN = 30  # where --help starts the description of an option
PART = re.compile(r"(<!-- generated: (\w+) ?([^>]*) -->\n).*?(<!-- end -->)", re.DOTALL)


def table(head, rows):
    lines = [f"| {' | '.join(row)} |" for row in (head, *rows)]
    return "\n".join([lines[0], "|---" * len(head) + "|", *lines[1:]]) + "\n"


def markdown(text):
    text = re.sub(r"docs/(\w+/([\w-]+)\.md(?:#[\w-]+)?)", r"[\2](../\1)", re.sub(r'\[\w+\]|"\*"|\*', r"`\g<0>`", text))
    return text.replace("|", r"\|")


def setting_row(name, value, comment, is_active):
    meaning, _, default = comment.partition("; default: ")
    if "; required" in meaning:
        meaning, _, where = meaning.partition("; required")
        return f"`{name}`", "required" + where, markdown(meaning)
    if not is_active:
        return f"`{name}`", markdown(default) or "none", markdown(meaning) + ("" if default == value else f". Example: `{value}`")
    return f"`{name}`", f"{markdown(default)}; **shipped:** `{value}`" if default else value, markdown(meaning)


def settings_part(root, findings):
    """The first description of a section or a setting counts."""
    summaries, sections, section = {}, {}, ""
    for path in SETTINGS_FILES:
        for line in read(root, path).splitlines():
            if found := re.fullmatch(r"(?:# )?(\[\S+\]) *(?:# (.*))?", line):
                section = found[1]
                summaries.setdefault(section, found[2])
                sections.setdefault(section, {})
            elif (found := re.fullmatch(r"(# )?(\w+) = (.*?) +# (.+)", line)) and found[2] not in sections[section]:
                sections[section][found[2]] = setting_row(found[2], found[3], found[4], is_active=not found[1])
    # The code reads an array of tables as one setting.
    described = {section.strip("[]") + ("" if section.startswith("[[") else f".{name}") for section, rows in sections.items() for name in rows}
    known = {".".join(key) for key in re.findall(r'\{"(\w+)",\s+"(\w+)",', read(root, SETTINGS_TABLE))}
    findings += [f"{SETTINGS_TABLE}: no file in deploy/ describes {name}" for name in sorted(known - described)]
    findings += [f"deploy: there is no setting {name}" for name in sorted(described - known)]
    parts = []
    for section, rows in sections.items():
        parts.append(f"### `{section}`\n")
        if summary := summaries[section]:
            parts.append(re.sub(r"(?<=[.;]) ", "\n", markdown(summary[0].upper() + summary[1:])) + ".\n")
        parts.append(table(("setting", "default", "meaning"), rows.values()))
    return "\n".join(parts)


def options_part(program, commands):
    rows = []
    for command in commands.split(", "):
        output = subprocess.run([program, *command.split()[1:], "--help"], capture_output=True, text=True, check=True).stdout
        for line, next_line in re.findall(r"^(  --.*)(?:\n {3,}(.*))?", output, re.MULTILINE):
            form, text = (line, next_line) if next_line else (line[:HELP_COLUMN], line[HELP_COLUMN:])
            meaning, _, default = text.partition("; default: ")
            if found := re.search(r"=(\S+)", form) or re.search(r"\(default:? ([^;)]+)", meaning):
                default = found[1]
            if variable := re.search(r"Env:(\w+)", form):
                meaning += f". Environment: `{variable[1]}`"
            rows.append((f"`{form.split()[0]}`", "required" if "REQUIRED" in form else markdown(default), markdown(meaning)))
    return table(("option", "default", "meaning"), rows)


class Metric(NamedTuple):
    kind: str
    labels: list[str]
    meaning: str


def arguments_from(text, start):
    """Returns the text from `start` to the end of the enclosing call or row of a table."""
    depth = 0
    for token in re.finditer(r'"(?:\\.|[^"\\])*"|[(){}]', text[start:]):
        depth += (token[0] in "({") - (token[0] in ")}")
        if depth < 0:
            return text[start:start + token.start()]
    return text[start:]


def find_metrics(root, findings):
    metrics = {}
    for path in walk(root, "src"):
        if not path.endswith((".h", ".cc")) or "_test." in path:
            continue
        text, prefix = read(root, path), ""
        if not re.search(r"\bAdd(Gauge|Counter|Histogram|Info)\(|CounterMetrics", text):
            continue
        for found in re.finditer(r'(?:(\w+)\(\s*)?"(\w+)"', text):
            call, name = (found[1] or "").lower(), found[2]
            if re.fullmatch(r"lockstep_\w+_", name):
                prefix = name
                continue
            if call in ("gauge", "counter"):
                name = prefix + name + "_total" * (call == "counter")
            elif not name.startswith("lockstep_"):
                continue
            arguments = arguments_from(text, found.end())
            if literals := re.match(r',(\s*"[^"]*")+', arguments):
                kind = "histogram" if call == "addhistogram" else "counter" if name.endswith("_total") else "gauge"
                metrics[name] = Metric(kind, sorted(set(re.findall(r'\{"(\w+)",', arguments))), "".join(re.findall(r'"([^"]*)"', literals[0])))
            else:
                findings.append(f"{path}: the help text of {name} is not a literal")
    return metrics


def metrics_part(unlisted, prefixes):
    """Moves the metrics that have one of the prefixes from `unlisted` into a table."""
    starts = tuple(f"lockstep_{prefix}" for prefix in prefixes.split())
    taken = {name: unlisted.pop(name) for name in sorted(unlisted) if name.startswith(starts)}
    rows = [(f"`{name}`", one.kind, ", ".join(f"`{label}`" for label in one.labels), one.meaning) for name, one in taken.items()]
    return table(("metric", "type", "labels", "meaning"), rows)


def check(root, program, writes):
    findings = []
    unlisted = find_metrics(root, findings)
    count = len(unlisted)

    def generate(part):
        start, kind, argument, end = part.groups()
        if kind == "settings":
            return f"{start}\n{settings_part(root, findings)}\n{end}"
        if kind == "metrics":
            return f"{start}\n{metrics_part(unlisted, argument)}\n{end}"
        return f"{start}\n{options_part(program, argument)}\n{end}" if program else part[0]

    for page in PAGES:
        fresh = PART.sub(generate, read(root, page))
        if writes:
            with open(os.path.join(root, page), "w", encoding="utf-8") as file:
                file.write(fresh)
        elif fresh != read(root, page):
            findings.append(f"{page} is stale: run tools/checks/reference.py --write" + (f" --program {program}" if program else ""))
    return findings + [f"docs/reference/metrics.md: no section has a prefix of {name}" for name in unlisted], count


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("root", nargs="?", default=".")
    parser.add_argument("--program", help="the lockstep executable")
    parser.add_argument("--write", action="store_true", help="rewrite the pages")
    options = parser.parse_args()
    finish("reference", *check(options.root, options.program, options.write))
