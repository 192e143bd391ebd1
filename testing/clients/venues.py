"""Servers on loopback that speak other venues' public protocols, for the feeder."""

import contextlib
import datetime
import http.server
import json
import threading
import time
import urllib.parse

from websockets.exceptions import ConnectionClosed
from websockets.sync.server import serve

KUCOIN_TOKEN = "2ne-Ai_u=.WN+Q/=="


def utc(seconds):
    return datetime.datetime.fromtimestamp(seconds, datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def protocol(name, symbol):
    """Returns the venue's path, the subscriptions that it expects, its ping and its pong, all without ids and times."""
    return {
        "binance": (f"/ws/{symbol.lower()}@bookTicker", [], {"method": "LIST_SUBSCRIPTIONS"}, {"result": [f"{symbol.lower()}@bookTicker"], "id": 1}),
        "bitget": ("/v2/ws/public", [{"op": "subscribe", "args": [{"instType": "SPOT", "channel": "books5", "instId": symbol}]}], "ping", "pong"),
        "bitstamp": ("/", [{"event": "bts:subscribe", "data": {"channel": f"{channel}_{symbol}"}} for channel in ("order_book", "live_trades")],
                     {"event": "bts:heartbeat"}, {"event": "bts:heartbeat", "channel": "", "data": {"status": "success"}}),
        "bybit": ("/v5/public/spot", [{"op": "subscribe", "args": [f"orderbook.1.{symbol}"]}], {"op": "ping"}, {"success": True, "ret_msg": "pong", "op": "ping"}),
        "coinbase": ("/", [{"type": "subscribe", "product_ids": [symbol], "channels": ["level2_batch", "ticker", "heartbeat"]}], None, None),
        "gate": ("/ws/v4/", [{"channel": "spot.book_ticker", "event": "subscribe", "payload": [symbol]}],
                 {"channel": "spot.ping"}, {"channel": "spot.pong", "event": "", "result": None}),
        "kraken": ("/v2", [{"method": "subscribe", "params": {"channel": "ticker", "symbol": [symbol], "event_trigger": "bbo"}}], {"method": "ping"}, {"method": "pong"}),
        "kucoin": ("/endpoint?token=" + urllib.parse.quote(KUCOIN_TOKEN, safe=""), [{"type": "subscribe", "topic": f"/spotMarket/level2Depth5:{symbol}", "response": True}],
                   {"type": "ping"}, {"id": "1", "type": "pong"}),
        "okx": ("/ws/v5/public", [{"op": "subscribe", "args": [{"channel": "tickers", "instId": symbol}]}], "ping", "pong"),
    }[name]


def book(name, symbol, bid, ask, age_s=0):
    """Returns the venue's message with these best prices."""
    seconds = time.time() - age_s
    ms = int(seconds * 1000)
    bids, asks = [[str(bid), "1"]], [[str(ask), "1"]]
    return {
        "binance": {"e": "bookTicker", "u": 1, "s": symbol, "b": str(bid), "a": str(ask), "T": ms},
        "bitget": {"action": "snapshot", "arg": {"instType": "SPOT", "channel": "books5", "instId": symbol}, "data": [{"bids": bids, "asks": asks, "ts": str(ms)}]},
        "bitstamp": {"event": "data", "channel": f"order_book_{symbol}", "data": {"bids": bids, "asks": asks, "microtimestamp": str(ms * 1000)}},
        "bybit": {"topic": f"orderbook.1.{symbol}", "type": "snapshot", "ts": ms, "data": {"s": symbol, "b": bids, "a": asks}},
        "coinbase": {"type": "snapshot", "product_id": symbol, "bids": bids, "asks": asks, "time": utc(seconds)},
        "gate": {"channel": "spot.book_ticker", "event": "update", "result": {"t": ms, "s": symbol, "b": str(bid), "a": str(ask)}},
        "kraken": {"channel": "ticker", "type": "snapshot", "data": [{"symbol": symbol, "bid": float(bid), "ask": float(ask), "timestamp": utc(seconds)}]},
        "kucoin": {"type": "message", "topic": f"/spotMarket/level2Depth5:{symbol}", "data": {"bids": bids, "asks": asks, "timestamp": ms}},
        "okx": {"arg": {"channel": "tickers", "instId": symbol}, "data": [{"instId": symbol, "last": "1", "bidPx": str(bid), "askPx": str(ask), "ts": str(ms)}]},
    }[name]


def text_of(message):
    return message if isinstance(message, str) else json.dumps(message)


def without_id_and_time(text):
    return {key: value for key, value in json.loads(text).items() if key not in ("id", "time")} if text.startswith("{") else text


class Venue:
    """Sends `messages` to each subscriber, and after that only heartbeats. It closes a connection that breaks the venue's protocol.

    `refuse(connection, request)` may return an HTTP response instead of the WebSocket. `source` is the feeder's argument for this server."""

    def __init__(self, name, symbol, messages, *, has_heartbeats=True, tls=None, refuse=None):
        self.name, self.symbol, self.messages, self.has_heartbeats = name, symbol, messages, has_heartbeats
        self.servers = [serve(self.talk, "127.0.0.1", 0, ssl=tls, process_request=refuse, close_timeout=1)]
        self.address = f"{'wss' if tls else 'ws'}://127.0.0.1:{self.servers[0].socket.getsockname()[1]}"
        threading.Thread(target=self.servers[0].serve_forever, daemon=True).start()
        self.source = f"{name}:{symbol}@{self.serve_tokens(tls) if name == 'kucoin' else self.address}"

    def serve_tokens(self, tls):
        body = json.dumps({"code": "200000", "data": {"token": KUCOIN_TOKEN, "instanceServers": [{"endpoint": f"{self.address}/endpoint", "pingInterval": 18000}]}})

        class Tokens(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                self.send_response_only(200 if self.path == "/api/v1/bullet-public" else 404)
                self.end_headers()
                self.wfile.write(body.encode())

        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Tokens)
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        self.servers.append(server)
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        return f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}"

    def talk(self, socket):
        path, subscriptions, ping, pong = protocol(self.name, self.symbol)
        assert socket.request.path == path
        with contextlib.suppress(ConnectionClosed):
            if self.name == "kucoin":
                socket.send('{"id":"x","type":"welcome"}')
            assert [without_id_and_time(socket.recv()) for _ in subscriptions] == subscriptions
            for message in self.messages:
                socket.send(text_of(message))
            while True:
                try:
                    assert without_id_and_time(socket.recv(timeout=1)) == ping
                    heartbeat = pong
                except TimeoutError:
                    heartbeat = self.name == "coinbase" and {"type": "heartbeat", "product_id": self.symbol, "time": utc(time.time())}
                if heartbeat and self.has_heartbeats:
                    socket.send(text_of(heartbeat))

    def stop(self):
        for server in self.servers:
            server.shutdown()
            server.socket.close()
