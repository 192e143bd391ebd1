"""The sizes of everything that processes store, and which of them grow."""

import collections
import contextlib
import pathlib
import re
import sqlite3

# What may grow, and by how much in each step of the clock.
GROWS = {
    # The operator's history: audit logs, and the candles, which outlast keep_seconds.
    (r"/audit(\.log|/)", "bytes"): 8192,
    (r"/history/N\.sst", "bytes"): 8192,
    (r"/history/N\.sst", "files"): 1,
    # The backup store keeps up to three base backups, each with the files of history.
    (r"store/bases/N\.N\.N", "bytes"): 3 * 8192,
    (r"store/bases/N\.N\.N", "files"): 3,
    (r"store/bases/N\.json", "bytes"): 3 * 128,
    # The revocations of an API key and of a signing key, which no restore may undo. The store also has its newest 21,000 audit lines.
    (r"/keys\.copy", "bytes"): 1024,
    (r"auth\.db records", "rows"): 8,
    (r"auth\.db$", "bytes"): 8192,
    # These have limits that ten years at this pace do not reach: a million commits, 4 MiB, 64 MiB, and 256 runs of 88 bytes.
    (r"\.db commits", "rows"): 8,
    (r"\.db-wal", "bytes"): 128 << 10,
    (r"/history/MANIFEST", "bytes"): 1024,
    (r"/N\.snapshot", "bytes"): 512,
}
# How far a size may drift, by its unit.
SLACK = {"bytes": 4096, "files": 0, "rows": 0, "slots": 0, "threads": 0, "descriptors": 2, "mappings": 16, "KiB": 1024}
# A node's memory counts once it is touched, and its JVM takes hours to touch all of its heap.
NODE_SLACK_KIB = 24 << 10


def file_sizes(directory):
    """Files whose names differ only in numbers count together."""
    sizes = collections.Counter()
    for path in directory.rglob("*"):
        kind = f"{directory.name}/{re.sub(r'[0-9a-f-]*[0-9][0-9a-f-]*', 'N', str(path.relative_to(directory)))}"
        with contextlib.suppress(FileNotFoundError):
            status = path.stat()
            sizes[kind, "files"] += 1
            sizes[kind, "bytes"] += min(status.st_size, status.st_blocks * 512) if path.is_file() else 0
    return sizes


def table_sizes(directory):
    sizes = collections.Counter()
    for path in directory.glob("*.db"):
        with contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)) as store:
            for table, in store.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall():
                sizes[f"{directory.name}/{path.name} {table}", "rows"] = store.execute(f'SELECT count(*) FROM "{table}"').fetchone()[0]
    return sizes


def pool_sizes(name, metrics):
    return {(f"{name} pool {pool}", "slots"): int(used) for pool, used in re.findall(r'^lockstep_engine_pool_used\{pool="(\w+)"\} (\d+)', metrics, re.MULTILINE)}


def process_sizes(name, pid):
    folder = pathlib.Path(f"/proc/{pid}")
    status = (folder / "status").read_text()
    return {(name, "KiB"): int(re.search(r"RssAnon:\s+(\d+)", status)[1]),
            (name, "threads"): int(re.search(r"Threads:\s+(\d+)", status)[1]),
            (name, "descriptors"): len(list((folder / "fd").iterdir())),
            (name, "mappings"): len((folder / "maps").read_text().splitlines())}


def grown(samples):
    """Returns a line for each size that grows. `samples` has one dictionary of sizes for each step of the clock."""
    fourth = len(samples) // 4
    lines = []
    for name, unit in sorted({key for sample in samples for key in sample}):
        values = [sample.get((name, unit), 0) for sample in samples]
        slack = NODE_SLACK_KIB if unit == "KiB" and name.startswith("process (") else SLACK[unit]
        slack += fourth * sum(amount for (pattern, of), amount in GROWS.items() if of == unit and re.search(pattern, name))
        if min(values[-fourth:]) > max(values[fourth:2 * fourth]) + slack:
            lines.append(f"{name}: {' '.join(map(str, values[fourth - 1::fourth]))} {unit}")
    return lines
