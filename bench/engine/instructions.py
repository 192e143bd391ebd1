#!/usr/bin/env python3
"""Counts the engine's instructions for a command of each flow, with callgrind, and compares them with instructions.json.

    instructions.py [--write] LOCKSTEP_TOOLS [FLOW…]

Fails if a count has grown by more than 5 %. It also fails if a count has fallen by as much, so that --write records the gain.
The counts hold for GCC 16.2 and x86-64-v3. `./dev check instructions` runs this; `callgrind_annotate build/tapes/FLOW.profile` shows the functions.
"""

import argparse
import json
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

from bench.engine import tapes

RECORDED = Path(__file__).with_suffix(".json")
COMMANDS = 200_000
TOLERANCE = 0.05


def count(program: Path, name: str, tape: Path) -> int:
    profile = tape.with_name(f"{name}.profile")
    callgrind = ["valgrind", "-q", "--tool=callgrind", "--toggle-collect=*ApplyGroup*", f"--callgrind-out-file={profile}"]
    bench = ["bench", "engine", "--no-verify", "--runs", "1", "--latency-runs", "0", "--flow", str(tape), *tapes.FLOWS[name].options]
    subprocess.run([*callgrind, program, *bench], check=True, stdout=subprocess.DEVNULL)
    return int(re.findall(r"^totals: (\d+)", profile.read_text(errors="replace"), re.MULTILINE)[0]) // COMMANDS


def findings(counts: dict[str, int], recorded: dict[str, int]) -> list[str]:
    found = []
    for name, now in counts.items():
        before = recorded.get(name, 0)
        if now > before * (1 + TOLERANCE):
            found.append(f"{name}: a command takes {now} instructions, over {TOLERANCE:.0%} more than the recorded {before}")
        elif now < before * (1 - TOLERANCE):
            found.append(f"{name}: a command takes only {now} instructions, not {before}; record that with --write")
    return found


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--write", action="store_true", help="record the counts")
    parser.add_argument("program", type=Path, metavar="LOCKSTEP_TOOLS")
    parser.add_argument("flows", nargs="*", metavar="FLOW")
    arguments = parser.parse_args()

    with ThreadPoolExecutor(2) as pool:
        runs = {name: pool.submit(count, arguments.program, name, flow.file(COMMANDS)) for name, flow in tapes.chosen(arguments.flows).items()}
    counts = {name: run.result() for name, run in runs.items()}
    recorded = json.loads(RECORDED.read_text())
    if arguments.write:
        recorded |= counts
        RECORDED.write_text(json.dumps(recorded, indent=2) + "\n")
    found = findings(counts, recorded)
    print(*found, ", ".join(f"{name} {now}" for name, now in counts.items()), sep="\n")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
