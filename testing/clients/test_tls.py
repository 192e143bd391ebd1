"""Clients over https:// and wss:// with the test's own certificate. Also tests old TLS versions, and
replacing the certificate while clients are connected."""

import asyncio
import json
import ssl
import subprocess
import tempfile

import ccxt.pro
import pytest
import requests
import websockets
from binance import Client
from exchange import Exchange, wait_until, write_certificate
from fix_client import FixClient
from fix_exchange import FixExchange


@pytest.fixture(scope="module")
def secure():
    with tempfile.TemporaryDirectory(prefix="lockstep-tls-") as directory:
        write_certificate(directory, "first")
        exchange = Exchange("--tls-cert", f"{directory}/chain.pem", "--tls-key", f"{directory}/key.pem")
        exchange.certificates = directory
        exchange.chain = f"{directory}/trusted.pem"
        with open(f"{directory}/chain.pem") as chain, open(exchange.chain, "w") as trusted:
            trusted.write(chain.read())
        yield exchange
        assert exchange.stop() == 0


def test_requests_and_python_binance(secure):
    assert requests.get(f"https://{secure.address}/api/v3/ping", verify=secure.chain, timeout=5).json() == {}
    with pytest.raises(requests.exceptions.SSLError):
        requests.get(f"https://{secure.address}/api/v3/ping", timeout=5)
    Client.API_URL = f"https://{secure.address}/api"
    keys = secure.keys["maker"]
    client = Client(keys["apiKey"], keys["apiSecret"], requests_params={"verify": secure.chain})
    assert client.order_limit_buy(symbol="BTCUSDT", quantity="0.1", price="1000")["status"] == "NEW"


async def test_a_websocket_client(secure):
    context = ssl.create_default_context(cafile=secure.chain)
    async with websockets.connect(f"wss://{secure.address}/ws-api/v3", ssl=context) as socket:
        await socket.send('{"id":1,"method":"time"}')
        assert json.loads(await asyncio.wait_for(socket.recv(), 10))["result"]["serverTime"] > 0


async def test_ccxt(secure):
    keys = secure.keys["taker"]
    exchange = ccxt.pro.binance({"apiKey": keys["apiKey"], "secret": keys["apiSecret"], "options": {"fetchMarkets": {"types": ["spot"]}}})
    exchange.cafile = secure.chain

    def to_local(urls):
        if isinstance(urls, dict):
            return {name: to_local(url) for name, url in urls.items()}
        scheme, rest = urls.split("://", 1)
        return f"{scheme}://{secure.address}/{rest.split('/', 1)[1] if '/' in rest else ''}"

    exchange.urls["api"] = to_local(exchange.urls["api"])
    try:
        await exchange.load_markets()
        placed = await exchange.create_order("ETH/USDT", "limit", "buy", 1, 1000)
        assert placed["status"] == "open"
    finally:
        await exchange.close()


def test_old_versions_and_a_new_certificate(secure):
    def s_client(*options):
        result = subprocess.run(["openssl", "s_client", "-connect", secure.address, *options], input="", capture_output=True, text=True)
        return result.stdout + result.stderr

    for version in ("-tls1", "-tls1_1", "-tls1_2"):
        assert "protocol version" in s_client(version, "-cipher", "DEFAULT@SECLEVEL=0")  # without SECLEVEL=0, the client itself would refuse
    assert "Protocol  : TLSv1.3" in s_client() or "TLSv1.3, Cipher is" in s_client()
    session = requests.Session()
    session.trust_env = False  # otherwise REQUESTS_CA_BUNDLE would be used
    session.verify = secure.chain
    assert session.get(f"https://{secure.address}/healthz", timeout=5).text == "ok\n"
    write_certificate(secure.certificates, "second")
    wait_until(lambda: "CN=second" in s_client().replace(" ", ""))  # OpenSSL 3.0 writes "CN = second"
    # The old connection continues to work. A new one would not trust the new certificate.
    assert session.get(f"https://{secure.address}/healthz", timeout=5).text == "ok\n"
    with pytest.raises(requests.exceptions.SSLError):
        requests.get(f"https://{secure.address}/healthz", verify=secure.chain, timeout=5)


def test_tls_1_2_is_admitted_on_every_port_only_by_the_setting(tmp_path):
    def connect(exchange, address):
        return FixClient(address, exchange.keys["maker"], ca=exchange.ca, newest_tls=ssl.TLSVersion.TLSv1_2)

    def ports(exchange):
        return exchange.address, exchange.binary_address, exchange.fix_address, exchange.fix_market_address

    with FixExchange(tls=True) as strict:
        for address in ports(strict):
            with pytest.raises(ssl.SSLError, match="PROTOCOL_VERSION"):
                connect(strict, address)
    (tmp_path / "settings.toml").write_text("[tls]\nallow_tls12 = true\n")
    with FixExchange("--config", tmp_path / "settings.toml", tls=True) as lenient:
        for address in ports(lenient):
            with connect(lenient, address) as client:
                assert (client.socket.version(), client.socket.session.has_ticket) == ("TLSv1.2", False)
                if address in (lenient.fix_address, lenient.fix_market_address):
                    client.logon()


def test_tls_1_2_has_only_forward_secret_aead_suites(tmp_path):
    """An RSA key permits the most suites."""
    subprocess.run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=rsa -keyout key.pem -out chain.pem".split(), cwd=tmp_path, check=True, capture_output=True)
    exchange = Exchange("--tls-cert", tmp_path / "chain.pem", "--tls-key", tmp_path / "key.pem", "--allow-tls12")

    def connects(version, suites):
        command = ["openssl", "s_client", "-connect", exchange.address, version, "-cipher", f"{suites}:@SECLEVEL=0"]
        return subprocess.run(command, input="", capture_output=True).returncode == 0

    try:
        good = ["ECDHE-RSA-AES128-GCM-SHA256", "ECDHE-RSA-AES256-GCM-SHA384", "ECDHE-RSA-CHACHA20-POLY1305"]
        assert all(connects("-tls1_2", suite) for suite in good)
        assert not connects("-tls1_2", ":!".join(["ALL:eNULL", *good]))
        assert not connects("-tls1_1", "ALL")
    finally:
        assert exchange.stop() == 0
