#!/usr/bin/env python3
"""Checks that every alert in deploy/alerts.yml has a runbook, links to an existing section, and fires in testing/deploy/alert_rules.yml.
docs/recover/failures.md must name each alert that pages. promtool runs those tests and validates the rules and the Prometheus configuration."""

import re
import subprocess
import sys

from common import finish, read
from pages import broken_link

RULES, TESTS, SETTINGS = "deploy/alerts.yml", "testing/deploy/alert_rules.yml", "deploy/prometheus.yml"
FAILURES = "docs/recover/failures.md"
REQUIRED = (r"severity: (?:page|ticket)", r"summary: \"", r"runbook: \"", r"docs: docs/")


def alerts(text):
    """Returns {name: text of the rule}."""
    parts = re.split(r"^ +- alert: (\w+)$", text, flags=re.MULTILINE)
    return dict(zip(parts[1::2], parts[2::2]))


def promtool(root, *arguments):
    done = subprocess.run(["promtool", *arguments], cwd=root, capture_output=True, text=True)
    return [] if done.returncode == 0 else [f"promtool {' '.join(arguments)}: {(done.stdout + done.stderr).strip()}"]


def check(root):
    rules = alerts(read(root, RULES))
    tested = set(re.findall(r'alertname="(\w+)"', read(root, TESTS)))
    findings = [f"{RULES}: {name} lacks {required}" for name, rule in rules.items() for required in REQUIRED if not re.search(required, rule)]
    findings += [f"{RULES}: {name} fires in no test of {TESTS}" for name in rules if name not in tested]
    explained = set(re.findall(r"\w+", read(root, FAILURES)))
    findings += [f"{FAILURES} does not name {name}" for name, rule in rules.items() if "severity: page" in rule and name not in explained]
    links = [(name, link) for name, rule in rules.items() for link in re.findall(r"docs: (\S+)$", rule, re.MULTILINE)]
    findings += [f"{RULES}: {name}: {problem}" for name, link in links if (problem := broken_link(root, "README.md", link))]
    findings += promtool(root, "check", "rules", RULES) + promtool(root, "check", "config", SETTINGS)
    return findings or promtool(root, "test", "rules", TESTS), len(rules)


if __name__ == "__main__":
    finish("alerts", *check(sys.argv[1] if len(sys.argv) > 1 else "."))
