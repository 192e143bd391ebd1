"""SendingTime follows the machine's clock, although log time lags behind it after an outage or a step of the clock."""

import pytest
from fix_client import TIMEOUT_S, limit_order, timestamp
from fix_exchange import FixExchange
from sleeping_machine import SleepingMachine


@pytest.mark.parametrize("step_s", [900, -900])
def test_sessions_work_while_log_time_differs_from_the_clock(tmp_path, monkeypatch, step_s):
    machine = SleepingMachine(tmp_path)

    def machine_time(offset_s=0):
        return timestamp(offset_s + machine.ahead_ms() / 1000)

    monkeypatch.setattr("fix_client.timestamp", machine_time)
    with FixExchange(environment=machine.environment) as exchange:
        machine.step(step_s)
        durable, binance, market = exchange.session(), exchange.session("taker", binance=True), exchange.session(market=True)
        durable.send("D", limit_order("standard", 1, 1, 1_000))
        report = durable.expect("8", {150: 0})
        assert not machine_time(-300) < report[60] < machine_time(300), "log time has followed the step"
        durable.send("2", {7: report.number, 16: report.number})
        resent = durable.expect("8", {43: "Y"})
        assert resent[122] <= resent[52]
        binance.send("D", limit_order("binance", 1, 1, 1_000) | {60: None}, {25000: 60_000})
        binance.expect("8", {150: 0})
        assert market.sync() == []
        for message in durable.received + binance.received + market.received:
            assert machine_time(-TIMEOUT_S) < message[52] < machine_time(1)
