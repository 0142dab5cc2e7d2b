#!/usr/bin/env python3
"""`core check` accuses no correct style of a core, and finds the mistakes that depend on a style."""

import json
import os
import shlex
import subprocess
import sys
import unittest
from pathlib import Path

from core_case import at_night
from host import Json, play
from styles import CORRECT

RAFTARIUM = sys.argv.pop(1) if len(sys.argv) > 1 else "raftarium"


def command(core: str) -> list[str]:
    file, *names = core.split()
    return [os.path.realpath(sys.executable), "-S", "-B", str(Path(__file__).with_name(file)), *names]


class Checked(unittest.TestCase):
    def rows(self, code: int, core: str, *options: str) -> list[Json]:
        run = subprocess.run([RAFTARIUM, "core", "check", shlex.join(command(core)), "--json", *options], capture_output=True, text=True)
        self.assertEqual(run.returncode, code, run.stdout + run.stderr)
        return [json.loads(line) for line in run.stdout.splitlines()]


class Correct(Checked):
    def check(self, core: str, *options: str) -> None:
        with self.subTest(core, options=options):
            rows = self.rows(0, core, *options)
            self.assertEqual([row for row in rows if "suspicion" in row], [])
            # A check that gave up at once would accuse nobody, either.
            self.assertGreater(2 * sum(row["holds"] for row in rows), len(rows))
            self.assertGreater(sum(row.get("cases", 0) for row in rows), 100)

    def test_five_styles_in_one_core(self) -> None:
        self.check("styles.py own-match back-by-term one-entry silent minimal-status", "--lab", "--part", "3B")

    def test_a_node_with_a_leader_may_ignore_an_election(self) -> None:
        for name in ("newer-term", "vote-after-snapshot"):
            self.assertIn("ignores the election", self.rows(0, "styles.py sticky tinykv", "--only", name)[0]["why"])

    @at_night
    def test_every_style(self) -> None:
        self.check("styles.py tinykv")
        for name in CORRECT:
            self.check(f"styles.py {name}", "--lab")
            if name not in ("paper", "no-op", "tinykv"):
                self.check(f"styles.py {name} tinykv")

    @at_night
    def test_every_style_thoroughly(self) -> None:
        """One such check takes ten minutes, so the styles share three cores."""
        self.check("planted.py none", "--thorough")
        self.check("styles.py own-match back-by-term one-entry numbered on-ticks minimal-status", "--lab", "--thorough")
        self.check("styles.py volatile-commit after-advance asks-again refuses-compacted optimistic", "--lab", "--thorough")
        self.check("styles.py sticky lazy-commit steps-down heartbeats silent skips-committed tinykv", "--thorough")

    @at_night
    def test_the_second_core_keeps_the_promises_under_another_host(self) -> None:
        runs = [play(command("styles.py tinykv"), seed, nodes=5, members=3, ticks=250) for seed in (1, 2)]
        self.assertGreater(sum(len(run.leaders) for run in runs), 4)


class Wrong(Checked):
    def first_failure(self, core: str, *options: str) -> Json:
        return next(row for row in self.rows(4, core, *options) if not row["holds"] and row.get("checked", True))

    def test_a_voter_that_compares_only_lengths_fails_at_the_vote(self) -> None:
        row = self.first_failure("planted.py compares-length", "--only", "small-vote-logs")
        self.assertIn("compare the last terms first", row["why"])

    def test_a_follower_that_ignores_the_previous_term_fails_at_the_append(self) -> None:
        row = self.first_failure("styles.py ignores-previous-term tinykv", "--only", "small-appends")
        self.assertEqual(row["difference"], "accepts-mismatch")

    def test_a_follower_that_acknowledges_its_whole_log_fails(self) -> None:
        row = self.first_failure("styles.py acknowledges-whole-log", "--lab", "--only", "small-appends")
        self.assertEqual(row["difference"], "acknowledges-too-much")


if __name__ == "__main__":
    unittest.main()
