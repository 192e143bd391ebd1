#!/usr/bin/env python3
"""Dependencies point one way: these tables define which folder of src/ may include which other. ARCHITECTURE.md shows the same order."""

import os
import sys

from common import finish, includes, read, walk, without_comments

# Each library, and the libraries that it may include besides base. Those must stand above it.
LIBRARIES = {
    "base": "",
    "net": "",
    "net/web": "net",
    "protocol": "",
    "engine": "protocol",
    "sdk/engine": "protocol engine",
    "protocol/events": "protocol",
    "sequencer": "protocol",
    "sequencer/journal": "protocol sequencer",
    "sequencer/aeron": "protocol sequencer",
    "auth": "net protocol",
    "auth/audit": "",
    "market_data": "protocol",
    "market_data/streams": "protocol market_data",
    "history": "protocol",
    "history/liabilities": "protocol",
    "apps/inspect/cut": "protocol engine history/liabilities",
    "client": "net protocol",
    "sequencer/members": "protocol client",
    "auth/feed": "net protocol auth client",
    "services/store/etcd": "net protocol auth client",
    "services/store": "net protocol engine auth client services/store/etcd",
    "admin/api": "net protocol auth client",
    "recovery/reconcile": "net protocol client admin/api",
    "client/routing": "net protocol client",
    "sdk": "net protocol protocol/events client client/routing",
    "gateway": "protocol auth",
    "gateway/funding": "protocol auth client/routing gateway",
    "gateway/sbe": "net protocol auth auth/audit market_data client/routing gateway gateway/funding",
    "gateway/streams": "net protocol market_data client/routing gateway",
    "gateway/api": "net protocol auth history client/routing gateway",
    "gateway/rate_limit": "net net/web protocol gateway gateway/api",
    "gateway/ledger": "net protocol history gateway gateway/api",
    "gateway/binance": "net protocol auth market_data market_data/streams history client/routing gateway gateway/streams gateway/api gateway/rate_limit "
                       "gateway/ledger history/liabilities",
    "gateway/fix/codec": "protocol",
    "gateway/fix/session": "net protocol auth market_data client/routing gateway gateway/fix/codec",
    "gateway/fix/market": "protocol auth market_data client/routing gateway gateway/fix/codec gateway/fix/session",
    "gateway/fix/binance": "protocol history client/routing gateway/api gateway/binance gateway gateway/funding gateway/fix/codec gateway/fix/session",
    "gateway/fix/standard": "protocol history client/routing gateway/fix/codec",
    "gateway/fix/durable": "protocol history gateway gateway/funding gateway/fix/codec gateway/fix/session gateway/fix/standard",
    "gateway/fix/server": "net protocol auth market_data gateway gateway/fix/codec gateway/fix/session gateway/fix/market "
                          "gateway/fix/binance gateway/fix/durable",
    "admin": "net protocol auth auth/audit history admin/api client/routing gateway gateway/api gateway/ledger",
    "services/auth": "net protocol auth auth/audit auth/feed services/store gateway gateway/api",
    "services/relay": "net protocol client/routing gateway/api",
    "services/edge": "net protocol market_data client client/routing gateway/streams gateway/api gateway/rate_limit services/relay",
    "services/coordinator": "net net/web protocol auth auth/audit client sequencer/members services/store client/routing gateway/api admin/api admin services/relay recovery/reconcile",
    "recovery/backup": "net protocol auth client",
    "recovery/replay": "protocol engine sequencer sequencer/journal sequencer/aeron history recovery/backup",
    "node/events/stream": "protocol engine protocol/events sequencer sequencer/journal recovery/replay",
    "apps/capacity": "net/web protocol engine",
    "base/tables": "",
    "apps/bots": "protocol auth client base/tables",
    "services/feeder": "net protocol client base/tables",
    "apps/import": "net protocol auth client client/routing gateway/api gateway/ledger admin services/auth base/tables",
    "apps/demo": "protocol engine sequencer/journal client sequencer/members client/routing admin apps/bots",
    "node": "net net/web protocol engine sequencer sequencer/journal sequencer/aeron auth auth/audit market_data market_data/streams history client "
            "sequencer/members auth/feed services/store client/routing gateway gateway/sbe gateway/streams gateway/api gateway/rate_limit gateway/binance admin "
            "gateway/fix/session gateway/fix/server services/auth services/relay services/edge services/coordinator recovery/backup recovery/replay protocol/events node/events/stream history/liabilities",
    "apps/deploy/layout": "net net/web protocol admin auth client/routing recovery/backup node",
    "apps": "net net/web protocol engine admin sequencer sequencer/journal sequencer/aeron auth auth/audit market_data client sequencer/members services/store client/routing "
            "services/auth recovery/backup recovery/replay apps/capacity base/tables apps/bots services/feeder apps/import apps/demo history/liabilities apps/inspect/cut recovery/reconcile services/coordinator node apps/deploy/layout "
            "protocol/events admin/api",
}
# The subfolders of a library, lowest layer first; "." is the library's own folder. A folder may include only lower layers, so `a|b` cannot include
# each other. Tests may include every layer of their library.
LAYERS = {
    "base": ". os logger threads",
    "net": "tls . client",
    "protocol": ". text|timeline|wire",
    "engine": "config memory book state events dedup checks matching perpetual/pricing perpetual/risk perpetual/liquidation "
              "perpetual commands migration timeline snapshot .",
    "sequencer": ". skip",
    "sequencer/aeron": "jvm election|recording .",
    "auth": "crypto .",
    "market_data/streams": "market .",
    "history": "api blocks|records store folds .",
    "client": ". rest",
    "sdk": "feeds .",
    "gateway": "shares .",
    "gateway/binance": "common spot|futures|wallet listen_keys .",
    "admin": "actions .",
    "services/auth": "credentials . http",
    "services/coordinator": "map .",
    "apps/bots": ". replay",
    "recovery/backup": ". store",
    "apps/demo": ". custody|launch",
    "node": "config|metrics cluster dev services recovery standby promotion|events roles . doctor",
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
        if folder not in FOLDERS:
            findings.append(f"{path}:1: the folder src/{folder} is not in tools/checks/dependencies.py")
            continue
        for line, name, quoted in includes(without_comments(read(root, path))):
            target = HEADERS.get(name) or ALIASES.get(os.path.dirname(name), os.path.dirname(name))
            if target in FOLDERS or target.split("/")[0] in ("testing", "bench"):
                if not may_include(folder, target, path.endswith(TEST_FILES)):
                    findings.append(f"{path}:{line}: src/{folder} must not include {name}")
            elif quoted:
                findings.append(f'{path}:{line}: "{name}" is not in a folder of src/: write the path from src/')
    return findings, len(files)


if __name__ == "__main__":
    finish("dependencies", *check(sys.argv[1] if len(sys.argv) > 1 else "."))
