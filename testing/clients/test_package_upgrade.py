"""Runs the Debian package's upgrade scripts on the shipped settings, in a temporary root. testing/deploy has the tests with dpkg."""

import re
import subprocess
import tomllib
from pathlib import Path

import pytest

DEPLOY = Path(__file__).parents[2] / "deploy"
SECTIONS = ("operators", "customers", "timelines")
SETTINGS = {"separate_duties": "operators", "second_operator_above": "operators", "trade_moves_funds": "customers",
          "free_commands_per_day": "customers", "max_position_per_cluster": "customers"}


def run_script(root: Path, name: str, action: str) -> None:
    script = re.sub(r"(?<= )/(?=etc/|run/|lib/|usr/)", f"{root}/", (DEPLOY / f"debian/lockstep.{name}").read_text())
    subprocess.run(["sh", "-c", "adduser() { :; }\n" + script, name, action, "0.3.0"], check=True)


@pytest.mark.parametrize("name", ["exchange.toml", "node.toml"])
@pytest.mark.parametrize("missing", [(), tuple(SETTINGS), ("customers", *(key for key in SETTINGS if SETTINGS[key] == "customers")), (*SECTIONS, *SETTINGS)])
def test_upgrades_leave_off_the_sections_and_settings_that_the_installation_lacked(tmp_path: Path, name: str, missing: tuple[str, ...]) -> None:
    shipped, settings = (DEPLOY / name).read_text(), tmp_path / "etc/lockstep" / name
    expected = tomllib.loads(shipped)
    for lacked in reversed(missing):
        del (expected[SETTINGS[lacked]] if lacked in SETTINGS else expected)[lacked]
    settings.parent.mkdir(parents=True)
    settings.write_text("".join(f"[{section}]\n" for section in SECTIONS if section not in missing) + "".join(f"{key} = 1\n" for key in SETTINGS if key not in missing))
    for _ in range(2):
        run_script(tmp_path, "preinst", "upgrade")
        settings.write_text(shipped)  # as dpkg does with a file that nobody has edited
        run_script(tmp_path, "postinst", "configure")
        assert tomllib.loads(settings.read_text()) == expected
        assert list(settings.parent.iterdir()) == [settings]
