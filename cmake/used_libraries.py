#!/usr/bin/env python3
"""Prints the folders whose headers the given sources include, directly or through other headers: src/gateway/sbe, testing/support.

Reads one path per line, relative to the working directory."""

import os
import re
import sys

INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
# Their users include a header of the implementing library themselves.
OWN_HEADERS = ("lockstep/engine.h", "lockstep/events.h")


def included_folders(sources: list[str]) -> set[str]:
    seen, waiting = set(sources), list(sources)
    while waiting:
        with open(waiting.pop(), encoding="utf-8") as file:
            names = INCLUDE.findall(file.read())
        for name in names:
            # The SDK's public headers are implemented in src/sdk. Generated headers are in neither place.
            for path in ("src/sdk/client_impl.h" if name.startswith("lockstep/") and name not in OWN_HEADERS else f"src/{name}", name):
                if path not in seen and os.path.isfile(path):
                    seen.add(path)
                    waiting.append(path)
    return {os.path.dirname(path) for path in seen}


if __name__ == "__main__":
    print(*sorted(included_folders(sys.stdin.read().split())), sep=";", end="")
