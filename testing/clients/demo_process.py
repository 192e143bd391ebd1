"""Runs `./dev demo` on free ports."""

import contextlib
import dataclasses
import json
import os
import pathlib
import re
import subprocess

from documents import ROOT
from exchange import LOCKSTEP, wait_until


@dataclasses.dataclass(frozen=True)
class Demo:
    address: str
    keys_file: pathlib.Path

    def keys(self, account):
        return json.loads(self.keys_file.read_text())[account]


@contextlib.contextmanager
def running_demo(directory, *options):
    """The demo keeps its data in `directory`/data."""
    output = directory / "output"
    environment = os.environ | {"LOCKSTEP": LOCKSTEP, "DEMO_DATA": str(directory / "data"), "DEMO_HTTP_PORT": "0", "DEMO_SBE_PORT": "0"}
    environment |= {"DEMO_FIX_ORDER_PORT": "0", "DEMO_FIX_MARKET_PORT": "0"}
    environment.pop("DEMO_SECONDS", None)
    with output.open("w") as file:
        process = subprocess.Popen(["./dev", "demo", *options], cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, stdout=file, stderr=subprocess.STDOUT)
    try:
        wait_until(lambda: process.poll() is not None or "Press Ctrl-C to stop." in output.read_text(), seconds=120)
        text = output.read_text()
        assert process.poll() is None, text
        yield Demo(re.search(r"trade in your browser +http://(\S+)", text)[1], pathlib.Path(re.search(r"^ +keys +(.+\.json)", text, re.MULTILINE)[1]))
    finally:
        process.terminate()
        code = process.wait(timeout=120)
    assert code == 0, output.read_text()
