"""A busy cluster of 75be805 is upgraded node by node. Every node keeps giving the same answers about the past, also once history has segments."""

import contextlib
import shutil
import threading

import pytest
from cluster import MEMBERS, TIMEOUT_S, Cluster
from custody import NO_RATE_LIMITS
from exchange import LOCKSTEP, wait_until
from order_flow import OrderFlow
from rest import now_ms
from test_upgrade import TIMEOUT_SETTINGS, unpack
from upgrade_bots import RetryingRest, body_of

FAR = {"symbol": "BTCUSDT", "side": "SELL", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.5", "price": "1500"}


class BusyCluster(Cluster):
    def __init__(self, program):
        super().__init__(program, TIMEOUT_SETTINGS)
        self.flow = OrderFlow(self, "maker", 10_000_000, f"127.0.0.1:{self.http[0] + 31}")  # through HAProxy
        self.allowed = 0

    def _write_settings(self, **more):
        super()._write_settings(sections=NO_RATE_LIMITS, **more)

    def rest(self, member, account):
        return RetryingRest(f"127.0.0.1:{self.http[member]}", self.keys[account])

    def trade(self, orders):
        self.allowed += orders
        self.flow.allow(self.allowed)
        wait_until(lambda: self.flow.responses >= self.allowed, 2 * TIMEOUT_S)

    @contextlib.contextmanager
    def load(self):
        stopped = threading.Event()

        def trade_on():
            while not stopped.wait(0.1):
                self.trade(500)

        trader = threading.Thread(target=trade_on)
        trader.start()
        try:
            yield
        finally:
            stopped.set()
            trader.join()

    def restart(self, member, while_down=lambda: None):
        assert self.shut_down(member) == 0
        while_down()
        self.start(member)
        wait_until(lambda: self.serves(member) and self.verify(), 2 * TIMEOUT_S)


class Past:
    """Trades in every way that has a history of its own, and remembers the questions about it."""

    def __init__(self, cluster, name):
        taker, began = RetryingRest(cluster.address, cluster.keys["taker"]), now_ms()
        cluster.trade(100)
        ids = [taker.signed("POST", "/api/v3/order", **FAR, newClientOrderId=f"{name}{number}")["orderId"] for number in range(20)]
        taker.signed("PUT", "/api/v3/order/amend/keepPriority", symbol="BTCUSDT", orderId=ids[0], newQty="0.2", newClientOrderId=f"{name}-amended")
        pair = taker.signed("POST", "/api/v3/orderList/oco", symbol="BTCUSDT", side="SELL", quantity="0.1", aboveType="LIMIT_MAKER", abovePrice="1600",
                            belowType="STOP_LOSS", belowStopPrice="500")["orderListId"]
        cluster.trade(60_000)
        # Later fills of the flow's open orders would change the past.
        maker = RetryingRest(cluster.address, cluster.keys["maker"])
        maker.send("DELETE", maker.target("/api/v3/openOrders", symbol="BTCUSDT"))
        taker.signed("DELETE", "/api/v3/orderList", symbol="BTCUSDT", orderListId=pair)
        for order in ids[:10]:
            taker.signed("DELETE", "/api/v3/order", symbol="BTCUSDT", orderId=order)
        self.open_ids, ended = ids[10:], now_ms()
        windows = [{"startTime": began, "endTime": ended}, {"startTime": (began + ended) // 2, "endTime": ended}, {"endTime": ended}]
        trade = taker.call("GET", "/api/v3/trades", {"symbol": "BTCUSDT", "limit": 1}).json()[0]["id"] - 2_000
        self.questions = [
            *(("maker", path, window) for path in ("allOrders", "myTrades", "aggTrades") for window in windows),
            *(("maker", "allOrders", {"orderId": ids[-1] + offset}) for offset in (0, 10_000, 29_000)),
            *(("maker", path, {"fromId": trade}) for path in ("myTrades", "historicalTrades")),
            *(("maker", path, {"orderId": ids[-1] + offset}) for path in ("order", "myTrades") for offset in range(10, 29_000, 2_999)),
            ("maker", "klines", {"interval": "1s", "startTime": began - 1_000, "endTime": began}),
            *(("taker", "order", {"origClientOrderId": f"{name}{end}"}) for end in ("-amended", *range(1, 10))),
            ("taker", "order/amendments", {"orderId": ids[0]}),
            ("taker", "orderList", {"orderListId": pair}),
        ]
        wait_until(lambda: now_ms() > ended + 1_000)  # the candles have closed
        self.answers = self.ask(cluster, 0)

    def ask(self, cluster, member):
        answers = []
        for account, path, parameters in self.questions:
            rest, parameters = cluster.rest(member, account), ({} if path == "orderList" else {"symbol": "BTCUSDT"}) | parameters
            if path in ("aggTrades", "historicalTrades", "klines"):
                answers.append(body_of(rest.call("GET", f"/api/v3/{path}", parameters)))
            else:
                answers.append(rest.signed("GET", f"/api/v3/{path}", **parameters))
        return answers

    def check(self, cluster):
        for member in MEMBERS:
            for question, answer, before in zip(self.questions, self.ask(cluster, member), self.answers, strict=True):
                assert answer == before, (member, question)
            assert {order["orderId"] for order in cluster.rest(member, "taker").signed("GET", "/api/v3/openOrders", symbol="BTCUSDT")} >= set(self.open_ids)


@pytest.fixture
def cluster(tmp_path):
    running = BusyCluster(unpack("75be805", tmp_path))
    yield running
    running.flow.process.kill()
    print(running.tail())
    running.stop()


def test_every_node_gives_the_same_answers(cluster):
    old = Past(cluster, "old")
    with cluster.load():
        for member in reversed(MEMBERS):
            cluster.programs[member] = LOCKSTEP
            cluster.restart(member)
            old.check(cluster)
        wait_until(lambda: cluster.run_command("upgrade", "--activate") == 0, TIMEOUT_S)
    new = Past(cluster, "new")
    wait_until(lambda: all(any((cluster.data / f"node{member}/history").glob("*.orders")) for member in MEMBERS), TIMEOUT_S)
    with cluster.load():
        cluster.restart(1)
        cluster.restart(2, lambda: shutil.rmtree(cluster.data / "node2"))
        old.check(cluster)
        new.check(cluster)
    assert not cluster.flow.failures
