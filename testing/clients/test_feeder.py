"""`lockstep feeder` with a real exchange. Its sources are that exchange's own spot market, files, and servers that speak other venues' protocols
or play their recorded sessions."""

import contextlib
import gzip
import http
import json
import os
import pathlib
import re
import signal
import ssl
import subprocess
import threading
import time
import zipfile
from decimal import Decimal

import pytest
from exchange import LOCKSTEP, ROOT, Exchange, wait_until, write_certificate
from futures import FEEDS, open_contract
from rest import Rest
from venues import Venue, book

RECORDINGS = pathlib.Path(os.environ.get("LOCKSTEP_SHARED_DIR", ROOT.parent / "shared")) / "data/l2_other"
SYMBOLS = {"binance": "BTCUSDT", "bitget": "BTCUSDT", "bitstamp": "btcusdt", "bybit": "BTCUSDT", "coinbase": "BTC-USDT", "gate": "BTC_USDT",
           "kraken": "BTC/USDT", "kucoin": "BTC-USDT", "okx": "BTC-USDT"}


@pytest.fixture(scope="module")
def exchange():
    """Each test moves the index to a price of its own."""
    running = Exchange("--dev-feeds")
    open_contract(running.address, running.data, 60_000)
    yield running
    assert running.stop() == 0


@pytest.fixture
def venue():
    with contextlib.ExitStack() as stack:
        def start(*arguments, **options):
            started = Venue(*arguments, **options)
            stack.callback(started.stop)
            return started

        yield start


def command(exchange, *sources, addresses=None):
    feeds = [word for account, source in zip(FEEDS, sources, strict=False) for word in ("--feed", str(exchange.data / f"feed-{account}.json"), source)]
    return [LOCKSTEP, "feeder", "--http", addresses or exchange.address, "--symbol", "BTCUSDT.P", "--interval-ms", "200", *feeds]


@contextlib.contextmanager
def feeder(arguments, environment=None):
    """Yields the growing list of the feeder's lines."""
    lines = []
    with subprocess.Popen(arguments, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, env=environment) as process:
        reader = threading.Thread(target=lambda: lines.extend(line.strip() for line in process.stdout))
        reader.start()
        try:
            yield lines
        finally:
            process.send_signal(signal.SIGTERM)
            reader.join()
            print("\n".join(lines))
    assert process.returncode == (1 if lines[-1] == "0 prices were accepted" else 0)


def await_line(lines, text):
    wait_until(lambda: any(text in line for line in lines))


def await_index(exchange, price):
    client = Rest(exchange.address, exchange.keys["maker"])
    wait_until(lambda: Decimal(client.call("GET", "/fapi/v1/premiumIndex", {"symbol": "BTCUSDT"}).json()["indexPrice"]) == Decimal(price))


def test_the_index_is_the_median_of_three_source_types(exchange, venue, tmp_path):
    maker = Rest(exchange.address, exchange.keys["maker"])
    for side, price in (("BUY", 60_100), ("SELL", 60_101)):
        maker.signed("POST", "/api/v3/order", symbol="BTCUSDT", side=side, type="LIMIT", timeInForce="GTC", quantity=0.001, price=price)
    prices = tmp_path / "prices.csv"
    prices.write_bytes("Time;Price\r\n2026-05-01T12:00:00Z;59000\r\n\r\n2026-05-01T13:00:00Z;1\r\n".encode("utf-16"))
    okx = venue("okx", "BTC-USDT", [book("okx", "BTC-USDT", 61_000, 61_002)])
    # The first address is not an exchange.
    with feeder(command(exchange, f"binance:BTCUSDT@{exchange.address}", f"file:{prices}", okx.source, addresses=f"{okx.address},{exchange.address}")):
        await_index(exchange, "60100.5")


@pytest.mark.parametrize("first", [0, 3, 6])
def test_heartbeats_keep_the_price_of_a_calm_market_live(exchange, venue, first):
    """Each book last changed a minute ago, so its price counts only after a heartbeat."""
    bid = 61_000 + first
    sources = [venue(name, symbol, [book(name, symbol, bid, bid + 1, age_s=60)]).source for name, symbol in list(SYMBOLS.items())[first:first + 3]]
    with feeder(command(exchange, *sources)) as lines:
        for source in sources:
            await_line(lines, f"{source}: posts prices")
        await_index(exchange, f"{bid}.5")


def test_a_multiplier_and_a_second_pair_convert_the_price(exchange, venue):
    pepe = venue("kraken", "PEPE/USD", [book("kraken", "PEPE/USD", "0.000012345", "0.000012346")])
    usdt = venue("coinbase", "USDT-USD", [book("coinbase", "USDT-USD", "0.9996", "0.9998")])
    with feeder(command(exchange, *[f"{pepe.source},multiply=1000,divide={usdt.source}"] * 3)):
        await_index(exchange, "0.01234920")


def test_stderr_says_why_a_feed_posts_nothing(exchange, venue):
    silent = venue("bybit", "BTCUSDT", [book("bybit", "BTCUSDT", 5, 6, age_s=60)], has_heartbeats=False)
    tiny = venue("gate", "X_USDT", [book("gate", "X_USDT", "0.000000001", "0.000000002")])
    no_rate = venue("okx", "USDT-USD", [])
    with feeder(command(exchange, silent.source, tiny.source, f"{tiny.source},divide={no_rate.source}")) as lines:
        await_line(lines, f"{silent.source}: posts nothing: the venue's last price or heartbeat is more than 8 s old")
        await_line(lines, f"{tiny.source}: posts nothing: the price rounds to 0")
        await_line(lines, f"posts nothing: {no_rate.source}: the venue has sent no price of USDT-USD yet")
    assert lines[-1] == "0 prices were accepted"


def test_reconnections_back_off_with_jitter_and_obey_retry_after(exchange, venue):
    attempts, limited_attempts = [], []

    def fail_twice(connection, _):
        attempts.append(time.monotonic())
        return connection.respond(http.HTTPStatus.BAD_GATEWAY, "") if len(attempts) <= 2 else None

    def limit(connection, _):
        limited_attempts.append(time.monotonic())
        response = connection.respond(http.HTTPStatus.TOO_MANY_REQUESTS, "")
        response.headers["Retry-After"] = "900"
        return response

    failing = venue("okx", "BTC-USDT", [book("okx", "BTC-USDT", 5, 6)], refuse=fail_twice)
    limited = venue("bybit", "BTCUSDT", [], refuse=limit)
    with feeder(command(exchange, failing.source, limited.source, limited.source)) as lines:
        await_line(lines, f"{failing.source}: posts prices")
        wait_until(lambda: sum("HTTP 429" in line for line in lines) == 2)
    assert attempts[1] - attempts[0] >= 0.5 and attempts[2] - attempts[1] >= 1
    pauses = [int(pause) for pause in re.findall(r"HTTP 429; reconnecting in (\d+) ms", "\n".join(lines))]
    assert len(limited_attempts) == 2 and all(900_500 <= pause <= 901_000 for pause in pauses)


def test_venues_have_their_own_trust_and_may_speak_tls_1_2(exchange, venue, tmp_path):
    def authority(name):
        (tmp_path / name).mkdir()
        write_certificate(tmp_path / name, name)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(tmp_path / name / "chain.pem", tmp_path / name / "key.pem")
        context.maximum_version = ssl.TLSVersion.TLSv1_2
        return context

    public, own, unknown = (authority(name) for name in ("public", "own", "unknown"))
    # SSL_CERT_DIR stands in for the system's CAs.
    subject_hash = subprocess.check_output(["openssl", "x509", "-noout", "-subject_hash", "-in", tmp_path / "public/chain.pem"], text=True).strip()
    (tmp_path / f"public/{subject_hash}.0").symlink_to("chain.pem")
    environment = os.environ | {"SSL_CERT_FILE": str(tmp_path / "own/chain.pem"), "SSL_CERT_DIR": str(tmp_path / "public")}
    servers = [venue(name, "BTC-USDT", [book(name, "BTC-USDT", 5, 6)], tls=tls) for name, tls in (("kucoin", public), ("okx", own), ("okx", unknown))]
    with feeder(command(exchange, *[server.source for server in servers]), environment) as lines:
        await_line(lines, f"{servers[0].source}: posts prices")
        await_line(lines, f"{servers[1].source}: posts prices")
        await_line(lines, f"{servers[2].address.removeprefix('wss://')} is not trusted")
    # The exchange itself still needs TLS 1.3, and a certificate from SSL_CERT_FILE.
    with feeder(command(exchange, servers[1].source, addresses=servers[1].address), environment) as lines:
        await_line(lines, "protocol version")
    public.maximum_version = ssl.TLSVersion.TLSv1_3
    with feeder(command(exchange, servers[1].source, addresses=servers[0].address), environment) as lines:
        await_line(lines, "is not trusted")


def recorded(name):
    """Returns the messages that the venue sent in a recorded session."""
    if not RECORDINGS.is_dir():
        pytest.skip("the recorded sessions are not next to the checkout: ../shared/data/l2_other")
    with gzip.open(RECORDINGS / f"cryptofeed_{name}.gz", "rt") as lines:
        return [line.split(": ", 1)[1].strip() for line in lines if line[0].isdigit()]


def mid_of(bids, asks):
    return (max(price for price in bids if bids[price]) + min(price for price in asks if asks[price])) / 2


def coinbase_session():
    messages, sides = recorded("COINBASE.ws.28.0"), {"buy": {}, "sell": {}}
    for message in map(json.loads, messages):
        if message.get("product_id") == "SKL-USD":
            snapshot = [[side, *level] for side, key in (("buy", "bids"), ("sell", "asks")) for level in message.get(key, [])]
            for side, price, size in snapshot + message.get("changes", []):
                sides[side][Decimal(price)] = Decimal(size)
    return "coinbase", "SKL-USD", messages, mid_of(sides["buy"], sides["sell"])


def binance_session():
    messages = recorded("BINANCE_FUTURES.ws.1.0")
    last = [message["data"] for message in map(json.loads, messages) if message["stream"] == "akrousdt@bookTicker"][-1]
    return "binance", "AKROUSDT", messages, (Decimal(last["b"]) + Decimal(last["a"])) / 2


def bitstamp_session():
    """The session has only differences of the book, so the price is its last trade."""
    return "bitstamp", "ethusd", recorded("BITSTAMP.ws.1.0"), Decimal("3800.80")


def kraken_session():
    """The session is of version 1. Its best prices, which have nine decimals, are sent as tickers of version 2."""
    messages, sides = [], {"a": {}, "b": {}}
    for message in map(json.loads, recorded("KRAKEN.ws.50.0")):
        if isinstance(message, list) and message[-1] == "ADA/XBT":
            for key, levels in (item for part in message[1:-2] for item in part.items() if item[0] != "c"):
                sides[key[0]] |= {Decimal(level[0]): Decimal(level[1]) for level in levels}
                sides[key[0]] = {price: size for price, size in sides[key[0]].items() if size}
            messages.append(f'{{"channel":"ticker","data":[{{"symbol":"ADA/BTC","bid":{max(sides["b"])},"ask":{min(sides["a"])}}}]}}')
    return "kraken", "ADA/BTC", messages, mid_of(sides["b"], sides["a"])


@pytest.mark.parametrize("session", [coinbase_session, binance_session, bitstamp_session, kraken_session])
def test_a_recorded_session_leaves_its_last_price_in_the_index(exchange, venue, tmp_path, session):
    name, symbol, messages, price = session()
    # The other two feeds are above and below, so the session decides the median.
    for file, other in (("low.csv", price * 500), ("high.csv", price * 2000)):
        (tmp_path / file).write_text(f"time,price\n1777636800,{other}\n1777640400,{other}\n")
    with feeder(command(exchange, f"{venue(name, symbol, messages).source},multiply=1000", f"file:{tmp_path}/low.csv", f"file:{tmp_path}/high.csv")) as lines:
        await_index(exchange, price * 1000)
    assert not any("reconnecting" in line for line in lines)


def test_files_are_read_as_venues_offer_them(exchange, tmp_path):
    with zipfile.ZipFile(tmp_path / "aggTrades.zip", "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("aggTrades.csv", "7,61000.149999999994,0.25,1,2,1735689600000000,True,True\n8,1,3,3,3,1735699600000000,False,True\n")
    (tmp_path / "XBTUSD.csv").write_text("1735689600,62000.0,0.25\n1735699600,1.0,0.25\n")
    with zipfile.ZipFile(tmp_path / "stored.zip", "w") as archive:
        archive.writestr("prices.csv", "timestamp,price,volume\n1735689600,60000,0.25\n1735699600,1,0.25\n")
    with feeder(command(exchange, f"file:{tmp_path}/aggTrades.zip", f"file:{tmp_path}/XBTUSD.csv,time=1,price=2", f"file:{tmp_path}/stored.zip")):
        await_index(exchange, "61000.15")


def test_the_feeder_explains_its_errors(exchange, tmp_path):
    def run(arguments):
        done = subprocess.run(arguments, capture_output=True, text=True, timeout=30)
        return done.returncode, done.stderr

    def zipped(*texts):
        with zipfile.ZipFile(tmp_path / "archive", "w", zipfile.ZIP_DEFLATED) as archive:
            for number, text in enumerate(texts):
                archive.writestr(f"{number}.csv", text)
        return (tmp_path / "archive").read_bytes()

    prices = tmp_path / "prices.csv"
    for content, cause in ((b"time,price\n1777636801,5\n1777636800,5\n", "sort the rows"), (b"time,price\n", "no price"), (b"1735689600,61000.0,0.25\n", ",time=1,price=2"),
                           (zipped("time,price\n1777636801,cheap\n"), f"{prices}:2: price 'cheap'"), (zipped("", ""), "several files"), (zipped("1,2\n")[:-9], "truncated")):
        prices.write_bytes(content)
        code, output = run(command(exchange, f"file:{prices}"))
        assert code == 2 and cause in output, output
    prices.write_text("time,price\n1777636801,60000\n")
    assert run(command(exchange, f"file:{prices}"))[0] == 0
    arguments = command(exchange, f"file:{prices}")
    arguments[-2] = str(exchange.data / "visitor-key.json")
    code, output = run(arguments)
    assert code == 1 and "-2015" in output, output
