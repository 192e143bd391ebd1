#!/usr/bin/env python3
"""Proves that every gate works: a scratch copy with one planted violation must fail, and the same
copy without it must pass."""

import glob
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

from tidy import cache_folder

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(HERE))


def run(*command, cwd=None, env=None):
    done = subprocess.run(command, cwd=cwd, env=env, capture_output=True, text=True)
    return done.returncode, done.stdout + done.stderr


class Gate(unittest.TestCase):
    def setUp(self):
        self.root = tempfile.mkdtemp(prefix="lockstep-planted-")
        self.addCleanup(shutil.rmtree, self.root)

    def write(self, path, text):
        full = os.path.join(self.root, path)
        os.makedirs(os.path.dirname(full), exist_ok=True)
        with open(full, "w", encoding="utf-8") as file:
            file.write(text)
        return full

    def fires(self, expected, *command, **kwargs):
        code, out = run(*command, **kwargs)
        self.assertNotEqual(code, 0, f"did not fire: {out}")
        self.assertIn(expected, out)

    def passes(self, *command, **kwargs):
        code, out = run(*command, **kwargs)
        self.assertEqual(code, 0, out)


class Sources(Gate):
    """The gates that read text."""

    def check(self, name):
        return os.path.join(HERE, name)

    def test_dependencies(self):
        self.write("src/base/a.h", "#include <cstdint>\n")
        self.write("src/engine/a.h", '#include "base/a.h"\n// #include "sequencer/a.h" in a comment\n')
        self.passes(self.check("dependencies.py"), self.root)
        for folder, target in (("engine", "sequencer/a.h"), ("sequencer", "engine/a.h"), ("base", "protocol/a.h"), ("market_data", "gateway/a.h"),
                               ("client", "gateway/a.h"), ("engine", "testing/a.h"), ("engine/state", "engine/matching/a.h"),
                               ("gateway/binance/spot", "gateway/binance/futures/a.h"), ("admin", "gateway/binance/a.h")):
            with self.subTest(folder=folder, target=target):
                path = self.write(f"src/{folder}/planted.h", f'#include "{target}"\n')
                self.fires(f"src/{folder} must not include {target}", self.check("dependencies.py"), self.root)
                os.unlink(path)
        self.write("src/admin/planted_test.cc", '#include "recovery/backup/a.h"\n')
        self.fires("src/admin must not include recovery/backup/a.h, which comes later in the order", self.check("dependencies.py"), self.root)
        self.write("src/attic/a.h", "\n")
        self.fires("src/attic/a.h:1: src/ has only these folders", self.check("dependencies.py"), self.root)
        self.write("src/engine/attic/a.h", "\n")
        self.fires("the folder src/engine/attic", self.check("dependencies.py"), self.root)

    def test_sizes(self):
        def class_with(count):
            return "class A {\n  std::function<void(int)> f_;\n  int n_ = F();\n" + "  int G() const { return H(); }\n" * count + "};\n"
        self.write("src/base/a.h", class_with(42))
        self.passes(self.check("sizes.py"), self.root)
        self.write("src/base/b.h", class_with(43))
        self.fires("src/base/b.h:1: A has 43 functions", self.check("sizes.py"), self.root)

    def test_standard_headers(self):
        self.write("src/base/a.h", "#include <vector>\n")
        self.write("src/base/a.cc", '#include "base/a.h"\nstd::vector<int> a;  // std::array\n')
        self.passes(self.check("standard_headers.py"), self.root)
        self.write("src/base/b.cc", '#include "base/a.h"\n\nstd::array<int, 2> b;\n')
        self.fires("src/base/b.cc:3: std::array needs #include <array>", self.check("standard_headers.py"), self.root)
        self.write("src/base/b.cc", "#include <fmt/format.h>\nauto b = fmt::join(a, comma);\n")
        self.fires("src/base/b.cc:2: fmt::join needs #include <fmt/ranges.h>", self.check("standard_headers.py"), self.root)
        self.write("src/base/b.cc", "#include <fmt/core.h>\nauto b = fmt::format(a);\n")
        self.fires("src/base/b.cc:2: fmt::format needs #include <fmt/format.h>", self.check("standard_headers.py"), self.root)

    def test_folders(self):
        self.write("src/base/a.h", "\n")
        self.fires("src/base/README.md: missing", self.check("folders.py"), self.root)
        self.write("src/base/README.md", "# base\n\nOwns a.\nKnows nothing.\n")
        self.passes(self.check("folders.py"), self.root)
        self.write("src/base/README.md", "# base\n")
        self.fires("1 lines", self.check("folders.py"), self.root)

    def test_portable(self):
        self.write("a.txt", "see docs/home/x and /var/lib/lockstep and $HOME/work/x\n")
        self.passes(self.check("portable.py"), self.root)
        for planted in ("/" + "work/x", "/" + "home/me/x", "https://repo." + "maven.apache.org/", "x.pkg." + "dev"):
            with self.subTest(planted=planted):
                self.write("b.txt", f"path = {planted}\n")
                self.fires("b.txt:1", self.check("portable.py"), self.root)
        self.write("src/waiter.h", "std::condition_variable wake_;\n")
        self.fires("src/waiter.h:1", self.check("portable.py"), self.root)

    def test_old_glibc(self):
        check = (self.check("old_glibc.py"), os.path.join(self.root, "sysroot"), self.root)
        self.write("sysroot/usr/include/unistd.h", "int getpid(void);\n")
        self.write("sysroot/usr/include/sys/mman.h", "#define MAP_SHARED 1\n")
        self.write("src/base/numbers.h", "#include <sys/mman.h>\n#ifndef MAP_HUGETLB\n#define MAP_HUGETLB 0x40000\n#endif\n")
        good = '#include <unistd.h>\n#include "base/numbers.h"\nint a = getpid() + b.gettid() + MAP_SHARED + MAP_HUGETLB;  // gettid()\n'
        self.write("src/base/a.cc", good)
        self.write("src/base/a_test.cc", "int a = gettid();\n")
        self.passes(*check)
        for planted, expected in {"int c = gettid();": "gettid", "int c = MAP_POPULATE;": "MAP_POPULATE", "#include <sys/pidfd.h>": "<sys/pidfd.h>"}.items():
            with self.subTest(planted=planted):
                self.write("src/base/a.cc", good + planted + "\n")
                self.fires(f"src/base/a.cc:4: the archive's system headers lack {expected}", *check)

    def test_one_definition(self):
        self.write("src/base/a.h", "namespace lockstep {\nstruct Row {\n};\n}\n")
        self.write("src/base/b.cc", "namespace lockstep {\nnamespace {\nstruct Row {\n};\n}  // namespace\nclass Row;\n}\n")
        self.write("src/base/c.h", "namespace lockstep::other {\nclass Row {\n};\n}\n")
        self.passes(self.check("one_definition.py"), self.root)
        self.write("testing/x/planted.h", "namespace lockstep {\nclass Row final : public Other {\n};\n}\n")
        self.fires("testing/x/planted.h:2: lockstep::Row is defined in src/base/a.h too", self.check("one_definition.py"), self.root)

    def test_plain_english(self):
        check = self.check("plain_english.py")
        good = ("// Who leads? There is no longer a leader, for good reasons: the node waits until it is notified.\n"
                "auto who = Find(his, told); // `--begin-anew` empties it\n")
        self.write("src/planted/a.h", good)
        self.write("src/planted/README.md", "# planted\n\nRun `whoever`.\n")
        self.passes(check, cwd=self.root)
        self.write("src/planted/a.h", good + "// Whoever reads this waits.\n// Who reads this waits.\n/* Use it for who waits. */\n"
                   "// The node of which it\n// is told.\n// Dear: a commit.\n// The client and his key.\n// It is nobody's.\n"
                   "// Out of force for good.\n// It is made anew.\n// Of its own accord.\n// Refuses what is no name.\n"
                   "// For want of time.\nSay(\"it was told of this\");\n// A table. Threads: any.\n// Threads: any.\n")
        code, out = run(check, cwd=self.root)
        self.assertEqual((code, [int(n) for n in re.findall("^src/planted/a.h:([0-9]+): ", out, re.MULTILINE)]),
                         (1, [3, 4, 5, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 16, 17]), out)
        for name, text in {"a.py": '"""Says it.\n\nOf its own accord."""\n', "a.sh": "true\n\ntrue # It is told.\n", "a.md": "# It\n\nA dear step.\n"}.items():
            self.write(f"src/texts/{name}", text)
        code, out = run(check, "src/texts", cwd=self.root)
        self.assertEqual((code, out.count(":3: ")), (1, 3), out)
        self.fires("src/texts/a.md:3: ", check, "src/texts/a.md", cwd=self.root)

    def test_pages(self):
        check = self.check("pages.py")
        self.write("src/a.h", "\n")
        good = f"# A page\n\n| {'long ' * 40}|\n\n[Here](#a-page), [there](docs/b.md#the-2nd-part), [far](https://example.com/x), src/a.h.\n"
        self.write("a.md", good + "\n```\n# [no link](c.md)\n```\n")
        self.write("docs/b.md", "# B\n\n## The `2nd` part\n\n[Back](../a.md)\n")
        self.passes(check, self.root)
        for planted, expected in {"long " * 33: "at most 160", "[x](c.md)": "c.md does not exist", "[x](#b)": "a.md has no heading #b",
                              "[x](docs/b.md#c)": "docs/b.md has no heading #c", "See src/b.h.": "src/b.h does not exist"}.items():
            with self.subTest(planted=planted):
                self.write("a.md", good + planted + "\n")
                self.fires(expected, check, self.root)
        self.write("a.md", good)
        self.write("src/a.h", "// See docs/b.md#gone.\n")
        self.fires("src/a.h: docs/b.md has no heading #gone", check, self.root)

    def test_alerts(self):
        check = self.check("alerts.py")
        for path in ("deploy/alerts.yml", "deploy/prometheus.yml", "testing/deploy/alert_rules.yml"):
            with open(os.path.join(ROOT, path), encoding="utf-8") as file:
                self.write(path, file.read())
        shutil.copytree(os.path.join(ROOT, "docs"), os.path.join(self.root, "docs"))
        self.passes(check, self.root)
        rules = os.path.join(self.root, "deploy/alerts.yml")
        with open(rules, encoding="utf-8") as file:
            good = file.read()
        for there, planted, expected in (("runbook: ", "advice: ", "lacks runbook"), ("docs/operate/operations.md#monitoring", "docs/operate/operations.md#wach", "has no heading #wach"),
                                     ("- alert: LockstepHealed", "- alert: LockstepCured", "LockstepCured fires in no test"),
                                     ("- alert: LockstepFenced", "- alert: LockstepWalled", "does not name LockstepWalled"),
                                     ("== 0", "== (0", "promtool check rules"), ("> 0.25", "> 0.5", "promtool test rules")):
            with self.subTest(planted=planted):
                self.write("deploy/alerts.yml", good.replace(there, planted))
                self.fires(expected, check, self.root)

    def test_client_schema(self):
        check = self.check("client_schema.py")
        shutil.copytree(os.path.join(ROOT, "schema"), os.path.join(self.root, "schema"))
        self.passes(check, self.root)
        with open(os.path.join(ROOT, "schema/lockstep.xml"), encoding="utf-8") as file:
            good = file.read()
        for there, planted, expected in (('name="Trade"', 'name="Deal"', "Deal has no sender"), ('name="takerSide"', 'name="side"', "is stale")):
            with self.subTest(planted=planted):
                self.write("schema/lockstep.xml", good.replace(there, planted))
                self.fires(expected, check, self.root)

    def test_reference(self):
        check = self.check("reference.py")
        table, settings, source = "src/node/config/exchange_config.cc", "deploy/exchange.toml", "src/a.cc"
        good = {table: '{"log", "size", Read()},', settings: "[log]\nsize = 1 # bytes\n", "deploy/node.toml": "",
                source: 'metrics.AddGauge("lockstep_log_size", "Bytes", {}, read);',
                "docs/reference/settings.md": "<!-- generated: settings -->\n<!-- end -->", "docs/reference/metrics.md": "<!-- generated: metrics log -->\n<!-- end -->"}
        for path, text in good.items():
            self.write(path, text)
        self.passes(check, self.root, "--write")
        self.passes(check, self.root)
        for path, there, planted, expected in ((table, "size", "age", "describes log.age"), (settings, "size", "age", "no setting log.age"),
                                               (settings, " # bytes", "", "describes log.size"), (settings, "1", "2", "settings.md is stale"),
                                               (source, "{}", '{{"disk", name}}', "metrics.md is stale"), (source, '"Bytes"', "help", "not a literal"),
                                               (source, "log", "ring", "no section has a prefix of lockstep_ring_size")):
            with self.subTest(expected=expected):
                self.write(path, good[path].replace(there, planted))
                self.fires(expected, check, self.root)
                self.write(path, good[path])

    def test_purity_of_sources(self):
        clean = ("// double time() and rand() may stand in a comment\n#include <cstdint>\n"
                 "const char* kText = \"double\"; constexpr int kSeparated = 1'000'000;\n"
                 "std::int64_t doubled_lots(int runtime) { return runtime; }\n")
        self.write("src/engine/a.cc", clean)
        self.passes(self.check("purity_source.py"), self.root)
        for planted in ("#include <chrono>", "#include <unordered_map>", "#include <thread>", "#include <fstream>",
                        "double price;", "auto x = 0.5;", "auto x = 1e9;", "long double x;", "auto x = time(nullptr);",
                        "clock_gettime(0, &t);", "int x = rand();", "std::mt19937 generator(1);", "std::hash<Order*> h;",
                        "std::set<Order*> orders;", "auto x = reinterpret_cast<uintptr_t>(order);", "std::atomic<int> x;",
                        "auto p = malloc(3);", "std::list<int> orders;", "std::function<void()> f;", "throw 1;",
                        "std::cout << 1;"):
            with self.subTest(planted=planted):
                self.write("src/engine/a.cc", clean + planted + "\n")
                self.fires("src/engine/a.cc:5", self.check("purity_source.py"), self.root)
        self.write("src/engine/a.cc", '#include "base/planted.h"\n')
        self.write("src/base/planted.h", "inline float x;\n")
        self.fires("src/base/planted.h:1", self.check("purity_source.py"), self.root)


class Tools(Gate):
    """The gates that are external programs, called as ./dev calls them."""

    def test_format(self):
        shutil.copy(os.path.join(ROOT, ".clang-format"), self.root)
        good = self.write("src/a.cc", "int Sum(int a, int b) { return a + b; }\n")
        self.passes("clang-format-22", "--dry-run", "-Werror", good)
        bad = self.write("src/b.cc", "int Sum(int a,int b)\n{ return a+b;}\n")
        self.fires("clang-format-violations", "clang-format-22", "--dry-run", "-Werror", bad)

    def test_shell(self):
        good = self.write("good.sh", '#!/bin/bash\necho "$1"\n')
        self.passes("shellcheck", good)
        bad = self.write("bad.sh", "#!/bin/bash\nrm -r $1/*\n")
        self.fires("SC2086", "shellcheck", bad)

    def test_tidy(self):
        shutil.copy(os.path.join(ROOT, ".clang-tidy"), self.root)
        tidy = (os.path.join(HERE, "tidy.py"), "--root", self.root)
        env = self.empty_tidy_cache()
        cases = {
            "bugprone-": "int Half(bool a) {\n  if (a) {\n    return 1;\n  } else if (a) {\n    return 1;\n  }\n  return 0;\n}\n",
            "clang-analyzer-": "int Read() {\n  const int* nothing = nullptr;\n  return *nothing;\n}\n",
            "performance-": "#include <string>\nsize_t Size(const std::string text) { return text.size(); }\n",
            "misc-include-cleaner": "#include <vector>\nint One() { return 1; }\n",
            "readability-identifier-naming": "int sumOfAll(int OneMore) { return OneMore; }\n",
        }
        self.write("build/dev/compile_commands.json", self.commands("a.cc"))
        self.write("src/a.cc", "int Sum(int first, int second) { return first + second; }\n")
        self.passes(*tidy, env=env)
        code, out = run(*tidy, env=env)
        self.assertEqual((code, "1 known to be clean" in out), (0, True), out)
        for expected, text in cases.items():
            with self.subTest(expected=expected):
                self.write("src/a.cc", text)
                if expected == "clang-analyzer-":
                    self.passes(*tidy, env=env)  # a clean lint must not count for the analyzer
                self.fires(expected, *tidy, *["--analyzer"] * (expected == "clang-analyzer-"), env=env)

    def test_tidy_of_joined_files(self):
        shutil.copy(os.path.join(ROOT, ".clang-tidy"), self.root)
        tidy = (os.path.join(HERE, "tidy.py"), "--root", self.root)
        env = self.empty_tidy_cache()
        self.write("build/dev/compile_commands.json", self.commands("a.cc", "b.cc"))
        self.write("src/a.cc", "#include <cstddef>\nstd::size_t One() { return 1; }\n")
        null = "int Read() {\n  const int* nothing = nullptr;\n  return *nothing;\n}\n"
        clash = "int One() { return 1; }\n"
        self.write("src/b.cc", null)
        self.fires("src/b.cc:3:10", *tidy, "--analyzer", env=env)
        self.write("src/b.cc", clash)
        self.passes(*tidy, env=env)
        self.write("src/b.cc", "#include <cstddef>\n")
        self.fires("misc-include-cleaner", *tidy, "--each", env=env)
        self.write("src/a.cc", null + clash)
        self.write("src/b.cc", clash)
        self.fires("src/a.cc:3:10", *tidy, "--analyzer", env=env)

    def empty_tidy_cache(self):
        """Keeps only the plugin, which is slow to build."""
        cache = os.path.join(self.root, "cache")
        os.makedirs(os.path.join(cache, "lockstep-tidy"))
        for plugin in glob.glob(os.path.join(cache_folder(), "*.so")):
            shutil.copy(plugin, os.path.join(cache, "lockstep-tidy"))
        return dict(os.environ, XDG_CACHE_HOME=cache)

    def commands(self, *names):
        paths = [f"{self.root}/src/{name}" for name in names]
        return json.dumps([{"directory": self.root, "file": path, "command": f"c++ -std=c++23 -c {path}"} for path in paths])


class Objects(Gate):
    """The gate that reads the compiled engine."""

    def library(self, text, *flags):
        source = self.write("part.cc", text)
        obj, archive = os.path.join(self.root, "part.cc.o"), os.path.join(self.root, "libpart.a")
        self.passes("g++", "-std=c++23", "-O2", "-fno-exceptions", *flags, "-c", source, "-o", obj)
        self.passes("ar", "rcs", archive, obj)
        return archive

    def test_objects(self):
        check = os.path.join(HERE, "purity_objects.py")
        allowed = self.write("allowed.txt", "part.cc.o memcpy # copies\n")
        copy = "#include <cstring>\nvoid Copy(char* a, const char* b, unsigned long n) { std::memcpy(a, b, n); }\n"
        self.passes(check, self.library(copy), allowed)
        cases = {
            "needs clock_gettime": "#include <ctime>\nvoid Now(timespec* t) { clock_gettime(0, t); }\n",
            "needs rand": "#include <cstdlib>\nint Any() { return std::rand(); }\n",
            "needs malloc": "#include <cstdlib>\nvoid* Take(unsigned long n) { return std::malloc(n); }\n",
            "needs operator new(": "int* Take() { return new int[3]; }\nstruct A { int x[9]; };\nA* One() { return new A; }\n",
            "needs write": "#include <unistd.h>\nlong Say(const char* a) { return write(1, a, 1); }\n",
            "floating point": "long Half(long a) { return static_cast<long>(static_cast<double>(a) * 0.5); }\n",
            "floating point: f": "long double Sum(long double a, long double b) { return a + b; }\n",
        }
        for expected, text in cases.items():
            with self.subTest(expected=expected):
                self.fires(expected, check, self.library(copy + text), allowed)
        take = copy + cases["needs malloc"]
        self.fires("needs malloc", check, self.library(take, "-flto", "-ffat-lto-objects"), allowed)
        self.fires("holds no machine code", check, self.library(copy, "-flto", "-fno-fat-lto-objects"), allowed)
        if os.uname().machine == "x86_64":
            self.write("allowed.txt", "part.cc.o memcpy\npart.cc.o memmove\n")
            self.fires("unused allowlist entry", check, self.library(copy), allowed)

    def test_instructions(self):
        # Stands in for valgrind, and reports the total that the "program" holds.
        self.write("bin/valgrind", '#!/bin/sh\necho "totals: $(cat "$5")" >"${4#*=}"\n')
        os.chmod(os.path.join(self.root, "bin/valgrind"), 0o755)
        path = {**os.environ, "PATH": f"{self.root}/bin:{os.environ['PATH']}"}
        for name in ("instructions.py", "tapes.py"):
            shutil.copy(os.path.join(ROOT, "bench/engine", name), self.write(f"bench/engine/{name}", ""))
        self.write("bench/engine/instructions.json", '{"futures": 1000}')
        self.write("build/tapes/makers-200000.bin", "")

        def check(instructions):
            return os.path.join(self.root, "bench/engine/instructions.py"), self.write("total", str(instructions * 200_000)), "futures"

        self.passes(*check(1050), env=path)
        self.fires("over 5% more than the recorded 1000", *check(1051), env=path)
        self.fires("record that with --write", *check(949), env=path)

    def test_gates_that_look_at_nothing_fail(self):
        for check in ("dependencies.py", "folders.py", "one_definition.py", "plain_english.py", "purity_source.py"):
            with self.subTest(check=check):
                self.fires("nothing to check", os.path.join(HERE, check), self.root)


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=1))
