"""Everything that can happen to a small cluster: raftarium explore."""
import json
import os
import signal
import subprocess
import sys
import time
import unittest

from cli_case import PROGRAM, CliCase

SMALL = ("--entries", "1", "--crashes", "0")


class ExploreTest(CliCase):
    def test_a_whole_space_without_a_violation(self) -> None:
        result = self.run_cli("explore", *SMALL)
        self.assertEqual((result.exit, result.err), (0, ""))
        self.assertRegex(result.out, r"^3 nodes, 2 terms, 1 entry, 0 crashes, 0 duplicates: no violation in \d+ states, "
                                     r"depth \d+; that is all that can happen\n$")
        told = json.loads(self.run_cli("explore", *SMALL, "--json", "--jobs", "3").out)
        self.assertEqual(sorted(told), ["depth", "end", "moves", "states"])
        self.assertEqual(told["end"], "whole")
        self.assertIn(f"{told['states']} states, depth {told['depth']}", result.out)

    def test_older_rules_have_their_faults(self) -> None:
        search = ("explore", "--nodes", "1", "--reads", "1", "--entries", "3", "--crashes", "1")
        self.assertEqual(self.run_cli(*search).exit, 0)
        out = self.path("stale.scenario")
        result = self.run_cli(*search, "--rules", "7", "--out", out)
        self.assertEqual(result.exit, 4)
        self.assertIn("known faults", result.err)
        self.assertIn("linearizability breaks after", result.out)
        self.assertEqual(self.run_cli("run", out).exit, 5)
        self.check(1, "--rules expects 5 to ", "explore", "--rules", "4")
        run = self.path("old.scenario")
        with open(run, "w", encoding="utf-8") as file:
            file.write("nodes 1\nrules 7\nuntil leader any\n")
        self.assertIn(", rules 7: no violation", self.run_cli("explore", "--from", run, *SMALL).out)
        self.check(1, "plays under rules 7, and a search from there keeps them", "explore", "--from", run, "--rules", "8")

    def test_shards_share_a_search(self) -> None:
        wrong = ("explore", "--mistake", "vote-without-log-check", "--crashes", "0")
        self.assertIn(4, [self.run_cli(*wrong, "--shard", f"{part}/3").exit for part in (1, 2, 3)])
        result = self.run_cli("explore", *SMALL, "--pre-vote", "--shard", "2/3")
        self.assertEqual(result.exit, 0)
        self.assertRegex(result.out, r"pre-vote, shard 2 of 3: no violation in \d+ states; that is all of this shard")
        for bad in ("0/3", "4/3", "2", "a/b"):
            refused = self.run_cli("explore", "--shard", bad)
            self.assertEqual(refused.exit, 1)
            self.assertIn("such as 1/4", refused.err)

    def test_what_it_finds_is_a_scenario_that_plays_and_opens(self) -> None:
        out = self.path("found.scenario")
        result = self.run_cli("explore", "--mistake", "vote-without-log-check", "--crashes", "0", "--out", out)
        self.assertEqual(result.exit, 4, result.err)
        self.assertIn("leader-completeness breaks after", result.out)
        self.assertEqual(self.run_cli("run", out).exit, 4)
        printed = self.run_cli("explore", "--mistake", "vote-without-log-check", "--crashes", "0").out
        with open(out, encoding="utf-8") as file:
            self.assertIn(file.read(), printed)

    def test_what_only_bare_cores_break_is_an_interaction_file(self) -> None:
        search = ("explore", "--mistake", "stable-without-term", "--campaigns", "2", "--entries", "1", "--reads", "1")
        result = self.run_cli(*search, "--out", self.path("found.scenario"))
        self.assertEqual((result.exit, result.err), (4, ""))
        file = self.path("found.scenario.txt")
        self.assertIn(f"interaction file: {file}\ndurable-before-ack breaks after", result.out)
        self.assertIn(f"play it with: raftarium interact {file}\n", result.out)
        self.assertFalse(os.path.exists(self.path("found.scenario")))
        with open(file, encoding="utf-8") as opened:
            text = opened.read()
        played = self.run_cli("interact", file)
        self.assertEqual((played.exit, played.out), (0, text))
        self.assertIn("\ncheck-safety\n----\nviolated: durable-before-ack: ", text)
        told = json.loads(self.run_cli(*search, "--json").out)
        self.assertEqual((told["property"], told["file"], told["interaction"]), ("durable-before-ack", None, text))

    def test_the_way_to_where_a_predicate_holds(self) -> None:
        found = self.run_cli("explore", *SMALL, "--until", "leader n2 and term n3 = 2", "--json")
        self.assertEqual(found.exit, 0, found.err)
        told = json.loads(found.out)
        self.assertEqual((told["end"], told["property"], told["file"]), ("reached", None, None))
        scenario = self.path("way.scenario")
        with open(scenario, "w", encoding="utf-8") as file:
            file.write(told["scenario"] + "expect leader n2 and term n3 = 2\n")
        self.assertEqual(self.run_cli("run", scenario).exit, 0)
        never = self.run_cli("explore", *SMALL, "--terms", "1", "--until", "term n1 = 2")
        self.assertEqual(never.exit, 7, never.err)
        self.assertIn("never holds", never.out)

    def test_from_a_run(self) -> None:
        run = self.path("run.scenario")
        with open(run, "w", encoding="utf-8") as file:
            file.write("nodes 3\nuntil leader any within 60\nput x 1\nuntil converged within 40\ntick 30\n")
        way = self.path("way.scenario")
        found = self.run_cli("explore", "--from", run, *SMALL, "--terms", "1", "--until", "leader n1 and leader n2",
                             "--out", way)
        self.assertEqual(found.exit, 0, found.err)
        with open(way, "a", encoding="utf-8") as file:
            file.write("expect leader n1 and leader n2 and value n3 x = 1\n")
        self.assertEqual(self.run_cli("run", way).exit, 0)

    def test_who_has_too_little_says_how_far_it_came(self) -> None:
        result = self.run_cli("explore", "--memory", "20M")
        self.assertEqual(result.exit, 8)
        self.assertRegex(result.out, r"no violation in \d+ states, depth \d+; longer schedules were not searched")
        self.assertIn("--memory", result.err)

    def test_a_small_stack_is_enough(self) -> None:
        for options in ([], ["--pre-vote"]):
            done = subprocess.run(["sh", "-c", 'ulimit -s 1024 && exec "$@"', "sh", PROGRAM, "explore", "--entries", "1",
                                   "--crashes", "0", *options], capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 0, done.stderr)

    def test_ctrl_c_keeps_what_is_known(self) -> None:
        process = subprocess.Popen([PROGRAM, "explore", "--terms", "3", "--json"], stdout=subprocess.PIPE,
                                   stderr=subprocess.PIPE, text=True)
        time.sleep(1)
        process.send_signal(signal.SIGINT)
        out, err = process.communicate(timeout=60)
        self.assertEqual(process.returncode, 8, err)
        self.assertEqual(json.loads(out)["end"], "stopped")

    def test_bounds_that_cannot_be_searched(self) -> None:
        self.check(1, "--nodes expects 1 to 5, found '6'", "explore", "--nodes", "6")
        self.check(1, "--memory expects a size such as 500M or 4G, found 'much'", "explore", "--memory", "much")
        self.check(1, "there is no mistake 'vote-twise'; did you mean vote-twice?", "explore", "--mistake", "vote-twise")
        self.check(1, "a search cannot test 'value n1 x = 1'", "explore", "--until", "value n1 x = 1")
        self.check(1, "--at needs --from", "explore", "--at", "end")
        run = self.path("quorum.scenario")
        with open(run, "w", encoding="utf-8") as file:
            file.write("set check-quorum on\nuntil leader any\n")
        self.check(1, "set check-quorum off first", "explore", "--from", run)
        self.check(2, "none.scenario", "explore", "--from", os.path.join(self.folder.name, "none.scenario"))


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0]])
