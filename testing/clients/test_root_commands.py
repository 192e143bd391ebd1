"""Commands that an operator runs as root leave a data directory that the service can open, and doctor finds one that it cannot."""

import os
import re
import shlex
import shutil

import pytest
from local_processes import ROOT
from service_host import GROUP, USER, ServiceHost, needs_root, run

pytestmark = needs_root


@pytest.fixture
def host():
    with ServiceHost() as installed:
        yield installed


def roots_files(directory):
    return [path.name for path in (directory, *directory.rglob("*")) if path.lstat().st_uid != USER]


def documented(host, subcommand):
    """Returns the arguments of the example in docs/recover/backup.md, with this host's paths."""
    line = re.search(rf"^    lockstep (cluster.* {subcommand} .*)$", (ROOT / "docs/recover/backup.md").read_text(), re.MULTILINE)[1]
    places = {"10.0.0.1:8080": host.address, "operator.json": host.keys, "/etc/lockstep/node.toml": host.settings, "/var/lib/lockstep": host.data,
              "/backups/monday": host.directory / "backup", "/backups/seed": host.directory / "backup"}
    return [places.get(word, word) for word in shlex.split(line)]


def test_a_node_starts_after_the_documented_backup_and_restore(host):
    node = host.start_node()
    host.lockstep(*documented(host, "backup"))
    assert node.stop() == 0
    host.lockstep(*documented(host, "restore"))
    assert roots_files(host.data) == []
    host.start_node()


def test_seed_and_restore_change_only_the_owners_in_the_data_directory(host):
    host.serve("exchange", "--dev", "--data", host.data, "--listen", host.address, "--sbe", "127.0.0.1:0", path="/api/v3/depth?symbol=BTCUSDT").kill()
    host.lockstep(*documented(host, "seed"))
    assert roots_files(host.data) == []

    shutil.rmtree(host.data)
    host.lockstep(*documented(host, "restore"))
    assert roots_files(host.data) == []

    outside = host.directory / "outside"
    outside.mkdir()
    for name in ("linked", "plain"):
        (outside / name).touch()
    (host.data / "soft").symlink_to(outside)
    (host.data / "hard").hardlink_to(outside / "linked")
    host.lockstep(*documented(host, "restore"))
    assert sorted(roots_files(outside)) == ["linked", "outside", "plain"]


def test_the_auth_service_starts_after_root_has_managed_it(host):
    host.data.mkdir()
    os.chown(host.data, USER, GROUP)
    for command in (["user", "create", "olga"], ["rotate-master-key"], ["rotate-token-key"]):
        host.lockstep("auth", "--data", host.data, *command, input="correct horse battery\n")
        assert roots_files(host.data) == [], command
    host.lockstep("auth", "feed-secret", host.directory / "secret")
    os.chown(host.directory / "secret", USER, GROUP)
    host.serve("auth", "--data", host.data, "serve", "--listen", host.address, "--feed-secret", host.directory / "secret")


def test_doctor_prints_the_commands_that_repair_the_files(host):
    def finding(*options):
        output = host.lockstep("doctor", "--config", host.settings, *options, code=None)
        found = re.search(r"^(\w+) +files +[^`\n]*(?:`(.*)`)?", output, re.MULTILINE)
        assert found, output
        return found.groups()

    (host.data / "history").mkdir(parents=True)
    assert finding()[0] == "advice"
    assert finding("--user", USER)[0] == "FAULT"
    assert "there is no user" in host.lockstep("doctor", "--config", host.settings, "--user", "no such user", code=2)
    os.chown(host.data, USER, GROUP)
    (host.data / "master.key").write_bytes(os.urandom(32))
    (host.data / "master.key").chmod(0o660)
    for repair in ("chown", "chmod 600"):
        outcome, command = finding()
        assert outcome == "FAULT" and command.startswith(repair)
        run("sh", "-c", command)
    assert finding() == ("ok", None)
