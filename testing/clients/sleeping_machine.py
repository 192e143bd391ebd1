"""A clock that skips ahead, so that a test need not wait an hour for a funding settlement."""

import mmap
import os
import struct
import subprocess
import time

from exchange import ROOT

HOUR_S = 3_600
# Seconds into the exchange's hour. Real time keeps passing too, so clients on a busy machine get minutes to connect.
BEFORE_FUNDING, AFTER_FUNDING = HOUR_S - 300, HOUR_S + 10


class SleepingMachine:
    """Controls the clock in testing/support/machine_clock.c. The clock starts 10 minutes past the hour."""

    def __init__(self, directory):
        library, times = directory / "machine_clock.so", directory / "times"
        subprocess.run(["cc", "-shared", "-fPIC", "-O2", "-o", library, ROOT / "testing/support/machine_clock.c"], check=True)
        self.set_s = 600 - int(time.time()) % HOUR_S
        self.slept_s = 0
        self.hour_start_s = (int(time.time()) + self.set_s) // HOUR_S * HOUR_S
        times.write_bytes(struct.pack("qq", self.set_s * 10**9, 0))
        with times.open("r+b") as file:
            self.times = memoryview(mmap.mmap(file.fileno(), 0)).cast("q")
        self.environment = os.environ | {"LD_PRELOAD": str(library), "LOCKSTEP_TEST_CLOCK": str(times)}

    def sleep(self, seconds):
        self.slept_s += seconds
        self.times[1] = self.slept_s * 10**9

    def step(self, seconds):
        """Sets the wall clock, and leaves the other clocks alone."""
        self.set_s += seconds
        self.times[0] = self.set_s * 10**9

    def second_of_hour(self):
        return time.time() + self.set_s + self.slept_s - self.hour_start_s

    def ahead_ms(self):
        return (self.set_s + self.slept_s) * 1000
