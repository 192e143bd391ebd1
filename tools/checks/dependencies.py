#!/usr/bin/env python3
"""Dependencies point one way: this table defines which folder of src/ may include which other
(ARCHITECTURE.md shows it)."""

import sys

from common import finish, includes, read, walk, without_comments

# A folder may include itself and the folders listed here. `sub/folder` takes precedence over `sub`.
ALLOWED = {
    "base": set(),
    "net": {"base"},
    "net/web": {"base", "net"},
    "pages": {"net"},
    "protocol": {"base", "net"},
    "engine": {"base", "protocol"},
    "sequencer": {"base", "protocol"},
    "sequencer/members": {"base", "protocol", "client"},
    "auth": {"base", "net", "protocol"},
    "auth/feed": {"base", "net", "protocol", "auth", "client"},
    "auth_service": {"base", "net", "net/web", "protocol", "auth", "auth/feed", "audit", "store", "gateway"},
    "audit": {"base"},
    "market_data": {"base", "protocol"},
    "history": {"base", "protocol"},
    "client": {"base", "net", "protocol"},
    "client_sdk": {"base", "net", "protocol", "client", "routing"},
    "routing": {"base", "net", "protocol", "client"},
    "gateway": {"base", "net", "net/web", "protocol", "audit", "auth", "market_data", "history", "routing"},
    "relay": {"base", "net", "protocol", "routing", "gateway"},
    "edge": {"base", "net", "protocol", "routing", "relay", "market_data", "gateway", "client"},
    "coordinator": {"base", "net", "net/web", "protocol", "routing", "relay", "store", "auth", "audit", "gateway", "sequencer/members", "client"},
    "etcd": {"base", "net", "protocol", "client"},
    "store": {"base", "etcd"},
    "traffic": {"base", "protocol", "auth", "client"},
    "feeder": {"base", "net", "protocol", "client", "traffic"},
    "backup": {"base", "protocol", "client"},
    "planning": {"base", "net/web", "protocol", "engine", "client"},
    "node": {"base", "net", "net/web", "protocol", "engine", "sequencer", "sequencer/members", "audit", "auth", "auth/feed", "auth_service", "market_data",
             "pages", "gateway", "history", "routing", "relay", "edge", "coordinator", "client", "store", "backup"},
    "apps": {"base", "net", "net/web", "protocol", "engine", "sequencer", "sequencer/members", "audit", "auth", "auth_service", "market_data", "routing", "client",
             "store", "traffic", "feeder", "backup", "planning", "node"},
}
# The generated codecs belong to protocol, and the public SDK headers to client.
ALIASES = {"lockstep_sbe": "protocol", "lockstep": "client"}
# Only *_test.cc and *_for_test files may also use the helpers of testing/.
TEST_ONLY = {"testing"}


def room_of(parts):
    """Returns the folder of a path or an include within src/, which is given as a list of its
    parts."""
    return "/".join(parts[:2]) if "/".join(parts[:2]) in ALLOWED else parts[0]


def check(root):
    findings = []
    files = [p for p in walk(root, "src") if p.endswith((".h", ".cc"))]
    for path in files:
        room = room_of(path.split("/")[1:])
        if room not in ALLOWED:
            findings.append(f"{path}:1: the room src/{room} is not in tools/checks/dependencies.py")
            continue
        allowed = ALLOWED[room] | {room}
        if path.endswith(("_test.cc", "_for_test.cc", "_for_test.h")):
            allowed = allowed | TEST_ONLY
        for line, name, quoted in includes(without_comments(read(root, path))):
            top = room_of(name.split("/"))
            target = ALIASES.get(top, top)
            known = target in ALLOWED or target in TEST_ONLY or target == "bench"
            if known and "/" in name and target not in allowed:
                findings.append(f"{path}:{line}: src/{room} must not know {name}")
            elif quoted and not known:
                findings.append(f'{path}:{line}: "{name}" is not in a room of src/: write the path from src/')
    return findings, len(files)


if __name__ == "__main__":
    finish("dependencies", *check(sys.argv[1] if len(sys.argv) > 1 else "."))
