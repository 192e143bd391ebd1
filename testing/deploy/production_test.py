#!/usr/bin/env python3
"""Runs the commands of docs/operate/production.md with the real package, on hosts that boot systemd in private network namespaces.

PACKAGES names the directory with the .deb files."""

import json
import re
import ssl
import struct
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor

from booted_hosts import Switch
from local_processes import Process, wait_until
from production_site import CREATE, INSTALL, PASSWORD, TRADE, Site, commands, prepare_site

setUpModule = prepare_site


def ipv4_packets(capture):
    """Yields the IPv4 packets in a pcap file of Ethernet frames."""
    at = 24
    while at + 16 <= len(capture):
        size, = struct.unpack_from("=I", capture, at + 8)
        if capture[at + 28:at + 30] == b"\x08\x00":
            yield capture[at + 30:at + 16 + size]
        at += 16 + size


class ThreeHosts(Site):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.operate(commands(CREATE))
        cls.installed = [cls.install(host) for host in reversed(cls.members)]
        cls.traded = cls.operate(commands(TRADE))

    def capture(self, name, interface, prefix=()):
        """Returns a function that reads what has been captured so far."""
        file = self.directory / f"{name}.pcap"
        process = Process(self.directory / f"{name}.log", *prefix, "tcpdump", "-n", "-Z", "root", "-U", "-B", "32768", "-i", interface, "-w", file)
        self.addCleanup(process.kill)
        wait_until(lambda: "listening on" in process.log.read_text(), process.tail)
        return file.read_bytes

    def drain(self, capture):
        """Waits until the capture of the switch has all earlier packets. This also shows that it would reveal plain text."""
        self.members[1].run(f"echo end-of-capture >/dev/udp/{self.members[2].address}/9")
        wait_until(lambda: b"end-of-capture" in capture(), "the end of the capture")
        return capture()

    def test_five_commands_and_two_on_each_host_lead_to_a_trade(self):
        self.assertLessEqual(len(commands(CREATE) + commands(TRADE)), 5)
        self.assertLessEqual(len(commands(INSTALL)), 2)
        for output in self.installed:
            self.assertRegex(output, r"(?s)ok +wireguard.* 0 faults")
        self.assertRegex(self.traded, r"(?s)BTCUSDT is open at https://.*FILLED.*settled at https://")
        self.assertIn("already exists", self.operate(commands(TRADE)))
        self.assertRegex(self.operate(commands("Operate the cluster")), r"(?s)LEADER.*BTCUSDT +TRADING.*ZTESTAZTESTB +HALT")

    def test_new_users_trade_in_the_first_market(self):
        first = self.members[0]
        self.request(first, "/auth/v1/login", 8070, json.dumps({"name": "olga", "password": PASSWORD, "permissions": ["ADMIN"]}))
        admin = commands("Operate the cluster")[-1].removesuffix("symbol list")
        for name, asset, side, status in (("alice", "BTC", "SELL", "NEW"), ("bob", "USDT", "BUY", "FILLED")):
            login = json.dumps({"name": name, "password": PASSWORD})
            account = json.loads(self.request(first, "/auth/v1/user", 8070, login))["accounts"][0]["accountId"]
            token = json.loads(self.request(first, "/auth/v1/login", 8070, login))["accessToken"]
            deposit = f"{admin.replace('keys.json', 'service-keys/setup')} deposit {account} {asset} 1000 --source 1 --number {account}"
            wait_until(lambda deposit=deposit: self.operator.attempt(deposit).returncode == 0, "the deposit")
            order = {"body": f"symbol=BTCUSDT&side={side}&type=LIMIT&timeInForce=GTC&quantity=0.01&price=50000&nonce=1", "token": token}
            responses = wait_until(lambda order=order: [text for host in self.members if (text := self.try_request(host, "/api/v3/order", **order))], "a leader")
            self.assertEqual(json.loads(responses[0])["status"], status)

    def test_prometheus_targets_serve_metrics(self):
        targets = re.findall(r'"192\.0\.2\.(\d):(80\d0)"', self.operator.path("cluster/prometheus.yml").read_text())
        self.assertEqual(len(targets), 6)
        for number, port in targets:
            self.assertIn("lockstep_", self.request(self.members[int(number) - 1], "/metrics", port))

    def test_the_backup_unit_works_with_a_bundle(self):
        host, store = self.members[2], "/var/lib/store/main"
        host.run(f"""echo LOCKSTEP_STORE={store} >/etc/lockstep/backup.env
                     mkdir /etc/systemd/system/lockstep-backup.service.d
                     cat >/etc/systemd/system/lockstep-backup.service.d/store.conf
                     systemctl daemon-reload; systemctl start lockstep-backup""", "[Service]\nStateDirectory=store\n")
        self.addCleanup(host.run, "systemctl stop lockstep-backup")
        wait_until(lambda: host.attempt(f"lockstep cluster store verify {store} --config /etc/lockstep/node.toml").returncode == 0, host.journal)

    def test_the_wire_has_no_order_id_and_no_fragments(self):
        wire, tunnel = self.capture("wire", Switch.NAME), self.capture("tunnel", "lockstep", self.members[0].in_network())
        ids = self.trade(self.members)
        self.assertEqual(len(ids), 2)
        wait_until(lambda: all(one in tunnel() for one in ids), "the ids inside the tunnel")
        self.members[1].run("head -c 1408 /dev/zero | tr '\\0' x >/dev/udp/198.19.0.1/9")
        wait_until(lambda: b"x" * 1408 in tunnel(), "a datagram of Aeron's full size in one piece")
        seen = self.drain(wire)
        self.assertEqual([one for one in ids if one in seen], [])
        datagrams = [packet for packet in ipv4_packets(seen) if packet[9] == 17]
        self.assertEqual(max(map(len, datagrams)), 1500)
        self.assertFalse(any(int.from_bytes(packet[6:8]) & 0x3FFF for packet in datagrams), "fragments")
        self.assertEqual({int.from_bytes(packet[22:24]) for packet in datagrams}, {9099, 9})

    def test_a_host_without_the_key_reaches_no_member_port(self):
        target, stranger = self.members[0], self.fourth
        # This chain runs after Lockstep's, so it counts what would reach a socket.
        target.run("nft -f -", "table inet probe { chain input { type filter hook input priority 100; udp length 1007 counter; }; }\n")
        self.addCleanup(target.run, "nft delete table inet probe")

        def arrived():
            return int(re.search(r"packets (\d+)", target.run("nft list table inet probe"))[1])

        def send(places):
            stranger.run("; ".join(f"head -c 999 /dev/urandom >/dev/udp/{address}/{port}" for address, port in places))

        def connects(host):
            return host.attempt(f"timeout {2 if host is stranger else 60} bash -c ': </dev/tcp/198.19.0.1/9110'").returncode == 0

        ports = {line.split()[3].rpartition(":")[2] for line in target.run("ss -Huanp").splitlines() if '"lockstep"' in line}
        open_ports = re.findall(r'^\S+ +\d+ +\d+ +(?:\*|0\.0\.0\.0|\[::\]):(\d+) .*"lockstep"', target.run("ss -Huanp"), re.MULTILINE)
        self.assertGreater(len(ports), 3)
        inside = [("198.19.0.1", port) for port in ports]
        # The stranger tries a direct route, with its own address and with a member's.
        stranger.run(f"ip route add 198.19.0.1 via {target.address}")
        send(inside + [(target.address, port) for port in (*open_ports, 9102)])
        self.assertFalse(connects(stranger))
        stranger.run(f"ip address add 198.19.0.2 dev lo; ip route change 198.19.0.1 via {target.address} src 198.19.0.2")
        send(inside)
        stranger.run("ip route delete 198.19.0.1; ip address delete 198.19.0.2/32 dev lo")
        # Then it tries a member's WireGuard settings with another private key.
        settings = re.sub(r"PrivateKey = .*\n", "PrivateKey = " + stranger.run("wg genkey"), self.members[1].run("cat /etc/wireguard/lockstep.conf"))
        stranger.run("cat >/etc/wireguard/other.conf; systemctl start wg-quick@other", settings)
        self.addCleanup(stranger.run, "systemctl stop wg-quick@other")
        send(inside)
        self.assertFalse(connects(stranger))
        self.assertRegex(stranger.run("wg show other transfer"), r"^(\S+\t0\t[1-9]\d*\n){2}$", "it has sent handshakes and received nothing")
        self.trade(self.members)
        self.assertEqual(arrived(), 0)
        # The controls: a member connects, and the stranger's datagram reaches a port that is not Lockstep's.
        self.assertTrue(connects(self.members[1]))
        send([(target.address, 9)])
        wait_until(lambda: arrived() == 1, "the control datagram")

    def test_nothing_leaks_while_the_tunnel_is_down(self):
        host, wire = self.members[1], self.capture("leak", Switch.NAME)
        host.run("systemctl start nftables; systemctl reload nftables; systemctl stop nftables wg-quick@lockstep")
        self.assertIn("No route", host.run("echo leak >/dev/udp/198.19.0.1/9", code=1))
        self.assertIn("not permitted", host.run(f"ip route add 198.19.0.9 via {Switch.ADDRESS}; echo leak >/dev/udp/198.19.0.9/9", code=1))
        self.trade([self.members[0], self.members[2]])
        self.assertEqual([packet for packet in ipv4_packets(self.drain(wire)) if packet[16:19] == bytes([198, 19, 0])], [])
        self.install(host, slice(1, None))
        self.trade(self.members)

    def test_wireguard_go_is_restarted(self):
        host = self.members[2]
        if "tun type" not in host.run("ip -details link show lockstep"):
            self.skipTest("this kernel has WireGuard")
        for name in ("KILL", "TERM", "HUP"):
            host.run(f"systemctl kill --signal={name} wg-quick@lockstep")
            self.trade(self.members)

    def test_all_hosts_reboot(self):
        for host in self.members:
            host.power_off()
        for host in self.members:
            host.boot()
        self.trade(self.members)
        for host in self.members:
            self.assertIn("drop", self.operator.run(f"ssh root@{host.address} nft list table inet lockstep"))
            self.log_in(host)

    def test_installing_again_keeps_edits_and_processes_and_renews_certificates(self):
        host = self.members[0]
        state = "cat /etc/lockstep/node.toml; systemctl show -p InvocationID lockstep-node lockstep-auth wg-quick@lockstep; stat -c %i /var/lib/lockstep-auth/master.key"
        before = host.run(f"echo '# edited' >>/etc/lockstep/node.toml; chown root /etc/lockstep/key.pem; chmod 644 /etc/lockstep/key.pem; {state}")
        self.operate(commands("Certificates"))
        self.copy_bundle(host, host)
        self.assertEqual(re.findall(r"wrote +(.*)", self.install(host, slice(1, None))), ["/etc/lockstep/chain.pem"])
        self.assertEqual(host.run(state), before)
        self.assertEqual(host.run("cd /etc/lockstep; stat -c %U:%a key.pem feed.secret auth-key.pem auth-feed.secret ../wireguard/lockstep.conf").split(),
                         ["lockstep:600"] * 2 + ["lockstep-auth:600"] * 2 + ["root:600"])
        renewed = self.operator.path(f"cluster/{host.address}/chain.pem").read_text()
        wait_until(lambda: all(ssl.get_server_certificate((host.address, port)) == renewed for port in (8080, 8070)), "the new certificate")
        self.trade(self.members)

    def refuses(self, host, command, reason):
        state = "find /etc -type f -exec cksum {} +; nft list tables"
        before = host.run(state)
        self.assertIn(reason, host.run(command, code=2))
        self.assertEqual(host.run(state), before)

    def test_a_wrong_installation_changes_nothing(self):
        install, host = "lockstep cluster install 192.0.2.2", self.fourth
        for to in (self.members[2], host):
            self.copy_bundle(self.members[1], to)
        self.refuses(self.members[2], install, "this host is member 2")
        self.install(host, slice(1))
        self.refuses(host, install, "not an address of this host")
        install += " --behind-nat"
        self.refuses(host, f"SSH_CONNECTION='198.19.0.9 4711 192.0.2.4 22' {install}", "your ssh connection")
        self.refuses(host, f"ip route add 198.18.0.0/15 dev eth0; {install}", "eth0 already uses")
        self.refuses(host, f"ip route delete 198.18.0.0/15; mkdir -p /var/lib/lockstep/journal; {install}", "another installation")
        self.refuses(host, f"rm -r /var/lib/lockstep; echo nonsense >>192.0.2.2/firewall.nft; {install}", "syntax error")
        self.refuses(host, f"truncate -s 16 192.0.2.2/feed.secret; {install}", "damaged")
        self.refuses(host, f"rm 192.0.2.2/feed.secret; {install}", "copy the bundle again")

    def test_the_first_host_is_replaced(self):
        host, install = self.members[0], commands(INSTALL)[1]
        auth = "env $(cat /etc/lockstep/auth-home.env) lockstep auth --data /var/lib/lockstep-auth"
        host.run(f"{auth} user create rita", PASSWORD + "\n")
        host.destroy()
        self.log_in(self.members[1])
        host.boot()
        self.copy_bundle(host, host)
        self.install(host, slice(1))
        self.assertRegex(host.run(f"mount -o remount,size=64m /dev/shm; {install}", code=1), "FAULT +shared memory")
        host.run("systemctl is-active lockstep-node", code=3)
        host.run(f"mount -o remount,size=1g /dev/shm; {install}")
        self.trade(self.members)
        self.log_in(host)
        self.assertIn("rita", host.run(f"{auth} user list"))


class WithStandby(Site):
    def test_the_standby_follows_and_is_promoted(self):
        hosts = [*self.members, self.fourth]
        # These hosts share no store. test_offsite.py covers a promotion with one.
        init = [command.replace(" --offsite-store s3://example-backups/main", "") for command in commands("A standby")]
        self.operate([commands(CREATE)[0], *init])
        for host in hosts:
            self.copy_bundle(host, host)
        with ThreadPoolExecutor() as pool:
            list(pool.map(self.install, hosts))
        self.operate(commands(TRADE))
        self.trade(hosts)
        for host in self.members:
            host.power_off()
        self.fourth.run("systemctl stop lockstep-node; lockstep cluster promote --config /etc/lockstep/node.toml; systemctl start lockstep-node")
        reconcile = f"lockstep --ca cluster/ca.pem admin --http https://{self.fourth.address}:8080 --keys cluster/keys.json reconcile --apply --second-keys cluster/service-keys/setup"
        wait_until(lambda: self.operator.attempt(reconcile).returncode == 0, self.fourth.journal)
        self.operator.run(f"echo https://{self.fourth.address}:8080 >cluster/members.txt")
        self.log_in(self.fourth)
        self.trade([self.fourth])


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=2))
