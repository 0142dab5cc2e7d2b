#!/usr/bin/env python3
"""What assets/cores/tinykv.go gives to a solution, seen by a stand-in. Ends with 77, skipped, without Go."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from core_case import CORES, start
from host import Json

STAND_IN = Path(__file__).with_name("tinykv")


class TinyKv(unittest.TestCase):
    program: Path

    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        lab = Path(folder.name)
        for source, package in ((STAND_IN / "raft.go", "raft"), (STAND_IN / "eraftpb.go", "proto/pkg/eraftpb"), (CORES / "tinykv.go", "core")):
            (lab / package).mkdir(parents=True)
            shutil.copy(source, lab / package)
        shutil.copy(STAND_IN / "go.mod", lab)
        cls.program = lab / "core/core"
        environment = {**os.environ, "GO111MODULE": "on", "CGO_ENABLED": "0"}
        subprocess.run(["go", "build", "-o", cls.program, "./core"], cwd=lab, env=environment, check=True)

    def answers(self, members: str, *calls: Json) -> list[Json]:
        run = subprocess.run([self.program], input="\n".join(map(json.dumps, calls)), env={**os.environ, "MEMBERS": members},
                             capture_output=True, text=True)
        self.assertEqual(run.returncode, 0, run.stderr)
        return [json.loads(line) for line in run.stdout.splitlines()]

    def test_a_solution_finds_its_members_in_either_place(self) -> None:
        for members in ("conf-state", "peers", "peers-or-panic"):
            with self.subTest(members):
                self.assertEqual(sorted(self.answers(members, start())[0]["status"].get("progress", {})), ["1", "2", "3"])

    def test_each_snapshot_is_unavailable_at_first(self) -> None:
        ask = {"call": "campaign"}
        first, second = ({"call": "compact", "snapshot": {"metadata": {"index": index}}} for index in (3, 5))
        answers = self.answers("conf-state", start(), ask, first, ask, ask, ask, second, ask, ask)
        self.assertEqual([answer["error"] for answer in answers if "error" in answer],
                         ["snapshot 0", "not yet", "snapshot 3", "snapshot 3", "not yet", "snapshot 5"])

    def test_only_a_second_change_of_members_has_an_excuse(self) -> None:
        for applied, excused in ((0, True), (1, False)):
            answers = self.answers("conf-state", start(entries=[{"EntryType": 1, "Index": 1}], applied=applied), {"call": "change"})
            self.assertEqual("excuse" in answers[1], excused)


if __name__ == "__main__":
    if not shutil.which("go"):
        print("skipped: the package golang-go is not installed")
        sys.exit(77)
    unittest.main()
