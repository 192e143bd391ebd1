"""An Auth service and its users. Passwords are expensive to hash, so several exchanges use the same users one after the other."""

import itertools
import subprocess
from pathlib import Path
from typing import Any

from greedy.connections import Call, Http, Key, Node
from local_processes import LOCKSTEP, Process, fetch, free_ports, wait_until
from test_openapi_auth import PASSWORD

CROWD_USERS = 5
AUTH_CHANGES_PER_HOUR = 1_000
PERMISSIONS = ["READ", "TRADE", "TRANSFER"]


class Users:
    """A customer is a list with a key for each account, the main account first. The operator practises on the account `suspect`."""

    def __init__(self, directory: Path) -> None:
        self.secret, self.node = directory / "feed.secret", Node(free_ports(1), 0, 0, 0)
        self.address, self.guests = f"127.0.0.1:{self.node.http}", itertools.count()
        subprocess.run([LOCKSTEP, "auth", "feed-secret", self.secret], check=True)
        self.process = Process(directory / "auth.log", LOCKSTEP, "auth", "serve", "--data", directory, "--listen", self.address, "--feed-secret", self.secret,
                               "--changes-per-hour", AUTH_CHANGES_PER_HOUR)
        wait_until(lambda: fetch(f"http://{self.address}/.well-known/jwks.json"), self.process.tail)
        everything = {"permissions": [*PERMISSIONS, "WITHDRAW", "FEED"], "addresses": ["127.0.0.0/8"], "password": PASSWORD}
        *self.greedy, self.suspect = self._customer(30, everything)
        self.crowd = [self._customer(6, {}) for _ in range(CROWD_USERS)]
        (self.honest,) = self._customer(1, {})

    def close(self) -> None:
        self.process.kill()

    def ask(self, token: Key, route: str, /, **fields: Any) -> Any:
        with Http(self.node, token) as connection:
            return connection.ask(Call(route, fields))

    def new_login(self) -> dict[str, str]:
        return {"name": f"user{next(self.guests)}", "password": PASSWORD}

    def register(self) -> tuple[int, Key]:
        """Returns a new user's account and token."""
        login = self.new_login()
        return self.ask({}, "POST /auth/v1/user", **login)["accounts"][0]["accountId"], self.ask({}, "POST /auth/v1/login", **login)

    def _customer(self, accounts: int, main_settings: dict[str, Any]) -> list[Key]:
        main, token = self.register()
        numbers = [main, *(self.ask(token, "POST /auth/v1/account", label=f"desk{desk}")["accountId"] for desk in range(accounts - 1))]
        keys = [self.ask(token, "POST /auth/v1/key", **{"accountId": number, "permissions": PERMISSIONS} | (main_settings if number == main else {}))
                for number in numbers]
        return [{"accountId": key["accountId"], "apiKey": key["apiKey"], "apiSecret": key["secretKey"]} for key in keys]
