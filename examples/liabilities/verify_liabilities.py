#!/usr/bin/env python3
"""Checks that an exchange's published liabilities include your balances."""

import argparse
import hashlib
import json
import pathlib
import re
import sys
import time
from fractions import Fraction
from typing import Any


def require(condition: object, problem: str) -> None:
    if not condition:
        raise ValueError(problem)


def units(decimal: str, scale: int) -> int:
    # A negative sum would let the exchange cancel other customers' balances.
    require(re.fullmatch(r"[0-9]+(\.[0-9]+)?", decimal), f"{decimal!r} is negative or not a number")
    amount = Fraction(decimal) * 10**scale
    require(amount.denominator == 1, f"{decimal} has too many decimals")
    return int(amount)


def unhex(text: str, size: int) -> bytes:
    require(len(bytes.fromhex(text)) == size, f"{text!r} is not {size} bytes")
    return bytes.fromhex(text)


def sha256(domain: int, *parts: Any) -> bytes:
    encoded = (part if isinstance(part, bytes) else part.to_bytes(8, "big") for part in parts)
    return hashlib.sha256(bytes([domain]) + b"".join(encoded)).digest()


def verify(roots: dict[str, Any], proof: dict[str, Any], account: int) -> list[str]:
    """Returns a line for each published asset. Raises ValueError if a path is wrong."""
    require(proof["time"] == roots["time"], "the proof and the roots are from different times")
    require(proof["assets"], "the proof includes no balance of yours")
    trees = {tree["asset"]: tree for tree in roots["assets"]}
    require(len(trees) == len(roots["assets"]), "an asset has two roots")
    lines = {asset: f"{asset}: nothing of yours is included" for asset in trees}
    for leaf in proof["assets"]:
        asset = leaf["asset"]
        require(asset in trees, f"{asset!r} has no published root")
        tree = trees[asset]
        scale = tree["scale"]
        require(scale in range(9), f"{asset}: the scale is not 0 to 8")
        total = units(leaf["amount"], scale)
        node = sha256(0, unhex(leaf["salt"], 16), account, total)
        for step in leaf["path"]:
            sibling = (unhex(step["hash"], 32), units(step["sum"], scale))
            node = sha256(1, *sibling, node, total) if step["side"] == "LEFT" else sha256(1, node, total, *sibling)
            total += sibling[1]
        root = sha256(2, node, total, roots["time"], scale, asset.encode())
        require(root == unhex(tree["root"], 32), f"{asset}: the path does not lead from account {account} to the published root")
        require(total == units(tree["total"], scale), f"{asset}: the path does not add up to the published total")
        lines[asset] = f"{asset}: your {leaf['amount']} is included in the total of {tree['total']}"
    return list(lines.values())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("roots", type=pathlib.Path, help="the totals and roots that the exchange has published for everyone")
    parser.add_argument("proof", type=pathlib.Path, help="the response of GET /sapi/v1/account/liabilityProof")
    parser.add_argument("account", type=int, help="your account number")
    options = parser.parse_args()
    try:
        roots, proof = (json.loads(path.read_bytes()) for path in (options.roots, options.proof))
        lines = verify(roots, proof, options.account)
        moment = time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(roots["time"] // 1000))
    except (KeyError, TypeError, AttributeError, json.JSONDecodeError) as problem:
        sys.exit(f"FAILED: expected the roots, then a proof, both as JSON ({problem!r})")
    except (OSError, ValueError, OverflowError) as problem:
        sys.exit(f"FAILED: {problem}")
    print(*lines, f"Compare these amounts with your own records for {moment} UTC.", sep="\n")


if __name__ == "__main__":
    main()
