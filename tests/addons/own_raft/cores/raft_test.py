#!/usr/bin/env python3
"""assets/cores/raft.py keeps Raft's promises, a mistake put into it is found, and skeleton.py is the same without the rules."""

import json
import re
import sys
import unittest

from core_case import CORES, Changed, CoreCase, Violation, carried_out, start
from host import ELECTION_TICK, Json, play

RAFT = CORES / "raft.py"
SKELETON = CORES / "skeleton.py"
# The cores need no packages, and without them Python starts in a third of the time.
PYTHON = [sys.executable, "-S"]


class Raft(CoreCase):
    command = [*PYTHON, str(RAFT)]

    def test_runs_with_faults(self) -> None:
        self.check_runs()

    def test_earlier_terms(self) -> None:
        self.check_earlier_terms()

    def test_refusals(self) -> None:
        self.check_refusals()

    def test_prints_reach_standard_error(self) -> None:
        process = self.process()
        process.call(json.dumps(start()))
        process.call('{"call": "campaign"}')
        process.errors.seek(0)
        self.assertEqual(process.errors.read(), "n1 asks for votes in term 1, with a log up to 0\n")


class Mistakes(unittest.TestCase):
    """A host that finds nothing would pass every core."""

    def check(self, first_seed: int, right: str, wrong: str, found: str) -> None:
        """The first seed shows the mistake at once. Others follow, for the day when a change of raft.py spoils it."""
        core = Changed(RAFT, right, wrong)
        self.addCleanup(core.folder.cleanup)
        with self.assertRaisesRegex(Violation, found):
            for seed in range(first_seed, first_seed + 50):
                play([*PYTHON, str(core.path)], seed, nodes=3, members=3, ticks=250)

    def test_a_second_vote(self) -> None:
        self.check(2, 'free = self.vote in (0, m["from"])', "free = True", "votes for n. and n. in term")

    def test_a_vote_that_a_crash_forgets(self) -> None:
        self.check(10, 'self.vote: int = self.saved["vote"]', "self.vote: int = 0", "votes for n. and n. in term")

    def test_a_leader_without_committed_entries(self) -> None:
        self.check(2, "granted = free and complete", "granted = free", "leader completeness")

    def test_a_late_append_that_cuts_off_what_came_after_it(self) -> None:
        self.check(12, 'if index > self.commit and self.term_at(index) != entry["term"]:', "if index > self.commit:",
                   "writes entry .* behind")

    def test_an_entry_that_one_node_has_is_committed(self) -> None:
        self.check(1, "[len(self.voters) // 2]", "[0]", "state machine safety")

    def test_luck(self) -> None:
        self.check(1, """Random(f"{start['seed']} {self.id}")""", "Random()", "another answer the second time")


class Skeleton(CoreCase):
    command = [*PYTHON, str(SKELETON)]

    def test_answers_every_call_and_elects_nobody(self) -> None:
        process = self.process()
        message: Json = {"from": 2, "to": 1, "term": 1, "snapshot": {"metadata": {"conf_state": {"nodes": [1, 2, 3]}, "index": 1, "term": 1}}}
        change = {"change_type": 0, "node_id": 4}
        requests: list[Json] = [
            start(), *[{"call": "tick"}] * (3 * ELECTION_TICK), {"call": "campaign"}, {"call": "propose", "data": "eA=="},
            {"call": "transfer", "to": 2}, {"call": "change", "change": change}, {"call": "apply_change", "change": change},
            *[{"call": "step", "message": {**message, "msg_type": number}} for number in range(3, 13)]]
        for request in requests:
            status = carried_out(process, request)[-1]["status"]
            self.assertEqual((status["role"], status["term"]), ("follower", 0), request)

    def test_is_raft_without_the_rules(self) -> None:
        """Whatever does not say that a rule is missing is as in raft.py."""
        # The text before the first function, and that of each one, with what stands between them.
        whole, left = (re.split(r"^(?=(?:    )?def )", path.read_text(), flags=re.M) for path in (RAFT, SKELETON))
        self.assertEqual(whole[0].partition('"""\n\n')[2], left[0].partition('"""\n\n')[2])
        rules = 0
        for function, rest in zip(whole[1:], left[1:], strict=True):
            if "# Yours:" in rest:
                rules += 1
                function, rest = function.partition("\n")[0], rest.partition("\n")[0]
            self.assertEqual(function, rest)
        self.assertGreater(rules, 10)


if __name__ == "__main__":
    unittest.main()
