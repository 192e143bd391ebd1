"""A real exchange process with its development accounts, and third-party clients connected to it."""

import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import time

import ccxt.pro
from binance import AsyncClient, BinanceSocketManager, Client
from local_processes import TIMEOUT_S

ROOT = pathlib.Path(__file__).resolve().parents[2]
LOCKSTEP = os.environ.get("LOCKSTEP", str(ROOT / "build/release/lockstep"))


def ccxt_at(address, keys):
    """Returns ccxt's Binance client with only the base URL changed."""
    exchange = ccxt.pro.binance({"apiKey": keys["apiKey"], "secret": keys["apiSecret"]})
    exchange.urls["api"] = replaced(exchange.urls["api"], address)
    return exchange


def replaced(urls, address):
    if isinstance(urls, dict):
        return {name: replaced(url, address) for name, url in urls.items()}
    # Market stream host names become paths: ccxt treats a stream as spot only if its URL contains "/stream".
    url = re.sub(r"^wss://(f?stream)\.[^/]+", rf"ws://{address}/\1", urls)
    return re.sub(r"^(http|ws)s://[^/]+", rf"\1://{address}", url)


def write_certificate(directory, name):
    """Replaces each file atomically."""
    new = {option: f"{directory}/{file}.new" for option, file in (("-keyout", "key.pem"), ("-out", "chain.pem"))}
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2", "-subj", f"/CN={name}",
         "-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1", *[part for pair in new.items() for part in pair]],
        check=True, capture_output=True)
    for path in new.values():
        os.replace(path, path.removesuffix(".new"))


def issue_certificate(path, days, issuer=None, names="IP:127.0.0.1"):
    """Writes `path`.pem and `path`.key, and returns `path`. Each certificate can be an `issuer`."""
    signing = ["-CA", f"{issuer}.pem", "-CAkey", f"{issuer}.key"] if issuer else []
    usage = "keyUsage=critical,digitalSignature,keyCertSign"  # Python refuses an issuer without this extension
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", str(days), "-subj", f"/CN={path.name}",
                    "-addext", f"subjectAltName={names}", "-addext", usage, "-keyout", f"{path}.key", "-out", f"{path}.pem", *signing],
                   check=True, capture_output=True)
    return path


class Exchange:
    """Starts the exchange on free ports in a temporary directory, and stops it by process id."""

    def __init__(self, *options, environment=None):
        self.options = options
        self.environment = environment
        self.directory = tempfile.TemporaryDirectory(prefix="lockstep-clients-")
        self.data = pathlib.Path(self.directory.name)
        self.process = None
        self.start()
        self.keys = json.loads((self.data / "dev-keys.json").read_text())

    def start(self):
        self.process = subprocess.Popen(
            [LOCKSTEP, "exchange", "--dev", "--data", str(self.data), "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0", *self.options],
            env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        for line in self.process.stdout:
            if line.startswith("ready"):
                fields = dict(part.split("=", 1) for part in line.split()[1:])
                self.address = fields["http"]
                self.binary_address = fields["sbe"]
                self.fix_address, self.fix_market_address = fields.get("fix_orders"), fields.get("fix_market")
                return
        raise RuntimeError(f"the exchange exited with {self.process.wait()} before it was ready")

    def stop(self):
        self.process.send_signal(signal.SIGTERM)
        code = self.process.wait(timeout=30)
        self.directory.cleanup()
        return code

    def ccxt(self, account):
        return ccxt_at(self.address, self.keys[account])

    def _point(self, client_class):
        client_class.API_URL = f"http://{self.address}/api"
        client_class.MARGIN_API_URL = f"http://{self.address}/sapi"
        client_class.FUTURES_URL = f"http://{self.address}/fapi"

    def python_binance(self, account):
        self._point(Client)
        keys = self.keys[account]
        return Client(keys["apiKey"], keys["apiSecret"])

    async def async_python_binance(self, account):
        self._point(AsyncClient)
        AsyncClient.WS_API_URL = f"ws://{self.address}/ws-api/v3"
        BinanceSocketManager.STREAM_URL = f"ws://{self.address}/stream/"
        keys = self.keys[account]
        return await AsyncClient.create(keys["apiKey"], keys["apiSecret"])


async def fetch_all(page_from, key):
    """Returns the rows of all pages. `page_from(lowest key)` returns one page of up to 1,000 rows."""
    rows = page = await page_from(0)
    while len(page) == 1000:
        page = await page_from(int(page[-1][key]) + 1)
        rows = rows + page
    return rows


def wait_until(condition, seconds=TIMEOUT_S):
    """Waits for a change that another process causes."""
    deadline = time.monotonic() + seconds
    pause = 0.01
    while not condition():
        assert time.monotonic() < deadline, "timed out waiting for the condition"
        time.sleep(pause)
        pause = min(pause * 1.5, 0.2)  # back off, because some conditions start a program
