#!/usr/bin/env python3
"""Mistakes in raft.py whose harm shows only at a second step: two_steps_test.py PROGRAM.

Each fails a check, which opens at the call that went wrong, with the function of the mistake first."""

import json
import os
import shlex
import subprocess
import sys
import unittest
from typing import NamedTuple

from core_case import CORES, Changed

RAFTARIUM = os.path.abspath(sys.argv.pop(1))
FOLLOWS = 'self.become_follower(m["term"], leader=m["from"])'
COMMITS_TO_OWN_LAST = ('min(m["commit"], match)', 'min(m["commit"], self.last)')
OLD_REPLIES_COUNT = ("reject=True)\n            return\n", "reject=True)\n                return\n")


def batches_of(size: int) -> tuple[str, ...]:
    return ("entries=self.log[progress.next - self.first:]", f"entries=self.log[progress.next - self.first:][:{size}]",
            "progress.next = self.last + 1", f"progress.next = min(previous + {size}, self.last) + 1")


class Mistake(NamedTuple):
    row: str
    says: str
    function: str
    changes: tuple[str, ...]


MISTAKES = [
    Mistake("small-batches", "n1 commits entry 9:1", "handle_append", batches_of(8) + COMMITS_TO_OWN_LAST),
    Mistake("small-batches", "n1 commits entry 101:1", "handle_append", batches_of(100) + COMMITS_TO_OWN_LAST),
    Mistake("small-batches", "by counting its copies", "advance_commit", (*batches_of(8), " and self.term_at(index) == self.term", "")),
    Mistake("small-timeouts", "draw a new random timeout", "campaign",
            ("        self.limit = self.election_timeout()\n        print", "        print")),
    Mistake("late-vote", "n1 is in term 2, and counts an old reply that n2 sent in term 1", "step", OLD_REPLIES_COUNT),
    Mistake("late-acknowledgement", "n1 is in term 3, and counts an old reply that n2 sent in term 1", "step", OLD_REPLIES_COUNT),
    Mistake("small-restarts", "a restart loses that vote", "ready",
            ("if hard_state != self.saved:", 'if (self.term, self.commit) != (self.saved["term"], self.saved["commit"]):')),
    Mistake("refusal-keeps-timer", "not when you refuse one", "handle_request_vote",
            ("        if granted:\n", "        if free:\n            self.elapsed = 0\n        if granted:\n")),
    Mistake("vote-lasts", "n3 forgets its vote for n1, and later your n3 votes for n2", "become_follower",
            ("self.leader = leader", "self.leader, self.vote = leader, 0")),
    # A candidate gives up its own vote when it hears the leader, or when a majority has refused it.
    Mistake("small-pairs", "n1 forgets its vote for n1", "step",
            (FOLLOWS, f'if self.role == "candidate":\n                self.vote = 0\n            {FOLLOWS}')),
    Mistake("small-pairs", "n1 forgets its vote for n1", "count_vote",
            ('not granted}):\n            self.role = "follower"', 'not granted}):\n            self.role, self.vote = "follower", 0')),
]


class TwoSteps(unittest.TestCase):
    def raftarium(self, code: int, core: Changed, *words: str) -> str:
        run = subprocess.run([RAFTARIUM, *words], cwd=core.folder.name, capture_output=True, text=True)
        self.assertEqual(run.returncode, code, run.stdout + run.stderr)
        return run.stdout

    def core(self, changes: tuple[str, ...]) -> tuple[Changed, str]:
        core = Changed(CORES / "raft.py", *changes)
        self.addCleanup(core.folder.cleanup)
        return core, shlex.join([os.path.realpath(sys.executable), "-S", str(core.path)])

    def test_each_mistake_opens_at_its_function(self) -> None:
        for name, says, function, changes in MISTAKES:
            with self.subTest(name, function=function):
                core, command = self.core(changes)
                row = json.loads(self.raftarium(4, core, "core", "check", command, "--only", name, "--out", "failures", "--json"))
                self.assertIn(says, row["why"])
                step = json.loads(self.raftarium(0, core, "explain", row["recording"], "--at", f"event:{row['event']}",
                                                 "--core", command, "--source", ".", "--json"))
                names = [one["name"] for one in step["source"]["functions"]]
                self.assertEqual(names[0], function, names)
                self.assertEqual(len(names), len(set(names)), names)

    def test_a_correct_core_may_send_batches(self) -> None:
        core, command = self.core(batches_of(8))
        row = json.loads(self.raftarium(0, core, "core", "check", command, "--only", "small-batches", "--json"))
        self.assertEqual((row["holds"], row["not_checked"]), (True, []))

    def test_a_slow_leader_gets_the_time_that_a_long_log_needs(self) -> None:
        slow = ("import sys; sys.path.insert(0, sys.argv.pop()); from styles import *\n"
                "class Slow(OnTicks, OneEntry):\n"
                "    batch = 64\n"
                "    def __init__(self, start):\n"
                "        super().__init__(start)\n"
                "        self.heartbeat_interval = 5\n"
                "main(Slow)")
        command = shlex.join([os.path.realpath(sys.executable), "-BSc", slow, os.path.dirname(os.path.abspath(__file__))])
        row = json.loads(self.raftarium(0, self.core(())[0], "core", "check", command, "--lab", "--only", "small-batches", "--json"))
        self.assertEqual((row["holds"], row["not_checked"]), (True, []))

    def test_a_frame_may_call_several_functions(self) -> None:
        handler = "            run(getattr(raft, name), "
        core, command = self.core((handler, "            run(raft.status)\n" + handler))
        core.path.with_name("a.scenario").write_text("nodes 3\ncampaign n1\nuntil leader n1\n")
        self.raftarium(0, core, "run", "a.scenario", "--core", command, "--record", "a.raftrec")
        step = json.loads(self.raftarium(0, core, "explain", "a.raftrec", "--at", "end", "--core", command, "--source", ".", "--json"))
        names = [one["name"] for one in step["source"]["functions"]]
        self.assertIn("step", names)
        self.assertNotIn("ready", names)


if __name__ == "__main__":
    unittest.main()
