"""Configures and starts nodes on 127.0.0.1, for the tests here and in testing/clients."""

import json
import shutil
import subprocess


def toml_value(value):
    if isinstance(value, dict):
        return "{" + ", ".join(f"{name} = {toml_value(one)}" for name, one in value.items()) + "}"
    return "[" + ", ".join(map(toml_value, value)) + "]" if isinstance(value, list) else json.dumps(value, default=str)


def toml_lines(values):
    """Leaves out the values that are None."""
    return "".join(f"{name} = {toml_value(value)}\n" for name, value in values.items() if value is not None)


def addresses(port, **changes):
    """A node is known by its HTTP port. The binary protocol has the next port, and Aeron the ones after that."""
    return {"host": "127.0.0.1", "port": port + 2, "rest": f"127.0.0.1:{port}", "sbe": f"127.0.0.1:{port + 1}"} | changes


def member_tables(members):
    return "".join("[[cluster.members]]\n" + toml_lines({"id": number} | member) for number, member in enumerate(members))


def driver_directory(port):
    return f"/dev/shm/lockstep-tests-{port}"


def write_settings(path, port, data, keys=None, sections="", member=0, members=(), consensus="", standby=None):
    """`members` and `standby` are results of `addresses`. Without members, the node is a standalone exchange.
    `sections` is TOML that follows [exchange], and `consensus` has more lines for [cluster]. [standby] comes last, so a test can append to it."""
    own = addresses(port)
    text = "[exchange]\n" + toml_lines({"listen": own["rest"], "sbe": own["sbe"], "data": data, "keys": keys}) + f"{sections}\n"
    if members:
        text += "[cluster]\n" + toml_lines({"member": member, "driver_directory": driver_directory(port)}) + f"{consensus}\n{member_tables(members)}"
    path.write_text(text + ("[standby]\n" + toml_lines(standby) if standby else ""))


def launch(log, *command):
    with open(log, "ab") as output:
        return subprocess.Popen(command, stdout=output, stderr=output)


def remove_drivers(*ports):
    """A killed node leaves its shared memory behind."""
    for port in ports:
        shutil.rmtree(driver_directory(port), ignore_errors=True)
