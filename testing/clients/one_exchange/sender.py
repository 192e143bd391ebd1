"""Sends a request to the edge until it has the same effect as on the standalone exchange, and judges each response."""

import time

from one_exchange.client import Response

FUNDS_CODES = (-4026, -5013)
# A request can execute until its recvWindow ends, and then after a wait for funds.
LATEST_EXECUTION_S = 3
RETRY_S = 60


def send(client, request, wire=None):
    """With a `wire`, the response is lost if the request says so."""
    def lose(marker):
        if wire and request.silence_s is not None:
            wire.lose_response(marker, request.silence_s)

    parameters = {name: str(value) for name, value in request.parameters.items()} | {"recvWindow": request.recv_window_ms}
    if request.method:
        lose(request.name)  # a WebSocket masks its requests, so the wire finds the id in the response
        return client.socket(request.method, request.name, **parameters)
    return client.rest(request.route, lose, **parameters)


def split(request, response):
    """Returns each simple request with its own response."""
    def own(body):
        return Response(200 if "code" not in body else 503 if body["code"] in (-1001, -1006, -1007, -1008, -1016) else 400, body)

    if not request.parts:
        return [(request, response)]
    if response.ok and isinstance(response.body, list):
        return list(zip(request.parts, map(own, response.body), strict=True))
    if response.status in (400, 409) and (data := response.body.get("data")):
        return list(zip(request.parts, (own(data["cancelResponse"]), own(data["newOrderResponse"] or data["cancelResponse"]))))
    return [(part, response) for part in request.parts]


def lacks_funds(response):
    return response.body["code"] in FUNDS_CODES or "insufficient balance" in response.body["msg"]


class Sender:
    """`report(check, text)` takes the findings. `had_outage()` tells whether a cluster may have lacked a leader during this step."""

    def __init__(self, client, wire, report, had_outage, counts):
        self.client, self.wire, self.report, self.had_outage, self.counts = client, wire, report, had_outage, counts

    def deliver(self, request, accepted):
        """`accepted` has the names of the simple requests that the standalone exchange has accepted."""
        time.sleep(request.delay_s)
        deadline = time.monotonic() + RETRY_S
        for part in self._attempt(request, accepted, self.wire):
            part.recv_window_ms = 3000
            while self._attempt(part, accepted, None):
                assert time.monotonic() < deadline, f"the edge never accepts {part}"
                time.sleep(0.25)

    def _attempt(self, request, accepted, wire):
        """Returns the simple requests that must be sent again."""
        last_chance = time.monotonic() + request.recv_window_ms / 1000 + LATEST_EXECUTION_S
        again = []
        for part, response in split(request, send(self.client, request, wire)):
            story = f"{request} gets {response}" + (f" for {part.name}" if request.parts else "")
            self.counts["accepted" if response.ok else "unknown" if response.is_unknown else "refused"] += 1
            has_executed = response.ok or part.has_executed(self.client)
            while response.is_unknown and not has_executed and time.monotonic() < last_chance:
                time.sleep(0.1)
                has_executed = part.has_executed(self.client)
            is_refused = not response.ok and not response.is_unknown
            if has_executed and is_refused:
                self.report("an executed request is refused", story)
            if part.is_between_clusters:
                self.counts["transfers between clusters"] += has_executed
            elif has_executed and part.name not in accepted:
                self.report("the standalone exchange refuses what the edge accepts", story)
            elif not has_executed and part.name in accepted:
                again.append(part)
                if is_refused and lacks_funds(response):
                    if not self.had_outage():
                        self.report("refused for lack of funds", story)
                elif is_refused and response.status != 503 and response.body["code"] != -1021:
                    self.report("the edge refuses what the standalone exchange accepts", story)
        return again
