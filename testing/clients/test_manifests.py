"""The manifests in deploy/containers work under the documented rules of Kubernetes and Docker."""

import os

import pytest
import yaml
from local_processes import ROOT
from service_host import AS_USER, GROUP, ServiceHost, needs_root, run

EXAMPLE = ROOT / "deploy/containers"
PODS = {item["metadata"]["name"]: item["spec"]["template"]["spec"]
        for item in yaml.safe_load_all((EXAMPLE / "kubernetes.yml").read_text()) if item["kind"] == "StatefulSet"}


def mount(volume, pod):
    """Applies fsGroup as the kubelet does before it starts a pod."""
    root = volume.stat()
    if pod["securityContext"].get("fsGroupChangePolicy") == "OnRootMismatch" and root.st_gid == GROUP and root.st_mode & 0o2770 == 0o2770:
        return
    for path in (volume, *volume.rglob("*")):
        os.chown(path, -1, GROUP)
        path.chmod(path.stat().st_mode | (0o2770 if path.is_dir() else 0o660))


@needs_root
def test_the_auth_service_starts_again_on_its_volume():
    pod = PODS["lockstep-auth"]
    with ServiceHost() as host:
        volume, secret = host.directory / "volume", host.directory / "feed.secret"
        volume.mkdir()
        secret.write_bytes(os.urandom(32))
        os.chown(secret, 0, GROUP)
        secret.chmod(pod["volumes"][0]["secret"]["defaultMode"] | 0o440)

        def here(words):
            return [word.replace("/var/lib/lockstep", str(volume)).replace("/run/lockstep", str(host.directory)).replace(":8070", host.address)
                    for word in words]

        def run_pod(init_containers):
            mount(volume, pod)
            for container in init_containers:
                run(*AS_USER, *here(container["command"]))
            (auth,) = pod["containers"]
            assert host.serve(*here(auth["args"]), path=auth["readinessProbe"]["httpGet"]["path"]).stop() == 0

        run_pod(pod["initContainers"])
        run_pod([])  # the policy alone is enough
        volume.chmod(0o755)
        with pytest.raises(AssertionError, match="readable by its owner only"):
            run_pod([])
        run_pod(pod["initContainers"])


@pytest.mark.parametrize("name", PODS)
def test_the_kubelet_leaves_a_working_pod_alone(name):
    assert PODS[name]["securityContext"]["fsGroupChangePolicy"] == "OnRootMismatch"
    for container in PODS[name]["containers"]:
        assert "memory" in container["resources"]["requests"]
        for probe in ("startupProbe", "livenessProbe"):
            assert "httpGet" not in container.get(probe, {}), "/healthz depends on other pods, and a failed probe kills the container"


def test_compose_starts_every_service_after_a_reboot():
    services = yaml.safe_load((EXAMPLE / "compose.yml").read_text())["services"]
    assert [name for name, service in services.items() if service.get("restart") != "unless-stopped"] == ["secret"]
