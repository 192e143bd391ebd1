"""Tests CORS in a real browser: a trading page on another origin can read the response to every
request that it is allowed to send."""

import json

import pytest
from browser import Browser
from clusters import Clusters
from curl import Curl
from exchange import Exchange

ORDER = {"symbol": "ETHUSDT", "side": "BUY", "type": "LIMIT", "timeInForce": "GTC", "quantity": "1", "price": "1000"}
FORM = "application/x-www-form-urlencoded"


@pytest.fixture(scope="module")
def browser():
    running = Browser()
    yield running
    running.close()


class Page:
    """The requests that a trading page sends for an account."""

    def __init__(self, address, keys):
        self.trader = Curl(address, keys)

    def _text(self, parameters):
        """Signs with a long recvWindow, because the browser takes longer than the usual 5 s to
        start on a busy machine."""
        return self.trader.signed_text({"recvWindow": 60_000} | parameters)

    def signed(self, method, path, **parameters):
        text = self._text(parameters)
        request = {"url": f"{self.trader.base}{path}", "method": method, "headers": {"X-MBX-APIKEY": self.trader.key}}
        if method == "POST":
            return request | {"body": text, "headers": request["headers"] | {"Content-Type": FORM}}
        return request | {"url": f"{request['url']}?{text}"}

    def without_preflight(self, **parameters):
        """Sends the key in the form and no special header: a browser sends such a request without a
        preflight."""
        text = self._text(parameters)
        return {"url": f"{self.trader.base}/api/v3/order", "method": "POST", "headers": {"Content-Type": FORM}, "body": f"{text}&apiKey={self.trader.key}"}

    def all_requests(self):
        """Returns a signed request for each HTTP method, one that is rejected, and one without a preflight."""
        named = {"symbol": "ETHUSDT", "origClientOrderId": "from-a-page"}
        return [
            self.signed("POST", "/api/v3/order", newClientOrderId="from-a-page", **ORDER),
            self.signed("PUT", "/api/v3/order/amend/keepPriority", newQty="0.5", newClientOrderId="amended", **named),
            self.signed("DELETE", "/api/v3/order", symbol="ETHUSDT", origClientOrderId="amended"),
            self.signed("POST", "/api/v3/order", **ORDER | {"quantity": "0"}),
            self.without_preflight(**ORDER),
            self.signed("GET", "/api/v3/account"),
        ]


def public(address):
    return {"url": f"http://{address}/api/v3/depth?symbol=ETHUSDT", "method": "GET"}


def check_everything_works(results):
    assert [response.get("status") for response in results] == [200, 200, 200, 400, 200, 200], results
    assert json.loads(results[0]["text"])["clientOrderId"] == "from-a-page"
    assert json.loads(results[3]["text"])["code"] == -1013
    assert "x-mbx-used-weight-1m" in results[0]["headers"], "the page must be able to read the rate limit headers"


def test_every_origin_is_allowed_by_default(browser):
    exchange = Exchange("--auth")
    try:
        page = Page(exchange.address, exchange.keys["maker"])
        check_everything_works(browser.send(*page.all_requests()))
        results = browser.send(
            {"url": f"http://{exchange.address}/auth/v1/user", "method": "POST", "headers": {"Content-Type": "application/json"},
             "body": json.dumps({"name": "alice", "password": "correct horse battery"})},
            {"url": f"http://{exchange.address}/api/v3/none", "method": "DELETE"},
            {"url": f"http://{exchange.address}/metrics", "method": "GET"},
            {"url": f"ws://{exchange.address}/ws-api/v3"})
        assert [response.get("status") for response in results] == [200, 404, None, 101], results
    finally:
        assert exchange.stop() == 0


def test_an_unlisted_origin_can_only_read_public_data(browser):
    exchange = Exchange("--allowed-origins", "https://trade.example,http://127.0.0.1:1")
    try:
        page = Page(exchange.address, exchange.keys["maker"])
        results = browser.send(*page.all_requests(), {"url": f"ws://{exchange.address}/ws-api/v3"}, public(exchange.address))
        # The browser sends the fifth request without a preflight, and the page can read the
        # rejection.
        assert [response.get("status") for response in results] == [None] * 4 + [403, None, None, 200], results
        assert json.loads(results[4]["text"])["msg"].startswith("Nothing was done")
        assert page.trader.signed("GET", "/api/v3/openOrders").body == []
    finally:
        assert exchange.stop() == 0


def test_a_listed_origin_has_full_access(browser):
    exchange = Exchange("--allowed-origins", f"https://trade.example,{browser.origin}")
    try:
        check_everything_works(browser.send(*Page(exchange.address, exchange.keys["maker"]).all_requests()))
    finally:
        assert exchange.stop() == 0


@pytest.mark.parametrize("only_this_page", [False, True])
def test_requests_work_across_a_redirect_and_through_an_edge(browser, only_this_page):
    clusters = Clusters(nodes=1, origins=browser.origin if only_this_page else None)
    try:
        other_cluster = Page(clusters.address("A"), clusters.keys["maker"])  # ETHUSDT is traded on B: 307
        check_everything_works(browser.send(*other_cluster.all_requests()[:5], other_cluster.signed("GET", "/api/v3/account")))
        check_everything_works(browser.send(*Page(clusters.edge, clusters.keys["maker"]).all_requests()))
    finally:
        clusters.stop()
