"""Debian hosts that boot systemd in their own namespaces, on a private network with no route to the outside. Needs root and cgroup v2."""

import ctypes
import os
import pathlib
import shutil
import signal
import subprocess

from local_processes import TIMEOUT_S, Process, wait_until

CLONE_NEWNET = 0x40000000
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "DEBIAN_FRONTEND": "noninteractive", "LC_ALL": "C.UTF-8", "HOME": "/root"}

# A host cannot change the real machine: kernel settings are read-only, and it has no disks, no modules and no right to set the clock.
BOOT = """
mount -t overlay overlay -o "lowerdir=$1,upperdir=$2/disk,workdir=$2/work" "$2/root"
cd "$2/root"
mount -t proc proc proc
mount --bind -o ro proc/sys proc/sys
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs dev
mkdir dev/net dev/pts
mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
ln -s pts/ptmx dev/ptmx
for device in null zero full random urandom tty net/tun; do cp -a /dev/$device dev/$device; done
pivot_root . mnt
umount --lazy /mnt
mount --make-rshared /
until ip link show eth0 >/dev/null 2>&1; do sleep 0.1; done
ip address add "$3/24" dev eth0
ip link set eth0 up
ip route add default via "$4"
exec env -i container=other setpriv --bounding-set=-sys_time,-sys_module,-sys_rawio,-sys_boot,-syslog,-audit_control,-audit_read /lib/systemd/systemd
"""


def own_cgroup():
    """Returns this process's directory in the cgroup v2 tree, or None if there is no writable one."""
    mounts = [line.split()[1] for line in pathlib.Path("/proc/mounts").read_text().splitlines() if line.split()[2] == "cgroup2"]
    paths = [line[3:] for line in pathlib.Path("/proc/self/cgroup").read_text().splitlines() if line.startswith("0::")]
    return pathlib.Path(mounts[0] + paths[0]) if mounts and paths and os.access(mounts[0] + paths[0], os.W_OK) else None


def prepare_image(debian, package):
    """Adds ssh and systemd to a BareDebian. The hosts cannot reach a mirror, so it also adds what the package depends on and recommends."""
    needs = subprocess.check_output(["dpkg-deb", "--show", "--showformat=${Depends}, ${Recommends}", package], text=True)
    debian.run("apt-get", "update")
    debian.run("apt-get", "satisfy", "--yes", "--no-install-recommends", needs, "systemd, openssh-server, sudo")
    debian.run("systemctl", "mask", "timers.target", "getty.target")
    debian.run("sh", "-e", "-c", """mkdir -p -m 700 /root/.ssh
                                    ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519
                                    cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys
                                    echo "* $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >/root/.ssh/known_hosts
                                    echo localhost >/etc/hostname
                                    echo 127.0.0.1 localhost >/etc/hosts
                                    rm -f /etc/resolv.conf /usr/sbin/policy-rc.d""")


def ip(arguments):
    subprocess.run(["ip", *arguments.split()], check=True)


class Switch:
    """Moves this process to a new network namespace, where it sees all traffic between the hosts and can be their client."""

    NAME, ADDRESS = "switch", "192.0.2.254"

    def __init__(self):
        if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
            raise PermissionError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
        ip(f"link add {self.NAME} address 02:00:00:00:00:fe type bridge")
        ip(f"address add {self.ADDRESS}/24 dev {self.NAME}")
        ip(f"link set {self.NAME} up")

    def connect(self, pid, number):
        # The host keeps its hardware address across reboots. Without offloading, packets have the size that they have on a wire.
        ip(f"link add port{pid} type veth peer name eth0 address 02:00:00:00:00:{number:02x} gso_max_segs 1 netns {pid}")
        ip(f"link set port{pid} master {self.NAME} up")

    def disconnect(self, pid):
        """A namespace outlives its processes while sockets close, and would reset the connections of the next host with its address."""
        subprocess.run(["ip", "link", "delete", f"port{pid}"])


class Host:
    """The host 192.0.2.`number`. Its disk is a layer in `directory` on top of `image`."""

    def __init__(self, image, directory, switch, number):
        self.image, self.directory, self.switch, self.number = image, directory / f"host{number}", switch, number
        self.address = f"192.0.2.{number}"
        self.cgroup = own_cgroup() / f"lockstep-test-{os.getpid()}-{number}"
        self.process = self.pid = None

    def boot(self):
        for name in ("disk", "work", "root"):
            (self.directory / name).mkdir(parents=True, exist_ok=True)
        self.cgroup.mkdir()
        self.process = Process(self.directory / "boot.log", "sh", "-e", "-c", 'echo $$ >"$0/cgroup.procs"; exec "$@"', self.cgroup,
                               "unshare", "--mount", "--net", "--pid", "--ipc", "--uts", "--cgroup", "--kill-child",
                               "sh", "-e", "-c", BOOT, "boot", self.image, self.directory, self.address, self.switch.ADDRESS, env=ENVIRONMENT)
        self.pid = int(wait_until(lambda: subprocess.run(["pgrep", "-P", str(self.process.running.pid)], capture_output=True).stdout, self.process.tail))
        self.switch.connect(self.pid, self.number)
        # Until systemd runs, the process may still see the real machine's files.
        wait_until(lambda: pathlib.Path(f"/proc/{self.pid}/comm").read_text() == "systemd\n", self.process.tail)
        wait_until(lambda: self.attempt("systemctl is-active ssh").returncode == 0, self.process.tail)

    def power_off(self):
        """Kills every process of the host. Does nothing if the host is off."""
        if self.process is None:
            return
        if self.pid is not None and self.process.running.poll() is None:
            self.switch.disconnect(self.pid)
            os.kill(self.pid, signal.SIGKILL)
        self.process.running.wait(TIMEOUT_S)
        self.process = self.pid = None
        for path, _, _ in os.walk(self.cgroup, topdown=False):
            os.rmdir(path)

    def destroy(self):
        """The next boot starts with a bare disk."""
        self.power_off()
        shutil.rmtree(self.directory, ignore_errors=True)

    def path(self, path):
        """Returns a path to a file in root's home."""
        return pathlib.Path("/proc", str(self.pid), "root", "root", path)

    def attempt(self, script, text="", seconds=TIMEOUT_S):
        """Runs a shell script in root's home, with `text` on standard input."""
        return subprocess.run(["nsenter", "--all", f"--target={self.pid}", "bash", "-e", "-c", f"cd; {script}"], env=ENVIRONMENT, input=text, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=seconds)

    def run(self, script, text="", code=0):
        """Returns the output. Raises AssertionError for another exit code."""
        done = self.attempt(script, text)
        assert done.returncode == code, f"{self.address}: {script}: exit code {done.returncode}\n{done.stdout[-4000:]}\n{self.journal()}"
        return done.stdout

    def journal(self):
        return self.attempt("journalctl --no-pager --lines=25 --unit='lockstep*' --unit='wg-quick*'").stdout

    def in_network(self, *command):
        """Returns a command that runs a program of the real machine in this host's network."""
        return ["nsenter", "--net", f"--target={self.pid}", *command]
