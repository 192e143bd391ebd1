"""Counts the trading loop's instructions for a REST order, with callgrind. One client places orders and cancels them by client id."""

import argparse
import hmac
import http.client
import json
import os
import pathlib
import re
import subprocess
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
SETTINGS = "[limits]\nweight_per_minute = 0\norders_per_10_seconds = 0\n[rings]\nstall_limit_ms = 600000\n"


def trade(address: str, key: dict[str, str], orders: int) -> None:
    connection = http.client.HTTPConnection(address)
    for _ in range(orders):
        name = os.urandom(16).hex()
        for method, terms in (("POST", f"side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.01&price=1000&newClientOrderId={name}"), ("DELETE", f"origClientOrderId={name}")):
            query = f"symbol=BTCUSDT&{terms}&recvWindow=60000&timestamp={time.time_ns() // 10**6}"
            signature = hmac.new(key["apiSecret"].encode(), query.encode(), "sha256").hexdigest()
            connection.request(method, f"/api/v3/order?{query}&signature={signature}", headers={"X-MBX-APIKEY": key["apiKey"]})
            response = connection.getresponse()
            body = response.read()
            if response.status != 200:
                raise SystemExit(body.decode())


def measure(program: str, directory: pathlib.Path, orders: int) -> str:
    """Returns the trading loop's profile."""
    (directory / "exchange.toml").write_text(SETTINGS)
    command = ["valgrind", "-q", "--tool=callgrind", "--separate-threads=yes", "--instr-atstart=no", "--fair-sched=yes", f"--callgrind-out-file={directory}/profile",
               program, "exchange", "--dev", "--config", f"{directory}/exchange.toml", "--data", f"{directory}/data", "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as exchange:
        try:
            ready = dict(re.findall(r"(\w+)=(\S+)", next(line for line in exchange.stdout or () if line.startswith("ready"))))
            key = json.loads(pathlib.Path(ready["keys"]).read_text())["maker"]
            for count, action in ((10, "--instr=on"), (100, "--zero"), (orders, "--dump")):
                trade(ready["http"], key, count)
                subprocess.run(["callgrind_control", action, str(exchange.pid)], check=True, capture_output=True)
        finally:
            exchange.kill()
    return next(text for path in directory.glob("profile.1-*") if "Authorization::Check" in (text := path.read_text()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", default=str(ROOT / "build/release/lockstep"))
    parser.add_argument("--orders", type=int, default=500)
    parser.add_argument("--profile", type=pathlib.Path, help="keep the profile in this file, for callgrind_annotate")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory:
        profile = measure(arguments.program, pathlib.Path(directory), arguments.orders)
    if arguments.profile:
        arguments.profile.write_text(profile)
    total = int(re.findall(r"^totals: (\d+)", profile, re.MULTILINE)[0])
    print(f"{total // (2 * arguments.orders)} instructions for each request")


if __name__ == "__main__":
    main()
