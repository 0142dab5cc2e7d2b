#!/usr/bin/env python3
"""assets/cores/trace.go in one process and in several. Ends with 77, skipped, without Go."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from core_case import CORES

RAFTARIUM = sys.argv.pop() if len(sys.argv) > 1 else "raftarium"


class Trace(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        shutil.copy(CORES / "trace.go", cls.folder)
        shutil.copy(Path(__file__).with_name("lab") / "lab_test.go", cls.folder)
        environment = {**os.environ, "GO111MODULE": "off"}
        subprocess.run(["go", "test", "-c", "-vet=off", "-o", "lab"], cwd=cls.folder, env=environment, check=True)

    def setUp(self):
        self.trace = self.folder / "trace.jsonl"
        self.trace.unlink(missing_ok=True)

    def lab(self, *arguments, server=""):
        environment = {"RAFT_TRACE": str(self.trace), "LAB_SERVER": server}
        subprocess.run([self.folder / "lab", *arguments], env=environment, stdout=subprocess.DEVNULL, check=True)

    def server(self, does, group, number, tester="one"):
        self.lab("--max-raft-state=1000", str(group), str(number), "3", tester, server=does)

    def report(self, exit_code):
        done = subprocess.run([RAFTARIUM, "view", "--check", self.trace], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout

    def test_groups_in_one_process(self):
        self.lab("-test.run=TestGroups")
        said = self.report(0)
        self.assertIn("run 2 of 3, from line 1: TestGroups, group 101", said)
        self.assertIn("microseconds since 1970", said)

    def test_a_second_test_run_is_appended(self):
        self.lab("-test.run=TestOldLifeIsSilent")
        self.report(0)
        self.lab("-test.run=TestTwoLeaders")
        self.assertRegex(self.report(4), r"(?s)run 2 of 2, from line \d+: TestTwoLeaders.*two leaders")

    def test_processes_of_groups_and_of_tests(self):
        self.server("leads", 100, 0)
        self.server("leads", 101, 1)
        self.server("leads", 100, 2, tester="two")
        self.assertIn("run 3 of 3", self.report(0))
        self.server("leads", 100, 1)
        self.assertIn("term 1 has two leaders: n1 and n2", self.report(4))

    def test_a_new_process_knows_the_log_of_the_one_before(self):
        self.server("leads", 0, 0)
        self.server("restarts", 0, 0)
        self.report(0)
        self.assertEqual(self.trace.read_text().count('"kind":"append"'), 2)


if __name__ == "__main__":
    if not shutil.which("go"):
        print("skipped: Go is not installed")
        sys.exit(77)
    unittest.main()
