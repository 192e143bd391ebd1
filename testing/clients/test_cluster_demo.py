"""`lockstep demo --cluster` keeps trading through the kills and the migration that it suggests, and leaves no process behind."""

import json
import os
import pathlib
import re
import signal
import subprocess
import time

import requests
from exchange import LOCKSTEP, wait_until
from local_processes import free_ports
from machine import preloaded
from rest import Rest, now_ms

MARKETS = [("/api/v3", "BTCUSDT"), ("/api/v3", "ETHUSDT"), ("/fapi/v1", "BTCUSDT")]


def await_trades(edge):
    after_ms = now_ms()

    def has_traded(prefix, symbol):
        response = requests.get(f"http://{edge}{prefix}/trades", {"symbol": symbol, "limit": 1}, timeout=60)
        return response.ok and any(trade["time"] > after_ms for trade in response.json())

    for market in MARKETS:
        wait_until(lambda market=market: has_traded(*market) or time.sleep(0.5), seconds=120)


def test_the_clusters_outlive_their_leaders(tmp_path):
    port, data, log = free_ports(170), tmp_path / 'a "folder"', tmp_path / "output"
    edge, keys = f"127.0.0.1:{port}", data / "keys/dev-keys.json"
    # The demo must wait for the assets and accounts, which a leader creates only in its main loop.
    environment = os.environ | preloaded(tmp_path, "late_main_loop")
    with log.open("w") as output:
        demo = subprocess.Popen([LOCKSTEP, "demo", "--cluster", "--port", str(port), "--data", data], stdin=subprocess.PIPE, stdout=output, stderr=output, bufsize=0,
                                env=environment)

    def await_output(pattern):
        wait_until(lambda: demo.poll() is not None or re.search(pattern, log.read_text(), re.DOTALL), seconds=240)
        assert demo.poll() is None, log.read_text()
        return re.search(pattern, log.read_text(), re.DOTALL)

    def kill_leader_of(cluster):
        demo.stdin.write(b"k")
        report = await_output(rf"the leader of cluster {cluster}\n.* is back")[0]
        assert re.search(r"paused for \d+ ms\n +(\d{3}) of \1 acknowledged orders survived, and 0 executed twice", report), report

    try:
        await_output("Press Ctrl-C")
        kill_leader_of("A")
        order = Rest(edge, json.loads(keys.read_text())["taker"]).signed("POST", "/api/v3/order", symbol="BTCUSDT", side="BUY", type="MARKET", quantity="0.001")
        assert order["status"] == "FILLED"
        children = pathlib.Path(f"/proc/{demo.pid}/task/{demo.pid}/children")
        node = next(pid for pid in map(int, children.read_text().split()) if b"A/node0.toml" in pathlib.Path(f"/proc/{pid}/cmdline").read_bytes())
        os.kill(node, signal.SIGKILL)
        await_output("A/node0 has exited with 137")
        subprocess.run([LOCKSTEP, "admin", "--http", f"127.0.0.1:{port + 60}", "--keys", keys, "symbol", "move", "BTCUSDT", "--to", "B"], check=True, timeout=240)
        await_trades(edge)
        kill_leader_of("B")
        started = children.read_text().split()
    finally:
        demo.terminate()
        demo.stdin.close()
        code = demo.wait(timeout=240)
    assert code == 0, log.read_text()
    assert len(started) >= 12 and not any(pathlib.Path("/proc", pid).exists() for pid in started)
