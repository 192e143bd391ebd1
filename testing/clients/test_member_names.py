"""Members that are given by name elect a leader while the name server is silent.

The test repeats itself in namespaces of its own, which have only loopback and their own resolv.conf."""

import json
import os
import pathlib
import socket
import subprocess
import sys
import time

import pytest
from local_processes import LOCKSTEP, Process, fetch, wait_until


def test_a_failover_needs_no_name_server(tmp_path):
    alone = ["unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
    if subprocess.run([*alone, "ip", "link", "set", "lo", "up"], capture_output=True).returncode != 0:
        pytest.skip("this machine allows no namespaces, or lacks iproute2")
    subprocess.run([*alone, sys.executable, __file__, tmp_path], env=os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}, check=True)


def fail_over(directory):
    names = "".join(f"127.0.1.{member + 1} member{member}.test\n" for member in range(3))
    (directory / "hosts").write_text(f"127.0.0.1 localhost {socket.gethostname()}\n{names}")
    # One lookup outlasts the test's patience.
    (directory / "resolv.conf").write_text("nameserver 127.0.0.1\n" * 3 + "options timeout:30 attempts:5\n")
    subprocess.run("ip link set lo up; mount --bind hosts /etc/hosts; mount --bind resolv.conf /etc/resolv.conf; mount -t tmpfs tmpfs /dev/shm",
                   shell=True, cwd=directory, check=True)
    members = "".join(f'[[cluster.members]]\nid = {member}\nhost = "{host}"\nport = 9100\nrest = "{host}:8080"\nsbe = "{host}:9001"\n'
                      for member, host in enumerate(names.split()[1::2]))
    nodes = {}
    for member, address in enumerate(names.split()[::2]):
        settings = directory / f"node{member}.toml"
        settings.write_text(f'[exchange]\nlisten = "{address}:8080"\nsbe = "{address}:9001"\ndata = "{directory}/{member}"\nkeys = "{directory}/keys"\n'
                            f"[cluster]\nmember = {member}\n{members}")
        nodes[address] = Process(directory / f"node{member}.log", LOCKSTEP, "node", "--dev", "--config", settings)

    def logs():
        return [node.tail() for node in nodes.values()]

    def is_settled(address):
        status = json.loads(fetch(f"http://{address}:8080/cluster/v1/status") or "{}")
        return status.get("phase") == "serving" and status["rules"] > 0 and not status["logDoubt"]

    def leader():
        return wait_until(lambda: next((address for address in nodes if fetch(f"http://{address}:8080/leaderz")), None), logs)

    wait_until(lambda: all(map(is_settled, nodes)), logs)
    with socket.socket(type=socket.SOCK_DGRAM) as silent_server:
        silent_server.bind(("127.0.0.1", 53))
        (directory / "hosts").write_text("127.0.0.1 localhost\n")
        silent_server.settimeout(30)
        # Java keeps an address for 2 s.
        time.sleep(2.5)
        nodes.pop(leader()).kill()
        second = leader()
        assert b"member" in silent_server.recv(512), "the nodes have asked"

        # A leader that steps down restarts its process, and the last follower needs it for a majority.
        wait_until(lambda: all(map(is_settled, nodes)), logs)
        subprocess.run([LOCKSTEP, "cluster", "--node", f"{second}:8080", "--keys", directory / "keys/dev-keys.json", "step-down"], check=True, timeout=60,
                       env=os.environ | {"LOCKSTEP_KNOWN_NAMES": " ".join(f"member{member}.test={address}" for member, address in enumerate(names.split()[::2]))})
        wait_until(lambda: nodes[second].log.read_text().count("ready http=") == 2, logs)
        leader()


if __name__ == "__main__":
    fail_over(pathlib.Path(sys.argv[1]))
