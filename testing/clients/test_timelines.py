"""A standalone exchange goes back in time without any command that says so."""

import shutil
import signal
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest
from custody import NO_RATE_LIMITS, ConnectorProcess, api_at
from exchange import LOCKSTEP, Exchange, wait_until
from play_chain import RESERVE, PlayChain
from signed_api import Unavailable
from test_custody import HOME, Operator, code_of, play_chain
from test_promotion import Custody, page

FOREIGN_POINT = "7fffffffffffffff-0000000000000001-0000000000000001"


class Site(Exchange):
    def __init__(self, directory, settings=""):
        self.copy = directory / "copy"
        (directory / "exchange.toml").write_text(f"{NO_RATE_LIMITS}[journal]\nsegment_mib = 1\n{settings}")
        super().__init__("--config", directory / "exchange.toml")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()

    def restart(self, meanwhile=lambda: None):
        self.process.kill()
        self.process.wait()
        meanwhile()
        self.start()

    def back_up(self):
        self.restart(lambda: shutil.copytree(self.data, self.copy))

    def snapshot(self):
        self.process.send_signal(signal.SIGSTOP)
        shutil.copytree(self.data, self.copy)
        self.process.send_signal(signal.SIGCONT)

    def roll_back(self):
        self.restart(lambda: (shutil.rmtree(self.data), shutil.copytree(self.copy, self.data)))

    def timeline(self):
        return Operator(self.address, self.keys["admin"])("GET", "timeline")

    def order(self):
        order = {"symbol": "BTCUSDT", "side": "SELL", "type": "LIMIT", "timeInForce": "GTC", "quantity": "0.001", "price": "50000"}
        return api_at(self.address, self.keys["maker"]).call("POST", "/api/v3/order", **order)["orderId"]

    def reconcile(self, *options):
        subprocess.run([LOCKSTEP, "admin", "--http", self.address, "--keys", self.data / "dev-keys.json", "reconcile", "--apply", *options], check=True)


def net_deposits(admin, asset, after=0):
    page = admin("GET", "timeline", after=after)
    found = [row["units"] // 10 ** row["detail"] for row in page["rows"] if (row["kind"], row.get("name")) == ("ASSET", asset)]
    return found[0] if found else net_deposits(admin, asset, page["next"])


def test_each_return_to_a_copy_closes_the_markets_and_repeats_no_id(tmp_path):
    with Site(tmp_path, "[timelines]\nclose_markets = true\ndetect_copies = true\n") as site:
        site.back_up()
        lost = site.order()
        for _ in range(2):
            site.roll_back()
            assert code_of(site.order) != 0
            began = site.timeline()
            assert began["cause"] == "COPIED_DATA"
            assert "not reconciled" in page(site.address, "/healthz") and "\nlockstep_timeline_unreconciled 1" in page(site.address, "/metrics")
            # A crash may leave the note behind.
            site.restart(lambda position=began["lostAfter"]: (site.data / "loss-note").write_text(f"COPIED_DATA {position}\n"))
            assert site.timeline()["timeline"] == began["timeline"]
            site.reconcile()
            assert page(site.address, "/healthz") == "ok\n"
            assert lost < (lost := site.order())
        (site.copy / "original").unlink()
        site.roll_back()
        assert site.timeline()["cause"] == "NONE"


def test_a_disk_snapshot_repeats_no_id_and_no_address_without_any_witness(tmp_path):
    with Site(tmp_path, "[timelines]\nguard_starts = true\n") as site:
        Operator(site.address, site.keys["admin"]).set_terms("PLAY")
        lost, given = 0, set()
        for number, customer in enumerate(("maker", "taker", "maker")):
            admin = Operator(site.address, site.keys["admin"])
            admin("POST", "custody/deposit-address", network="PLAY", address=f"play-{number}")
            if number == 0:  # the snapshot has an unused address
                site.snapshot()
            given.add(api_at(site.address, site.keys[customer]).call("GET", "/sapi/v1/capital/deposit/address", coin="USDT")["address"])
            assert lost < (lost := site.order())
            assert site.timeline()["cause"] == "NONE"
            site.roll_back()
        assert given == {"play-0", "play-1", "play-2"}


def unused_addresses(api):
    return api.call("GET", "/admin/v1/custody/terms")[0]["unusedAddresses"]


def test_a_connector_that_has_watched_returns_the_addresses_of_a_start_but_not_of_a_loss(tmp_path):
    with Site(tmp_path, "[timelines]\nguard_starts = true\n") as site:
        def call_as_witness():
            watching.url = f"http://{site.address}"
            return unused_addresses(watching)

        def ask_for_address(customer):
            return api_at(site.address, site.keys[customer]).call("GET", "/sapi/v1/capital/deposit/address", coin="USDT")["address"]

        admin = Operator(site.address, site.keys["admin"])
        admin.set_terms("PLAY")
        for number in range(3):
            admin("POST", "custody/deposit-address", network="PLAY", address=f"play-{number}")
        watching = api_at(site.address, site.keys["admin"])
        watching.point, watching.claimant = "", 7
        assert [call_as_witness(), call_as_witness()] == [3, 3]
        admin("POST", "custody/deposit-address", network="PLAY", address="play-3")  # follows the lease in the log

        site.restart()
        restarted = api_at(site.address, site.keys["admin"])
        restarted.point, restarted.claimant = watching.point, 7  # a stored point may be old, or may have gone back too
        assert unused_addresses(restarted) == 0
        wait_until(lambda: call_as_witness() == 4)

        # A connector that is cut off does not learn of the assignment, so no customer may see the address.
        site.snapshot()
        with pytest.raises(Unavailable, match="has not confirmed this address"):
            ask_for_address("maker")
        site.roll_back()
        wait_until(lambda: call_as_witness() == 4)

        with ThreadPoolExecutor() as pool:
            given = pool.submit(ask_for_address, "taker")
            wait_until(lambda: given.done() or call_as_witness() < 0)
        assert given.result() == "play-0"
        site.roll_back()
        with pytest.raises(Unavailable, match="lacks this point"):
            call_as_witness()
        wait_until(lambda: site.timeline()["cause"] == "WITNESS")
        assert [call_as_witness(), call_as_witness()] == [0, 0]


def test_only_a_reboot_before_a_clean_stop_can_lose_unsynced_entries(tmp_path):
    with Site(tmp_path, 'sync = "none"\n') as site:
        mark = site.data / "unsynced"
        site.restart()
        assert site.timeline()["cause"] == "NONE"
        site.restart(lambda: mark.write_text(f"{mark.read_text().split()[0]} another-boot"))
        assert site.timeline()["cause"] == "POWER_LOSS" and site.order() > 10**15
        site.process.terminate()
        assert site.process.wait() == 0 and not mark.exists()


def test_only_a_key_that_moves_money_is_a_witness(tmp_path):
    with Site(tmp_path) as site:
        customer, admin = (api_at(site.address, site.keys[name]) for name in ("maker", "admin"))
        customer.point, admin.point = FOREIGN_POINT, FOREIGN_POINT.upper()
        customer.call("GET", "/api/v3/account")
        assert [code_of(api.call, "GET", "/admin/v1/custody/terms") for api in (customer, admin)] == [-2015, -1130]
        assert site.timeline()["cause"] == "NONE"
        admin.point = FOREIGN_POINT
        deposit = {"accountId": 2, "asset": "USDT", "amount": 1, "source": 77, "number": 1}
        with pytest.raises(Unavailable, match="lacks this point"):
            admin.call("POST", "/admin/v1/deposit", **deposit)
        wait_until(lambda: site.timeline()["cause"] == "WITNESS")
        assert not admin.call("POST", "/admin/v1/deposit", **deposit)["alreadyApplied"] and admin.point != FOREIGN_POINT


def test_the_demos_connector_repeats_a_first_call_that_gets_503(tmp_path):
    with Site(tmp_path) as site:
        play_chain(site.data / "play-chain.db", "init")
        PlayChain(site.data / "play-chain.db").note_payment("earlier", 2, FOREIGN_POINT)
        with subprocess.Popen([LOCKSTEP, "demo", "custody", "--http", site.address, "--data", site.data], stdout=subprocess.PIPE, text=True) as connector:
            is_ready = any(line.startswith("ready") for line in connector.stdout)
            connector.kill()
        assert is_ready and site.timeline()["cause"] == "WITNESS"


def test_the_connector_reveals_a_rollback_and_its_record_repairs_the_books(tmp_path, capfd):
    with Site(tmp_path) as site:
        custody = Custody(site.address, site.keys)
        custody.admin.set_terms("PLAY", withdrawalFee=0)
        custody.admin("POST", "custody/withdrawal-address", accountId=custody.account, network="PLAY", address=HOME)
        expected = custody.admin.free(custody.account) - 200 + 7
        booked = net_deposits(custody.admin, "USDT")
        custody.withdraw()
        site.back_up()
        custody = Custody(site.address, site.keys)
        with ConnectorProcess(site.address, site.keys["admin"], tmp_path) as connector:
            connector.chain.send(RESERVE, "USDT", str(booked))
            lost = custody.withdraw()
            wait_until(lambda: connector.log.read_text().count(" paid: ") == 2)
            connector.chain.send(custody.capital("GET", "deposit/address", coin="USDT", network="PLAY")["address"], "USDT", "7")
            wait_until(lambda: " credited: " in connector.log.read_text())

        site.roll_back()
        custody = Custody(site.address, site.keys)
        with ConnectorProcess(site.address, site.keys["admin"], tmp_path):
            wait_until(lambda: site.timeline()["cause"] == "WITNESS")
        assert code_of(custody.withdraw) == -4019
        record = play_chain(connector.file, "payments").stdout
        for omitted, refusal in (("withdrawal", "holds 200 USDT less"), ("holding", "how much USDT is left")):
            (tmp_path / "payments.csv").write_text("".join(line for line in record.splitlines(keepends=True) if not line.startswith(omitted)))
            with pytest.raises(subprocess.CalledProcessError):
                site.reconcile("--custody", tmp_path / "payments.csv")
            assert refusal in capfd.readouterr().err and code_of(custody.withdraw) == -4019
        (tmp_path / "payments.csv").write_text(record)
        by_hand = {"accountId": custody.account, "asset": "USDT", "amount": 100, "source": 77}
        custody.admin("POST", "withdrawal", number=1, **by_hand)
        with pytest.raises(subprocess.CalledProcessError):
            site.reconcile("--custody", tmp_path / "payments.csv")
        assert "an operator has debited 100" in capfd.readouterr().err
        custody.admin("POST", "deposit", number=2, **by_hand)
        for options in (["--debit", str(lost)], []):
            site.reconcile("--custody", tmp_path / "payments.csv", *options)
            assert custody.admin.free(custody.account) == expected
        with ConnectorProcess(site.address, site.keys["admin"], tmp_path):
            custody.withdraw()
            wait_until(lambda: connector.chain.holdings() == {"USDT": booked - 300 + 7})
