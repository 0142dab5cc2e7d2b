#!/usr/bin/env python3
"""`scripts/test -R NAME` builds the programs that have those tests, and no others: chosen_tests_test.py BUILD_FOLDER."""

import contextlib
import io
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "scripts/ci"))
import chosen_tests  # noqa: E402
import quick_tests  # noqa: E402

BUILD = Path(sys.argv.pop(1))


class BeforeAnythingIsBuilt(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.build = Path(folder.name)
        subprocess.run(["cmake", "-S", ROOT, "--preset", "dev", "-B", cls.build], capture_output=True, check=True)

    def targets(self, *arguments):
        with contextlib.redirect_stderr(io.StringIO()):
            return chosen_tests.choose(self.build, arguments)[1]

    def test_a_name_or_a_label_chooses_its_program(self):
        self.assertEqual(self.targets("-R", "^LineBreaks"), ["characters_tests"])
        self.assertEqual(self.targets("--tests-regex", "With/RandomActions.LeaveTheWindowTrue/Lesson"), ["ui_together_test"])
        self.assertEqual(self.targets("-L", "^raft"), ["raft_properties", "raft_tests"])

    def test_a_script_gets_the_programs_that_it_starts(self):
        self.assertEqual(self.targets("-R", "^session.kill$|^scenario.leader_crash"), ["journal_driver", "raftarium"])
        self.assertEqual(self.targets("-R", "^scenario.leader_crash"), ["raftarium"])
        self.assertIn("kv/libraftarium_kv.a", self.targets("-R", "^library"))
        self.assertEqual(self.targets("-R", "tidy.links"), [])

    def test_an_unknown_name_may_be_a_parameter(self):
        self.assertIn("scene_test", self.targets("-R", "no_such_name"))
        self.assertNotIn("why_tests", self.targets("-R", "no_such_name"))

    def test_without_a_choice_all_is_built(self):
        self.assertEqual(chosen_tests.choose(self.build, ["-LE", "smoke", "-E", "Fits"]), ("Fits|_NOT_BUILT$", ["all"]))

    def test_the_quick_tests_build_only_their_programs(self):
        targets = self.targets(*quick_tests.ctest_arguments(self.build))
        self.assertEqual(set(targets), {"raftarium", *(self.build / "quick_programs.txt").read_text(encoding="utf-8").split()})
        self.assertIn("raft_tests", targets)
        self.assertNotIn("why_claims_tests", targets)

    def test_the_tests_that_are_left_are_not_overstated(self):
        self.assertIn(quick_tests.least_count_of_all(self.build), range(2000, quick_tests.least_count_of_all(BUILD) + 1))

    def test_a_test_that_did_not_run_has_not_passed(self):
        junit = self.build / "made.xml"
        cases = "".join(f'<testcase status="{status}"/>' for status in ("run", "run", "fail", "notrun", "disabled"))
        junit.write_text(f"<testsuite>{cases}</testsuite>", encoding="utf-8")
        self.assertEqual(quick_tests.last_lines(junit, 12),
                         "2 passed, 1 failed, 2 skipped\nAt least 7 more tests are left to: scripts/test --all")


class TheSources(unittest.TestCase):
    def test_they_name_every_test_of_the_built_programs(self):
        for program in chosen_tests.programs_in(BUILD):
            self.assertTrue(program.tests, program.name)
            file = BUILD / program.name
            if not file.exists():
                continue
            listed, suite = set(), ""
            for line in subprocess.run([file, "--gtest_list_tests"], capture_output=True, text=True, check=True).stdout.splitlines():
                if line.startswith(" "):
                    listed.add(suite + re.sub("/.*", "/", line.split()[0].removeprefix("DISABLED_")))
                elif line:
                    suite = line.split()[0]
            self.assertLessEqual(listed, set(program.tests), program.name)


if __name__ == "__main__":
    unittest.main()
