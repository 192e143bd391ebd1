#!/usr/bin/env python3
"""Benchmarks matching engines on the same flows, in alternation: ours, exchange-core's order book and a bare flat price array.

    compare.py [--runs N] [--rules N] [--plot FILE.svg] [--baseline LOCKSTEP] LOCKSTEP [FLOW…]

A flow is a name from bench/engine/tapes.py, or the file of a tape; the default is all names. The peers run the flows with one spot symbol.
Prints a table for docs/reference/benchmarks.md. All engines must produce the same trades, or the comparison fails. Needs g++, a JDK and
Maven, and ../shared/tools/flow for the flat array.
"""

import argparse
import json
import os
import statistics
import subprocess
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from xml.sax.saxutils import escape

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
BUILD = ROOT / "build" / "peers"
LIMIT = ROOT.parent / "shared" / "tools" / "flow" / "limit_flat.cpp"
sys.path.insert(0, str(ROOT))

from bench.engine import tapes  # noqa: E402


@dataclass(frozen=True)
class Outcome:
    millions_per_second: float
    trades_hash: str
    p99_ns: int | None = None


@dataclass(frozen=True)
class Engine:
    name: str
    what: str
    run: Callable[[Path, tuple[str, ...]], Outcome]  # takes the tape, and the options of `bench engine`
    is_peer: bool = True


def output(*command: str | Path) -> str:
    # The last core gets the fewest interrupts.
    pinned = ["taskset", "-c", str((os.cpu_count() or 1) - 1), *map(str, command)]
    return subprocess.run(pinned, check=True, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True).stdout


def of_peer(text: str) -> Outcome:
    figures = json.loads(text)
    return Outcome(statistics.median(figures["mcmd_s"]), figures["tape_hash"])


def lockstep(name: str, program: Path, rules: int | None) -> Engine:
    def run(tape: Path, options: tuple[str, ...]) -> Outcome:
        options += () if rules is None else ("--rules", str(rules))
        figures = json.loads(output(program, "bench", "engine", "--json", "--runs", "1", "--latency-runs", "1", "--flow", tape, *options))
        if figures["rejects"]:
            raise SystemExit(f"{tape.name}: {name} rejects {figures['rejects']} commands")
        return Outcome(figures["million_commands_per_second"], figures["tape_hash"], figures["latency_ns"]["p99"])

    return Engine(name, "whole engine: checks, ledger, fees, events", run, is_peer=False)


def exchange_core() -> Engine:
    jars = BUILD / "exchange-core"
    subprocess.run(["mvn", "-q", "-B", "-f", HERE / "pom.xml", "dependency:copy-dependencies", f"-DoutputDirectory={jars}"], check=True)
    subprocess.run(["javac", "-Xlint:all", "-cp", f"{jars}/*", "-d", BUILD / "classes", HERE / "ExchangeCoreBook.java"], check=True)
    java = ["java", "-Xms3g", "-Xmx3g", "-XX:+UseParallelGC", "-cp", f"{BUILD / 'classes'}:{jars}/*", "ExchangeCoreBook"]
    return Engine("exchange-core 0.5.3", "its order book alone (Java)", lambda tape, _: of_peer(output(*java, tape, "1")))


def flat_array() -> Engine:
    program = BUILD / "limit_flat"
    subprocess.run(["g++", "-O3", "-march=native", "-std=c++17", LIMIT, "-o", program], check=True)
    return Engine("flat array", "matching alone: the limit", lambda tape, _: of_peer(output(program, tape, "1", "0")))


def plot(rows: list[tuple[str, str, float]]) -> str:
    """Horizontal bars as SVG: (tape, engine, million commands a second)."""
    bar, left, right, gap = 22, 240, 420, 34
    longest = max(rate for _, _, rate in rows)
    shapes, y, tape_before = [], 10, ""
    for tape, engine, rate in rows:
        if tape != tape_before:
            y += gap
            shapes.append(f'<text x="10" y="{y - 8}" font-weight="bold">{escape(tape)}</text>')
            tape_before = tape
        colour = "#1f6feb" if engine == "Lockstep" else "#8b949e"
        width = max(1.0, right * rate / longest)
        shapes.append(f'<text x="{left - 10}" y="{y + 15}" text-anchor="end">{escape(engine)}</text>')
        shapes.append(f'<rect x="{left}" y="{y}" width="{width:.0f}" height="{bar - 4}" fill="{colour}"/>')
        shapes.append(f'<text x="{left + width + 8:.0f}" y="{y + 15}">{rate:.1f}</text>')
        y += bar
    body = "\n".join(shapes)
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{left + right + 60}" height="{y + 10}" font-family="sans-serif" font-size="13">\n'
        f"<title>Million commands a second, one thread</title>\n"
        f'<rect width="100%" height="100%" fill="#ffffff"/>\n{body}\n</svg>\n'
    )


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--rules", type=int, help="of our engine; by default the newest")
    parser.add_argument("--baseline", type=Path, metavar="LOCKSTEP", help="another build of our engine")
    parser.add_argument("--plot", type=Path, metavar="FILE.svg")
    parser.add_argument("lockstep", type=Path)
    parser.add_argument("flows", nargs="*", metavar="FLOW", help="a name, or an uncompressed tape")
    arguments = parser.parse_args()

    BUILD.mkdir(parents=True, exist_ok=True)
    names = [flow for flow in arguments.flows if not Path(flow).is_file()]
    flows = [(name, flow.file(), flow.options) for name, flow in tapes.chosen(names).items()] if names or not arguments.flows else []
    flows += [(Path(flow).stem, Path(flow), ()) for flow in arguments.flows if flow not in names]
    engines = [lockstep("Lockstep", arguments.lockstep, arguments.rules)]
    if arguments.baseline:
        engines.append(lockstep("baseline", arguments.baseline, arguments.rules))
    engines.append(exchange_core())
    if LIMIT.is_file():
        engines.append(flat_array())
    else:
        print(f"skipping the flat array, because {os.path.relpath(LIMIT)} does not exist", file=sys.stderr)

    rows = []
    print("| flow | engine | million commands a second, each run | median | p99, ns |\n|---|---|---|---|---|")
    for name, tape, options in flows:
        outcomes: dict[Engine, list[Outcome]] = {engine: [] for engine in engines if not (options and engine.is_peer)}
        for _ in range(arguments.runs):
            for engine, each in outcomes.items():
                each.append(engine.run(tape, options))
        if len({outcome.trades_hash for each in outcomes.values() for outcome in each}) != 1:
            print(f"{name}: the engines' trades differ", file=sys.stderr)
            return 1
        for engine, each in outcomes.items():
            rates = [outcome.millions_per_second for outcome in each]
            median, p99 = statistics.median(rates), "" if engine.is_peer else statistics.median_low(outcome.p99_ns or 0 for outcome in each)
            print(f"| {name} | {engine.name}, {engine.what} | {', '.join(f'{rate:.1f}' for rate in rates)} | {median:.2f} | {p99} |", flush=True)
            if not options:
                rows.append((name, engine.name, median))
    if arguments.plot:
        arguments.plot.write_text(plot(rows), encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
