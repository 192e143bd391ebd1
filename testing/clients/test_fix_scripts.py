"""QuickFIX's session scripts for FIX 4.4, against durable sessions.

LOCKSTEP_FIX_REAL_TIME=1 keeps each script's HeartBtInt, and adds the scripts that wait for heartbeats. That needs a machine that never stalls for 1 s."""

import os

import pytest
from exchange import ROOT
from fix_exchange import FixExchange
from fix_scripts import ScriptPlayer

SCRIPTS = ROOT / os.environ.get("LOCKSTEP_SHARED_DIR", "../shared") / "data/fix/fix44"
IS_REAL_TIME = os.environ.get("LOCKSTEP_FIX_REAL_TIME") == "1"
# The exchange does not echo a SecurityDefinition, and does not route for third parties.
UNSUPPORTED = {"21_RepeatingGroupSpecifierWithValueOfZero", "ReverseRoute", "ReverseRouteWithEmptyRoutingTags"}
NAMES = sorted({path.stem for path in SCRIPTS.glob("*.def")} - UNSUPPORTED - (set() if IS_REAL_TIME else {"4a_NoDataSentDuringHeartBtInt", "6_SendTestRequest"}))

pytestmark = pytest.mark.skipif(not NAMES, reason="the session scripts are not next to the checkout: ../shared/data/fix")


@pytest.fixture(scope="module")
def acceptor():
    with FixExchange("--auth") as exchange:
        yield exchange


def play(acceptor, name, change=("", "")):
    script = (SCRIPTS / f"{name}.def").read_text("latin-1").replace(*change)
    ScriptPlayer(acceptor, acceptor.new_account({}), None if IS_REAL_TIME else 60).play(script)


@pytest.mark.parametrize("name", NAMES)
def test_script(acceptor, name):
    play(acceptor, name)


@pytest.mark.parametrize("change", [("373=2", "373=3"), ("\nE8=FIX.4.4\x019=51\x0135=5", "\n#")], ids=["wrong value", "extra message"])
def test_the_player_notices_a_difference(acceptor, change):
    with pytest.raises(AssertionError):
        play(acceptor, "14c_TagNotDefinedForMsgType", change)
