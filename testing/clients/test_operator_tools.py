"""`cluster backup`, `cluster upgrade`, `top` and `capacity` give an operator true answers, and commands that run as printed."""

import json
import os
import pty
import re
import select
import shutil
import subprocess

import pytest
from cluster import MEMBERS, Cluster
from clusters import Clusters
from local_processes import LOCKSTEP, Process, wait_until
from service_host import ServiceHost, run
from test_upgrade import TIMEOUT_SETTINGS, unpack


def test_backup_explains_a_standalone_exchange(exchange, tmp_path):
    output = run(LOCKSTEP, "cluster", "--node", exchange.address, "--keys", exchange.data / "dev-keys.json", "backup", tmp_path / "backup", code=1)
    assert "is a standalone exchange" in output and not (tmp_path / "backup").exists()


def test_backup_copies_a_node_whose_published_address_is_unreachable():
    with ServiceHost() as host:
        host.configure(rest=f"127.0.0.1:{host.port + 9}")
        host.start_node()
        assert f"copying member 0 at {host.address}" in host.lockstep("cluster", "--node", host.address, "--keys", host.keys, "backup", host.directory / "b")


def test_an_upgrade_needs_only_the_printed_commands(tmp_path, request):
    cluster = Cluster(unpack("7efe502", tmp_path), TIMEOUT_SETTINGS)
    request.addfinalizer(cluster.stop)
    keys = shutil.copy(cluster.data / "keys/dev-keys.json", tmp_path / "olga's $keys.json")
    outputs = []

    def take_next_step():
        outputs.append(plan := run(LOCKSTEP, "cluster", "--node", f"127.0.0.1:{cluster.http[0]}", "--keys", keys, "upgrade", code=None))
        if replace := re.search(r"upgrade the program on member (\d)", plan):
            member = int(replace[1])
            cluster.shut_down(member)
            cluster.programs[member] = LOCKSTEP
            cluster.start(member)
            wait_until(lambda: all(map(cluster.serves, MEMBERS)), cluster.tail)
        if command := re.search(r"(?:^  (?=\S+ cluster)|`)([^`\n]+)", plan, re.MULTILINE):
            done = subprocess.run(command[1], shell=True, capture_output=True, text=True)
            assert done.returncode in (0, 1), done  # 1: an election intervened, and the plan will repeat the step
        return "The upgrade is complete" in plan

    wait_until(take_next_step, lambda: outputs[-1] + cluster.tail())


def test_top_follows_a_symbol_to_another_cluster(request):
    clusters = Clusters(nodes=1)
    request.addfinalizer(clusters.stop)
    first, second = (f"127.0.0.1:{clusters.http[name, 0] + 1}" for name in "AB")
    top = [LOCKSTEP, "top", "--sbe", first, "--keys", str(clusters.data / "keys/dev-keys.json")]
    screen, terminal = pty.openpty()
    watching = subprocess.Popen(top, stdin=terminal, stdout=terminal, stderr=terminal)
    shown = bytearray()

    def shows_book_of(address):
        while select.select([screen], [], [], 0)[0]:
            shown.extend(os.read(screen, 1 << 16))
        assert watching.poll() is None, shown[-500:]
        return re.search(rf"{address}  position [1-9]".encode(), shown)

    try:
        wait_until(lambda: shows_book_of(first), lambda: shown[-2000:])
        clusters.admin("symbol", "move", "BTCUSDT", "--to", "B")
        wait_until(lambda: shows_book_of(second), lambda: shown[-2000:])
    finally:
        watching.kill()
        watching.wait()
        os.close(screen)
        os.close(terminal)
    wait_until(lambda: f"BTCUSDT  {second}" in run(*top, "--once", code=None), "a frame from cluster B")


def test_capacity_rejects_the_figures_of_a_busy_machine(tmp_path, request):
    if not os.path.exists(f"{LOCKSTEP}-tools"):
        pytest.skip("lockstep-tools is not built")
    on_one_core = ["taskset", "--cpu-list", max(os.sched_getaffinity(0))]
    request.addfinalizer(Process(tmp_path / "busy.log", *on_one_core, "sh", "-c", "while :; do :; done").kill)
    figures = tmp_path / "figures.json"
    assert "Warning: other work" in run(*on_one_core, LOCKSTEP, "capacity", "--dir", tmp_path, "--save", figures, "--allow-busy")
    rejected = run(LOCKSTEP, "capacity", "--figures", figures, code=1)
    assert "Measure an idle machine" in rejected and "Bottlenecks" not in rejected
    # Earlier releases saved no such figure.
    figures.write_text(json.dumps({name: value for name, value in json.loads(figures.read_text()).items() if name != "otherWorkPercent"}))
    assert "Warning" not in run(LOCKSTEP, "capacity", "--figures", figures)
