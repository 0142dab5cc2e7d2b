#!/usr/bin/env python3
"""etcd's Raft keeps Raft's promises behind assets/cores/etcd.go. Ends with 77, skipped, without Go or etcd's sources."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from core_case import CORES, CoreCase, at_night

PACKAGES = Path("/usr/share/gocode")
RAFTARIUM = sys.argv.pop() if len(sys.argv) > 1 else "raftarium"


class Etcd(CoreCase):
    seeds = range(1, 7)  # it starts faster than Python
    folder: tempfile.TemporaryDirectory[str]

    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.folder.cleanup)
        cls.command = [f"{cls.folder.name}/etcd"]
        environment = {**os.environ, "GOPATH": str(PACKAGES), "GO111MODULE": "off"}
        subprocess.run(["go", "build", "-o", *cls.command, str(CORES / "etcd.go")], env=environment, check=True)

    def test_runs_with_faults(self) -> None:
        self.check_runs()

    def test_earlier_terms(self) -> None:
        self.check_earlier_terms()

    def test_refusals(self) -> None:
        self.check_refusals()

    def test_core_check_accuses_it_of_nothing(self) -> None:
        run = subprocess.run([RAFTARIUM, "core", "check", *self.command], stdout=subprocess.PIPE, text=True)
        self.assertRegex(run.stdout, r"\n(\d+) of \1 behaviours hold\n$")

    @at_night
    def test_the_thorough_check_accuses_it_of_nothing(self) -> None:
        run = subprocess.run([RAFTARIUM, "core", "check", *self.command, "--thorough"], stdout=subprocess.PIPE, text=True)
        self.assertEqual(run.returncode, 0, run.stdout)
        self.assertRegex(run.stdout, r"\d{5} small cases were tried: (\d+) of \1 groups hold")

    @at_night
    def test_campaigns_show_no_difference(self) -> None:
        tests = Path(RAFTARIUM).with_name("differences_tests")
        environment = {**os.environ, "RAFTARIUM_CORE": self.command[0], "RAFTARIUM_SEEDS": "10"}
        run = subprocess.run([tests, "--gtest_filter=CorrectCode.ACore*"], env=environment, stdout=subprocess.PIPE, text=True)
        self.assertEqual(run.returncode, 0, run.stdout)

    @at_night
    def test_ten_thousand_writes_in_the_program(self) -> None:
        """Five nodes, their disks and all checks, in the program itself."""
        history = f"{self.folder.name}/history.jsonl"
        scenario = Path(__file__).with_name("ten_thousand_writes.scenario")
        run = subprocess.run([RAFTARIUM, "run", scenario, "--core", *self.command, "--history", history, "--json"], stdout=subprocess.PIPE, text=True)
        self.assertEqual(run.returncode, 0, run.stdout)
        answered = [json.loads(line) for line in Path(history).read_text().splitlines()]
        writes = [request for request in answered if request["ok"] is True and request["op"] != "get"]
        self.assertGreater(len(writes), 10000)


if __name__ == "__main__":
    if not shutil.which("go"):
        print("skipped: the package golang-go is not installed")
        sys.exit(77)
    if not (PACKAGES / "src/go.etcd.io/etcd/raft").is_dir():
        print("skipped: the package golang-etcd-server-dev is not installed")
        sys.exit(77)
    unittest.main()
