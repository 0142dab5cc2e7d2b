#!/usr/bin/env python3
"""Tries a few mutants of both cores, and sees that scripts/checks/core_mutants counts them honestly. scripts/night tries all."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

RAFTARIUM = sys.argv.pop() if len(sys.argv) > 1 else "raftarium"
MEASURE = Path(__file__).resolve().parents[4] / "scripts/checks/core_mutants/measure.py"
LENGTHS_ONLY = "=> m['index'] >= last"
NEVER_LEADS = "count_vote: become_leader() => pass"


class Measure(unittest.TestCase):
    def measure(self, code: int, matching: str, *options: str, listed: str | None = None) -> str:
        with tempfile.TemporaryDirectory() as folder:
            if listed is not None:
                Path(folder, "raft.txt").write_text(listed)
                options += ("--core", "raft", "--survivors", folder)
            run = subprocess.run([sys.executable, "-B", MEASURE, RAFTARIUM, "--matching", matching, *options], capture_output=True, text=True)
        self.assertEqual(run.returncode, code, run.stdout + run.stderr)
        return run.stdout + run.stderr

    def test_each_mutant_of_the_comparison_of_logs_is_caught_or_listed(self) -> None:
        rows = ("--row", "election", "--row", "complete-log", "--row", "small-vote-logs")
        self.assertIn(f"{LENGTHS_ONLY}  (small-vote-logs)", self.measure(0, "request_vote: complete", *rows))
        self.assertRegex(self.measure(0, "request_vote: args.log_term", *rows), r"second_core.py: \d\d of \d+ mutants tried, \d+ caught")

    def test_a_mutant_that_is_only_not_checked_passes_and_needs_a_reason(self) -> None:
        self.assertIn("1 UNEXPLAINED", self.measure(1, "last_change > applied => True", "--row", "members", listed=""))

    def test_a_list_that_is_out_of_date_is_an_error(self) -> None:
        for listed, says in ((f"== allowed: nobody leads\n{NEVER_LEADS}", "1 ACCUSED"),
                             ("== same: it is gone\ntick: a => b", "raft.txt:2: the core no longer has this mutant"),
                             (f"== unsafe: two nodes lead\n{NEVER_LEADS}", "The kinds are")):
            self.assertIn(says, self.measure(1, NEVER_LEADS, "--row", "alone", listed=listed))


if __name__ == "__main__":
    unittest.main()
