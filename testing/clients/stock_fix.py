"""Runs unmodified QuickFIX and QuickFIX/J (quickfix/README.md) with the configuration that docs/trade/fix.md prints."""

import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import threading
import time
from collections import defaultdict

import pytest
from exchange import ROOT
from fix_client import TIMEOUT_S, Message, frame, pairs_of, unique_name

MANUAL = ROOT / "docs/trade/fix.md"
OUR_DICTIONARY = ROOT / "schema/fix/lockstep-fix44.xml"
STOCK_DICTIONARY = ROOT / os.environ.get("LOCKSTEP_SHARED_DIR", "../shared") / "data/fix/FIX44.xml"
BUILT = ROOT / "build/clients"
COMMANDS = {
    "quickfix": [BUILT / "quickfix/quickfix_client"],
    "quickfixj": ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{BUILT}/quickfixj:{BUILT}/quickfixj/dependency/*", "QuickFixJClient"],
}
GO_COMMAND = {"quickfixgo": [BUILT / "quickfixgo/client"]}
NEEDS = {"quickfixgo": "Go", "quickfix": "Debian's libquickfix-dev and system compiler", "quickfixj": "Maven"}
ORDERS, DROP_COPY, PRICES = "ORDERS", "DROPCOPY", "PRICES"  # the manual's sessions
SESSION_MESSAGES = ("0", "1", "2", "4", "5", "A")
DAY_S = 86_400


def need(engine):
    if not (BUILT / engine / "installed").exists():
        pytest.skip(f"{engine} is not installed: it needs {NEEDS[engine]}")


def printed(language, containing):
    """Returns the manual's code block that contains the text."""
    [block] = [block for block in re.findall(rf"^```{language}\n(.*?)^```", MANUAL.read_text(), re.DOTALL | re.MULTILINE) if containing in block]
    return block


def avoid_weekly_reset():
    """QuickFIX resets its sequence numbers when Sunday begins, which must not happen during a test."""
    left_s = (3 * DAY_S - time.time()) % (7 * DAY_S)  # the epoch was a Thursday
    if left_s < 300:
        time.sleep(left_s + 1)


class StockClient:
    """`sessions` maps the manual's sessions to their lists of addresses. `settings` adds lines to [DEFAULT].
    Only addresses and CompIDs differ from the manual. `messages[session]` has the application messages that the engine has delivered."""

    def __init__(self, engine, keys, sessions, target="LOCKSTEP", settings="", dictionary=None):
        need(engine)
        avoid_weekly_reset()
        self.engine, self.keys, self.sessions, self.target = engine, keys, sessions, target
        self.suffix = f"-{unique_name()}"
        self.directory = tempfile.TemporaryDirectory(prefix="lockstep-stock-fix-")
        self.home = pathlib.Path(self.directory.name)
        self.messages, self.read = defaultdict(list), defaultdict(int)
        self.logged_on, self.rejects = set(), []
        self.logons = 0
        self.changed = threading.Condition()
        # QuickFIX/J has a FIX44.xml in its jar, but the others have none.
        if dictionary or engine != "quickfixj":
            shutil.copy(dictionary or (STOCK_DICTIONARY if STOCK_DICTIONARY.exists() else OUR_DICTIONARY), self.home / "FIX44.xml")
        (self.home / "client.cfg").write_text(self._configuration(settings))

    def _configuration(self, settings):
        defaults, *sections = printed("ini", "[DEFAULT]").split("[SESSION]")
        if "StartTime" in settings:
            defaults = re.sub(r"(NonStopSession|(Start|End)(Day|Time))=.*\n", "", defaults)
        text = defaults.replace("TargetCompID=LOCKSTEP", f"TargetCompID={self.target}") + settings + "\n"
        for session, addresses in self.sessions.items():
            [section] = [section for section in sections if f"SenderCompID={session}\n" in section]
            text += "[SESSION]" + re.sub(r"SocketConnectPort=.*\n", "", section.replace(session, session + self.suffix))
            for index, address in enumerate(addresses):
                host, port = address.split(":")
                text += f"SocketConnectHost{index or ''}={host}\nSocketConnectPort{index or ''}={port}\n"
        return text

    def __enter__(self):
        try:
            self.start()
        except BaseException as error:
            self.__exit__(error)
            raise
        return self

    def __exit__(self, error, *_):
        self.kill()
        if error or self.rejects:
            for path in sorted(self.home.rglob("*.log")):
                print(self.engine, path.name, *path.read_text(errors="replace").replace("\x01", "|").splitlines()[-20:], sep="\n")
        self.directory.cleanup()
        assert error or not self.rejects

    def start(self):
        """Waits until all sessions have logged on. They continue the sequence numbers of an earlier run."""
        environment = os.environ | {"LOCKSTEP_API_KEY": self.keys["apiKey"], "LOCKSTEP_API_SECRET": self.keys["apiSecret"]}
        with open(self.home / "errors.log", "ab") as errors:
            self.process = subprocess.Popen([*(COMMANDS | GO_COMMAND)[self.engine], "client.cfg"], cwd=self.home, env=environment,
                                            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors)
        self.reader = threading.Thread(target=self._read, daemon=True)
        self.reader.start()
        self.wait(lambda: self.logged_on == set(self.sessions))

    def log_out(self):
        self.process.stdin.close()
        assert self.process.wait(TIMEOUT_S) == 0
        self.kill()

    def kill(self):
        self.process.kill()
        self.process.wait()
        self.reader.join()
        self.logged_on.clear()

    def _read(self):
        for line in self.process.stdout:
            if line.endswith(b"\n"):
                word, _, rest = line[:-1].partition(b" ")
                with self.changed:
                    self._record(word, rest)
                    self.changed.notify_all()

    def _record(self, word, rest):
        if word in (b"logon", b"logout"):
            self.logons += word == b"logon"
            (self.logged_on.add if word == b"logon" else self.logged_on.discard)(rest.decode().removesuffix(self.suffix))
        elif word in (b"sent", b"received"):
            message = Message(rest)
            if message.type == "3":
                self.rejects.append(message)
            elif message.type not in SESSION_MESSAGES:
                self.messages[message[56].removesuffix(self.suffix)].append(message)

    def wait(self, condition, seconds=TIMEOUT_S):
        """Fails at once if either side has sent a Reject."""
        deadline = time.monotonic() + seconds
        with self.changed:
            while not condition():
                assert not self.rejects, self.rejects[0]
                assert self.process.poll() is None, f"{self.engine} has exited"
                assert time.monotonic() < deadline, f"timed out waiting for {self.engine}"
                self.changed.wait(0.1)

    def send(self, message_type, fields, session=ORDERS):
        self.process.stdin.write(frame([(35, message_type), (49, session + self.suffix), (56, self.target), *pairs_of(fields)]) + b"\n")
        self.process.stdin.flush()

    def next(self, session=ORDERS):
        self.wait(lambda: len(self.messages[session]) > self.read[session])
        self.read[session] += 1
        return self.messages[session][self.read[session] - 1]

    def expect(self, message_type, fields=None, session=ORDERS):
        return self.next(session).check(message_type, fields)

    def sync(self, session=ORDERS):
        """Requests the status of an unknown order, and returns the unread messages that precede the response."""
        token = unique_name()
        self.send("H", {11: token, 55: "BTCUSDT", 54: 1}, session)
        messages = []
        while (message := self.next(session)).get(11, message.get(379)) != token:
            messages.append(message)
        return messages
