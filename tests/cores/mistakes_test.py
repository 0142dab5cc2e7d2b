#!/usr/bin/env python3
"""`core check` names mistakes with snapshots, late replies and timers, names each once, and spares other correct designs."""

import json
import os
import shlex
import subprocess
import sys
import unittest

from core_case import CORES, Changed, at_night
from host import Json

RAFTARIUM = sys.argv.pop() if len(sys.argv) > 1 else "raftarium"

IS_NEW = "        if index > self.commit:\n            self.commit = index\n"
CONFLICTS = '            if self.term_at(index) != metadata["term"]:\n'
INSTALL = '                self.snapshot = m["snapshot"]\n                self.log = []\n'
IS_OLD = '        if m["term"] < self.term:\n'


class CoreCheck(unittest.TestCase):
    def run_check(self, right: str, wrong: str, *options: str) -> subprocess.CompletedProcess[str]:
        core = Changed(CORES / "raft.py", right, wrong)
        self.addCleanup(core.folder.cleanup)
        command = shlex.join([os.path.realpath(sys.executable), "-S", str(core.path)])
        return subprocess.run([RAFTARIUM, "core", "check", command, *options], stdout=subprocess.PIPE, text=True)

    def lines(self, code: int, right: str, wrong: str, *options: str) -> list[Json]:
        run = self.run_check(right, wrong, "--json", *options)
        self.assertEqual(run.returncode, code, run.stdout)
        return [json.loads(line) for line in run.stdout.splitlines()]

    def fails(self, part: str, right: str, wrong: str, name: str, says: str) -> None:
        lines = self.lines(4, right, wrong, "--part", part)
        failed = [line for line in lines if not line["holds"] and line.get("checked", True)]
        self.assertEqual([line["name"] for line in failed], [name], failed)
        self.assertIn(says, failed[0]["why"])

    @at_night
    def test_snapshots_are_ignored(self) -> None:
        self.fails("2C", "self.handle_snapshot(m)", "pass", "snapshot", "does not install it")

    @at_night
    def test_no_snapshot_is_sent(self) -> None:
        self.fails("2C", "self.send(to, Msg.SNAPSHOT, snapshot=self.snapshot)", "pass", "snapshot", "sends it no snapshot")

    @at_night
    def test_a_compaction_drops_one_entry_too_few(self) -> None:
        self.fails("2C", "self.log[behind:]", "self.log[behind - 1:]", "compaction", "")

    @at_night
    def test_an_old_snapshot_is_installed(self) -> None:
        self.fails("2C", IS_NEW, "        if index < self.commit:\n            self.snapshot, self.installed = m['snapshot'], True\n"
                   "        else:\n            self.commit = index\n", "old-snapshot", "though it has committed up to")

    @at_night
    def test_a_snapshot_is_compared_with_the_last_snapshot(self) -> None:
        self.fails("2C", IS_NEW, "        if self.first <= index < self.commit:\n"
                   "            self.installed, self.snapshot = True, m['snapshot']\n" + IS_NEW,
                   "applied-snapshot", "though it has committed up to")

    @at_night
    def test_a_matching_snapshot_drops_the_log(self) -> None:
        self.fails("2C", CONFLICTS, "            if True:\n", "matching-snapshot", "keep the entries after it")

    def test_a_snapshot_matches_by_its_index_alone(self) -> None:
        self.fails("2C", CONFLICTS, "            if index > self.last:\n", "conflicting-snapshot", "compare the term")

    @at_night
    def test_a_conflicting_snapshot_keeps_later_entries(self) -> None:
        self.fails("2C", INSTALL, "                self.log = self.log[index + 1 - self.first:]\n                self.snapshot = m['snapshot']\n",
                   "conflicting-snapshot", "drop the whole log")

    def test_a_voter_forgets_its_snapshot(self) -> None:
        self.fails("2C", ">= (self.term_at(self.last), self.last)", ">= (self.log[-1]['term'] if self.log else 0, self.last)",
                   "vote-after-snapshot", "your n3 votes for n4")

    @at_night
    def test_a_candidate_forgets_its_snapshot(self) -> None:
        self.fails("2C", "log_term=self.term_at(self.last))", "log_term=self.log[-1]['term'] if self.log else 0)",
                   "vote-after-snapshot", "ask with the snapshot's index and term")

    def test_an_old_vote_counts(self) -> None:
        self.fails("2AA", IS_OLD, IS_OLD.replace(":\n", ' and m["msg_type"] != Msg.REQUEST_VOTE_RESPONSE:\n'), "late-vote", "leads term 2")

    def test_an_old_acknowledgement_counts(self) -> None:
        self.fails("2AB", IS_OLD, IS_OLD.replace(":\n", ' and m["msg_type"] != Msg.APPEND_RESPONSE:\n'), "late-acknowledgement", "commits")

    @at_night
    def test_a_refusal_resets_the_timer(self) -> None:
        self.fails("2AB", "        granted = free and complete\n", "        granted = free and complete\n        self.elapsed = 0\n",
                   "refusal-keeps-timer", "not when you refuse one")

    @at_night
    def test_one_cause_is_reported_once(self) -> None:
        for right, wrong in (("        self.vote = self.id\n", "        self.vote = self.idd\n"),
                             ("            self.become_leader()\n", "            pass\n")):
            run = self.run_check(right, wrong)
            self.assertEqual(run.returncode, 4)
            self.assertEqual(run.stdout.count("FAILS"), 1, run.stdout)
            self.assertIn("0 of 35 behaviours hold, and 34 could not be checked", run.stdout)

    def test_a_matching_snapshot_may_be_installed_with_the_later_entries(self) -> None:
        keeps = ("            rest = self.log[index + 1 - self.first:] if self.term_at(index) == metadata['term'] else []\n"
                 "            if True:\n                self.snapshot, self.log = m['snapshot'], rest\n")
        self.assertTrue(all(line["holds"] for line in self.lines(0, CONFLICTS + INSTALL, keeps, "--part", "2C")))

    @at_night
    def test_a_leader_may_wait_for_each_reply(self) -> None:
        """It never has several entries on the way, so the behaviours that need this are not checked."""
        right = ("entries=self.log[progress.next - self.first:], commit=self.commit)\n"
                 "        progress.next = self.last + 1")
        lines = self.lines(0, right, "entries=self.log[progress.next - self.first:][:1], commit=self.commit)\n        pass", "--part", "2C")
        self.assertIn(("matching-snapshot", False, False), [(line["name"], line["holds"], line.get("checked")) for line in lines])


if __name__ == "__main__":
    unittest.main()
