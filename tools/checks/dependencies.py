#!/usr/bin/env python3
"""Dependencies point one way: these tables define which folder of src/ may include which other. ARCHITECTURE.md shows the same order."""

import os
import sys

from common import finish, includes, read, walk, without_comments

# The folders of src/. Each may include only those to its left.
ORDER = "base net protocol engine market_data history client auth sequencer sdk gateway admin recovery services node apps".split()
# The libraries narrow that order: each may include only base and the libraries named here. Those must stand above it.
LIBRARIES = {
    "base": "",
    "base/tables": "",
    "net": "",
    "net/web": "net",
    "protocol": "",
    "protocol/events": "protocol",
    "engine": "protocol",
    "market_data": "protocol",
    "market_data/streams": "protocol market_data",
    "history": "protocol",
    "history/liabilities": "protocol",
    "client": "net protocol",
    "client/routing": "net protocol client",
    "auth": "net protocol",
    "auth/audit": "",
    "auth/feed": "net protocol client auth",
    "sequencer": "protocol",
    "sequencer/journal": "protocol sequencer",
    "sequencer/aeron": "protocol sequencer",
    "sequencer/members": "protocol client",
    "sdk/engine": "protocol engine",
    "sdk": "net protocol protocol/events client client/routing",
    "gateway": "protocol auth",
    "gateway/funding": "protocol client/routing auth gateway",
    "gateway/sbe": "net protocol market_data client/routing auth auth/audit gateway gateway/funding",
    "gateway/streams": "net protocol market_data client/routing gateway",
    "gateway/api": "net protocol history client/routing auth gateway",
    "gateway/rate_limit": "net net/web protocol gateway gateway/api",
    "gateway/ledger": "net protocol history gateway gateway/api",
    "gateway/binance": "net protocol market_data market_data/streams history history/liabilities client/routing auth gateway gateway/streams gateway/api "
                       "gateway/rate_limit gateway/ledger gateway/funding",
    "gateway/fix/codec": "protocol",
    "gateway/fix/session": "net protocol market_data client/routing auth gateway gateway/fix/codec",
    "gateway/fix/market": "protocol market_data client/routing auth gateway gateway/fix/codec gateway/fix/session",
    "gateway/fix/binance": "protocol history client/routing gateway gateway/funding gateway/api gateway/binance gateway/fix/codec gateway/fix/session",
    "gateway/fix/standard": "protocol history client/routing gateway/fix/codec",
    "gateway/fix/durable": "protocol history gateway gateway/funding gateway/fix/codec gateway/fix/session gateway/fix/standard",
    "gateway/fix/server": "net protocol market_data auth gateway gateway/fix/codec gateway/fix/session gateway/fix/market gateway/fix/binance "
                          "gateway/fix/durable",
    "admin/api": "net protocol client auth",
    "admin": "net protocol history client/routing auth auth/audit gateway gateway/api gateway/ledger admin/api",
    "recovery/reconcile": "net protocol client admin/api",
    "recovery/backup": "net protocol client auth admin/api",
    "recovery/replay": "protocol engine history sequencer sequencer/journal sequencer/aeron recovery/backup",
    "services/store/etcd": "net protocol client auth",
    "services/store": "net protocol engine client auth services/store/etcd",
    "services/auth": "net protocol auth auth/audit auth/feed gateway gateway/api services/store",
    "services/relay": "net protocol client/routing gateway/api",
    "services/edge": "net protocol market_data client client/routing gateway/streams gateway/api gateway/rate_limit services/relay",
    "services/coordinator": "net net/web protocol client client/routing auth auth/audit sequencer/members gateway/api admin/api admin recovery/reconcile "
                            "services/store services/relay",
    "services/feeder": "base/tables net protocol client",
    "node/events/stream": "protocol protocol/events engine sequencer sequencer/journal recovery/replay",
    "node": "net net/web protocol protocol/events engine market_data market_data/streams history history/liabilities client client/routing auth auth/audit "
            "auth/feed sequencer sequencer/journal sequencer/aeron sequencer/members gateway gateway/sbe gateway/streams gateway/api gateway/rate_limit "
            "gateway/binance gateway/fix/session gateway/fix/server admin/api admin recovery/backup recovery/replay services/store services/auth "
            "services/relay services/edge services/coordinator node/events/stream",
    "apps/inspect/cut": "protocol engine history/liabilities",
    "apps/capacity": "net/web protocol engine",
    "apps/bots": "base/tables protocol client auth",
    "apps/import": "base/tables net protocol client client/routing auth gateway/api gateway/ledger admin/api admin services/auth",
    "apps/demo": "protocol engine client client/routing sequencer/journal sequencer/members admin/api admin apps/bots",
    "apps/deploy/layout": "net net/web protocol client/routing auth admin recovery/backup node",
    "apps": "base/tables net net/web protocol protocol/events engine market_data history/liabilities client client/routing auth auth/audit sequencer "
            "sequencer/journal sequencer/aeron sequencer/members admin/api admin recovery/reconcile recovery/backup recovery/replay services/store "
            "services/auth services/coordinator services/feeder node apps/inspect/cut apps/capacity apps/bots apps/import apps/demo apps/deploy/layout",
}
# The subfolders of a library, lowest layer first; "." is the library's own folder. A folder may include only lower layers, so `a|b` cannot include
# each other. Tests may include every layer of their library.
LAYERS = {
    "base": ". os logger threads",
    "net": "tls . client",
    "protocol": ". text|timeline|wire",
    "engine": "config memory book state events dedup checks matching perpetual/pricing perpetual/risk perpetual/liquidation perpetual commands migration "
              "timeline snapshot .",
    "market_data/streams": "market .",
    "history": "api blocks|records store folds .",
    "client": ". rest",
    "auth": "crypto .",
    "sequencer": ". skip",
    "sequencer/aeron": "jvm election|recording .",
    "sdk": "feeds .",
    "gateway": "shares .",
    "gateway/binance": "common spot|futures|wallet listen_keys .",
    "admin": "actions .",
    "recovery/backup": ". store",
    "services/auth": "credentials . http",
    "services/coordinator": "map .",
    "node": "config|metrics cluster dev services recovery standby promotion|events roles . doctor",
    "apps/bots": ". replay",
    "apps/demo": ". custody|launch",
    "apps": "common . admin|inspect|top deploy|store cluster",
}
# The generated codecs belong to protocol, and the public SDK headers to client.
ALIASES = {"lockstep_sbe": "protocol", "lockstep_sbe/text_form": "protocol", "lockstep_sbe_v2": "protocol/wire", "lockstep": "client"}
# These public headers belong to other libraries.
HEADERS = {"lockstep/engine.h": "sdk/engine", "lockstep/events.h": "protocol/events"}
TEST_FILES = ("_test.cc", "_for_test.h")

# The library and the layer of each folder.
FOLDERS = {os.path.normpath(f"{library}/{name}"): (library, level)
           for library in LIBRARIES for level, layer in enumerate(LAYERS.get(library, ".").split()) for name in layer.split("|")}


def place_of(folder: str) -> int:
    return ORDER.index(folder.split("/")[0])


def may_include(folder: str, target: str, is_test: bool) -> bool:
    if target not in FOLDERS:
        return is_test and target.split("/")[0] == "testing"
    (library, level), (target_library, target_level) = FOLDERS[folder], FOLDERS[target]
    if target_library != library:
        return target_library in ("base", *LIBRARIES[library].split())
    return is_test or target == folder or target_level < level


def check(root: str) -> tuple[list[str], int]:
    order = list(LIBRARIES)
    findings = [f"tools/checks/dependencies.py:1: {library} may include {other}, which does not stand above it"
                for place, library in enumerate(order) for other in LIBRARIES[library].split() if other not in order[:place]]
    files = [path for path in walk(root, "src") if path.endswith((".h", ".cc"))]
    for path in files:
        folder = os.path.dirname(path).removeprefix("src/")
        if folder.split("/")[0] not in ORDER:
            findings.append(f"{path}:1: src/ has only these folders: {', '.join(ORDER)}")
            continue
        if folder not in FOLDERS:
            findings.append(f"{path}:1: the folder src/{folder} is not in tools/checks/dependencies.py")
            continue
        for line, name, quoted in includes(without_comments(read(root, path))):
            target = HEADERS.get(name) or ALIASES.get(os.path.dirname(name), os.path.dirname(name))
            if target in FOLDERS and place_of(target) > place_of(folder):
                findings.append(f"{path}:{line}: src/{folder} must not include {name}, which comes later in the order of the folders")
            elif target in FOLDERS or target.split("/")[0] in ("testing", "bench"):
                if not may_include(folder, target, path.endswith(TEST_FILES)):
                    findings.append(f"{path}:{line}: src/{folder} must not include {name}")
            elif quoted:
                findings.append(f'{path}:{line}: "{name}" is not in a folder of src/: write the path from src/')
    return findings, len(files)


if __name__ == "__main__":
    finish("dependencies", *check(sys.argv[1] if len(sys.argv) > 1 else "."))
