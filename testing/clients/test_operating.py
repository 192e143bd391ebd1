"""Runs the commands in the operator manuals verbatim. Each command must print the text below it, except for numbers."""

import json
import os
import re
import shlex
import subprocess
import sys

import pytest
import requests
from documents import ROOT
from exchange import LOCKSTEP, Exchange
from test_readme import ELLIPSIS, without_values

TRANSCRIPTS = {  # document: (heading above the commands, command prompt)
    "docs/operate/exchange.md": ("## Operate\n", "build/release/lockstep admin --keys data/dev-keys.json "),
    "docs/operate/admin.md": ("## The first minute\n", "$ admin "),
}


def transcript(name):
    """Returns (arguments of `lockstep admin`, lines that it prints)."""
    heading, prompt = TRANSCRIPTS[name]
    section = (ROOT / name).read_text().split(heading)[1].split("\n## ")[0].replace("\\\n", "")
    found = []
    for line in section.splitlines():
        if line.startswith("    " + prompt):
            found.append((shlex.split(line.split(prompt, 1)[1]), []))
        elif found and line.startswith("    "):
            found[-1][1].append(line.strip())
        elif found:
            break
    assert len(found) > 3, "the commands are missing, or their format has changed"
    return found


@pytest.mark.parametrize("document", TRANSCRIPTS)
def test_the_commands_print_the_documented_output(document):
    exchange = Exchange()
    keys = str(exchange.data / "dev-keys.json")
    for arguments, printed in transcript(document):
        done = subprocess.run([LOCKSTEP, "admin", "--http", exchange.address, "--keys", keys, *arguments], capture_output=True, text=True, timeout=30)
        lines = [line.strip() for line in (done.stderr + done.stdout).splitlines()]
        # An ellipsis on a line of its own stands for several lines.
        patterns = ["(?s:.*)" if line == ELLIPSIS else ".*".join(re.escape(without_values(part.strip())) for part in line.split(ELLIPSIS)) for line in printed]
        assert re.fullmatch("\n".join(patterns), "\n".join(map(without_values, lines))), f"{arguments}: {lines}\ndoes not match\n{printed}"
    assert exchange.stop() == 0


def test_the_settings_page_has_the_options_of_the_program():
    subprocess.run([sys.executable, "-B", ROOT / "tools/checks/reference.py", ROOT, "--program", LOCKSTEP], check=True, timeout=60)


def test_the_metrics_page_has_what_an_exchange_serves():
    exchange = Exchange("--auth", "--fix-orders", "127.0.0.1:0")
    served = requests.get(f"http://{exchange.address}/metrics", timeout=10).text
    assert exchange.stop() == 0
    families = re.findall(r"# HELP (\w+) (.*)\n# TYPE \w+ (\w+)\n([^#\n].*)?", served)
    assert len(families) == served.count("# TYPE") > 100
    rows = (ROOT / "docs/reference/metrics.md").read_text().replace("`", "").splitlines()
    for name, meaning, kind, sample in families:
        labels = ", ".join(sorted(set(re.findall(r'(\w+)="', sample)) - {"le"})) if sample else ".*"  # a family without a series shows no labels
        assert any(re.fullmatch(rf"\| {name} \| {kind} \| {labels} \| {re.escape(meaning)} \|", row) for row in rows), name


def test_a_fresh_server_is_set_up_with_a_market(tmp_path):
    """Runs the unit's own command with its settings, and then the commands of deploy/README.md."""
    unit = (ROOT / "deploy/lockstep.service").read_text()
    command = re.search(r"^ExecStart=/usr/bin/lockstep (.*)$", unit, re.MULTILINE)[1]
    data = tmp_path / "data"
    command = command.replace("/var/lib/lockstep", str(data)).replace("/etc/lockstep", str(ROOT / "deploy"))
    process = subprocess.Popen([LOCKSTEP, *command.split(), "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0"], stdout=subprocess.PIPE, text=True)
    try:
        ready = process.stdout.readline()
        address = re.search(r"http=(\S+)", ready)[1]
        script = re.findall(r"```sh\n(.*?)```", (ROOT / "deploy/README.md").read_text(), re.DOTALL)[1]
        assert "lockstep auth --data /var/lib/lockstep/auth" in script
        pause = "sleep 1 "
        assert pause in script
        # Poll instead of sleeping, so that the test does not depend on the machine's speed.
        script = script.replace(pause, "until lockstep admin asset list >/dev/null 2>&1; do sleep 0.1; done ")
        script = script.replace("/var/lib/lockstep", str(data)).replace("lockstep admin ", f"lockstep admin --http {address} ")
        bin_folder = tmp_path / "bin"
        bin_folder.mkdir()
        (bin_folder / "lockstep").symlink_to(LOCKSTEP)
        # Stub out runuser, because the unit's user does not exist on this machine.
        (bin_folder / "runuser").write_text('#!/bin/sh\nshift 3\nexec "$@"\n')
        (bin_folder / "runuser").chmod(0o755)
        path = {"PATH": f"{bin_folder}:{os.environ['PATH']}"}
        done = subprocess.run(["bash", "-euo", "pipefail", "-c", script], cwd=tmp_path, env=os.environ | path, input="correct horse battery\n",
                              capture_output=True, text=True, timeout=60)
        assert done.returncode == 0, done.stderr
        symbols = subprocess.run(["curl", "-s", f"http://{address}/api/v3/exchangeInfo"], capture_output=True, text=True, timeout=10, check=True)
        assert [symbol["symbol"] for symbol in json.loads(symbols.stdout)["symbols"]] == ["BTCUSDT"]
        assert (tmp_path / "olga.env").stat().st_mode & 0o077 == 0
    finally:
        process.terminate()
        assert process.wait(timeout=30) == 0
