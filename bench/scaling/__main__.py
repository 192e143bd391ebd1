"""Measures how the cost of every route and command grows with the exchange, or runs the exchange at its maximum sizes."""

import argparse
import sys
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parents[2] / "testing" / folder) for folder in ("clients", "deploy")]
from growth import compare_sizes  # noqa: E402
from handover import measure_handover  # noqa: E402
from maxima import try_maxima  # noqa: E402

parser = argparse.ArgumentParser(prog="bench/scaling", description=__doc__)
parser.add_argument("mode", choices=("growth", "maxima", "handover"))
parser.add_argument("--program", default="build/release/lockstep")
parser.add_argument("--rounds", type=int, default=5, help="calls of each case at each size")
options = parser.parse_args()
modes = {"growth": lambda program: compare_sizes(program, options.rounds), "maxima": try_maxima, "handover": measure_handover}
sys.exit(0 if modes[options.mode](options.program) else 1)
