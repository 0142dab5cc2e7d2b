"""`raftarium explain --decisions` and `--follow`, with scenarios, recordings, traces and an own core."""
import json
import os
import re
import shlex
import sys
import unittest

from cli_case import SCENARIOS, CliCase

ROOT = os.path.abspath(os.path.join(SCENARIOS, "..", ".."))
OWN_CORE = shlex.join([sys.executable, os.path.join(ROOT, "assets", "cores", "raft.py")])
# n1 wins term 1, and r1 becomes entry 2:1. Then n3 misses two writes, and needs a snapshot.
RUN = """nodes 3
network perfect
campaign n1
until leader n1 and converged
put x 1
until result r1 = ok and converged
tick 2
crash n3
put y 2
put z 3
until result r2 = ok and result r3 = ok
tick 2
compact n1
tick 5
restart n3
until converged
"""
WRITTEN = ("--at", "6.5")


def steps(decisions):
    return [(one["rule"], one["nodes"]) for one in decisions]


class Decisions(CliCase):
    def setUp(self):
        super().setUp()
        self.scenario, self.recording, self.trace = self.write("a.scenario", RUN), self.path("a.raftrec"), self.path("a.jsonl")
        self.assertEqual(self.run_cli("run", self.scenario, "--record", self.recording, "--trace", self.trace).exit, 0)

    def listed(self, file, *options):
        result = self.run_cli("explain", file, "--json", *options)
        self.assertEqual(result.exit, 0, result.err)
        return json.loads(result.out)["decisions"]

    def assert_in_order(self, wanted, found):
        rest = iter(found)
        self.assertTrue(all(one in rest for one in wanted), (wanted, found))

    def test_the_list_has_each_turn_in_the_order_of_time(self):
        decisions = self.listed(self.scenario, "--decisions")
        ticks = [one["tick"] for one in decisions]
        self.assertEqual(ticks, sorted(ticks))
        self.assert_in_order([("starts-election", 1), ("grants-vote", 2), ("takes-office", 1), ("own-term", 1), ("crashes", 3),
                              ("loses-message", None), ("compacts", 1), ("starts", 3), ("installs-snapshot", 3)],
                             [(one["rule"], one["node"]) for one in decisions])
        self.assertNotIn("not-reported", {one["rule"] for one in decisions})

    def test_the_text_has_one_line_for_each_decision(self):
        for options in (["--decisions"], ["--follow", "r1"]):
            lines = self.run_cli("explain", self.scenario, *options).out.splitlines()
            self.assertEqual([re.fullmatch(r"event:(\d+)  tick ([\d.]+)  (.+)  \[(.+)\]", line).groups() for line in lines],
                             [(str(one["event"]), f"{one['tick']:.3f}", one["text"], one["rule"]) for one in self.listed(self.scenario, *options)])

    def test_at_ends_the_list(self):
        for file in (self.scenario, self.recording, self.trace):
            whole, early = self.listed(file, "--decisions"), self.listed(file, "--decisions", "--at", "2")
            self.assertEqual(early, [one for one in whole if one["tick"] <= 2], file)
            self.assertTrue(0 < len(early) < len(whole), file)

    def test_a_recording_has_the_decisions_of_its_scenario(self):
        for options in (["--decisions"], *(["--follow", what] for what in ("r1", "2:1", "election 1", "snapshot n3"))):
            self.assertEqual(self.listed(self.recording, *options), self.listed(self.scenario, *options), options)

    def test_an_entry_is_followed_from_the_leader_to_each_store(self):
        entry = self.listed(self.scenario, "--follow", "2:1", *WRITTEN)
        self.assertEqual(steps(entry), [("appends-own", [1]), ("stores", [1]), ("new-entries", [2, 3]), ("stores", [2, 3]), ("match-rises", [1]),
                                        ("own-term", [1]), ("applies", [1]), ("leader-commit", [2, 3]), ("applies", [2, 3])])
        self.assertEqual(self.listed(self.scenario, "--follow", "2", *WRITTEN), entry)

    def test_a_request_adds_its_client_to_its_entry(self):
        request = self.listed(self.scenario, "--follow", "r1", *WRITTEN)
        entry = self.listed(self.scenario, "--follow", "2:1", *WRITTEN)
        self.assertEqual([one for one in request if one in entry], entry)
        self.assertEqual([(one["rule"], one["client"], one["request"]) for one in request if one not in entry],
                         [("calls", 1, 1), ("answers", None, 1), ("gets-answer", 1, 1)])

    def test_an_election_is_followed_to_its_winner(self):
        election = self.listed(self.scenario, "--follow", "election 1")
        self.assert_in_order([("starts-election", [1]), ("higher-term", [2, 3]), ("grants-vote", [2, 3]), ("majority-granted", [1])], steps(election))
        self.assertEqual(election[-1]["tick"], 1.2)

    def test_a_snapshot_is_followed_to_its_receiver(self):
        snapshot = steps(self.listed(self.scenario, "--follow", "snapshot n3"))
        self.assert_in_order([("needs-snapshot", [1]), ("sends-snapshot", [1]), ("stores-chunk", [3]), ("installs-snapshot", [3])], snapshot)
        self.assertTrue(all(2 not in nodes for _, nodes in snapshot), snapshot)

    def test_a_trace_and_an_own_core_are_followed_without_rules_of_the_core(self):
        for source in ([self.trace], [self.scenario, "--core", OWN_CORE]):
            rules = {one["rule"] for one in self.listed(*source, "--decisions")}
            self.assertIn("not-reported", rules)
            self.assertFalse(rules & {"starts-election", "grants-vote", "majority-granted", "new-entries", "own-term", "installs-snapshot"})
            for what, wanted in [
                    ("2:1", [("appends entry 2", [1]), ("appends entry 2", [2, 3]), ("commits entry 2", [1]), ("marks entry 2", [2, 3])]),
                    ("election 1", [("asks for votes", [1]), ("grants n1", [2, 3]), ("leads term 1", [1])]),
                    ("snapshot n3", [("installs a snapshot", [3])])]:
                with self.subTest(source=source, what=what):
                    unreported = [one for one in self.listed(*source, "--follow", what) if one["rule"] == "not-reported"]
                    self.assert_in_order(wanted, [(deed, one["nodes"]) for one in unreported for deed, _ in wanted if deed in one["text"]])

    def test_a_request_is_followed_through_an_own_core(self):
        self.assert_in_order([("calls", []), ("not-reported", [1]), ("not-reported", [2, 3]), ("answers", [1]), ("gets-answer", [])],
                             steps(self.listed(self.scenario, "--core", OWN_CORE, "--follow", "r1")))

    def test_a_trace_claims_nothing_that_it_does_not_report(self):
        self.assertEqual([one["text"] for one in self.listed(self.trace, "--decisions") if re.search(r"\br\d", one["text"])], [])
        self.check(1, "a trace does not report requests", "explain", self.trace, "--follow", "r1")
        bare = self.write("bare.jsonl", '{"tick":1,"node":1,"kind":"append","term":1,"entries":[[1,1]]}\n')
        (append,) = self.listed(bare, "--follow", "1:1")
        self.assertNotIn("no-op", append["text"])

    def test_what_does_not_exist_is_answered_with_what_does(self):
        for what, message in [("r9", "the requests are r1 to r3"), ("9", "the latest one is entry 5"), ("2:7", "there is 2:1"),
                              ("election 5", "no node has asked for votes in term 5"), ("snapshot n2", "send n2 a snapshot"),
                              *((wrong, "expected an entry (4 or 4:2)") for wrong in ("", "x", "0", "2:", "r0", "election", "snapshot 3"))]:
            self.assertEqual(self.check(1, message, "explain", self.scenario, "--follow", what).out, "")
        self.check(1, "there is 2:1", "explain", self.trace, "--follow", "2:7")

    def test_a_list_does_not_go_with_the_other_views(self):
        for listing in (["--decisions"], ["--follow", "r1"]):
            for other in (["--tick"], ["--hits", "leader"], ["--source", "."]):
                self.check(1, "does not go with " + other[0], "explain", self.scenario, *listing, *other)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
