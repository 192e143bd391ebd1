"""Two clusters with an edge and every port. Cluster A has a spot market and a contract, which have both traded at 60,000."""

from decimal import Decimal

from binary_client import BinaryClient
from customer_venue import Customer, Venue, send
from exchange import wait_until
from fix_exchange import FixPorts
from futures import Feeds, accepts_orders
from local_processes import free_ports
from ports.binary_ports import encode
from ports.port import CONTRACT, SPOT
from ports.web_ports import RestPort
from rest import Rest


class PortVenue(FixPorts, Venue):
    """`key` belongs to the main account of `firm`. `own` is its REST client on cluster A, and `other` that of another account."""

    def __init__(self, *arguments):
        self.udp_port = free_ports(1)
        super().__init__(*arguments, "[limits]\nweight_per_minute = 0\n")

    def _sections_of(self, name):
        return super()._sections_of(name) + (f'[udp_feed]\naddress = "127.0.0.1:{self.udp_port}"\n' if name == "A" else "")

    def open_markets(self):
        """Returns the contract's running price feeds."""
        self.run(f"symbol create {CONTRACT} --base BTC --quote USDT --price-scale 2 --quantity-scale 3 --id 3 --cluster A")
        self.run(f"contract set {CONTRACT} --feeds 901,902,903 --fund 2000 --mark 60000 --tiers 0:50:0.01")
        feeds = Feeds(self.address("A"), self.data / "keys", 60_000)
        self.firm = Customer(self, "firm")
        self.key = self.new_key("firm --permissions READ,TRADE,TRANSFER --address 127.0.0.1")
        wait_until(lambda: all(send(self.address(cluster), self.key, "GET", "/api/v3/account").ok for cluster in "AB"))
        for source, funds in enumerate(("USDT 500000", "BTC 10"), 6):
            self.run(f"deposit {self.firm.main} {funds} --source {source} --number 1 --cluster A")
        self.own, self.other = (RestPort(self, self.address("A"), key) for key in (self.key, self.keys["taker"]))
        self.sweepers = [BinaryClient(f"127.0.0.1:{self.http['A', 0] + 1}", port.key) for port in (self.own, self.other)]
        for client in self.sweepers:
            client.keep_alive()
        self.own.to_futures(100_000)
        self.other.to_futures(100_000)
        wait_until(lambda: accepts_orders(Rest(self.edge, self.key)))
        self.trade(SPOT)
        self.trade(CONTRACT)
        return feeds

    def offer(self, symbol):
        """The other account offers 0.01 at 60,000."""
        self.other.place({"symbol": symbol, "side": "SELL", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.01", "price": 60_000})

    def trade(self, symbol):
        self.offer(symbol)
        self.own.place({"symbol": symbol, "side": "BUY", "type": "MARKET", "quantity": "0.01"})

    def free_funds(self, cluster="A", key=None):
        balances = Rest(self.address(cluster), key or self.key).signed("GET", "/api/v3/account")["balances"]
        return sum(Decimal(one["free"]) for one in balances if one["asset"] == "USDT")

    def clear_books(self):
        for client in self.sweepers:
            client.ask(encode("CancelAll"))
