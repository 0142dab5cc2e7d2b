#!/usr/bin/env python3
"""Each behaviour of `core check` catches a mistake in raft.py. It names each cause once, and spares other correct designs."""

import json
import os
import shlex
import subprocess
import sys
import unittest
from typing import NamedTuple

from core_case import CORES, Changed, at_night
from host import Json

RAFTARIUM = sys.argv.pop() if len(sys.argv) > 1 else "raftarium"

IS_NEW = "        if index > self.commit:\n            self.commit = index\n"
CONFLICTS = '            if self.term_at(index) != metadata["term"]:\n'
INSTALL = '                self.snapshot = m["snapshot"]\n                self.log = []\n'
IS_OLD = '        if m["term"] < self.term:\n'
NEVER_LEADS = ("            self.become_leader()\n", "            pass\n")
AT_NIGHT = "RAFTARIUM_THOROUGH" in os.environ


class Mistake(NamedTuple):
    behaviour: str
    says: str
    changes: tuple[str, ...]
    alone: bool = False  # also play the rest of the part, where nothing else may fail


MISTAKES = [
    Mistake("alone", "a majority of one", ("self.count_vote(self.id, True)", "self.votes[self.id] = True")),
    Mistake("write", "the same Ready again and again", ("if self.written < self.last:", "if self.log:")),
    Mistake("election", "does not count them", ('self.count_vote(m["from"], not m["reject"])', "pass")),
    Mistake("majority", "your n1 leads term 1 with the votes of n1 n2 alone", ("self.voters) > len(", "self.voters) >= len(")),
    Mistake("majority", "three of four", ("2 * len(nodes & self.voters) > len(self.voters)", "nodes == self.voters")),
    Mistake("one-vote", "your n3 votes for n2; the reference core refuses: I already voted for n1",
            ('free = self.vote in (0, m["from"])', "free = True")),
    Mistake("newer-term", "refuses", ("            self.vote = 0\n", "")),
    Mistake("timeout", "before its election timeout", ("self.election_tick + self.random", "self.random")),
    Mistake("heartbeat", "kept arriving", ("# a candidate has lost\n            self.elapsed = 0", "")),
    Mistake("vote-lasts", "your n3 votes for n2; the reference core refuses: I already voted for n1",
            ("self.leader = leader", "self.leader, self.vote = leader, 0")),
    Mistake("gives-in", "does not follow it", ('self.become_follower(m["term"], leader=m["from"])', "pass")),
    Mistake("split-vote", "campaigns again", ("self.elapsed >= self.limit", 'self.elapsed >= self.limit and self.role == "follower"')),
    Mistake("late-vote", "leads term 2", (IS_OLD, IS_OLD.replace(":\n", ' and m["msg_type"] != Msg.REQUEST_VOTE_RESPONSE:\n')), True),
    Mistake("write", "KeyError: 'inedx'", ('previous = m["index"]', 'previous = m["inedx"]')),
    Mistake("write", "does not take effect at the leader", ("self.advance_commit()\n        if progress.next", "if progress.next")),
    Mistake("commit-by-majority", "waits for a majority", ("[len(self.voters) // 2]", "[(len(self.voters) - 1) // 2]")),
    Mistake("catch-up", "does not get what it lacks", ('if self.progress[m["from"]].match < self.last:', "if False:")),
    Mistake("catch-up", "two of three nodes commit nothing", ("[len(self.voters) // 2]", "[-1]")),
    Mistake("conflict", "keeps another entry", ('self.term_at(index) != entry["term"]', "index > self.last")),
    Mistake("complete-log", "your n2 votes for n3; the reference core refuses", ("granted = free and complete", "granted = free")),
    # With one entry at a time, an old one is acknowledged before the leader's own.
    Mistake("earlier-terms", "commits entry 2 of term 1 by counting",
            ("[progress.next - self.first:]", "[progress.next - self.first:][:1]",
             "progress.next = self.last + 1", "progress.next = min(progress.next, self.last) + 1",
             " and self.term_at(index) == self.term", "")),
    Mistake("earlier-terms", "begins with a no-op", ('self.append("")', "pass")),
    Mistake("late-append", "your n2's log ends at 2 after this append; the reference core's ends at 3",
            (' and self.term_at(index) != entry["term"]', "")),
    Mistake("refusal-keeps-timer", "not when you refuse one", ("        if granted:\n", "        self.elapsed = 0\n        if granted:\n"), AT_NIGHT),
    Mistake("late-acknowledgement", "commits", (IS_OLD, IS_OLD.replace(":\n", ' and m["msg_type"] != Msg.APPEND_RESPONSE:\n')), True),
    Mistake("vote-survives", "your n3 starts without its vote for n1 in term 1, although its disk has it", ('self.saved["vote"]', "0")),
    Mistake("log-survives", "its log is empty", ('start.get("entries") or []', "[]")),
    Mistake("restart-applies", "that nobody has committed", ('max(self.saved["commit"], self.applied)', "self.last")),
    Mistake("compaction", "", ("self.log[behind:]", "self.log[behind - 1:]"), AT_NIGHT),
    Mistake("snapshot", "does not install it", ("self.handle_snapshot(m)", "pass"), AT_NIGHT),
    Mistake("snapshot", "sends it no snapshot", ("self.send(to, Msg.SNAPSHOT, snapshot=self.snapshot)", "pass"), AT_NIGHT),
    Mistake("old-snapshot", "though it has committed up to",
            (IS_NEW, "        if index < self.commit:\n            self.snapshot, self.installed = m['snapshot'], True\n"
             "        else:\n            self.commit = index\n"), AT_NIGHT),
    Mistake("matching-snapshot", "keep the entries after it", (CONFLICTS, "            if True:\n"), AT_NIGHT),
    Mistake("applied-snapshot", "though it has committed up to",
            (IS_NEW, "        if self.first <= index < self.commit:\n"
             "            self.installed, self.snapshot = True, m['snapshot']\n" + IS_NEW), AT_NIGHT),
    Mistake("conflicting-snapshot", "compare the term", (CONFLICTS, "            if index > self.last:\n"), True),
    Mistake("conflicting-snapshot", "drop the whole log",
            (INSTALL, "                self.log = self.log[index + 1 - self.first:]\n                self.snapshot = m['snapshot']\n"), AT_NIGHT),
    Mistake("vote-after-snapshot", "your n3 votes for n4",
            (">= (self.term_at(self.last), self.last)", ">= (self.log[-1]['term'] if self.log else 0, self.last)"), True),
    Mistake("vote-after-snapshot", "ask with the snapshot's index and term",
            ("log_term=self.term_at(self.last))", "log_term=self.log[-1]['term'] if self.log else 0)"), AT_NIGHT),
    Mistake("snapshot-passed-on", "n3 has dropped entries that n4 lacks",
            ("self.installed = True", "self.installed = self.received = True",
             "if self.clock >= progress.snapshot_due:", "if self.clock >= progress.snapshot_due and not hasattr(self, 'received'):")),
    Mistake("transfer", "n2 does not lead", ("elif kind == Msg.TIMEOUT_NOW:", "elif False:")),
    Mistake("transfer-late", "send it what it lacks", ("if self.progress[to].match == self.last:", "if True:")),
    Mistake("transfer-again", "does not hand over to n3", ("if to not in self.progress:", "if to not in self.progress or self.transferee:")),
    Mistake("transfer-self", "it waits for itself", ("if to not in self.progress:", "self.transferee = to\n        if to not in self.progress:")),
    Mistake("members", "held by n1 n2 alone", ("self.voters.add(node)", "pass")),
    Mistake("one-change", "refuse a change", ("entry_type=1)\n        self.last_change = self.last", "entry_type=1)")),
    Mistake("inherited-change", "a new leader must look", ("self.last_change = self.last  #", "#")),
    Mistake("snapshot-members", "take the members from", ('self.voters = set(metadata["conf_state"]["nodes"])', "pass")),
    Mistake("restart-members", "may have five members", ('max(self.saved["commit"], self.applied)', "self.applied")),
]


def failures(lines: list[Json]) -> list[Json]:
    return [line for line in lines if not line["holds"] and line.get("checked", True)]


class CoreCheck(unittest.TestCase):
    def run_check(self, changes: tuple[str, ...], *options: str) -> subprocess.CompletedProcess[str]:
        core = Changed(CORES / "raft.py", *changes)
        self.addCleanup(core.folder.cleanup)
        command = shlex.join([os.path.realpath(sys.executable), "-S", str(core.path)])
        return subprocess.run([RAFTARIUM, "core", "check", command, *options], capture_output=True, text=True)

    def lines(self, code: int, changes: tuple[str, ...], *options: str) -> list[Json]:
        run = self.run_check(changes, "--json", *options)
        self.assertEqual(run.returncode, code, run.stdout + run.stderr)
        return [json.loads(line) for line in run.stdout.splitlines()]

    def test_each_behaviour_has_a_mistake(self) -> None:
        run = self.run_check((), "--only", "unknown")
        self.assertEqual(run.returncode, 1)
        names = run.stderr.partition("--only expects one of ")[2].strip().split(", ")
        self.assertEqual({name for name in names if not name.startswith("small-")}, {mistake.behaviour for mistake in MISTAKES})

    def test_each_mistake_fails_its_behaviour(self) -> None:
        for name, says, changes, alone in MISTAKES:
            with self.subTest(name, says=says):
                failed = failures(self.lines(4, changes, "--only", name))
                if alone:
                    failed = failures(self.lines(4, changes, "--part", failed[0]["part"]))
                self.assertEqual([line["name"] for line in failed], [name], failed)
                self.assertIn(says, failed[0]["why"])
                self.assertGreater(failed[0]["event"], 0)

    def test_a_vote_that_only_an_append_frees_is_found(self) -> None:
        frees = ("# a candidate has lost\n", '\n            self.vote = 0 if m["msg_type"] == Msg.APPEND else self.vote\n')
        failed, = failures(self.lines(4, frees, "--only", "small-pairs"))
        self.assertIn("only a newer term frees the vote", failed["why"])

    def test_a_failure_after_a_call_with_an_excuse_is_not_checked(self) -> None:
        excuse = ("    answer: Json = {}\n", "    answer = {'excuse': 'the server does that'} if name == 'change' else {}\n")
        self.assertTrue(self.lines(0, excuse, "--only", "one-change")[0]["holds"])
        line, = self.lines(0, (*excuse, "self.last_change > self.applied", "False"), "--only", "one-change")
        self.assertIn("not checked: the server does that; n1 appends a change", line["why"])

    def test_a_later_part_does_not_pass_without_a_leader(self) -> None:
        first, *rest = self.lines(4, NEVER_LEADS, "--part", "2AC")
        self.assertEqual((first["name"], first["part"]), ("alone", "2AA"))
        self.assertEqual({line["why"] for line in rest}, {"not checked: first mend what fails in alone"})

    @at_night
    def test_one_cause_is_reported_once(self) -> None:
        for changes in (("        self.vote = self.id\n", "        self.vote = self.idd\n"), NEVER_LEADS):
            run = self.run_check(changes)
            self.assertEqual(run.returncode, 4)
            self.assertEqual(run.stdout.count("FAILS"), 1, run.stdout)
            self.assertIn("0 of 40 behaviours hold, and 39 could not be checked", run.stdout)

    def test_a_matching_snapshot_may_be_installed_with_the_later_entries(self) -> None:
        keeps = ("            rest = self.log[index + 1 - self.first:] if self.term_at(index) == metadata['term'] else []\n"
                 "            if True:\n                self.snapshot, self.log = m['snapshot'], rest\n")
        self.assertTrue(all(line["holds"] for line in self.lines(0, (CONFLICTS + INSTALL, keeps), "--part", "2C")))

    @at_night
    def test_a_leader_may_wait_for_each_reply(self) -> None:
        """It never has several entries on the way, so the behaviours that need this are not checked."""
        right = ("entries=self.log[progress.next - self.first:], commit=self.commit)\n"
                 "        progress.next = self.last + 1")
        lines = self.lines(0, (right, "entries=self.log[progress.next - self.first:][:1], commit=self.commit)\n        pass"), "--part", "2C")
        self.assertIn(("matching-snapshot", False, False), [(line["name"], line["holds"], line.get("checked")) for line in lines])


if __name__ == "__main__":
    unittest.main()
