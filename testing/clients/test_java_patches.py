"""A node never runs without its patches to Aeron, and tells a newer Java to allow them."""

import os
import pathlib
import shutil
import zipfile

import pytest
from local_processes import LOCKSTEP
from service_host import ServiceHost, run

# Every Java refuses to write a record's field, as a future one will refuse any final field.
PROBE = """
package lockstep.aeron;

final class Probe {
  record Frozen(long interval) {}

  static final class Open {
    private final long interval = Long.parseLong("7");
  }

  public static void main(String[] arguments) throws Exception {
    Open open = new Open();
    switch (arguments[0]) {
      case "allowed" -> System.out.println("holds " + Internals.patchedLong(open, "interval").getLong(open));
      case "refused" -> Internals.patchedLong(new Frozen(7), "interval");
      case "final" -> Internals.mutable(Open.class, "interval", long.class);
      default -> {
        Class.forName("lockstep.aeron.Contexts");
        System.out.println("cached for " + java.security.Security.getProperty("networkaddress.cache.ttl") + " s");
      }
    }
  }
}
"""


@pytest.fixture(scope="module")
def probe(tmp_path_factory):
    directory = tmp_path_factory.mktemp("probe")
    (directory / "Probe.java").write_text(PROBE)
    classes = f"{directory}:{pathlib.Path(LOCKSTEP).parent}/*"
    run("javac", "--release", 17, "-cp", classes, "-d", directory, directory / "Probe.java")
    return ["java", "-cp", classes, "lockstep.aeron.Probe"]


def test_a_patch_is_tried_before_it_is_needed(probe):
    assert "holds 7" in run(*probe, "allowed")
    assert "Frozen.interval failed on Java" in run(*probe, "refused", code=1)
    assert "not a mutable long" in run(*probe, "final", code=1)


def test_java_soon_forgets_the_address_of_a_replaced_pod(probe):
    assert "cached for 2 s" in run(*probe, "names")


@pytest.mark.parametrize("owner, field", [("ConsensusAdapter", "fragmentAssembler"), ("ConsensusModuleAgent", "slowTickDeadlineNs")])
def test_a_node_exits_if_a_patch_fails(owner, field):
    with ServiceHost() as host:
        # Our jar comes first on the class path, so its copy of the class replaces Aeron's.
        name = f"io/aeron/cluster/{owner}.class"
        with zipfile.ZipFile(host.directory / "aeron-all.jar") as aeron, zipfile.ZipFile(host.directory / "lockstep-aeron.jar", "a") as ours:
            ours.writestr(name, aeron.read(name).replace(field.encode(), field.upper().encode()))
        output = host.lockstep("node", "--dev", "--config", host.settings, code=1)
        assert f"{owner}.{field}" in output and "ready http" not in output


def test_an_untested_java_gets_a_warning_and_the_option_for_final_fields():
    if "--enable-final-field-mutation" in run("java", "--help"):
        pytest.skip("the test needs a Java that rejects the option")
    with ServiceHost() as host:
        home = host.directory / "java"
        home.mkdir()
        (home / "release").write_text('JAVA_VERSION="99"\n')
        (home / "lib").symlink_to(pathlib.Path(shutil.which("java")).resolve().parents[1] / "lib")
        output = host.lockstep("node", "--config", host.settings, env=dict(os.environ, JAVA_HOME=str(home)), code=1)
        assert "is Java 99, which is untested" in output and "Unrecognized option: --enable-final-field-mutation=ALL-UNNAMED" in output
