"""An Auth service that is restored from a backup."""

import re
import shutil

from local_processes import wait_until
from service_host import ServiceHost, run


def test_a_new_user_does_not_get_an_account_that_the_backup_lacks():
    with ServiceHost() as host:
        def start():
            return host.serve("exchange", "--dev", "--auth", "--data", host.data, "--listen", host.address, "--sbe", "127.0.0.1:0",
                              path="/api/v3/depth?symbol=BTCUSDT")

        def auth(*arguments, **options):
            return host.lockstep("auth", "--data", host.data / "auth", *arguments, **options)

        def show(account):
            return host.lockstep("admin", "--http", host.address, "--keys", host.keys, "--json", "account", "show", account, code=None)

        def create(name):
            account = int(re.search(r"accounts=(\d+)", auth("user", "create", name, input="correct horse battery\n"))[1])
            wait_until(lambda: "balances" in show(account), lambda: show(account))
            return account

        assert start().stop() == 0
        run("cp", "-a", host.data / "auth", host.directory / "backup")
        exchange = start()
        forgotten = create("first")
        assert exchange.stop() == 0
        shutil.rmtree(host.data / "auth")
        run("cp", "-a", host.directory / "backup", host.data / "auth")

        for wrong in ("0", "-1", "many"):
            auth("skip-accounts", wrong, code=2)
        auth("skip-accounts", 1_000_000)
        start()
        assert create("second") == forgotten + 1_000_000
