"""Runs Prometheus and Alertmanager with the configuration in deploy/; only addresses and durations differ."""

import http.server
import json
import os
import re
import threading
import urllib.parse

from local_processes import ROOT, Process, fetch, fetch_json, free_ports, wait_until

# A test cannot wait out the real rules' durations or write that much log. `promtool test rules` checks the unmodified rules.
WINDOW = "60s"
DELAY = "1s"


def alertmanager_command():
    """Debian's build reads its templates from /usr/share, so a copy that ./dev has only unpacked needs its own view of that directory."""
    unpacked = ROOT / "build/programs/root/usr/share"
    if os.path.exists("/usr/share/prometheus/alertmanager") or not (unpacked / "prometheus/alertmanager").exists():
        return ["prometheus-alertmanager"]
    return ["unshare", "--map-root-user", "--mount", "sh", "-c", 'mount --bind "$0" /usr/share && exec prometheus-alertmanager "$@"', unpacked]


def shortened(rules):
    """Returns the rules with every range and delay shortened, and with the node and engine lag thresholds lowered to 1 MiB."""
    rules = re.sub(r"\[\d+[smhd]\]", f"[{WINDOW}]", rules)
    rules = rules.replace("lockstep_uptime_seconds > 3600", f"lockstep_uptime_seconds > {WINDOW[:-1]}")
    rules = re.sub("> (67108864|8388608)", "> 1048576", rules)
    return re.sub(r"^( +for:) \w+$", rf"\1 {DELAY}", rules, flags=re.MULTILINE)


def replaced(text, changes):
    for old, new in changes.items():
        assert text.count(old) == 1, f"deploy/prometheus.yml must contain {old} exactly once"
        text = text.replace(old, new)
    return text


class Receiver:
    """Receives Alertmanager's notifications. `is_ours` decides from an alert's labels whether it belongs to the test."""

    def __init__(self, is_ours):
        self.notifications = []  # (status, labels)
        notifications = self.notifications

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                message = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                notifications.extend((alert["status"], alert["labels"]) for alert in message["alerts"] if is_ours(alert["labels"]))
                self.send_response(200)
                self.end_headers()

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.address = f"127.0.0.1:{self.server.server_address[1]}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def close(self):
        self.server.shutdown()
        self.server.server_close()


class Monitoring:
    """`clusters` maps a name to its nodes' addresses. `secure` names the clusters that use TLS, with certificates issued by `authority`."""

    def __init__(self, directory, clusters, services=(), machines=(), secure=(), authority=None):
        self.directory = str(directory)
        self.receiver = Receiver(self.is_ours)
        self.targets = [*(address for addresses in clusters.values() for address in addresses), *services, *machines]
        port = free_ports(2)
        self.prometheus, self.alertmanager = f"127.0.0.1:{port}", f"127.0.0.1:{port + 1}"
        nodes = [{"targets": addresses, "labels": {"cluster": name, "__scheme__": "https" if name in secure else "http"}} for name, addresses in clusters.items()]
        (directory / "alerts.yml").write_text(shortened((ROOT / "deploy/alerts.yml").read_text()))
        (directory / "prometheus.yml").write_text(replaced((ROOT / "deploy/prometheus.yml").read_text(), {
            "evaluation_interval: 5s": "evaluation_interval: 1s",
            '["127.0.0.1:9093"]': json.dumps([self.alertmanager]),
            '- targets: ["127.0.0.1:8080"]\n        labels: {cluster: A}':
                "\n      ".join(f"- {json.dumps(entry)}" for entry in nodes),
            "targets: []": f"targets: {json.dumps(list(services))}",
            '["127.0.0.1:9100"]': json.dumps(list(machines))}))
        (directory / "alertmanager.yml").write_text(json.dumps({
            "route": {"receiver": "operator", "group_by": ["..."], "group_wait": "0s", "group_interval": "1s"},
            "receivers": [{"name": "operator", "webhook_configs": [{"url": f"http://{self.receiver.address}/"}]}]}))
        self.processes = [
            Process(directory / "alertmanager.log", *alertmanager_command(), "--config.file", directory / "alertmanager.yml",
                    "--storage.path", directory / "alertmanager", "--web.listen-address", self.alertmanager, "--cluster.listen-address="),
            Process(directory / "prometheus.log", "prometheus", "--config.file", directory / "prometheus.yml",
                    "--storage.tsdb.path", directory / "prometheus", "--web.listen-address", self.prometheus,
                    env={"SSL_CERT_FILE": str(authority)} if authority else None)]
        for address in (self.alertmanager, self.prometheus):
            wait_until(lambda address=address: fetch(f"http://{address}/-/ready"), self.tail)

    def stop(self):
        for process in self.processes:
            process.stop()
        self.receiver.close()

    def tail(self):
        return "\n".join(process.tail() for process in self.processes)

    def is_ours(self, labels):
        """Ignores the machine's other disks, which may also be full."""
        return labels.get("mountpoint", self.directory).startswith(self.directory)

    def has_seen_all(self):
        return {labels["instance"] for labels, _ in self.query("up")} >= set(self.targets)

    def firing(self, alert):
        return [labels for labels, _ in self.query(f'ALERTS{{alertname="{alert}",alertstate="firing"}}') if self.is_ours(labels)]

    def query(self, expression):
        """Returns [(labels, value)]. Raises AssertionError if Prometheus rejects the expression."""
        url = f"http://{self.prometheus}/api/v1/query?{urllib.parse.urlencode({'query': expression})}"
        response = wait_until(lambda: fetch_json(url), f"Prometheus responds to the query {expression}", 60)
        return [(row["metric"], float(row["value"][1])) for row in response["data"]["result"]]

    def await_notification(self, status, alert, **labels):
        """Waits for a "firing" or "resolved" notification, removes it from the list, and returns its labels."""
        wanted = {"alertname": alert, **labels}

        def received():
            for at, (received_status, received_labels) in enumerate(self.receiver.notifications):
                if received_status == status and wanted.items() <= received_labels.items():
                    return at, received_labels
            return None

        at, received_labels = wait_until(received, lambda: f"{alert} {labels} is {status}; there were {sorted({(s, a['alertname']) for s, a in self.receiver.notifications})}")
        del self.receiver.notifications[at]
        return received_labels
