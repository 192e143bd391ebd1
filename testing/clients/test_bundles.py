"""The files that `lockstep cluster init` writes. testing/deploy/production_test.py installs them on hosts."""

import contextlib
import json
import re
import shutil
import subprocess
import tomllib

import pytest
import requests
import yaml
from exchange import LOCKSTEP, ROOT, issue_certificate, wait_until
from local_processes import free_ports
from test_upgrade import unpack

MEMBERS = ["a.example.com", "192.0.2.2", "2001:db8::3"]
STANDBY = "192.0.2.4"
HOSTS = [*MEMBERS, STANDBY]
THREE = "192.0.2.1 192.0.2.2 192.0.2.3"


def lockstep(directory, arguments, password="correct horse battery"):
    return subprocess.run([LOCKSTEP, *arguments.split()], cwd=directory, input=password, capture_output=True, text=True, timeout=120)


def files_in(directory):
    return {path.relative_to(directory): path.read_bytes() for path in directory.rglob("*") if path.is_file()}


def tool(name, *arguments, text=""):
    if not shutil.which(name):
        pytest.skip(f"{name} is not installed")
    return subprocess.run([name, *arguments], input=text, capture_output=True, text=True)


def tunnel_values(bundle, name):
    return re.findall(rf"^{name} = (.*)$", (bundle / "wireguard.conf").read_text(), re.MULTILINE)


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    directory = tmp_path_factory.mktemp("bundles")
    done = lockstep(directory, f"cluster init --operator olga --standby {STANDBY} A.example.com=10.0.0.1 192.0.2.2 [2001:db8:0::3]")
    assert done.returncode == 0, done.stderr
    return directory / "cluster"


@pytest.fixture
def cluster(original, tmp_path):
    return shutil.copytree(original, tmp_path / "cluster")


def test_each_private_key_is_in_one_file_that_only_its_owner_reads(cluster):
    files = files_in(cluster)
    secrets = [path.read_bytes() for path in (cluster / "ca.key", *(cluster / host / "key.pem" for host in HOSTS))]
    secrets += [tunnel_values(cluster / host, "PrivateKey")[0].encode() for host in HOSTS]
    secrets += [key["apiSecret"].encode() for key in json.loads((cluster / "keys.json").read_text()).values()]
    assert [sum(secret in content for content in files.values()) for secret in secrets] == [1] * 12
    for shared in ("feed.secret", "backup.key", "auth-master.key", "first-records.db"):
        assert len({(cluster / host / shared).read_bytes() for host in HOSTS}) == 1
    assert [path for path in (cluster, *cluster.rglob("*")) if path.stat().st_mode & 0o077] == []


def test_settings_and_tunnels_agree(cluster):
    settings = [tomllib.loads((cluster / host / "node.toml").read_text()) for host in HOSTS]
    assert [one["cluster"].pop("member") for one in settings] == [0, 1, 2, "standby"]
    services = [one["auth"].pop("service").split(",") for one in settings]
    assert all(host in listed[0] and sorted(listed) == sorted(own[0] for own in services) for host, listed in zip(HOSTS, services, strict=True))
    assert all(one == settings[0] for one in settings)
    addresses = [member["host"] for member in (*settings[0]["cluster"]["members"], settings[0]["standby"])]
    keys = [tool("wg", "pubkey", text=tunnel_values(cluster / host, "PrivateKey")[0]).stdout.strip() for host in HOSTS]
    for at, host in enumerate(HOSTS):
        assert tunnel_values(cluster / host, "Address") == [addresses[at] + "/28"]
        assert tunnel_values(cluster / host, "PublicKey") == keys[:at] + keys[at + 1:]
        assert tunnel_values(cluster / host, "AllowedIPs") == [address + "/32" for address in addresses[:at] + addresses[at + 1:]]
        assert f"LOCKSTEP_AUTH_HOME={':9110,'.join(addresses)}:9110\n" in (cluster / host / "auth-home.env").read_text()
        assert 1408 + 28 <= int(tunnel_values(cluster / host, "MTU")[0]) <= 1500 - 60
    assert tunnel_values(cluster / MEMBERS[1], "Endpoint") == ["10.0.0.1:9099", "[2001:db8::3]:9099", "192.0.2.4:9099"]
    # wg would refuse the whole file while that name is unknown.
    assert tunnel_values(cluster / STANDBY, "Endpoint") == ["192.0.2.2:9099", "[2001:db8::3]:9099"]
    assert tunnel_values(cluster / STANDBY, "#Named Endpoint") == ["a.example.com:9099"]
    assert [(cluster / host / "find-peers.sh").exists() for host in HOSTS] == [False, False, False, True]


def test_a_certificate_is_valid_for_its_own_host_also_after_renewal(cluster):
    def valid_names(host):
        return [name for name in (*HOSTS, "10.0.0.1")
                if tool("openssl", "verify", "-x509_strict", "-purpose", "sslserver", "-CAfile", cluster / "ca.pem",
                        "-verify_ip" if name[0].isdigit() else "-verify_hostname", name, cluster / host / "chain.pem").returncode == 0]

    expected = [[MEMBERS[0], "10.0.0.1"], *([host] for host in HOSTS[1:])]
    assert [valid_names(host) for host in HOSTS] == expected
    before = files_in(cluster)
    assert lockstep(cluster.parent, "cluster renew").returncode == 0
    assert [path.name for path, content in files_in(cluster).items() if content != before[path]] == ["chain.pem"] * 4
    assert [valid_names(host) for host in HOSTS] == expected


def test_another_authority_renews_nothing(cluster):
    shutil.copy(cluster / STANDBY / "key.pem", cluster / "ca.key")
    before = files_in(cluster)
    assert lockstep(cluster.parent, "cluster renew").returncode == 2
    assert files_in(cluster) == before


def test_prometheus_accepts_its_configuration(cluster):
    shutil.copy(ROOT / "deploy/alerts.yml", cluster)
    done = tool("promtool", "check", "config", cluster / "prometheus.yml")
    assert done.returncode == 0, done.stderr


def test_the_auth_store_has_the_operator_and_the_admin_key(cluster):
    store = cluster / MEMBERS[0]
    (store / "auth-master.key").rename(store / "master.key")
    (store / "first-records.db").rename(store / "auth.db")
    key = json.loads((cluster / "keys.json").read_text())["admin"]["apiKey"]
    assert re.search(f"{key} .*permissions=READ,ADMIN", lockstep(store, "auth --data . key list olga").stdout)


@pytest.mark.parametrize("release", [None, "a78fe3f"])
def test_install_reads_complete_bundles_of_both_formats(tmp_path, release):
    program = unpack(release, tmp_path) if release else LOCKSTEP
    subprocess.run([program, "cluster", "init", "--operator", "olga", *THREE.split()], cwd=tmp_path, input=b"correct horse battery", check=True)
    for host in THREE.split():
        # The settings are checked once the bundle is read, and before anything on this machine is touched.
        (tmp_path / "cluster" / host / "node.toml").write_text("[nonsense]\n")
        assert "nonsense" in lockstep(tmp_path, f"cluster install cluster/{host}").stderr
    (tmp_path / "cluster/192.0.2.1/auth-master.key").write_bytes(b"cut")
    assert "auth-master.key is damaged" in lockstep(tmp_path, "cluster install cluster/192.0.2.1").stderr


@pytest.mark.parametrize("release", [None, "a78fe3f"])
def test_a_directory_from_options_is_described_with_its_edits(tmp_path, release):
    program = unpack(release, tmp_path) if release else LOCKSTEP
    options = f"--name main --closed --jumbo-frames --standby {STANDBY} a.example.com=10.0.0.1 192.0.2.2 192.0.2.3"
    subprocess.run([program, "cluster", "init", "--operator", "olga", *options.split()], cwd=tmp_path, input=b"correct horse battery", check=True)
    for at, path in enumerate(tmp_path.glob("cluster/*/node.toml")):
        assert at == 0 or "other edits" in lockstep(tmp_path, "cluster describe").stderr
        path.write_text(path.read_text() + "[engine]\nmax_orders = 5000000\n")
    text = lockstep(tmp_path, "cluster describe").stdout
    cluster = {"name": "main", "members": ["a.example.com=10.0.0.1", "192.0.2.2", "192.0.2.3"], "standby": STANDBY, "settings": {"engine": {"max_orders": 5000000}}}
    lenient = {"strict": False, "encrypt_backups": False} if release else {}
    assert tomllib.loads(text) == {"tunnel_network": "198.19.0.0/28", "closed": True, "jumbo_frames": True, "clusters": [cluster], **lenient}

    (tmp_path / "layout.toml").write_text(text)
    assert lockstep(tmp_path, "cluster init --operator olga --file layout.toml --directory again").returncode == 0
    before, after = (tomllib.loads((tmp_path / name / STANDBY / "node.toml").read_text()) for name in ("cluster", "again"))
    assert before | {"auth": None} == after | {"auth": None}


def test_a_layout_as_word_saves_it_gives_each_host_only_its_own_secrets(tmp_path):
    text = (ROOT / "deploy/layout.toml").read_text().replace('"A"', "\u201cA\u201d").replace("edges", "Edges")
    (tmp_path / "layout.toml").write_text(text, "utf-16", newline="\r\n")
    assert lockstep(tmp_path, "cluster init --operator olga --file layout.toml").returncode == 0

    def holders(name):
        return sorted(int(path.parent.suffix[1:]) for path in tmp_path.glob(f"cluster/*/{name}"))

    assert [holders(name) for name in ("auth-master.key", "coordinator-key.env", "feeder-*.json", "edge-key.pem")] == [[1, 2, 3], [1, 2, 3], [7, 8, 9], [10]]
    assert holders("feed.secret") == holders("wireguard.conf") == list(range(1, 10))
    assert len({path.read_bytes() for path in tmp_path.glob("cluster/*/ca.pem")}) == 1

    before = files_in(tmp_path / "cluster")
    (tmp_path / "layout.toml").write_text(text.replace('"192.0.2.5", "192.0.2.6"', '"b2", "b3"'))
    done = lockstep(tmp_path, "cluster apply layout.toml --ssh false")
    assert (done.returncode, files_in(tmp_path / "cluster")) == (2, before) and "layout.toml:20: replacing 2 of 3" in done.stderr


def test_a_layout_sets_the_ports_of_every_node_and_service(tmp_path):
    (tmp_path / "layout.toml").write_text("allow_tls12 = true\nidle_timeout_seconds = 620\n" + (ROOT / "deploy/layout.toml").read_text())
    assert lockstep(tmp_path, "cluster init --operator olga --file layout.toml").returncode == 0
    nodes = [tomllib.loads(path.read_text()) for path in tmp_path.glob("cluster/*/node.toml")]
    assert [(node["tls"]["allow_tls12"], node["limits"]["idle_timeout_seconds"]) for node in nodes] == [(True, 620)] * 9
    units = [path.read_text() for path in tmp_path.glob("cluster/*/unit-*.conf")]
    assert [" --allow-tls12 --idle-timeout-seconds 620" in unit for unit in units if "--tls-cert" in unit] == [True] * 7


def test_generated_units_always_restart(cluster):
    units = [text for path in cluster.glob("*/unit-*.conf") if "\nRestart=" in (text := path.read_text())]
    assert len(units) == 5 and all("\nRestart=always\n" in unit and "\nStartLimitIntervalSec=0\n" in unit for unit in units)


@pytest.mark.parametrize("address", ['address = "api.example.com"', ""])
def test_prometheus_scrapes_an_edge_with_a_public_certificate(tmp_path, address):
    if not shutil.which("prometheus"):
        pytest.skip("prometheus is not installed")
    root = issue_certificate(tmp_path / "root", 100)
    own = issue_certificate(tmp_path / "own", 90, root, "DNS:*.example.com")
    (tmp_path / "layout.toml").write_text(f'{address}\nedge_certificate = "{own}.pem"\nedge_key = "{own}.key"\n' + (ROOT / "deploy/layout.toml").read_text())
    assert lockstep(tmp_path, "cluster init --operator olga --file layout.toml").returncode == 0
    port = free_ports(3)
    edge, prometheus, coordinator = (f"127.0.0.1:{port + offset}" for offset in range(3))
    (job,) = (job for job in yaml.safe_load((tmp_path / "cluster/prometheus.yml").read_text())["scrape_configs"] if "192.0.2.10:8000" in str(job))
    job |= {"static_configs": [{"targets": [edge]}], "scrape_interval": "1s"}
    (tmp_path / "edge.yml").write_text(json.dumps({"scrape_configs": [job]}))

    def is_scraped():
        with contextlib.suppress(requests.RequestException):
            query = {"query": 'lockstep_web_tls_certificate_expires_seconds{job=~"lockstep.*"} > time()'}
            return requests.get(f"http://{prometheus}/api/v1/query", query, timeout=60).json()["data"]["result"]

    with contextlib.ExitStack() as stack:
        for command in ([LOCKSTEP, "edge", "--coordinator", coordinator, "--listen", edge, "--tls-cert", f"{own}.pem", "--tls-key", f"{own}.key"],
                        ["env", f"SSL_CERT_FILE={root}.pem", "prometheus", "--config.file=edge.yml", f"--web.listen-address={prometheus}",
                         "--storage.tsdb.path=metrics"]):
            stack.callback(stack.enter_context(subprocess.Popen(command, cwd=tmp_path)).kill)
        wait_until(is_scraped)


def test_five_hosts_with_options(tmp_path):
    options = "--closed --jumbo-frames --tunnel-network 10.9.8.16/28 --directory five/"
    assert lockstep(tmp_path, f"cluster init --operator olga {options} a,b,c,d,e").returncode == 0
    assert [tunnel_values(tmp_path / "five/e", name) for name in ("Address", "MTU")] == [["10.9.8.21/28"], ["8240"]]
    assert "--closed" in (tmp_path / "five/a/unit-auth.conf").read_text()


def test_members_and_standby_name_the_offsite_store(tmp_path):
    assert lockstep(tmp_path, "cluster init --operator olga --standby d --offsite-store s3://backups/main a b c").returncode == 0
    for host in "abcd":
        section = (tmp_path / "cluster" / host / "node.toml").read_text().split("\n[cluster]\n")[1].split("\n[")[0]
        assert 'offsite_store = "s3://backups/main"' in section


def test_an_existing_directory_is_kept(cluster):
    before = files_in(cluster.parent)
    assert lockstep(cluster.parent, f"cluster init --operator olga {THREE}").returncode == 2
    assert files_in(cluster.parent) == before


@pytest.mark.parametrize("arguments", [
    "a b", "a b c d", "a b A", "a=x b=x c", "a b c --standby a", "a b ../c", 'a b c"', "a b c:8080", "a b c=", "a b 127.0.0.1", "a b ::1", "a b 10.0.0.256",
    "a b 198.19.0.3", "a b c --tunnel-network 10.0.0.0/8", "a b c --tunnel-network 10.0.0.1/28", 'a b c --name "',
    "a b c --offsite-store backups", 'a b c --offsite-store /a"'])
def test_bad_hosts_and_options_write_nothing(tmp_path, arguments):
    done = lockstep(tmp_path, f"cluster init --operator olga {arguments}")
    assert (done.returncode, list(tmp_path.iterdir())) == (2, []), done.stderr


@pytest.mark.parametrize(("name", "password"), [("olga", ""), ("olga", "short"), ("/", "correct horse battery")])
def test_a_bad_operator_writes_nothing(tmp_path, name, password):
    done = lockstep(tmp_path, f"cluster init --operator {name} {THREE}", password)
    assert (done.returncode, list(tmp_path.iterdir())) == (2, []), done.stderr


@pytest.mark.parametrize(("terms", "reason"), [
    ("BTC BTC", "different"), ("btc USDT", "capitals"), ("BTC USDT --taker-fee 0.1%", "fraction"), ("BTC USDT --maker-fee=-0.001", "rebate"),
    ("BTC USDT --min-notional x", "amount")])
def test_bad_terms_are_rejected_before_any_request(tmp_path, terms, reason):
    done = lockstep(tmp_path, f"cluster open-market {terms} --price-scale 2 --quantity-scale 5")
    assert done.returncode == 2 and reason in done.stderr
