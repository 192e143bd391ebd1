"""The order state change matrices of FIX 4.4, as docs/trade/fix.md#order-states lists them, and other requests whose response has an OrdStatus.

A line is an action, then ">" and all messages that it causes, separated by commas. "G Y,X 38=8" is a replace with ClOrdID Y and OrigClOrdID X.
Requests that "+" joins are sent back to back. An order buys 10 at 100 unless it says otherwise. "sell 2" is another account's order."""

import pytest
from fix_client import limit_order, timestamp, unique_name
from fix_exchange import FixExchange

SYMBOL = "ETHUSDT"
NEW = "D X > 8 X 150=0 39=0 38=10 14=0 151=10"
PART_FILLED = NEW + "\nsell 2 > 8 X 150=F 39=1 14=2 151=8 32=2"
FILLED = PART_FILLED + "\nsell 8 > 8 X 150=F 39=2 14=10 151=0 32=8"
MATRICES = {
    "A.1.a filled": FILLED,
    "A.1.a rejected": "D X 38=5000 44=5000 > 8 X 150=8 39=8 14=0 151=0",
    "B.1.a cancel": f"""{NEW}
        F Y,X > 8 Y,X 150=4 39=4 14=0 151=0
        F Z,X > 9 Z,X 39=4 102=0
        H Y > 8 X 150=I 39=4""",
    "B.1.b cancel after a fill": f"""{PART_FILLED}
        F W,X 1=999 > 9 W,X 39=1 102=99
        F Y,X > 8 Y,X 150=4 39=4 14=2 151=0""",
    "B.1.c cancel too late": f"""{FILLED}
        F Y,X > 9 Y,X 39=2 102=0 434=1
        F Z 37=ID > 9 Z 39=2 102=0 37=ID""",
    "B.1.d and B.1.e cancel before the acknowledgment": "D X + F Y,X > 8 X 150=0, 8 Y,X 150=4 39=4",
    "B.1.f unknown order, placed later": f"F Y,X > 9 Y,X 39=8 102=1 37=NONE\n{FILLED}",
    "C.1.a increase": f"""{NEW}
        G Y,X 38=11 > 8 Y,X 150=5 39=0 38=11 151=11
        sell 1 > 8 Y 150=F 39=1 151=10""",
    "C.1.b increase after a fill": f"""{PART_FILLED}
        G Y,X 38=12 > 8 Y,X 150=5 39=1 38=12 14=2 151=10
        sell 10 > 8 Y 150=F 39=2 14=12""",
    "C.1.c increase too late": f"{FILLED}\nG Y,X 38=12 > 9 Y,X 39=2 102=0 434=2",
    "C.2.a price change too late": f"{FILLED}\nG Y,X 44=101 + G Z,Y 44=102 + F W,Z > 9 Y,X 39=2 102=0, 9 Z,Y 39=2 102=0, 9 W,Z 39=2 102=0",
    "C.3.a decrease": f"""{PART_FILLED}
        G Y,X 38=8 > 8 Y,X 150=5 39=1 38=8 14=2 151=6
        sell 6 > 8 Y 150=F 39=2 14=8""",
    "C.3.b and C.3.c decrease to the filled quantity": f"{PART_FILLED}\nG Y,X 38=2 + G Z,X 38=1 > 9 Y,X 39=1 102=99, 9 Z,X 39=1 102=99",
    "D two replaces": f"""{PART_FILLED}
        G Y,X 38=8 > 8 Y,X 150=5 39=1 151=6
        sell 1 > 8 Y 39=1 14=3
        G Z,Y 38=6 > 8 Z,Y 150=5 39=1 151=3
        sell 3 > 8 Z 39=2""",
    "D a rejected replace, then an accepted one": f"""{PART_FILLED}
        G Y,X 44=100.0001 > 9 Y,X 39=1
        G Z,X 38=6 > 8 Z,X 150=5 39=1 151=4""",
    "D chained replaces": f"{PART_FILLED}\nG Y,X 38=8 + G Z,Y 38=7 > 8 Y,X 150=5 151=6, 8 Z,Y 150=5 151=5",
    "D chained replaces, both rejected": f"""{PART_FILLED}
        G Y,X 38=1 + G Z,Y 38=7 > 9 Y,X 39=1, 9 Z,Y 39=1 102=99 37=ID
        sell 8 > 8 X 39=2""",
    "D an earlier ClOrdID": f"""{NEW}
        G Y,X 44=101 > 8 Y,X 150=5
        F Z,X > 9 Z,X 39=0 102=99 37=ID
        sell 2 > 8 Y 39=1
        F V,X 37=ID > 9 V,X 39=1
        sell 8 > 8 Y 39=2
        F W,X > 9 W,X 39=2 102=0""",
    "E changes from another port": """rest POST order side=BUY type=LIMIT timeInForce=GTC quantity=10 price=100 newClientOrderId=X > 8 X 150=0 39=0
        sell 2 > 8 X 39=1
        rest PUT order/amend/keepPriority origClientOrderId=X newClientOrderId=Y newQty=9 > 8 Y,X 150=5 39=1 151=7
        rest DELETE openOrders > 8 Y 150=4 39=4 14=2 151=0""",
    "E reduction by the exchange": f"{NEW}\nD Y 54=2 38=1 25001=5 > 8 Y 150=0, 8 X 150=D 39=0 378=5 151=9, 8 Y 39=C",
    "F duplicate ClOrdID": f"""{PART_FILLED}
        D X 38=20 > 8 X 150=8 39=1 103=6 38=10 14=2 151=8 37=ID
        D X 59=0 > 8 X 150=8 39=1 103=11""",
    "F PossResend": f"""{NEW}
        D X 97=Y >
        G Y,X 38=8 97=Y > 8 Y,X 150=5
        G Y,X 38=8 97=Y >
        G Z,Y 54=2 > 9 Z,Y 39=0
        G Z,Y 54=2 97=Y >
        F V,Y + F V,Y 97=Y > 8 V,Y 150=4, 9 V,Y 39=4 102=0
        D W 97=Y > 8 W 150=0""",
    "F a ClOrdID that is used again": f"{FILLED}\nF Y,X > 9 Y,X 39=2 37=ID\n{NEW}",
    "F a ClOrdID that is used again, and replaced": f"{FILLED}\n{NEW}\nG Y,X 44=101 > 8 Y,X 150=5\nF Z,X > 9 Z,X 39=0",
    "G unknown order": "H X > 8 X 150=I 39=8 103=5",
    "G status during the order's life": """D X + H X > 8 X 150=0, 8 X 150=I 39=0 14=0
        sell 2 > 8 X 39=1
        G Y,X 38=12 + H X + H Y > 8 Y,X 150=5, 8 Y 150=I 39=1 151=10, 8 Y 150=I 39=1
        H Y 1=999 > j 379=Y 372=H
        sell 10 > 8 Y 39=2
        H X > 8 Y 150=I 39=2 14=12""",
    "I fill or kill, immediate or cancel": """sell 1 >
        D X 59=4 > 8 X 150=0, 8 X 150=C 39=C 14=0 151=0
        D Y 59=3 > 8 Y 150=0, 8 Y 150=F 39=1, 8 Y 150=C 39=C 14=1 151=0
        F Z,Y > 9 Z,Y 39=C 102=0""",
    "K trading halt": f"""{NEW}
        status HALT >
        G Y,X 44=101 > 9 Y,X 39=0
        status TRADING >
        sell 10 > 8 X 39=2
        D Z 18=K > 8 Z 150=8 103=11""",
    "L CashOrderQty": "sell 2 >\nD X 40=1 38= 44= 59= 152=200 > 8 X 150=0 152=200, 8 X 150=F 39=2 14=2",
}


@pytest.fixture(scope="module")
def venue():
    with FixExchange() as exchange:
        yield exchange


class Player:
    def __init__(self, venue):
        self.venue, self.client = venue, venue.session("maker", {108: 60}, sender="STATES")
        self.names = {letter: unique_name() for letter in "VWXYZ"} | {"": None}

    def values(self, words):
        return {name: self.names.get(value, value) for name, value in (word.split("=") for word in words if "=" in word)}

    def message(self, text):
        kind, *words = text.split()
        ids = [] if "=" in words[0] else words[0].split(",")
        return kind, dict(zip((11, 41), map(self.names.get, ids))) | {int(tag): value for tag, value in self.values(words).items()}

    def encode(self, text):
        kind, fields = self.message(text)
        header = {97: fields.pop(97, None) and "Y"}
        return self.client.encode(kind, (limit_order("", 1, 10, 100, SYMBOL) if kind in "DG" else {55: SYMBOL, 54: 1}) | fields, header)

    def act(self, action):
        match action.split():
            case ["sell", quantity]:
                self.venue.rest("taker").signed("POST", "/api/v3/order", symbol=SYMBOL, side="SELL", type="LIMIT", timeInForce="GTC", quantity=quantity, price=100)
            case ["rest", method, path, *words]:
                self.venue.rest().signed(method, f"/api/v3/{path}", symbol=SYMBOL, **self.values(words))
            case ["status", status]:
                self.venue.rest("admin").signed("PUT", "/admin/v1/symbol/status", symbol=SYMBOL, status=status)
            case _:
                self.client.send_raw(b"".join(map(self.encode, action.split("+"))))

    def play(self, script):
        for line in script.splitlines():
            action, responses = line.split(">")
            self.act(action)
            for message, text in zip(self.client.sync(), filter(None, responses.split(", ")), strict=True):
                self.names.setdefault("ID", message.get(37))
                message.check(*self.message(text))


def bodies(messages):
    return [[field for field in message.fields if field[0] not in (9, 10, 43, 52, 122)] for message in messages if message.type in "89rj"]


def check_resend(client):
    first = bodies(client.received)
    client.send("2", {7: 1, 16: 0})
    assert bodies(client.sync()) == first


@pytest.fixture
def player(venue):
    playing = Player(venue)
    yield playing
    playing.client.send("q", {11: "all", 530: 7, 60: timestamp()})
    playing.client.logout()


@pytest.mark.parametrize("name", MATRICES)
def test_each_response_and_its_resend_have_the_state_of_the_order(player, name):
    player.play(MATRICES[name])
    check_resend(player.client)


def test_many_late_cancels_keep_their_order_and_their_states_after_a_crash(venue, player):
    client, count = player.client, 700
    client.send_raw(b"".join(client.encode("D", limit_order(f"ioc{i}", 1, 1, 100, SYMBOL) | {59: 3}) for i in range(0, count, 2)))
    client.sync()
    client.send_raw(b"".join(client.encode("F", {11: f"late{i}", 41: f"ioc{i}", 55: SYMBOL}) for i in range(count)))
    assert [(reject[11], reject[39]) for reject in client.sync()] == [(f"late{i}", "C8"[i % 2]) for i in range(count)]
    venue.crash_and_restart()
    client.connect(venue.fix_address)
    client.logon()
    check_resend(client)
