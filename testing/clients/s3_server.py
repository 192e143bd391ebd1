"""A real S3 server (SeaweedFS) on loopback, and a proxy that injects faults in front of it."""

import collections
import http.client
import http.server
import json
import pathlib
import secrets
import subprocess
import threading

import pytest
from cluster import TIMEOUT_S
from exchange import ROOT, wait_until
from local_processes import free_ports

WEED = ROOT / "build/programs/seaweedfs/bin/weed"
BUCKET = "backups"
PARTS = ("s3", "master", "volume", "filer")


class S3Server:
    """Accepts only requests that are signed with its own random key."""

    def __init__(self, directory):
        if not WEED.exists():
            pytest.skip("SeaweedFS is missing: ./dev test all installs it if micromamba, mamba or conda is on the PATH")
        self.key, self.secret = secrets.token_hex(8), secrets.token_hex(16) + "/+"
        identity = {"name": "test", "credentials": [{"accessKey": self.key, "secretKey": self.secret}], "actions": ["Admin"]}
        (directory / "s3.json").write_text(json.dumps({"identities": [identity]}))
        self.port = free_ports(10)
        ports = [f"-{part}.port{kind}" for part in PARTS for kind in ("", ".grpc")]
        command = [WEED, "-logtostderr", "server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.peers=none",
                   "-master.volumeSizeLimitMB=256", "-volume.max=32", "-volume.minFreeSpace=0", "-filer.localSocket=filer.sock",
                   "-s3", "-s3.config=s3.json", "-s3.port.iceberg=0", "-s3.localSocket=s3.sock",
                   *(f"{name}={port}" for port, name in enumerate(ports, self.port))]
        with open(directory / "weed.log", "wb") as output:
            self.process = subprocess.Popen(command, cwd=directory, env={"HOME": str(directory)}, stdout=output, stderr=output)
        try:
            wait_until(lambda: self.put(""), TIMEOUT_S)
            wait_until(lambda: self.put("/ready", "yes"), TIMEOUT_S)
        except BaseException:
            self.stop()
            raise

    def put(self, path, text=""):
        """`path` may contain one of curl's ranges, such as [1-9]."""
        command = ["curl", "-q", "-sf", "--fail-early", "--noproxy", "*", "--aws-sigv4", "aws:amz:us-east-1:s3", "--user", f"{self.key}:{self.secret}",
                   "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD", "-H", "Content-Type: text/plain", "-X", "PUT", "--data-binary", text, "--parallel",
                   f"http://127.0.0.1:{self.port}/{BUCKET}{path}"]
        return subprocess.run(command, capture_output=True).returncode == 0

    def environment(self, port=None):
        return {"AWS_ENDPOINT_URL": f"http://127.0.0.1:{port or self.port}", "AWS_ACCESS_KEY_ID": self.key, "AWS_SECRET_ACCESS_KEY": self.secret}

    def stop(self):
        self.process.kill()
        self.process.wait()
        # SeaweedFS has no option for the place of these sockets.
        for index, part in enumerate(PARTS):
            pathlib.Path(f"/tmp/seaweedfs-{part}-grpc-{self.port + 2 * index + 1}.sock").unlink(missing_ok=True)


class FaultyProxy(http.server.ThreadingHTTPServer):
    """`plan` maps a method and a part of the URL to the faults for the next such requests. `seen` has each request's method and URL."""

    def __init__(self, target_port):
        super().__init__(("127.0.0.1", 0), FaultyHandler)
        self.target_port = target_port
        self.plan = collections.defaultdict(list)
        self.seen = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def next_fault(self, method, url):
        self.seen.append((method, url))
        return next((faults.pop(0) for (wanted, part), faults in list(self.plan.items()) if faults and wanted == method and part in url), None)

    def is_done(self):
        return not any(self.plan.values())


class FaultyHandler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: FaultyProxy

    def forward(self):
        self.close_connection = True
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        fault = self.server.next_fault(self.command, self.path)
        if isinstance(fault, int):
            self.respond(fault, b"<Error><Code>Planted</Code></Error>")
            return
        if fault == "no conditional writes":
            self.respond(400, b"<Error><Code>NotImplemented</Code></Error>")
            return
        if fault == "silence":
            self.rfile.read(1)  # until the client gives up
            return
        sent = {"cut upload": body[:len(body) // 2], "garbled upload": body[::-1]}.get(fault, body)
        target = http.client.HTTPConnection("127.0.0.1", self.server.target_port, timeout=TIMEOUT_S)
        try:
            target.request(self.command, self.path, sent, dict(self.headers))
            if fault == "cut upload":
                return
            response = target.getresponse()
            content = response.read()
        finally:
            target.close()
        half = content[:len(content) // 2]
        if fault == "cut download":
            self.respond(response.status, half, len(content))
        elif fault == "invalid XML":
            self.respond(response.status, half)
        elif fault == "stored but denied":
            self.respond(403, b"")
        elif fault != "lost response":
            self.respond(response.status, content)

    do_GET = do_PUT = do_DELETE = forward

    def respond(self, status, content, length=None):
        self.wfile.write(f"HTTP/1.1 {status} -\r\nConnection: close\r\nContent-Length: {length or len(content)}\r\n\r\n".encode() + content)
