"""Reads the event stream over HTTP, and trades so that there is something to read."""

import json

import requests
from exchange import wait_until
from rest import Rest, now_ms

PATH = "/events/v1/stream"


def request_page(address, keys, cursor, **more):
    return Rest(address, keys).call("GET", PATH, {"cursor": cursor, "wait": 0, "signedRoute": f"GET {PATH}", "timestamp": now_ms()} | more, signed=True)


def definite_page(address, keys, cursor, **more):
    """Repeats the request while the node starts, or has yet to reach the cursor."""
    responses = []

    def is_definite():
        try:
            responses.append(request_page(address, keys, cursor, **more))
        except requests.RequestException:
            return False
        return responses[-1].status_code < 500 and (not responses[-1].ok or responses[-1].headers["X-Lockstep-Next"] != cursor or b"isCaughtUp\":true" in responses[-1].content)

    wait_until(is_definite)
    return responses[-1]


def read_events(address, keys, cursor):
    """Returns all events after the cursor, and the cursor after them."""
    events = []
    while True:
        response = definite_page(address, keys, cursor)
        assert response.ok, response.text
        *page, end = map(json.loads, response.content.splitlines())
        events, cursor = events + page, end["cursor"]
        if end["isCaughtUp"]:
            return events, cursor


def trade_ids(events):
    return [event["tradeId"] for event in events if event["type"] == "trade"]


def trade(address, keys):
    """Lets the maker sell to the taker, and returns the trade's id."""
    order = {"symbol": "BTCUSDT", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.001", "price": "50000"}
    Rest(address, keys["maker"]).signed("POST", "/api/v3/order", side="SELL", **order)
    return Rest(address, keys["taker"]).signed("POST", "/api/v3/order", side="BUY", **order)["fills"][0]["tradeId"]


def applied_position(address):
    return requests.get(f"http://{address}/cluster/v1/status", timeout=20).json()["appliedPosition"]
