"""The operator's secrets, and the users in the first records. Passwords are expensive to hash, so all seeds share them."""

import itertools
from pathlib import Path

from continuity.hosts import lockstep

PASSWORD = "correct horse battery staple"
TRADERS = ("alice", "bob", "carol")
SUSPECTS = ("sam", "sue", "sid")

Key = tuple[str, str]  # with its secret


def key_variables(key: Key, prefix: str = "LOCKSTEP") -> dict[str, str]:
    return {f"{prefix}_API_KEY": key[0], f"{prefix}_API_SECRET": key[1]}


class Founders:
    def __init__(self, directory: Path) -> None:
        self.secret, self.bundle, self._store = directory / "feed.secret", directory / "bundle", directory / "auth"
        self._store.mkdir()
        lockstep("auth", "feed-secret", self.secret)
        users = {"olga": ["--operator"], "connector": ["--roles", "CUSTODY"], "feed": []} | dict.fromkeys(TRADERS + SUSPECTS, [])
        for name, options in users.items():
            lockstep("auth", "--data", self._store, "user", "create", name, *options, text=PASSWORD + "\n")
        self.accounts = dict(zip(users, itertools.count(10_001)))
        self.operator, self.connector = self._key("olga", "READ,ADMIN"), self._key("connector", "CUSTODY")
        self.feeds = {self.accounts[name]: self._key(name, "FEED") for name in ("olga", "connector", "feed")}
        self.customers = {name: self._key(name, "READ,TRADE,TRANSFER,WITHDRAW") for name in TRADERS + SUSPECTS}
        self.bundle.mkdir(mode=0o700)
        (self._store / "master.key").rename(self.bundle / "master.key")
        (self._store / "auth.db").rename(self.bundle / "first-records.db")

    def _key(self, user: str, permissions: str) -> Key:
        output = lockstep("auth", "--data", self._store, "key", "create", user, "--permissions", permissions, "--address", "127.0.0.1")
        key, secret = (line.split("=")[1] for line in output.split())
        return key, secret
