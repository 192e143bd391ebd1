"""The runner must never report a failed run as passed. `./dev check planted` runs these tests."""

import pathlib
import re
import subprocess
import tempfile
import time
import unittest
from fnmatch import fnmatchcase

from jobs import Job, Lane, join_shared_suites, pytest_arguments, script_files, script_jobs
from main import ROOT, time_left
from results import Results, results_of
from scheduler import Scheduler
from selection import executable_of, select, tests_in
from tiers import SCRIPTS, SUITES, Tier, suite_of


def tests_of(suite):
    """The tests of an executable or a pytest file."""
    if suite.endswith(".py"):
        return re.findall(r"^(?:async )?def (test_\w+)", (ROOT / "testing/clients" / suite).read_text(), re.MULTILINE)
    sources = [*ROOT.glob("src/**/*_test.cc"), *ROOT.glob("testing/*/*_test.cc")]
    return [test for source in sources if executable_of(ROOT, source) == suite for test in tests_in(source)]


class Verdicts(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_job(self, script, report=None, program="sh"):
        job = Job("suite", "A.B", [program, "-c", script], self.folder, Lane.PROCESS, report=report and self.folder / report)
        [run] = filter(None, Scheduler([job], self.folder).runs())
        return results_of(run)

    def test_a_test_passes_only_if_it_reports_success_and_exits_with_zero(self):
        self.assertEqual(self.run_job("echo '[  PASSED  ] 1 test.'"), Results(passed=1))
        for script in ("echo '[  PASSED  ] 1 test.'; exit 1", "echo '[  PASSED  ] 0 tests.'", "true", "kill -ABRT $$"):
            self.assertEqual(self.run_job(script), Results(failed=["A.B"]), script)
        self.assertEqual(self.run_job("", program="/nowhere/program"), Results(failed=["A.B"]))

    def test_a_skipped_test_is_listed_with_its_reason(self):
        results = self.run_job(r"printf 'a.cc:7: Skipped\nneeds root\n[  SKIPPED ] A.B\n[  PASSED  ] 0 tests.\n'")
        self.assertEqual((results.count(), results.skip_report()), ("0 passed, 0 failed, 1 skipped", ["1 skipped: needs root", "   A.B"]))

    def test_every_test_in_a_file_is_counted(self):
        cases = '<testcase name="a"/><testcase name="b"><failure/></testcase><testcase name="c"><skipped message="why"/></testcase>'
        self.assertEqual(self.run_job(f"echo '<s>{cases}</s>' >r.xml; exit 1", "r.xml"), Results(1, ["A.B: b"], [("A.B: c", "why")]))
        self.assertEqual(self.run_job("echo '<s><testcase/></s>' >r.xml; exit 1", "r.xml"), Results(1, ["A.B"]))
        self.assertEqual(self.run_job("true", "missing.xml"), Results(failed=["A.B"]))

    def test_a_running_job_counts_as_progress(self):
        job = Job("suite", "A.B", ["sh", "-c", "until [ -e seen ]; do sleep 0.01; done"], self.folder, Lane.PROCESS)
        scheduler = Scheduler([job], self.folder)
        for _ in scheduler.runs():
            if [running for running, seconds in scheduler.running() if seconds > 0] == [job]:
                (self.folder / "seen").touch()
        self.assertTrue((self.folder / "seen").exists())
        self.assertEqual(scheduler.running(), [])

    def test_servers_are_killed_when_their_test_exits(self):
        self.run_job("sleep 600 & echo $! >pid")
        state = pathlib.Path("/proc", (self.folder / "pid").read_text().strip(), "stat")
        deadline = time.monotonic() + 60
        while True:
            try:
                if " Z " in state.read_text():
                    return
            except OSError:
                return
            self.assertLess(time.monotonic(), deadline)


class Progress(unittest.TestCase):
    def test_the_time_left_is_never_zero_or_negative(self):
        self.assertEqual([time_left(seconds) for seconds in (-1e-13, 0, 0.4, 1, 75)],
                         ["waiting for the last tests"] * 3 + ["about 1 s left", "about 1 min 15 s left"])

    def test_a_build_shows_no_time_left_below_ten_seconds(self):
        # Each line seems to arrive 20 s after the one before.
        script = """source tools/dev/lib/common.sh; read() { SECONDS=$((SECONDS + 20)); builtin read "$@"; }; progress runner-test"""
        shown = subprocess.run(["bash", "-c", script], cwd=ROOT, input="[1/1000]\n[999/1000]\n[1000/1000]\n", capture_output=True, text=True, check=True)
        self.assertEqual(shown.stdout.splitlines()[1:], ["    99 %, about 10 s left"])


class Scripts(unittest.TestCase):
    def test_each_file_runs_once_for_any_core_count(self):
        files = script_files(ROOT)
        for width in (1, 4, 64):
            jobs = script_jobs(ROOT, files, ROOT / "build", dict.fromkeys(Lane, width))
            run = [pathlib.Path(word).name for job in jobs for word in job.command if word.endswith((".py", ".mjs", ".ts"))]
            self.assertCountEqual(run, [file.name for file in files])


class Tiers(unittest.TestCase):
    def test_every_test_is_in_exactly_one_tier(self):
        everything, quick, rest, soak = (select(ROOT, [name]) for name in ("all", "quick", "rest", "soak"))
        self.assertEqual((quick.scripts, {*rest.scripts, *soak.scripts}), ([], set(everything.scripts)))
        for source in [*ROOT.glob("src/**/*_test.cc"), *ROOT.glob("testing/*/*_test.cc")]:
            for test in tests_in(source):
                job = Job(executable_of(ROOT, source), test, [], ROOT, Lane.COMPUTE)
                self.assertEqual(sum(job.suite in tier.executables and tier.contains(job) for tier in (quick, rest, soak)), 1, test)

    def test_a_pytest_file_is_divided_between_its_tiers(self):
        file, test = ROOT / "testing/clients/test_failover.py", "test_orders_survive_leader_kills"
        self.assertEqual([pytest_arguments(file, tier) for tier in (None, Tier.REST, Tier.SOAK)],
                         [[str(file)], [f"{file}::{test}"], [str(file), f"--deselect=test_failover.py::{test}"]])

    def test_each_exception_of_a_pytest_file_names_one_function(self):
        """Pytest deselects every test whose name starts with the given one."""
        for file, suite in SCRIPTS.items():
            tests = tests_of(file)
            for name in (exception.partition("[")[0] for exception in suite.exceptions):
                self.assertEqual([test for test in tests if test.startswith(name)], [name])

    def test_ci_runs_a_test_of_each_guarantee(self):
        page = (ROOT / "docs/learn/guarantees.md").read_text()
        suites = [*SUITES, *(file.name for file in ROOT.glob("testing/clients/test_*.py"))]
        in_ci = {test for suite in suites for test in tests_of(suite) if suite_of(suite).tier_of(test) is not Tier.SOAK}
        for guarantee in page.split("\n### ")[1:]:
            tests = re.findall(r"`(.+?)`", guarantee.partition("\nTests: ")[2].partition("\n\n")[0])
            self.assertTrue(tests, guarantee)
            self.assertLessEqual(set(tests), in_ci)

    def test_the_table_lists_every_folder_of_testing_and_nothing_that_is_gone(self):
        self.assertLessEqual({executable_of(ROOT, source) for source in ROOT.glob("testing/*/*_test.cc")}, set(SUITES))
        self.assertLessEqual(set(SUITES), set(select(ROOT, ["all"]).executables))
        for name, suite in SUITES.items():
            tests = [*tests_of(name), f"{name}.2_loops"] if suite.exceptions else []
            for pattern in suite.exceptions:
                self.assertTrue(any(fnmatchcase(test, re.split(r"[/\[]", pattern)[0]) for test in tests), pattern)  # without its parameter

    def test_only_tests_outside_the_quick_tier_get_other_programs(self):
        self.assertEqual([select(ROOT, [name]).needs_other_programs() for name in ("quick", "src/base", "src/services/store/etcd", "all")], [False, False, True, True])
        self.assertIs(suite_of("failover_test").tier, Tier.QUICK)

    def test_the_tests_of_a_shared_cluster_become_one_job(self):
        jobs = [Job("suite", name, ["program", f"--gtest_filter={name}"], ROOT, Lane.CLUSTER) for name in ("SharedClusterTest.A", "Own.B", "SharedClusterTest.C")]
        self.assertEqual([(job.command[1], job.test_count) for job in join_shared_suites(jobs)],
                         [("--gtest_filter=SharedClusterTest.A:SharedClusterTest.C", 2), ("--gtest_filter=Own.B", 1)])


class Names(unittest.TestCase):
    def test_an_executable_is_not_confused_with_files_of_the_same_name(self):
        self.assertEqual(select(ROOT, ["auth_test"]).executables, {"auth_test": set()})

    def test_a_source_file_selects_its_own_tests_or_its_folders_tests(self):
        own = select(ROOT, ["src/base/os/smooth_clock.cc"]).executables
        self.assertTrue(list(own) == ["base_test"] and all(test.startswith("SmoothClock") for test in own["base_test"]) and own["base_test"], own)
        self.assertEqual(select(ROOT, ["src/base/os/program_folder.cc"]).executables, {"base_test": set()})

    def test_a_name_that_matches_nothing_is_rejected(self):
        self.assertRaises(LookupError, select, ROOT, ["NoSuchTestAnywhere"])


if __name__ == "__main__":
    unittest.main()
