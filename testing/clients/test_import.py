"""`lockstep admin import`, one-time codes and support's resets, on a standalone exchange with an embedded Auth service."""

import csv
import io
import os
import subprocess
from decimal import Decimal

import pytest
import requests
from customer_venue import send
from exchange import LOCKSTEP, Exchange, wait_until
from import_files import Customers, opening_rows, read_codes, write_files
from opening_plan import leaf
from rest import Rest, now_ms
from test_openapi_auth import PASSWORD, totp


class Venue(Exchange):
    def __init__(self, directory, settings=""):
        (directory / "exchange.toml").write_text(settings)
        super().__init__("--auth", "--config", str(directory / "exchange.toml"))
        self.admin("custody", "terms", "USDT", "ETH", "--address-regex", "0x[0-9A-Za-z]+")

    def command(self, *arguments, key=None):
        key = key or self.keys["admin"]
        return subprocess.Popen([LOCKSTEP, "admin", "--http", self.address, *map(str, arguments)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                                env=os.environ | {"LOCKSTEP_API_KEY": key["apiKey"], "LOCKSTEP_API_SECRET": key["apiSecret"]})

    def admin(self, *arguments, key=None, code=0):
        with self.command(*arguments, key=key) as process:
            output = process.stdout.read()
        assert process.returncode == code, output
        return output

    def auth(self, path, token="", method="POST", **fields):
        return requests.request(method, f"http://{self.address}/auth/v1/{path}", json=fields, headers={"Authorization": f"Bearer {token}"}, timeout=20).json()

    def manage(self, command):
        return subprocess.run([LOCKSTEP, "auth", "--data", self.data / "auth", *command.split()], input=PASSWORD + "\n", capture_output=True, text=True, check=True).stdout

    def hire(self, name, role):
        self.manage(f"user create --roles {role} {name}")
        key = dict(zip(("apiKey", "apiSecret"), (line.split("=")[1] for line in self.manage(f"key create {name} --permissions {role}").split())))
        wait_until(lambda: Rest(self.address, key).call("GET", "/admin/v1/operator", {"timestamp": now_ms()}, signed=True).ok)
        return key


@pytest.fixture(scope="module")
def venue(tmp_path_factory):
    running = Venue(tmp_path_factory.mktemp("settings"), "[engine]\nmax_accounts = 2000\n")
    yield running
    assert running.stop() == 0


def test_a_dry_run_reports_every_error_with_its_line_and_an_import_with_errors_changes_nothing(venue, tmp_path):
    venue.auth("user", name="stranger", password=PASSWORD)
    files = write_files(
        tmp_path,
        assets="asset,scale\nSHIB,8\nBTC,2\nshib,8\nDOGE,18\n",
        markets="symbol,base,quote,priceScale,quantityScale,tickSize\nSHIBUSDT,SHIB,USDT,8,0,0.000000001\nXUSDT,X,USDT,2,2,\nETHUSDT,BTC,USDT,2,2,\n",
        users="user\nann\nANN\nstranger\nno name\n4.91701E+11\nben\n",
        balances='user,asset,amount\nann,USDT,2.10E+06\nann,BTC,"1,234"\nann,ETH,1,234\nben,BTC,0.123456789\nnobody,BTC,1\nben,X,1\nben,ETH,-1\n'
                 "ann,SHIB,30000000000\nben,SHIB,30000000000\nben,shib,1\nben,USDT,2.5\n",
        totals="asset,total\nUSDT,2.5\nY,1\nusdt,2.5\n",
        addresses=f"user,network,address,tag\nann,ETH,0x{'ab' * 20},\nben,eth,0x{'AB' * 20},\nben,TRX,T1,\nann,ETH,0x1,\nben,ETH,0x2,1.23457E+11\nben,ETH,T2,\nben,ETH,0x1,7\n"
                  "ben,ETH,0x3,123.456.789\nben,ETH,0x4,#N/A\nann,ETH,0x5,1234567890123450000\n")
    expected = {"assets.csv:3": "scale 8", "assets.csv:4": "also on line 2", "assets.csv:5": "scale",
                "markets.csv:2": "tickSize", "markets.csv:3": "No such asset", "markets.csv:4": "exists with baseAsset ETH",
                "users.csv:3": "also on line 2", "users.csv:4": "has registered", "users.csv:5": "is invalid", "users.csv:6": "for a number",
                "balances.csv": "ceiling", "balances.csv:2": "lost digits", "balances.csv:3": "ambiguous", "balances.csv:4": "comma", "balances.csv:5": "8 decimals",
                "balances.csv:6": "not among", "balances.csv:7": "neither", "balances.csv:8": "below 0", "balances.csv:11": "also on line 10",
                "addresses.csv:3": "also on line 2", "addresses.csv:4": "no terms", "addresses.csv:5": "another address", "addresses.csv:6": "for a number",
                "addresses.csv:7": "must match", "addresses.csv:8": "without a tag", "addresses.csv:9": "for a number", "addresses.csv:10": "missing value",
                "addresses.csv:11": "15 digits", "totals.csv:3": "neither", "totals.csv:4": "also on line 2"}
    before = venue.admin("audit", "show"), venue.manage("log")
    for more in (["--dry-run"], []):
        output = venue.admin("import", *files, "--codes", tmp_path / "codes.csv", *more, code=2)
        errors = [line.removeprefix(f"import: {tmp_path}/").split(": ", 1) for line in output.splitlines() if str(tmp_path) in line]
        assert {place for place, _ in errors} == set(expected), output
        assert all(any(place == where and text in error for where, error in errors) for place, text in expected.items()), output
        assert ["SHIB", "8", "2", "60000000000"] in [line.split()[:4] for line in output.splitlines()]
    assert (venue.admin("audit", "show"), venue.manage("log")) == before and not (tmp_path / "codes.csv").exists()
    too_many = Customers(2000, ["BTC", "ETH"], "ETH").write(tmp_path)
    assert "adds 2000 accounts" in venue.admin("import", *too_many, "--dry-run", code=2)


OLD_PASSWORD = "pässword 1"
BCRYPT = "$2a$04$rwrsudroYNW2GjJYQmptfuvlOdIkMiKh8mxwThJYGlm.igLLEcGA."
ARGON2 = "argon2$argon2id$v=19$m=1024,t=2,p=8$c095emUyRmNyRFcxRTQzbTFoM3ZURw$0+UmV/VxQoBoujGEh9ijjQ0Yy8XtO0wv3PcyYoelfDg"
SECRET = "JBSWY3DPEHPK3PXP"
NEEDS_CODE = -9104


@pytest.fixture
def own_venue(tmp_path):
    """For a test with many logins, which one address has only so many of."""
    running = Venue(tmp_path)
    yield running
    assert running.stop() == 0


def import_users(venue, directory, rows, *options, **more):
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return venue.admin("import", *write_files(directory, users=text.getvalue()), *options, **more)


def test_customers_keep_their_passwords_and_authenticators(own_venue, tmp_path):
    venue = own_venue

    def log_in(name, password=OLD_PASSWORD, **more):
        return venue.auth("login", name=name, password=password, **more)

    options = "--name", "logins", "--codes", tmp_path / "codes.csv"
    import_users(venue, tmp_path, [["email"], ["late"]], *options)
    rows = [["email", "password_digest", "otp_secret", "otp"], ["plain", BCRYPT, SECRET, "f"], ["both", ARGON2, "jbsw y3dp ehpk 3pxp", "t"],
            ["mailed", "!unusable", SECRET, ""], ["vault", BCRYPT, "", "t"], ["late", BCRYPT, SECRET, ""]]
    refused = import_users(venue, tmp_path, [*rows, ["sealed", BCRYPT, "c2VhbGVk0189", ""]], *options, code=2)
    assert "users.csv:7: the authenticator's secret" in refused and "c2VhbGVk" not in refused
    output = import_users(venue, tmp_path, rows, *options)
    assert "1 users have a password that cannot move" in output and "1 users have an authenticator without its secret" in output
    codes = read_codes(tmp_path / "codes.csv")
    assert list(codes) == ["late", "mailed"] and venue.auth("password", name="late", oneTimeCode=codes["late"]["code"], newPassword=PASSWORD)["code"] == -9118

    assert log_in("plain", "pässword 2")["code"] == -9103 and all("accessToken" in log_in("plain") for _ in range(2))
    assert venue.auth("password", name="mailed", oneTimeCode=codes["mailed"]["code"], newPassword=PASSWORD) == {}
    for name, password in (("both", OLD_PASSWORD), ("late", OLD_PASSWORD), ("mailed", PASSWORD)):
        assert log_in(name, password)["code"] == NEEDS_CODE and "accessToken" in log_in(name, password, code=totp(SECRET))
    assert log_in("vault")["code"] == NEEDS_CODE
    venue.admin("customer", "reset-authenticator", "vault")
    assert "accessToken" in log_in("vault")

    import_users(venue, tmp_path, rows, "--name", "logins")
    assert "users.csv:2: this user was imported with another" in import_users(venue, tmp_path, [rows[0], ["plain", ARGON2, "", ""]], *options, code=2)
    assert not any(secret in venue.manage("log") + venue.admin("audit", "show") for secret in (BCRYPT[7:], SECRET))


def test_any_mail_address_is_a_name_and_stays_text(own_venue, tmp_path):
    venue = own_venue
    names = ["o'brien@example.com", "=cmd|x!a0@example.com", '"a, b: \\"<c>;"@example.com', "élise@bücher.example", "%41`id`$x@[ipv6:2001:db8::1]",
             '"' + '\\"' * 31 + '"@' + "b" * 189]
    options = "--name", "names", "--codes", tmp_path / "codes.csv"
    assert "2 users have a curly quote" in import_users(venue, tmp_path, [["email"], ["o\u2019brien@example.com"], ["e\u0301lise@example.com"]], "--dry-run")
    for _ in range(2):
        assert "no valid code" not in import_users(venue, tmp_path, [["email"], *([name] for name in names)], *options)
    codes = read_codes(tmp_path / "codes.csv")
    assert sorted(codes) == sorted(names) and "\"'=cmd" in (tmp_path / "codes.csv").read_text()
    for name in names:
        assert venue.auth("password", name=name, oneTimeCode=codes[name]["code"], newPassword=PASSWORD) == {}
    assert venue.auth("user", name="D'Arcy@example.com", password=PASSWORD)["name"] == "d'arcy@example.com"
    for name in (*names, "d'arcy@example.com"):
        tokens = venue.auth("login", name=name, password=PASSWORD)
        assert requests.get(f"http://{venue.address}/api/v3/account", headers={"Authorization": f"Bearer {tokens['accessToken']}"}, timeout=20).ok
        assert "accessToken" in venue.auth("refresh", refreshToken=tokens["refreshToken"])
        assert name in venue.admin("customer", "show", "--name", "--", name)


def test_a_database_export_is_imported_and_a_code_sets_the_password_once(venue, tmp_path):
    files = write_files(
        tmp_path,
        assets="Currency;Decimals\nada;6\n",
        markets="pair;base;quote;tick_size;step_size;taker_fee\nADAUSDT;ada;usdt;0,0001;0,1;0,001\n",
        users='id,email,street\n7,Cleo@example.com,"1 Main St\ndan@example.com"\n8,+4917012345,NULL\n',
        balances=" member_id | currency | free | locked\n-----------+----------+------+-------\n 7 | ada | 1.250 | 0.5\n 8 | btc | 1e-08 | 0E-8\n 8 | eth | 0 | 0\n(3 rows)\n",
        totals=" currency | sum\n----------+-----\n ada | 1.75\n btc | 0.00000001\n eth | 0\n(3 rows)\n",
        addresses="user_id,chain,address\n7.0,eth,0xCleo\n7,eth,0xCleo\n")
    command = ["import", *files, "--name", "db", "--codes", tmp_path / "codes.csv"]
    assert "not imported: street" in venue.admin(*command)
    codes = read_codes(tmp_path / "codes.csv")
    assert (tmp_path / "codes.csv").stat().st_mode & 0o777 == 0o600 and "\n'+4917012345," in (tmp_path / "codes.csv").read_text()
    assert opening_rows(venue.admin("ledger"), codes, "db") == {("cleo@example.com", "ADA"): Decimal("1.75"), ("+4917012345", "BTC"): Decimal("1e-8")}
    assert venue.admin("symbol", "list", "ADAUSDT").split()[-7:-2] == ["TRADING", "0", "0.001", "0.0001", "0.1"]

    cleo = {"name": "cleo@example.com", "oneTimeCode": codes["cleo@example.com"]["code"], "newPassword": PASSWORD}
    assert venue.auth("login", name=cleo["name"], password="")["code"] == -9103
    assert venue.auth("password", **cleo | {"name": "+4917012345"})["code"] == -9118
    assert venue.auth("password", **cleo) == {}
    assert venue.auth("password", **cleo)["code"] == -9118
    token = venue.auth("login", name=cleo["name"], password=PASSWORD)["accessToken"]
    assert requests.get(f"http://{venue.address}/sapi/v1/capital/deposit/address?coin=USDT", headers={"Authorization": f"Bearer {token}"}, timeout=20).json()["address"] == "0xCleo"
    deposits = requests.get(f"http://{venue.address}/sapi/v1/capital/deposit/hisrec", headers={"Authorization": f"Bearer {token}"}, timeout=20).json()
    assert [(one["coin"], one["amount"], one["transferType"]) for one in deposits] == [("ADA", "1.75000000", 1)]

    (tmp_path / "codes.csv").unlink()
    assert "no valid code for 1 users" in venue.admin(*command)
    venue.admin(*command, "--new-codes")
    assert set(renewed := read_codes(tmp_path / "codes.csv")) == {"+4917012345"}
    for row, response in ((codes, -9118), (renewed, None)):
        assert venue.auth("password", name="+4917012345", oneTimeCode=row["+4917012345"]["code"], newPassword=PASSWORD).get("code") == response
    assert "belongs to a user of the import 'db'" in venue.admin("import", *files, "--dry-run", code=2)
    assert "stays as it is" in venue.admin(*command[:-1], tmp_path / "users.csv", code=2)


WHOLE = {"users": "user,state,blocked\ngus,Active,f\nhal\n", "balances": "user,asset,amount\ngus,USDT,10.125\nhal,BTC,2\n", "totals": "asset,total\nUSDT,10.125\nBTC,2\n",
         "addresses": "user,network,address,tag\ngus,ETH,0xPool,00123\nhal,ETH,0xPool,45678\n"}


@pytest.mark.parametrize("kind, whole, damaged, cause", [
    ("balances", "hal,BTC,2\n", "", "add up to 0 BTC"), ("balances", "10.125", "10.13", "add up to 10.13 USDT"), ("totals", "BTC,2\n", "", "no total for it"),
    ("addresses", "45678\n", "456", "cut off"), ("users", "hal\n", "hal", "cut off"), ("addresses", "00123", "123", "leading zeros"),
    ("users", "Active,f\nhal", "banned,f\nhal", "banned user"), ("users", "Active,f\nhal", "Active,t\nhal", "banned user")])
def test_a_file_that_has_lost_something_or_has_a_banned_user_is_refused(venue, tmp_path, kind, whole, damaged, cause):
    command = ["import", "--name", "losses", "--dry-run"]
    venue.admin(*command, *write_files(tmp_path, **WHOLE))
    assert cause in venue.admin(*command, *write_files(tmp_path, **WHOLE | {kind: WHOLE[kind].replace(whole, damaged)}), code=2)


def test_numbers_need_no_leading_zero_if_the_network_or_the_operator_says_so(venue, tmp_path):
    venue.admin("custody", "terms", "USDT", "XRP", "--memo-regex", "[1-9][0-9]*")
    for network, more in (("XRP", []), ("ETH", ["--trust-digits"])):
        files = write_files(tmp_path, **WHOLE | {"addresses": f"user,network,address,tag\ngus,{network},0xPool,123\n"})
        venue.admin("import", "--name", "losses", "--dry-run", *files, *more)


def test_no_deposit_of_the_old_system_is_credited_again(venue, tmp_path):
    texts = {"users": "user\nida\njon\n", "addresses": "user,network,address\nida,ETH,0xIda\njon,ETH,0xJon\n",
             "balances": "user,asset,amount\nida,USDT,7\n", "totals": "asset,total\nUSDT,7\n"}

    def run(*more, without="", code=0):
        files = write_files(tmp_path, **texts)[:-2]
        options = [part for pair in zip(files[::2], files[1::2], strict=True) if pair[0] not in without for part in pair]
        return venue.admin("import", "--name", "old", "--codes", tmp_path / "codes.csv", *options, *more, code=code)

    def report(name, *more, code=0):
        return venue.admin("custody", "deposit", "USDT", "ETH", 7, "--id", name, "--address", f"0x{name}", *more, code=code)

    cutoff = ("--cutoff", "2020-01-01T00:00:00Z")
    assert "needs --totals" in run(*cutoff, without="--totals", code=2) and "need --cutoff" in run(code=2)
    assert "with or after the balances" in run(*cutoff, without="--balances --totals", code=2)
    assert all("--cutoff must be" in run("--cutoff", text, code=2) for text in ("yesterday", "2100-01-01T00:00:00Z"))
    run("--cutoff", "2021-01-01T00:00:00Z")
    # The second user has spent the deposit, and has no balance.
    assert all("imported balance" in report(name, *more, code=1) for name in ("Ida", "Jon") for more in ([], ["--arrival", 1_577_836_801]))
    run(*cutoff)
    assert "-9015" in report("Ida", "--arrival", 1_577_836_800, code=1)
    assert "CONFIRMED" in report("Ida", "--arrival", 1_577_836_801)


def test_a_killed_import_is_repeated_with_other_files_and_credits_once(venue, tmp_path):
    customers = Customers(1200, ["BTC", "ETH", "USDT"], "ETH")
    options = ["--codes", tmp_path / "codes.csv"]
    first_codes = None
    for step in ("users", "cutoffs", "balances", "addresses"):
        with venue.command("import", *customers.write(tmp_path), *options) as tool:
            any(line.startswith(f"import: {step}: ") for line in tool.stdout)
            tool.kill()
        first_codes = first_codes or {user: row["code"] for user, row in read_codes(tmp_path / "codes.csv").items()}
    customers.names.append("latecomer")
    customers.balances["latecomer", "BTC"] = Decimal(3)
    venue.admin("import", *customers.write(tmp_path), *options)
    codes = read_codes(tmp_path / "codes.csv")
    assert len(first_codes) == 1200 and first_codes.items() <= {user: row["code"] for user, row in codes.items()}.items()
    imported = dict(customers.balances)

    customers.balances["latecomer", "BTC"] = Decimal(4)
    assert "an earlier run has credited 3 BTC to latecomer" in venue.admin("import", *customers.write(tmp_path), *options, code=2)
    customers.names[-1] = "renamed"
    customers.balances["renamed", "BTC"] = customers.balances.pop(("latecomer", "BTC"))
    assert "the row is gone" in venue.admin("import", *customers.write(tmp_path), *options, code=2)
    assert opening_rows(venue.admin("ledger"), codes) == imported


def test_support_resets_a_customer_but_no_operator(venue):
    sam, tom, rita = venue.hire("sam", "SUPPORT"), venue.hire("tom", "SUPPORT"), venue.hire("rita", "RISK")
    venue.auth("user", name="eve", password=PASSWORD)
    token = venue.auth("login", name="eve", password=PASSWORD)["accessToken"]
    venue.auth("authenticator", token, "PUT", code=totp(venue.auth("authenticator", token, password=PASSWORD)["secret"]))
    for name, key in (("eve", rita), ("rita", sam), ("rita", None)):
        assert "-9108" in venue.admin("customer", "reset-password", name, key=key, code=1)
    assert "This needs ADMIN" in Rest(venue.address, sam).call("GET", "/auth/v1/import", {"timestamp": now_ms()}, signed=True).text

    request = {"name": "eve", "what": "PASSWORD", "timestamp": now_ms(), "recvWindow": 60_000}
    first, replayed = (Rest(venue.address, sam).call("POST", "/auth/v1/customer/reset", request, signed=True).json() for _ in range(2))
    assert replayed["code"] == -9111 and first["withdrawalsHeldUntil"] > now_ms() + 23 * 3_600_000
    assert venue.auth("user", token, "GET")["code"] == -9106
    assert venue.auth("login", name="eve", password=PASSWORD)["code"] == -9103
    assert venue.auth("password", name="eve", oneTimeCode=first["oneTimeCode"], newPassword=PASSWORD + "!") == {}
    assert venue.auth("login", name="eve", password=PASSWORD + "!")["code"] == -9104
    assert "Another operator" in venue.admin("customer", "reset-authenticator", "eve", key=sam, code=1)
    venue.admin("customer", "reset-authenticator", "eve", key=tom)
    assert "Another operator" in venue.admin("customer", "reset-password", "eve", key=tom, code=1)
    assert "accessToken" in venue.auth("login", name="eve", password=PASSWORD + "!")
    log = venue.manage("log")
    assert any("RESET_AUTHENTICATOR" in line and tom["apiKey"] in line for line in log.splitlines()) and first["oneTimeCode"] not in log


def test_a_second_operator_approves_exactly_these_balances(tmp_path):
    venue = Venue(tmp_path, '[operators]\nsecond_operator_above = "USDT=1000"\n')
    try:
        olga, peter, sam = venue.hire("olga", "ADMIN"), venue.hire("peter", "ADMIN"), venue.hire("sam", "SUPPORT")

        def run(key, amount, *more, code=0):
            return venue.admin("import", *write_files(tmp_path, users="user\nann\n", balances=f"user,asset,amount\nann,USDT,{amount}\n",
                                                      totals=f"asset,total\nUSDT,{amount}\n"), *more, key=key, code=code)

        assert "needs ADMIN" in run(sam, 5, "--codes", tmp_path / "codes.csv", code=1)
        for key, amount in ((olga, 5), (olga, 5), (peter, 6)):
            assert "need two operators" in run(key, amount, "--codes", tmp_path / "codes.csv", code=1)
        codes = read_codes(tmp_path / "codes.csv")
        assert opening_rows(venue.admin("ledger"), codes) == {}
        run(peter, 5)
        assert opening_rows(venue.admin("ledger"), codes) == {("ann", "USDT"): 5}
        assert "IMPORT_BALANCES" in venue.admin("audit", "show")
        assert "imported balance" in venue.admin("custody", "deposit", "USDT", "ETH", 1, "--id", "old", "--account", codes["ann"]["accountId"], key=olga, code=1)

        # As after a loss of the Auth store, an opening balance has no user.
        venue.admin("account", "create", 77)
        batch = {"name": "lost", "rows": "77,USDT,1"}
        for key in (olga, peter):
            send(venue.address, key, "POST", "/admin/v1/import/approval", plan=leaf(*batch.values()))
        assert send(venue.address, olga, "POST", "/admin/v1/import/balances", **batch).ok
        assert "account 77, whose user the Auth service has lost" in run(peter, 5, code=2)
    finally:
        assert venue.stop() == 0
