#!/usr/bin/env python3
"""The scripts that judge must be able to say no: the comparison of digests, the counts of the CI run."""

import contextlib
import hashlib
import importlib.machinery
import importlib.util
import io
import os
import re
import shlex
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parent.parent.parent / "scripts"
sys.path.insert(0, str(SCRIPTS / "ci"))


def load(name):
    loader = importlib.machinery.SourceFileLoader(Path(name).stem, str(SCRIPTS / name))
    module = importlib.util.module_from_spec(importlib.util.spec_from_loader(loader.name, loader))
    sys.modules[loader.name] = module  # dataclasses look their module up
    loader.exec_module(module)
    return module


class Digests(unittest.TestCase):
    def setUp(self):
        self.digests = load("checks/digests")

    def compare(self, first, second):
        return self.digests.compare("run", ("a", *first), ("b", *second))

    def test_equal_runs(self):
        self.assertIsNone(self.compare((0, '{"digest":"1"}'), (0, '{"digest":"1"}')))
        self.assertIsNone(self.compare((7, '{"digest":"1"}'), (7, '{"digest":"1"}')))

    def test_the_first_field_that_differs(self):
        found = self.compare((0, '{"digest":"1","nodes":[{"term":2},{"term":2}]}'),
                             (0, '{"digest":"2","nodes":[{"term":2},{"term":3}]}'))
        self.assertIn("nodes.1.term: 2 against 3", found)

    def test_the_digest_alone(self):
        self.assertIn("digest: 1 against 2", self.compare((0, '{"digest":"1"}'), (0, '{"digest":"2"}')))

    def test_exit_status_and_crash(self):
        self.assertIn("exit 0 against 7", self.compare((0, "{}"), (7, "{}")))
        self.assertIn("b: exit -11", self.compare((0, "{}"), (None, "exit -11")))
        self.assertIn("a: exit -11", self.compare((None, "exit -11"), (None, "exit -11")))

    def test_whole_programs(self):
        with tempfile.TemporaryDirectory() as folder:
            binaries = []
            for name, digest in (("one", 1), ("same", 1), ("other", 2)):
                binary = Path(folder) / name
                binary.write_text(f"#!/bin/sh\necho '{{\"digest\":\"{digest}\"}}'\n", encoding="utf-8")
                binary.chmod(0o755)
                binaries.append(binary)
            scenarios = Path(folder) / "tests" / "scenarios"
            scenarios.mkdir(parents=True)
            (scenarios / "a.scenario").write_text("tick\n", encoding="utf-8")
            self.digests.ROOT = Path(folder)
            self.assertEqual(self.run_main(binaries[0], binaries[1]), 0)
            self.assertEqual(self.run_main(binaries[0], binaries[2]), 1)
            self.assertEqual(self.run_main(binaries[0]), 1)

    def run_main(self, *binaries):
        arguments, sys.argv = sys.argv, ["digests", *map(str, binaries)]
        try:
            with contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
                return self.digests.main()
        finally:
            sys.argv = arguments


class ContinuousIntegration(unittest.TestCase):
    JUNIT = ('<testsuite><testcase name="a" status="run"/><testcase name="b" status="run"/>'
             '<testcase name="c" status="fail"><failure/></testcase></testsuite>')

    def setUp(self):
        self.ci = load("ci/parts.py")

    def run_parts(self, *parts, names=()):
        """(exit status, what was printed)"""
        out = io.StringIO()
        with contextlib.redirect_stdout(out), contextlib.redirect_stderr(out):
            status = self.ci.main(parts, names)
        return status, out.getvalue().splitlines()

    def test_a_skip_needs_an_excuse_that_holds_on_this_machine(self):
        skips, lacks, has = ["sh", "-c", "exit 77"], self.ci.Excuse("", "no Go", "false"), self.ci.Excuse("", "no Go", "true")
        status, lines = self.run_parts(self.ci.Part("lab", 9, skips, excuses=[lacks]))
        self.assertEqual((status, lines[-2:]), (0, ["skipped: lab: no Go", "0 passed, 0 failed"]))
        self.assertEqual(lines[-4].split()[:4], ["lab", "0", "0", "1"])
        for command, excuses in ((skips, [has]), (skips, []), (["bash", "-c", "if then"], [lacks])):
            status, lines = self.run_parts(self.ci.Part("lab", 9, command, excuses=excuses))
            self.assertEqual((status, lines[-1]), (1, "0 passed, 1 failed"))

    def test_skips_of_the_real_ctest(self):
        with tempfile.TemporaryDirectory() as folder:
            (Path(folder) / "CTestTestfile.cmake").write_text(
                'add_test(passes true)\nadd_test(skips sh -c "exit 77")\nadd_test(missing /no/such/program)\n'
                'add_test(skips_a_case sh -c "seq 5000; echo \'OK (skipped=1)\'")\nadd_test(off true)\n'
                'set_tests_properties(skips PROPERTIES SKIP_RETURN_CODE 77)\nset_tests_properties(off PROPERTIES DISABLED ON)\n')
            part = self.ci.tests("none", 9, "--quiet")
            part.needs, part.junit = [], Path(folder) / "junit.xml"
            part.command += ["--test-dir", folder, "--output-junit", str(part.junit)]
            self.assertEqual(self.run_parts(part)[1][-1], "1 passed, 4 failed")
            part.excuses = [self.ci.Excuse("", "any")]
            self.assertEqual(self.run_parts(part)[1][-1], "1 passed, 1 failed")

    def test_a_named_part_runs_with_what_it_needs(self):
        parts = self.ci.Part("a", 9, ["true"]), self.ci.Part("b", 9, ["false"]), self.ci.Part("c", 9, ["true"], ["a"])
        self.assertEqual(self.run_parts(*parts, names=["c"])[1][-1], "2 passed, 0 failed")
        self.assertEqual(self.run_parts(*parts, names=["d"]), (1, ["There is no part 'd'. The parts are: 'a', 'b', 'c'."]))

    def test_a_part_on_request_runs_only_when_it_is_named(self):
        parts = self.ci.Part("a", 9, ["true"]), self.ci.Part("b", 9, ["false"], on_request=True)
        self.assertEqual(self.run_parts(*parts)[1][-1], "1 passed, 0 failed")
        self.assertEqual(self.run_parts(*parts, names=["b"])[1][-1], "0 passed, 1 failed")

    def test_the_night_runs_what_ci_runs_only_on_request(self):
        left = {part.name for part in load("ci/ci.py").PARTS if part.on_request}
        self.assertLessEqual(left, {part.name for part in load("ci/night.py").PARTS})

    def test_each_part_needs_only_earlier_ones(self):
        for parts in (load("ci/ci.py").PARTS, load("ci/night.py").PARTS):
            for number, part in enumerate(parts):
                self.assertLessEqual(set(part.needs), {earlier.name for earlier in parts[:number]}, part.name)

    def test_the_workflows_jobs_run_every_part(self):
        workflow = (SCRIPTS.parent / ".github/workflows/test.yml").read_text()
        names = [name for line in re.findall(r"^ +parts: (?:>-\s+)?(.*)", workflow, re.M) for name in shlex.split(line)]
        parts = load("ci/ci.py").PARTS
        self.assertEqual(self.ci.with_needs(parts, names), parts)
        self.assertLessEqual(set(names), {part.name for part in parts})

    def test_a_source_is_compiled_without_the_precompiled_header(self):
        with tempfile.TemporaryDirectory() as folder:
            (Path(folder) / "pch.h").write_text("int core_count();\n")
            for text, compiles in (("", False), ('#include "pch.h"\n', True)):
                (Path(folder) / "a.cc").write_text(text + "int a = core_count();\n")
                command = load("ci/alone").syntax_check("c++ -Winvalid-pch -include pch.h -o a.o -c a.cc")
                self.assertEqual(subprocess.run(command, cwd=folder, capture_output=True, check=False).returncode == 0, compiles)

    def test_the_cause_of_a_failure_is_repeated_near_the_end(self):
        fails = ["sh", "-c", "seq 500; echo FAIL: test_x; seq 500; exit 1"]
        _, lines = self.run_parts(self.ci.Part("a", 9, fails), self.ci.Part("b", 9, ["seq", "500"]))
        self.assertEqual(lines.count("FAIL: test_x"), 2)
        self.assertIn("FAIL: test_x", lines[-50:])

    def test_the_cause_is_found_behind_the_dots_of_ctest(self):
        output = "9/9 Test #9: smoke.x " + "." * 250 + "***Failed 70 sec\npinyin: not within 60 s\n" + "more\n" * 99
        self.assertEqual(self.ci.cause_in(output)[:2], ["9/9 Test #9: smoke.x ...***Failed 70 sec", "pinyin: not within 60 s"])

    def test_a_header_that_has_only_moved_changes_no_source(self):
        diff = ('+++ b/a.cc\n-#include "old/x.h"\n+#include "new/x.h"\n+++ b/b.h\n-#include "old/x.h"\n+#include "old/y.h"\n'
                '+++ b/c.cc\n-f();\n+f();\n')
        self.assertEqual(load("ci/alone").real_changes(diff, {"old/x.h": "new/x.h"}), {"b.h": True, "c.cc": False})

    def test_all_pass(self):
        status, lines = self.run_parts(self.ci.Part("a", 9, ["true"]), self.ci.Part("b", 9, ["true"], ["a"]))
        self.assertEqual((status, lines[-1]), (0, "2 passed, 0 failed"))

    def test_a_part_beside_the_others_starts_early_and_counts(self):
        with tempfile.TemporaryDirectory() as folder:
            waits = ["timeout", "60", "sh", "-c", f"until test -e {folder}/begun; do sleep 0.05; done"]
            fails = ["sh", "-c", f"touch {folder}/begun; echo its output; exit 1"]
            status, lines = self.run_parts(self.ci.Part("a", 9, waits), self.ci.Part("b", 9, fails, beside=True))
        self.assertEqual((status, lines[-2:]), (1, ["failed: b", "1 passed, 1 failed"]))
        self.assertIn("its output", lines)

    def test_a_failure_fails_what_needs_it_and_stops_nothing_else(self):
        status, lines = self.run_parts(self.ci.Part("a", 9, ["false"]), self.ci.Part("b", 9, ["true"], ["a"]),
                                       self.ci.Part("c", 9, ["true"]))
        self.assertEqual((status, lines[-1]), (1, "1 passed, 2 failed"))
        self.assertIn("failed: a", lines)
        self.assertIn("failed: b", lines)

    def test_tests_count_one_by_one(self):
        with tempfile.TemporaryDirectory() as folder:
            junit = Path(folder) / "junit.xml"
            write = ["sh", "-c", f"echo '{self.JUNIT}' >{junit}; exit 8"]
            status, lines = self.run_parts(self.ci.Part("tests", 9, write, junit=junit))
            self.assertEqual((status, lines[-1]), (1, "2 passed, 1 failed"))
            # Counts of an earlier run must not be taken for this one's.
            status, lines = self.run_parts(self.ci.Part("tests", 9, ["false"], junit=junit))
            self.assertEqual((status, lines[-1]), (1, "0 passed, 1 failed"))


class Packages(unittest.TestCase):
    def packages(self, group):
        command = f"source '{SCRIPTS}/common/lib.sh'; RAFTARIUM_PACKAGES=apt packages_of {group}"
        return subprocess.run(["bash", "-c", command], capture_output=True, text=True, check=True).stdout.split()

    def test_each_group_has_those_above_it(self):
        run, test, everything = self.packages("run"), self.packages("test"), self.packages("ci")
        self.assertIn("libimgui-dev", run)
        self.assertNotIn("libgtest-dev", run)
        self.assertIn("libgtest-dev", test)
        self.assertNotIn("clang-22", test)
        self.assertIn("clang-22", everything)
        self.assertTrue(set(run) < set(self.packages("quick")) < set(test) < set(everything))


class SetUp(unittest.TestCase):
    """A copy of the scripts, with package managers that only note what they are asked, and a download from a local file."""

    def setUp(self):
        self.root = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        shutil.copytree(SCRIPTS, self.root / "scripts")
        (self.root / "bin").mkdir()
        self.program("sudo", '[ "$1" = -n ] || exec "$@"')
        self.program("pkg-config", "exit 1")
        self.program("curl", f'while [ "$1" != --output ]; do shift; done; echo >>{self.root}/downloads; cp "${{3#file://}}" "$2"')
        self.archive = self.root / "release.tar.gz"
        with tarfile.open(self.archive, "w:gz") as archive:
            archive.add(SCRIPTS / "setup", "release-1.0/imgui.cpp")
        self.pin(hashlib.sha256(self.archive.read_bytes()).hexdigest())
        self.unpacked = self.root / "build/sources/imgui/imgui.cpp"

    def program(self, name, lines):
        (self.root / "bin" / name).write_text(f"#!/bin/sh\n{lines}\n")
        (self.root / "bin" / name).chmod(0o755)

    def pin(self, sha256):
        lines = [f"{name} {sha256} file://{self.archive}\n" for name in ("imgui", "stb", "qr-code-generator")]
        (self.root / "scripts/downloads.txt").write_text("".join(lines))

    def set_up(self, manager, *words):
        environment = {"PATH": f"{self.root}/bin:{os.environ['PATH']}", "RAFTARIUM_PACKAGES": manager}
        return subprocess.run([self.root / "scripts/setup", *words], env=environment, capture_output=True, text=True, check=False)

    def test_dnf_installs_what_rpm_lacks(self):
        self.program("rpm", 'case $3 in re2-devel | glad2) exit 1 ;; esac')
        self.program("dnf", f'echo "$@" >{self.root}/asked')
        done = self.set_up("dnf")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual((self.root / "asked").read_text(), "install -y glad2 re2-devel\n")
        self.assertTrue(self.unpacked.exists())
        self.assertFalse((self.root / "build/sources/stb").exists())

    def test_homebrew_installs_what_it_does_not_list(self):
        self.program("brew", f'if [ "$1" = list ]; then echo cmake; else echo "$@" >>{self.root}/asked; fi')
        self.assertEqual(self.set_up("brew").returncode, 0)
        asked = (self.root / "asked").read_text().split()
        self.assertEqual([asked.count(word) for word in ("install", "protobuf", "font-inter", "cmake", "-")], [3, 1, 1, 0, 0])
        self.assertTrue((self.root / "build/sources/stb").exists())

    def test_a_font_that_cannot_be_installed_stops_nothing(self):
        self.program("brew", 'case "$*" in *font-inter*) exit 1 ;; esac')
        done = self.set_up("brew")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("The font font-inter was not installed", done.stderr)
        self.program("brew", 'case "$*" in *protobuf*) exit 1 ;; esac')
        self.assertEqual(self.set_up("brew").returncode, 2)

    def test_a_download_is_made_once(self):
        for _ in range(2):
            self.assertEqual(self.set_up("none").returncode, 0)
        self.assertEqual((self.root / "downloads").read_text(), "\n\n", "ImGui and the QR code generator")

    def test_another_hash_unpacks_nothing_and_leaves_what_was_there(self):
        self.assertEqual(self.set_up("none", "imgui", self.archive).returncode, 0)
        self.assertFalse((self.root / "downloads").exists())
        self.unpacked.write_text("the release before")
        self.pin("0" * 64)
        done = self.set_up("none", "imgui")
        self.assertEqual(done.returncode, 2)
        self.assertIn("SHA-256", done.stderr)
        self.assertEqual(self.unpacked.read_text(), "the release before")

    def test_a_failed_download_says_what_to_do(self):
        self.archive.unlink()
        done = self.set_up("none")
        self.assertEqual(done.returncode, 2)
        self.assertIn("scripts/setup imgui FILE", done.stderr)

    def refusal_of_run(self, command="scripts/run", **environment):
        for name in ("CMakeLists.txt", "CMakePresets.json"):
            shutil.copy(SCRIPTS.parent / name, self.root)
        shutil.copytree(SCRIPTS.parent / "cmake", self.root / "cmake", dirs_exist_ok=True)
        done = subprocess.run(command, shell=True, cwd=self.root, capture_output=True, text=True, check=False,
                              env={"PATH": f"{self.root}/bin:{os.environ['PATH']}", "RAFTARIUM_SKIP_SETUP": "1", **environment})
        self.assertNotEqual(done.returncode, 0)
        return done.stderr

    def test_run_refuses_an_old_cmake_and_names_the_download(self):
        old = ("2.8.12", "3.9.6", "3.31.6", "4.3.9")
        for version in (*old, "4.4.0", "4.10.1", "5.0.0-rc1"):
            self.program("cmake", f'[ "$1" != --version ] || exec echo cmake version {version}; echo configuring; exit 1')
            refusal = rf"Raftarium needs CMake 4.4 or later, but .* is {version}\. .*docs/downloads.md\."
            self.assertRegex(self.refusal_of_run(), f"^{refusal if version in old else 'configuring'}$")

    def test_run_refuses_an_old_compiler_and_its_advice_leads_to_another(self):
        for name, version in (("old", 15), ("g++-16", 14)):
            self.program(name, f'exec c++ -U__GNUC__ -D__GNUC__={version} -U__clang_major__ -D__clang_major__={version} "$@"')
        said = self.refusal_of_run(CXX="old")
        self.assertRegex(" ".join(said.split()), r"needs g\+\+ 16,.*/old is 15\..*docs/downloads.md")
        advice = next(line for line in said.splitlines() if "CXX=" in line)
        self.assertIn("/g++-16 is 14.", " ".join(self.refusal_of_run(advice).split()))

    def configure(self, manager, *options):
        """What CMake says, on one line."""
        done = subprocess.run(["cmake", "-S", SCRIPTS.parent, "-B", self.root / manager, "-G", "Ninja", *options],
                              env={**os.environ, "RAFTARIUM_PACKAGES": manager}, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 1, done.stdout)
        return " ".join(done.stderr.split())

    def test_the_build_names_what_is_missing_and_the_command(self):
        without = [f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}=ON" for name in ("glfw3", "nlohmann_json")]
        for manager, command in (("apt", "apt-get install --no-install-recommends nlohmann-json3-dev libglfw3-dev"),
                                 ("dnf", "dnf install json-devel glfw-devel"), ("brew", "brew install nlohmann-json glfw")):
            said = self.configure(manager, *without)
            self.assertIn("GLFW 3.3", said)
            self.assertIn(command, said)

    def test_the_build_refuses_apples_sqlite_and_then_finds_another(self):
        (self.root / "sqlite3.h").write_text('#define SQLITE_VERSION "3.51.0"\n')
        said = self.configure("brew", f"-DSQLite3_INCLUDE_DIR={self.root}")
        self.assertRegex(said, f"sqlite3_hard_heap_limit64 .*{self.root}.* brew install sqlite")
        self.assertNotIn("sqlite", self.configure("brew", "-DCMAKE_DISABLE_FIND_PACKAGE_glfw3=ON").lower())

    def test_the_build_refuses_an_imgui_that_is_too_old(self):
        (self.root / "imgui.h").write_text("#define IMGUI_VERSION_NUM 18100\n")
        (self.root / "imgui-config.cmake").write_text(
            f"add_library(imgui::imgui INTERFACE IMPORTED)\ntarget_include_directories(imgui::imgui INTERFACE {self.root})\n")
        said = self.configure("apt", f"-Dimgui_DIR={self.root}", f"-DRAFTARIUM_SOURCES={self.root}")
        self.assertIn("Dear ImGui 1.86 or later", said)
        self.assertIn("scripts/setup imgui", said)


class AptLock(unittest.TestCase):
    """Set-up against an apt-get of our own, whose first calls find a lock taken."""

    def set_up(self, locked_calls, patience):
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            (folder / "apt-get").write_text(
                f'#!/bin/sh\necho "$@" >>{folder}/calls\n[ "$(wc -l <{folder}/calls)" -gt {locked_calls} ] && exit 0\n'
                'echo "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7 (apt-get)" >&2\nexit 100\n')
            (folder / "apt-get").chmod(0o755)
            command = f"set -euo pipefail; source '{SCRIPTS}/common/lib.sh'; sleep() {{ :; }}; as_root=(); apt_get update"
            environment = {"PATH": f"{folder}:/usr/bin:/bin", "RAFTARIUM_APT_WAIT": str(patience)}
            done = subprocess.run(["bash", "-c", command], env=environment, capture_output=True, text=True, check=False)
            return done, (folder / "calls").read_text().splitlines()

    def test_it_waits_and_says_so(self):
        done, calls = self.set_up(locked_calls=2, patience=600)
        self.assertEqual((done.returncode, len(calls)), (0, 3), done.stderr)
        self.assertEqual(done.stderr.count("Waiting for it"), 2)
        self.assertIn("DPkg::Lock::Timeout=600 update", calls[0])

    def test_it_gives_up_in_the_end(self):
        done, _ = self.set_up(locked_calls=99, patience=0)
        self.assertEqual(done.returncode, 2)
        self.assertIn("still holds apt's lock", done.stderr)


class Layout(unittest.TestCase):
    def test_the_readme_names_every_script(self):
        readme = (SCRIPTS / "README.md").read_text()
        for path in [*SCRIPTS.glob("*"), *SCRIPTS.glob("*/*")]:
            if path.name not in ("README.md", "__pycache__") and path.parent.name != "__pycache__":
                self.assertIn(f"`{path.name}`", readme)


class Mutants(unittest.TestCase):
    def test_every_bug_fits_the_sources(self):
        mutants = load("checks/mutants.py")
        bugs = [*mutants.mutants(), *mutants.mutants(mutants.CLAIMS_LIST)]
        self.assertGreaterEqual(len(bugs), 45)
        for name, _, file, old, _, _ in bugs:
            with self.subTest(name):
                self.assertEqual((mutants.ROOT / file).read_text().count(old), 1)


if __name__ == "__main__":
    unittest.main()
