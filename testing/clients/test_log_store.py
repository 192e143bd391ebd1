"""An embedded Auth service keeps its users through moves, a key rotation, a seed and a restore to an earlier moment."""

import contextlib
import re
import shutil

import pytest
import requests
from exchange import LOCKSTEP
from local_node import addresses, remove_drivers, write_settings
from local_processes import TIMEOUT_S, Process, fetch, fetch_json, free_ports, wait_until
from service_host import run
from signed_api import Rejected, SignedApi, Unavailable

PASSWORD = "correct horse battery"


class Venue(contextlib.ExitStack):
    def __init__(self, directory):
        super().__init__()
        self.directory, self.port = directory, free_ports(11)
        self.address, self.data, self.config, self.secret = f"127.0.0.1:{self.port}", directory / "data", directory / "node.toml", directory / "feed.secret"
        self.callback(remove_drivers, self.port)
        run(LOCKSTEP, "auth", "feed-secret", self.secret)

    def launch(self, *command):
        process = Process(self.directory / f"{command[0]}.log", LOCKSTEP, *command)
        self.callback(process.kill)
        return process

    def configure(self, store, is_node=False):
        write_settings(self.config, self.port, self.data, members=[addresses(self.port)] * is_node,
                       sections=f'[auth]\nservice = "embedded"\nstore = "{store}"\nsecret = "{self.secret}"')

    def start(self, store, is_node=False):
        self.configure(store, is_node)
        process = self.launch("node" if is_node else "exchange", "--config", self.config)
        wait_until(lambda: fetch(f"http://{self.address}/leaderz"), process.tail)
        return process

    def status(self):
        return fetch_json(f"http://{self.address}/cluster/v1/status")

    def cli(self, *arguments, code=0):
        return run(LOCKSTEP, "auth", "--data", self.data / "auth", "--home-secret", self.secret, *arguments, code=code)

    def auth(self, method, path, token="", **body):
        response = requests.request(method, f"http://{self.address}/auth/v1/{path}", json=body or None, headers={"Authorization": f"Bearer {token}"}, timeout=TIMEOUT_S)
        assert response.ok, response.text
        return response.json()

    def register(self, name):
        self.auth("POST", "user", name=name, password=PASSWORD)
        token = self.auth("POST", "login", name=name, password=PASSWORD)["accessToken"]
        return token, self.auth("POST", "key", token, permissions=["READ"])

    def accepts(self, key):
        with contextlib.suppress(Rejected, Unavailable):
            return bool(SignedApi(f"http://{self.address}", key["apiKey"], key["secretKey"]).call("GET", "/api/v3/account"))
        return False


@pytest.fixture
def venue(tmp_path):
    with Venue(tmp_path) as made:
        yield made


def test_users_move_into_the_log_get_a_new_master_key_and_move_back(venue):
    home = ("--home", venue.address)
    exchange = venue.start("file")
    token, key = venue.register("alice")
    assert "another process" in venue.cli(*home, "move-store", code=1)
    exchange.stop()
    exchange = venue.start("log")
    assert venue.accepts(key)
    assert "moved and verified" in venue.cli(*home, "move-store")
    assert "already moved" in venue.cli(*home, "move-store")
    assert "--home" in venue.cli("user", "list", code=1)

    assert "every host" in venue.cli(*home, "rotate-master-key", code=2)
    old = (venue.data / "auth/master.key").read_bytes()
    venue.cli("feed-secret", venue.data / "auth/master.key.next")
    venue.cli(*home, "key", "create", "alice")
    assert venue.auth("GET", "keys", token), "a service that lacks the next key still works"
    exchange.kill()
    exchange = venue.start("log")
    venue.cli(*home, "rotate-master-key")
    assert [path.read_bytes() for path in venue.data.glob("auth/master.key.old-*")] == [old]
    venue.auth("DELETE", f"key?apiKey={key['apiKey']}", token)
    wait_until(lambda: not venue.accepts(key), "the revocation")

    venue.cli("move-store", "--from-home", venue.address)
    assert "retired" in venue.cli(*home, "user", "list", code=1)
    assert exchange.stop() == 0
    exchange = venue.start("file")
    second = venue.auth("POST", "key", token, permissions=["READ"])
    wait_until(lambda: venue.accepts(second), "the new key")
    assert not venue.accepts(key)
    assert "GONE BACK" not in exchange.log.read_text()


def test_a_seed_carries_users_and_a_restore_revives_no_key(venue, tmp_path):
    def install(seed):
        shutil.rmtree(venue.data)
        run(LOCKSTEP, "cluster", "restore", seed, "--config", venue.config)
        (venue.data / "auth").mkdir(0o700)
        shutil.copy(tmp_path / "master.key", venue.data / "auth")
        return venue.start("log", is_node=True)

    def backed_up():
        position = venue.status()["appliedPosition"]
        wait_until(lambda: any(int(end) >= position for end in re.findall(r"restorable .* to position (\d+)", run(LOCKSTEP, *store("status"), code=None))), backup.tail)
        return position

    def store(command):
        return "cluster", "store", command, tmp_path / "store"

    exchange = venue.start("file")
    token, revoked = venue.register("alice")
    exchange.stop()
    shutil.copy(venue.data / "auth/master.key", tmp_path)
    venue.configure("log", is_node=True)
    run(LOCKSTEP, "cluster", "seed", "--from-journal", venue.data, "--config", venue.config, tmp_path / "first")
    node = install(tmp_path / "first")
    wait_until(lambda: venue.accepts(revoked), "the carried key")

    backup = venue.launch(*store("backup"), "--config", venue.config, "--work", tmp_path / "work", "--log-every", "100ms", "--listen", f"127.0.0.1:{venue.port + 10}")
    backed_up()
    moment = backed_up()
    venue.auth("DELETE", f"key?apiKey={revoked['apiKey']}", token)
    _, later = venue.register("bob")
    backed_up()
    backup.kill()
    _, lost = venue.register("carol")
    node.kill()
    remove_drivers(venue.port)

    assert "the end of the backup" in run(LOCKSTEP, *store("restore"), tmp_path / "second", "--at", moment)
    install(tmp_path / "second")
    wait_until(lambda: venue.accepts(later), "a key from after the moment")
    assert not venue.accepts(revoked)
    assert venue.register("dave")[1]["accountId"] > lost["accountId"]
